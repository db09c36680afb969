apiVersion: apps/v1
kind: Deployment
metadata:
  name: tallystick-gateway
spec:
  template:
    spec:
      containers:
        - name: gateway
          volumeMounts:
            - name: production
              mountPath: /etc/tallystick/production
              readOnly: true
      volumes:
        - name: production
          configMap:
            name: tallystick-production
