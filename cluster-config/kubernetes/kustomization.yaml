# kubectl apply -k cluster-config/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - services.yaml
  - statefulset.yaml
  - disruption.yaml
  - network.yaml
  - gateways.yaml
configMapGenerator:
  # The ConfigMap's name changes with its content, so a change restarts the pods one at a time.
  - name: tallystick-config
    files:
      - node.conf
  - name: tallystick-gateway-config
    files:
      - gateway.conf
images:
  - name: tallystick
    newTag: 0.8.0
