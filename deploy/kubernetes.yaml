# A school with a PostgreSQL that you provide. Replace registry.example and school.example, and create two secrets:
#   kubectl create secret generic school --from-literal=DATABASE_URL=postgres://...
#   kubectl create secret tls school-tls --cert=FILE --key=FILE
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: school-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 20Gi }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: school-server
spec:
  replicas: 2
  # A server with a new course waits until the old ones have stopped, so a rolling update would never finish.
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: school-server }
  template:
    metadata:
      labels: { app: school-server }
    spec:
      automountServiceAccountToken: false
      # With the default policy, every start would make the backups readable by the group.
      securityContext: { runAsNonRoot: true, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch }
      # The servers share the volume of the backups, which most storage can attach to only one node. If yours offers
      # ReadWriteMany, claim that above and delete this affinity.
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: school-server }
      containers:
        - name: server
          image: registry.example/school:1
          args:
            - serve
            - course
            - --withheld=withheld
            - --data=/data
            - --backups=/backups
            - --host=0.0.0.0
            - --url=https://school.example
            - --trust-proxy=1
            - --metrics-port=9464
            - --jobs=0
          envFrom:
            - secretRef: { name: school }
          ports:
            - { name: http, containerPort: 8080 }
            - { name: metrics, containerPort: 9464 }
          # /healthz also fails while the workers are missing, so it is for your monitor: the servers must go on taking
          # submissions then. There is no liveness probe, since a restart brings back neither the database nor a worker.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            timeoutSeconds: 5
          resources:
            requests: { cpu: '1', memory: 2Gi }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: backups, mountPath: /backups }
      volumes:
        # With PostgreSQL, the data folder holds only the site and caches, which the server makes when it starts.
        - { name: data, emptyDir: {} }
        - { name: backups, persistentVolumeClaim: { claimName: school-backups } }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: school-worker
spec:
  replicas: 2
  selector:
    matchLabels: { app: school-worker }
  template:
    metadata:
      labels: { app: school-worker }
    spec:
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true }
      containers:
        - name: worker
          image: registry.example/school:1
          args: [worker, course, --withheld=withheld, --jobs=2]
          envFrom:
            - secretRef: { name: school }
          resources:
            # A job needs up to 2 GB for most lessons, and about 4 GB for the project's fifth milestone.
            requests: { cpu: '2', memory: 4Gi }
            limits: { memory: 9Gi }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata:
  name: school
spec:
  selector: { app: school-server }
  ports:
    - { name: http, port: 80, targetPort: http }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: school
spec:
  tls:
    - { hosts: [school.example], secretName: school-tls }
  rules:
    - host: school.example
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: school, port: { name: http } }
