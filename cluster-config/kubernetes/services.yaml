# DNS names of the pods for each other: tallystick-0.tallystick and so on. Pods that are not ready are included, because
# otherwise none would ever become ready.
apiVersion: v1
kind: Service
metadata:
  name: tallystick
  labels:
    app: tallystick
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: tallystick
  ports:
    - name: remoting
      port: 25520
    - name: link
      port: 25620
---
# For clients: any ready pod accepts any request.
apiVersion: v1
kind: Service
metadata:
  name: tallystick-api
  labels:
    app: tallystick
spec:
  selector:
    app: tallystick
  ports:
    - name: https
      port: 443
      targetPort: https
