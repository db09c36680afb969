# Card clearing: an active server and a standby. Members only exchange files with it, so it has no Service.
# For its pages:
#   kubectl port-forward deployment/tallystick-cards 8090
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tallystick-cards
  labels:
    app: tallystick-cards
spec:
  replicas: 2
  selector:
    matchLabels:
      app: tallystick-cards
  # Two machines have no room for a third pod.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
  template:
    metadata:
      labels:
        app: tallystick-cards
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /metrics
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: tallystick-cards
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: tallystick-cards
      containers:
        - name: cards
          image: tallystick
          command: ["/bin/sh", "-c"]
          # A core dump would contain card numbers. Other users of the volume need the group 10001.
          args:
            - >-
              ulimit -c 0 && umask 007 &&
              exec /opt/tallystick/bin/tallystick cards serve
              --card-keys /etc/tallystick/card-keys/keys.p12
              --folder /srv/tallystick/cards
              --console 8090
              --health-host 0.0.0.0 --health-port 8081
          envFrom:
            - configMapRef:
                name: tallystick-programs
          env:
            - name: TALLYSTICK_JAVA_OPTS
              value: -Xmx512m -XX:MaxDirectMemorySize=512m
            - name: TALLYSTICK_SNAPSHOTS
              value: /srv/tallystick/snapshots
            - name: TALLYSTICK_CARDS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: tallystick-card-keys
                  key: password
          ports:
            - name: health
              containerPort: 8081
          startupProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 120
          livenessProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          # A standby is ready too. With /health/active here, a rolling update would wait for it for ever.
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
            - name: shared
              mountPath: /srv/tallystick
            - name: ledger
              mountPath: /etc/tallystick/ledger
              readOnly: true
            - name: card-keys
              mountPath: /etc/tallystick/card-keys
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: shared
          persistentVolumeClaim:
            claimName: tallystick-cards
        - name: ledger
          secret:
            secretName: tallystick-cards
            defaultMode: 0440
        - name: card-keys
          secret:
            secretName: tallystick-card-keys
            defaultMode: 0440
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
---
# docs/operate/standby.md says what its file system must provide.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: tallystick-cards
  labels:
    app: tallystick-cards
spec:
  # storageClassName: shared
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 50Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tallystick-cards
  labels:
    app: tallystick-cards
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: tallystick-cards
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tallystick-cards
  labels:
    app: tallystick-cards
spec:
  podSelector:
    matchLabels:
      app: tallystick-cards
  policyTypes: ["Ingress"]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: health
