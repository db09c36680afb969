# Replays the copy of node 1 in S3 as a restore would, without any node. A failed job means that it cannot be restored.
# To run it now: kubectl create job --from=cronjob/tallystick-verify-copy verify-copy-now
apiVersion: batch/v1
kind: CronJob
metadata:
  name: tallystick-verify-copy
  labels:
    app: tallystick-verify
spec:
  schedule: "17 2 * * 3"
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
            seccompProfile:
              type: RuntimeDefault
          containers:
            - name: verify
              image: tallystick
              args:
                - verify
                - --archive
                - $(TALLYSTICK_ARCHIVE_COPY)/tallystick-0
                - --config
                - /etc/tallystick/production/archive.conf
              env:
                - name: TALLYSTICK_JAVA_OPTS
                  value: -Xmx2g -XX:MaxDirectMemorySize=2g
                - name: TALLYSTICK_POD_NAME
                  value: tallystick-0
              envFrom:
                - secretRef:
                    name: tallystick-s3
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
                - name: production
                  mountPath: /etc/tallystick/production
                  readOnly: true
                - name: tmp
                  mountPath: /tmp
          volumes:
            - name: production
              configMap:
                name: tallystick-production
            - name: tmp
              emptyDir:
                sizeLimit: 256Mi
