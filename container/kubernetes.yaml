# Lasting members. No pod of this manifest has run on Kubernetes; docs/containers.md says what was tested, and how to create the secret.
# After the first apply, run: kubectl scale statefulset annulus --replicas 3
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
# Leads only to ready pods. The Redis port opens once the secret annulus-clients configures it.
apiVersion: v1
kind: Service
metadata:
  name: annulus-clients
spec:
  selector:
    app.kubernetes.io/name: annulus
  ports:
    - {name: redis, port: 6379}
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
# Makes an update wait while any member is down. With Parallel, the controller waits only for the pods that it has updated.
# All namespaces share this policy and its binding. Do not delete them: an API server may ignore their successors until it restarts.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: annulus-updates
  labels:
    app.kubernetes.io/component: policy
spec:
  paramKind: {apiVersion: apps/v1, kind: StatefulSet}
  # The defaults are written out, because a server-side apply would otherwise conflict with an earlier client-side one.
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [DELETE], scope: Namespaced}
    objectSelector:
      matchLabels:
        app.kubernetes.io/name: annulus
  matchConditions:
    # kubectl and the garbage collector set this option, and the StatefulSet controller does not.
    - name: by-controller
      expression: "!has(request.options.propagationPolicy)"
    - name: ready
      expression: >-
        !has(oldObject.metadata.deletionTimestamp) && oldObject.status.phase == 'Running'
        && oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
    - name: not-scaled-away
      expression: >-
        oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.uid == params.metadata.uid)
        && int(oldObject.metadata.labels['apps.kubernetes.io/pod-index']) < params.spec.replicas
  validations:
    - expression: params.status.replicas == params.spec.replicas && params.status.availableReplicas == params.spec.replicas
      message: The pod was not stopped, because not all members have been ready for minReadySeconds. The update continues when they have.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: annulus-updates
  labels:
    app.kubernetes.io/component: policy
spec:
  policyName: annulus-updates
  # The StatefulSet in the pod's namespace.
  paramRef: {name: annulus, parameterNotFoundAction: Allow}
  validationActions: [Deny]
---
# One StatefulSet spans all zones. Several would roll at the same time, because a disruption budget does not limit rollouts.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: annulus
  labels:
    app.kubernetes.io/component: members
spec:
  serviceName: annulus
  # There is no "replicas", because applying it again would stop the members that were added since.
  # No pod is ready without a quorum, so OrderedReady would never start the second one.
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
      # Up to three minutes for preStop, and one for the node.
      terminationGracePeriodSeconds: 240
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
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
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
            # Empty unless the API server has the feature PodTopologyLabelsAdmission.
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
            - {name: ANNULUS_NODE_RACK, value: "$(ZONE)/$(ANNULUS_NODE_NAME)"}
            - {name: ANNULUS_NODE_SEEDS, value: "annulus-0.annulus:7800,annulus-1.annulus:7800,annulus-2.annulus:7800"}
            # All addresses, IPv6 too.
            - {name: ANNULUS_TRANSPORT_BIND_ADDRESS, value: "0.0.0.0"}
            - {name: ANNULUS_RING_JOIN, value: "auto"}
            - {name: ANNULUS_BACKUP_PATH, value: "/var/backups/annulus"}
            - {name: ANNULUS_MAX_HEAP, value: "1g"}
          ports:
            - {name: cluster, containerPort: 7800, protocol: UDP}
            - {name: http, containerPort: 8181}
            - {name: redis, containerPort: 6379}
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          lifecycle:
            preStop:
              exec:
                # Waits while the cluster cannot spare this node.
                command: [timeout, "180", sh, -c, "while annulus-console kv:drain --check; [ $? = 2 ]; do sleep 5; done"]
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
            - {name: backups, mountPath: /var/backups/annulus}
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
              - configMap: {name: annulus, optional: true}
              - secret: {name: annulus-clients, optional: true}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
    # Any one pod may hold all kept backups of the whole cluster, seven by default.
    - metadata:
        name: backups
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 100Gi}
