# Two acceptors for ISO 8583. Both work at once.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: tallystick-acceptor
  labels:
    app: tallystick-acceptor
spec:
  replicas: 2
  selector:
    matchLabels:
      app: tallystick-acceptor
  serviceName: tallystick-acceptor
  podManagementPolicy: Parallel
  # Issuers sign on to a new pod before the other one stops.
  minReadySeconds: 30
  template:
    metadata:
      labels:
        app: tallystick-acceptor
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
                  app: tallystick-acceptor
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: tallystick-acceptor
      containers:
        - name: acceptor
          image: tallystick
          command: ["/bin/sh", "-c"]
          # A core dump would contain card numbers.
          args:
            - >-
              ulimit -c 0 && umask 077 &&
              exec /opt/tallystick/bin/tallystick cards acceptor serve
              --card-keys /etc/tallystick/card-keys/keys.p12
              --card-numbers /srv/tallystick/card-numbers
              --host 0.0.0.0 --port 8583 --link-tls /etc/tallystick/links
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
            - name: iso-8583
              containerPort: 8583
            - name: health
              containerPort: 8081
          # Connections keep arriving for a few moments after a pod is told to stop.
          lifecycle:
            preStop:
              exec:
                command: ["/bin/sh", "-c", "sleep 5"]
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
            - name: links
              mountPath: /etc/tallystick/links
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: shared
          persistentVolumeClaim:
            claimName: tallystick-acceptor
        - name: ledger
          secret:
            secretName: tallystick-acceptor
            defaultMode: 0440
        - name: card-keys
          secret:
            secretName: tallystick-card-keys
            defaultMode: 0440
        - name: links
          secret:
            secretName: tallystick-acceptor-links
            defaultMode: 0440
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
---
# Routed cards' encrypted numbers, and snapshots. Clearing must not read snapshots that an acceptor can write.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: tallystick-acceptor
  labels:
    app: tallystick-acceptor
spec:
  # storageClassName: shared
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 10Gi
---
# For issuers, which sign on to each acceptor. A further replica requires a further Service.
apiVersion: v1
kind: Service
metadata:
  name: tallystick-acceptor-0
  labels:
    app: tallystick-acceptor
spec:
  selector:
    statefulset.kubernetes.io/pod-name: tallystick-acceptor-0
  ports:
    - name: iso-8583
      port: 8583
      targetPort: iso-8583
---
apiVersion: v1
kind: Service
metadata:
  name: tallystick-acceptor-1
  labels:
    app: tallystick-acceptor
spec:
  selector:
    statefulset.kubernetes.io/pod-name: tallystick-acceptor-1
  ports:
    - name: iso-8583
      port: 8583
      targetPort: iso-8583
---
# For acquirers, which may use either acceptor.
apiVersion: v1
kind: Service
metadata:
  name: tallystick-acceptor
  labels:
    app: tallystick-acceptor
spec:
  selector:
    app: tallystick-acceptor
  ports:
    - name: iso-8583
      port: 8583
      targetPort: iso-8583
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tallystick-acceptor
  labels:
    app: tallystick-acceptor
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: tallystick-acceptor
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tallystick-acceptor
  labels:
    app: tallystick-acceptor
spec:
  podSelector:
    matchLabels:
      app: tallystick-acceptor
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - port: iso-8583
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: health
