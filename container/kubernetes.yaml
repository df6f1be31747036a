# This manifest has not run on Kubernetes. docs/containers.md says what was tested, and how to create the secret.
apiVersion: v1
kind: Service
metadata:
  name: annulus
spec:
  clusterIP: None
  # The initial members must find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: annulus
  ports:
    - {name: cluster, port: 7800, protocol: UDP}
    - {name: http, port: 8181}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: annulus
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: annulus
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: annulus
spec:
  serviceName: annulus
  # At least the three seeds. Decommission a node before you lower this.
  replicas: 3
  podManagementPolicy: Parallel
  # Time for the other nodes to find a restarted one, before an update stops the next.
  minReadySeconds: 60
  selector:
    matchLabels:
      app.kubernetes.io/name: annulus
  template:
    metadata:
      labels:
        app.kubernetes.io/name: annulus
    spec:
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
                  app.kubernetes.io/name: annulus
      containers:
        - name: annulus
          # Replace it with the name under which you have pushed the image.
          image: localhost/annulus
          env:
            - {name: ANNULUS_NODE_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: ANNULUS_NODE_HOST, value: "$(ANNULUS_NODE_NAME).annulus"}
            - {name: ANNULUS_NODE_RACK, value: "$(ANNULUS_NODE_NAME)"}
            - {name: ANNULUS_NODE_SEEDS, value: "annulus-0.annulus:7800,annulus-1.annulus:7800,annulus-2.annulus:7800"}
            - {name: ANNULUS_TRANSPORT_BIND_ADDRESS, value: "0.0.0.0"}
            - {name: ANNULUS_RING_JOIN, value: "auto"}
            - {name: ANNULUS_MAX_HEAP, value: "1g"}
          ports:
            - {name: cluster, containerPort: 7800, protocol: UDP}
            - {name: http, containerPort: 8181}
          resources:
            requests: {cpu: "1", memory: 2Gi}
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
          configMap: {name: annulus, optional: true}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
