# Three ledger nodes. The pod's number determines the node's: tallystick-0 is node 1. More replicas alone do not add
# votes: start the pod, then run ./tallystick node add.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: tallystick
  labels:
    app: tallystick
spec:
  serviceName: tallystick
  replicas: 3
  # No pod is ready without a majority, so a first start and a restart of all pods must not wait for the first one.
  # Updates still restart one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  # A pod must stay ready for this long before the next one is stopped.
  minReadySeconds: 15
  selector:
    matchLabels:
      app: tallystick
  template:
    metadata:
      labels:
        app: tallystick
      annotations:
        # For Prometheus configurations that find pods by annotations; for others, use the port "health" in a
        # PodMonitor.
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /metrics
    spec:
      # Maximum time to answer requests in flight and close files.
      terminationGracePeriodSeconds: 90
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
          # If two replicas ran on one machine, they could fail together.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: tallystick
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: tallystick
      containers:
        - name: node
          image: tallystick
          command: ["/bin/sh", "-c"]
          args:
            - >-
              exec /opt/tallystick/bin/tallystick start
              --data /var/lib/tallystick
              --config /etc/tallystick/node.conf
              --port 8443
              --node $((${TALLYSTICK_POD_NAME##*-} + 1))
              --peers 1=tallystick-0.tallystick:25520,2=tallystick-1.tallystick:25520,3=tallystick-2.tallystick:25520
          env:
            - name: JAVA_OPTIONS
              # Direct memory holds the id index (docs/operate/sizing.md). If you raise either size, raise the memory
              # limit too (docs/operate/kubernetes.md).
              value: -Xms3g -Xmx3g -XX:MaxDirectMemorySize=3g
            - name: TALLYSTICK_JAVA_OPTS
              value: $(JAVA_OPTIONS)
            - name: TALLYSTICK_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: TALLYSTICK_TLS_FOLDER
              value: /etc/tallystick/tls
            - name: TALLYSTICK_CASSANDRA_AUTH
              value: PlainTextAuthProvider
            - name: TALLYSTICK_CASSANDRA_USERNAME
              valueFrom:
                secretKeyRef:
                  name: tallystick-cassandra
                  key: username
            - name: TALLYSTICK_CASSANDRA_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: tallystick-cassandra
                  key: password
          ports:
            - name: https
              containerPort: 8443
            - name: remoting
              containerPort: 25520
            - name: link
              containerPort: 25620
            - name: health
              containerPort: 8081
          # Requests keep arriving for a few moments after a pod is told to stop, so its port stays open until then.
          lifecycle:
            preStop:
              exec:
                command: ["/bin/sh", "-c", "sleep 5"]
          # The port opens once the node has the history. A long replay or catch-up must not be mistaken for a hang:
          # this allows an hour; increase it for a large ledger.
          startupProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 360
          # Only checks that the process responds. A follower without a leader is alive: a restart would not help.
          livenessProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          # Whether it votes, knows a leader and has caught up: only then may another pod be stopped.
          readinessProbe:
            httpGet:
              path: /health/ready
              port: health
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests:
              cpu: "2"
              memory: 7Gi
            limits:
              memory: 7Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /var/lib/tallystick
            - name: config
              mountPath: /etc/tallystick/node.conf
              subPath: node.conf
              readOnly: true
            - name: tls
              mountPath: /etc/tallystick/tls
              readOnly: true
            - name: log-keys
              mountPath: /etc/tallystick/log
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          configMap:
            name: tallystick-config
        # tls.crt, tls.key, ca.crt: one certificate for all pods, with the names tallystick, *.tallystick and that of
        # the Service. Renewed files are loaded without a restart.
        - name: tls
          secret:
            secretName: tallystick-tls
            defaultMode: 0440
        # The folder that ./tallystick log key create writes. Nodes read it when they start.
        - name: log-keys
          secret:
            secretName: tallystick-log
            optional: true
            defaultMode: 0440
        # Libraries unpack their native code here.
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 100Gi
