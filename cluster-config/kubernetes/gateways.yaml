# Gateways have no replica and no data on disk. Run as many as needed; they can be added and removed at any time.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tallystick-gateway
  labels:
    app: tallystick-gateway
spec:
  # The HorizontalPodAutoscaler sets the number of replicas.
  selector:
    matchLabels:
      app: tallystick-gateway
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app: tallystick-gateway
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /metrics
    spec:
      # Maximum time to answer requests in flight.
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: tallystick-gateway
      containers:
        - name: gateway
          image: tallystick
          command: ["/bin/sh", "-c"]
          args:
            - >-
              exec /opt/tallystick/bin/tallystick start
              --role gateway
              --config /etc/tallystick/gateway.conf
              --port 8443
          env:
            - name: JAVA_OPTIONS
              value: -Xms512m -Xmx512m -XX:MaxDirectMemorySize=512m
            - name: TALLYSTICK_JAVA_OPTS
              value: $(JAVA_OPTIONS)
            - name: TALLYSTICK_TLS_FOLDER
              value: /etc/tallystick/tls
          ports:
            - name: https
              containerPort: 8443
            - name: health
              containerPort: 8081
          # Requests keep arriving for a few moments after a pod is told to stop, so its port stays open until then.
          lifecycle:
            preStop:
              exec:
                command: ["/bin/sh", "-c", "sleep 5"]
          startupProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          # Ready if a ledger node behind it is ready.
          readinessProbe:
            httpGet:
              path: /health/ready
              port: health
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests:
              cpu: "1"
              memory: 1600Mi
            limits:
              memory: 1600Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: config
              mountPath: /etc/tallystick/gateway.conf
              subPath: gateway.conf
              readOnly: true
            - name: tls
              mountPath: /etc/tallystick/tls
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          configMap:
            name: tallystick-gateway-config
        # A certificate of the same CA, but without the name that ledger nodes share: with that name, a gateway could
        # connect to them as a node.
        - name: tls
          secret:
            secretName: tallystick-gateway-tls
            defaultMode: 0440
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
---
# For callers.
apiVersion: v1
kind: Service
metadata:
  name: tallystick-gateway
  labels:
    app: tallystick-gateway
spec:
  selector:
    app: tallystick-gateway
  ports:
    - name: https
      port: 443
      targetPort: https
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: tallystick-gateway
  labels:
    app: tallystick-gateway
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: tallystick-gateway
  minReplicas: 2
  maxReplicas: 10
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 70
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tallystick-gateway
  labels:
    app: tallystick-gateway
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: tallystick-gateway
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tallystick-gateway
  labels:
    app: tallystick-gateway
spec:
  podSelector:
    matchLabels:
      app: tallystick-gateway
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - port: https
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: health
