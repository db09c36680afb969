# Only nodes may use remoting and the direct link; HTTPS is open to everything that the cluster admits.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tallystick
  labels:
    app: tallystick
spec:
  podSelector:
    matchLabels:
      app: tallystick
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - port: https
    - from:
        - podSelector:
            matchLabels:
              app: tallystick
      ports:
        - port: remoting
        - port: link
    # Metrics over plain HTTP: only for Prometheus, wherever it runs. The kubelet's probes come from the pod's own
    # machine, which network plugins allow.
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: health
