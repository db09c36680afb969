# The manifests of ../kubernetes with signed requests, and a weekly verify. Recommended for production: without
# signatures, any client certificate can move money and change the members.
#   kubectl apply -k cluster-config/kubernetes-production
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../kubernetes
  - verify.yaml
configMapGenerator:
  - name: tallystick-production
    files:
      - signed.conf
patches:
  - path: signed-nodes.yaml
  - path: signed-gateways.yaml
# The job must read the folders with the release that writes them.
replacements:
  - source:
      kind: StatefulSet
      fieldPath: spec.template.spec.containers.[name=node].image
    targets:
      - select:
          kind: CronJob
        fieldPaths:
          - spec.jobTemplate.spec.template.spec.containers.[name=verify].image
