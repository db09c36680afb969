# The FX desk: an active server and a standby. Banks connect through fix.yaml. For its pages:
#   kubectl port-forward deployment/tallystick-fx 8091
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tallystick-fx
  labels:
    app: tallystick-fx
spec:
  replicas: 2
  selector:
    matchLabels:
      app: tallystick-fx
  # Two machines have no room for a third pod.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
  template:
    metadata:
      labels:
        app: tallystick-fx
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
                  app: tallystick-fx
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: tallystick-fx
      containers:
        - name: fx
          image: tallystick
          command: ["/bin/sh", "-c"]
          # Other users of the volume need the group 10001.
          args:
            - >-
              umask 007 &&
              exec /opt/tallystick/bin/tallystick fx serve
              --folder /srv/tallystick/fx
              --fix --fix-address 0.0.0.0 --fix-tls /etc/tallystick/fix
              --console 8091
              --health-host 0.0.0.0 --health-port 8081
          envFrom:
            - configMapRef:
                name: tallystick-programs
          env:
            - name: TALLYSTICK_JAVA_OPTS
              value: -Xmx512m -XX:MaxDirectMemorySize=512m
            - name: TALLYSTICK_SNAPSHOTS
              value: /srv/tallystick/snapshots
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
            - name: fix
              mountPath: /etc/tallystick/fix
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: shared
          persistentVolumeClaim:
            claimName: tallystick-fx
        - name: ledger
          secret:
            secretName: tallystick-fx
            defaultMode: 0440
        - name: fix
          secret:
            secretName: tallystick-fx-fix
            defaultMode: 0440
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
---
# docs/operate/standby.md says what its file system must provide.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: tallystick-fx
  labels:
    app: tallystick-fx
spec:
  # storageClassName: shared
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 50Gi
---
# The addresses of both servers, for HAProxy, which checks them itself.
apiVersion: v1
kind: Service
metadata:
  name: tallystick-fx
  labels:
    app: tallystick-fx
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: tallystick-fx
  ports:
    - name: health
      port: 8081
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tallystick-fx
  labels:
    app: tallystick-fx
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: tallystick-fx
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tallystick-fx
  labels:
    app: tallystick-fx
spec:
  podSelector:
    matchLabels:
      app: tallystick-fx
  policyTypes: ["Ingress"]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: tallystick-fix
      ports:
        - port: 8101
          endPort: 8199
        - port: health
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: health
