# Verifies every batch of node 1 and of Cassandra; nodes never reread old ones. A failed job means damage (exit code 1)
# or that Cassandra did not respond (3). To run it now: kubectl create job --from=cronjob/tallystick-verify verify-now
apiVersion: batch/v1
kind: CronJob
metadata:
  name: tallystick-verify
  labels:
    app: tallystick-verify
spec:
  schedule: "17 2 * * 0"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app: tallystick-verify
        spec:
          restartPolicy: Never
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
            podAffinity:
              # A ReadWriteOnce volume can be shared by pods on the same machine only.
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      statefulset.kubernetes.io/pod-name: tallystick-0
          containers:
            - name: verify
              image: tallystick
              args: ["verify", "--data", "/var/lib/tallystick", "--config", "/etc/tallystick/node.conf"]
              env:
                - name: TALLYSTICK_JAVA_OPTS
                  value: -Xmx2g -XX:MaxDirectMemorySize=2g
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
              resources:
                requests:
                  cpu: 500m
                  memory: 3Gi
                limits:
                  memory: 5Gi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: ["ALL"]
              volumeMounts:
                - name: data
                  mountPath: /var/lib/tallystick
                  readOnly: true
                # With store.hot-bytes, old batches are only here.
                - name: archive
                  mountPath: /var/lib/tallystick-archive
                  readOnly: true
                - name: config
                  mountPath: /etc/tallystick/node.conf
                  subPath: node.conf
                  readOnly: true
                - name: tls
                  mountPath: /etc/tallystick/tls
                  readOnly: true
                - name: tmp
                  mountPath: /tmp
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: data-tallystick-0
            - name: archive
              persistentVolumeClaim:
                claimName: archive-tallystick-0
            - name: config
              configMap:
                name: tallystick-config
            # node.conf names these files.
            - name: tls
              secret:
                secretName: tallystick-tls
                defaultMode: 0440
            - name: tmp
              emptyDir:
                sizeLimit: 256Mi
