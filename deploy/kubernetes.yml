# Three nodes on Kubernetes 1.30 or later.
# docs/operating/kubernetes.md explains what to change first, and how to run the cluster.
#
#   head -c 32 /dev/urandom | base64 > cluster.secret
#   kubectl create secret generic usher --from-file=cluster.secret
#   kubectl apply -f deploy/kubernetes.yml
#   kubectl exec usher-0 -- usher cluster init --config /etc/usher/config.toml --organization "City Theatre"
apiVersion: v1
kind: ConfigMap
metadata:
  name: usher
data:
  # deploy/config.toml explains every setting.
  config.toml: |
    [node]
    # A folder within the volume, so that it belongs to the node's user alone.
    data_dir = "/var/lib/usher/data"

    [http]
    listen = "0.0.0.0:8080"
    # CHANGE: what browsers see.
    public_urls = ["https://tickets.example"]
    # CHANGE: the network that your ingress controller connects from.
    trusted_proxies = []

    [peers]
    listen = "0.0.0.0:8180"

    [cluster]
    secret_file = "/run/secrets/usher/cluster.secret"
    # Five, so that the cluster can grow without a restart.
    nodes = [
      "usher-0.usher-nodes:8180",
      "usher-1.usher-nodes:8180",
      "usher-2.usher-nodes:8180",
      "usher-3.usher-nodes:8180",
      "usher-4.usher-nodes:8180",
    ]

    [log]
    format = "json"
---
# For clients: any node that is ready. Point your Ingress or Gateway here.
apiVersion: v1
kind: Service
metadata:
  name: usher
spec:
  selector:
    app.kubernetes.io/name: usher
  ports:
    - name: http
      port: 8080
      targetPort: http
---
# For the nodes: a name for each pod that outlasts its address.
apiVersion: v1
kind: Service
metadata:
  name: usher-nodes
spec:
  clusterIP: None
  # A node only becomes ready after the others have reached it.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: usher
  ports:
    - name: peers
      port: 8180
      targetPort: peers
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: usher
spec:
  replicas: 3
  serviceName: usher-nodes
  # No node is ready without a majority, so none may wait for another to be ready. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  # Extra time for a restarted node before the next one stops. Older Kubernetes ignores it with Parallel, and then
  # only the readiness probe waits for the node to catch up.
  minReadySeconds: 15
  selector:
    matchLabels:
      app.kubernetes.io/name: usher
  template:
    metadata:
      labels:
        app.kubernetes.io/name: usher
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The pause before the stop, limits.drain_seconds, and time to hand over leadership and save the state.
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: usher
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        # It must equal runAsGroup, or the node refuses the secret's file.
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: usher
          # CHANGE: your image.
          image: registry.example/usher:0.8.0-dev
          command: [usher, node, --config, /etc/usher/config.toml]
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: USHER_PEERS__ADVERTISE
              value: $(POD).usher-nodes:8180
            - name: USHER_HTTP__ADVERTISE
              value: http://$(POD).usher-nodes:8080
          ports:
            - name: http
              containerPort: 8080
            - name: peers
              containerPort: 8180
          # A node listens only once it has read its data, which may take minutes.
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 1
            failureThreshold: 3
          lifecycle:
            # The node keeps serving until proxies have heard that it is leaving. SIGTERM then drains it.
            preStop:
              sleep:
                seconds: 10
          resources:
            requests: { cpu: "2", memory: 2Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: config, mountPath: /etc/usher, readOnly: true }
            - { name: secrets, mountPath: /run/secrets/usher, readOnly: true }
            - { name: data, mountPath: /var/lib/usher }
      volumes:
        - name: config
          configMap:
            name: usher
        - name: secrets
          secret:
            secretName: usher
            # 0440
            defaultMode: 288
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        # Every sale waits for a synced write: name a storageClassName with fast disks if the default is slow.
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 20Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: usher
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: usher
---
# Only the nodes reach the peers' port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: usher
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: usher
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: http
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: usher
      ports:
        - port: peers
