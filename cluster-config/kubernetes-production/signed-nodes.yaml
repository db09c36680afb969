apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: tallystick
spec:
  template:
    spec:
      containers:
        - name: node
          env:
            # Not optional: without an operator, a ledger with signed requests could never be used.
            - name: TALLYSTICK_OPERATOR_KEY
              valueFrom:
                secretKeyRef:
                  name: tallystick-operator
                  key: public-key
          volumeMounts:
            - name: production
              mountPath: /etc/tallystick/production
              readOnly: true
      volumes:
        - name: production
          configMap:
            name: tallystick-production
