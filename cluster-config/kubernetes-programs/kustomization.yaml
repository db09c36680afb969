# The card and FX programs, for a ledger that runs in the same namespace. Remove those that you do not need.
#   kubectl apply -k cluster-config/kubernetes-programs
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - acceptor.yaml
  - cards.yaml
  - fx.yaml
  - fix.yaml
configMapGenerator:
  - name: tallystick-programs
    literals:
      # With each node's own name, a program moves to another node without waiting for Kubernetes.
      - TALLYSTICK_URL=https://tallystick-0.tallystick:8443,https://tallystick-1.tallystick:8443,https://tallystick-2.tallystick:8443
      - TALLYSTICK_TLS=/etc/tallystick/ledger
      - TALLYSTICK_KEY=/etc/tallystick/ledger/key.pem
  - name: tallystick-fix
    files:
      - haproxy.cfg
images:
  - name: tallystick
    newTag: 0.8.0
  - name: haproxy
    newTag: lts
