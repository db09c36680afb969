# One address for the banks' FIX engines. A Service sends connections to every ready pod, including a standby, whose FIX
# ports are closed. So it leads to HAProxy, which sends them to the active server.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tallystick-fix
  labels:
    app: tallystick-fix
spec:
  replicas: 2
  selector:
    matchLabels:
      app: tallystick-fix
  # Two machines have no room for a third pod.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
  template:
    metadata:
      labels:
        app: tallystick-fix
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: tallystick-fix
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: tallystick-fix
      containers:
        - name: haproxy
          image: haproxy
          command: ["haproxy", "-W", "-db", "-f", "/etc/haproxy/haproxy.cfg"]
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # HAProxy ignores the search domains of resolv.conf.
            - name: FX_SERVERS
              value: tallystick-fx.$(NAMESPACE).svc.cluster.local
          ports:
            - name: health
              containerPort: 8081
          livenessProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
            limits:
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: config
              mountPath: /etc/haproxy
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: tallystick-fix
---
# For banks. List the port of each row of the table fix-sessions, from 8101 to 8199.
apiVersion: v1
kind: Service
metadata:
  name: tallystick-fix
  labels:
    app: tallystick-fix
spec:
  selector:
    app: tallystick-fix
  ports:
    - name: fix-8101
      port: 8101
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tallystick-fix
  labels:
    app: tallystick-fix
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: tallystick-fix
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tallystick-fix
  labels:
    app: tallystick-fix
spec:
  podSelector:
    matchLabels:
      app: tallystick-fix
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - port: 8101
          endPort: 8199
