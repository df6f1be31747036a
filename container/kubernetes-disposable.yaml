# Disposable members. No pod of this manifest has run on Kubernetes; docs/containers.md says what was tested, and how to create the secret.
# After the first apply, run: kubectl scale deployment annulus-disposable --replicas 3
apiVersion: v1
kind: Service
metadata:
  name: annulus-disposable
spec:
  clusterIP: None
  # The name must list every running pod, or those that it leaves out could form a second ring.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: annulus-disposable
  ports:
    - {name: cluster, port: 7800, protocol: UDP}
    - {name: http, port: 8181}
---
# Leads only to ready pods. The Redis port opens once the secret annulus-disposable-clients configures it.
apiVersion: v1
kind: Service
metadata:
  name: annulus-disposable-clients
spec:
  selector:
    app.kubernetes.io/name: annulus-disposable
  ports:
    - {name: redis, port: 6379}
    - {name: http, port: 8181}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: annulus-disposable
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: annulus-disposable
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: annulus-disposable
spec:
  # There is no "replicas", because applying it again would undo any scaling.
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  # A rollout does not wait for a terminating pod, so this keeps two handovers apart.
  minReadySeconds: 30
  selector:
    matchLabels:
      app.kubernetes.io/name: annulus-disposable
  template:
    metadata:
      labels:
        app.kubernetes.io/name: annulus-disposable
    spec:
      # The handover may take disposable.stop.seconds.
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      # A service named annulus-resp would otherwise set ANNULUS_RESP_PORT to a URL.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: annulus-disposable
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          matchLabelKeys: [pod-template-hash]
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: annulus-disposable
      containers:
        - name: annulus
          # Replace it with the name under which you have pushed the image.
          image: localhost/annulus
          env:
            - {name: ANNULUS_NODE_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: ANNULUS_NODE_SEEDS, value: "annulus-disposable:7800"}
            - {name: ANNULUS_RING_DISPOSABLE_MEMBERS, value: "3"}
            - {name: ANNULUS_TRANSPORT_CLUSTER_NAME, value: "annulus-disposable"}
            - {name: ANNULUS_MAX_HEAP, value: "1g"}
          ports:
            - {name: cluster, containerPort: 7800, protocol: UDP}
            - {name: http, containerPort: 8181}
            - {name: redis, containerPort: 6379}
          resources:
            requests: {cpu: "1", memory: 2Gi, ephemeral-storage: 4Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          startupProbe:
            httpGet: {path: /annulus/health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 8
            failureThreshold: 90
          livenessProbe:
            httpGet: {path: /annulus/health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 8
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /annulus/health/ready, port: http}
            periodSeconds: 10
            timeoutSeconds: 8
            failureThreshold: 2
          volumeMounts:
            - {name: data, mountPath: /var/lib/annulus}
            - {name: key, mountPath: /run/secrets/annulus, readOnly: true}
            - {name: files, mountPath: /etc/annulus, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: key
          secret: {secretName: annulus, defaultMode: 0440}
        - name: files
          projected:
            defaultMode: 0440
            sources:
              - configMap: {name: annulus-disposable, optional: true}
              - secret: {name: annulus-disposable-clients, optional: true}
        - name: tmp
          emptyDir: {}
        - name: data
          emptyDir: {}
