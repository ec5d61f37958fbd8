# Three nodes. Each pod is a member under its stable host name, because its IP address changes.
#   dqlite secret | kubectl create secret generic dqlite --from-file=secret=/dev/stdin
#   kubectl apply -f deploy/kubernetes.yaml
# First choose a storage class for the archive below. Applications use the settings in application.yml.
# A cluster that already runs without a secret needs the three rounds of docs/security.md. The NetworkPolicy restricts who can
# connect, if the network plugin of your cluster enforces it.
apiVersion: v1
kind: Service
metadata:
  name: dqlite
  labels:
    app: dqlite
spec:
  clusterIP: None
  # members must be resolvable before they are ready
  publishNotReadyAddresses: true
  selector:
    app: dqlite
  ports:
    - name: dqlite
      port: 9001
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: dqlite-archive
spec:
  # All pods share the archive. Add the storageClassName of a network file system, or use S3: see docs/deployment.md.
  # fsGroup may not apply to such a volume. Let user 10001 write to it, and check the column "archive" of "dqlite cluster".
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 50Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dqlite
spec:
  serviceName: dqlite
  replicas: 3
  # No pod is ready without a second one, so none may wait for another. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  # An update waits until a pod is ready, and so has the data. This only adds a margin, which some versions of Kubernetes
  # ignore with Parallel.
  minReadySeconds: 30
  selector:
    matchLabels:
      app: dqlite
  template:
    metadata:
      labels:
        app: dqlite
    spec:
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: dqlite
      containers:
        - name: dqlite
          image: dqlite4j/dqlite:0.1.0
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: DQLITE_SECRET
              valueFrom:
                secretKeyRef:
                  name: dqlite
                  key: secret
            # all pods: the first founds a cluster only if all the others answer and have none
            - name: DQLITE_NODES
              value: dqlite-0.dqlite:9001,dqlite-1.dqlite:9001,dqlite-2.dqlite:9001
          command: ["/bin/sh", "-c"]
          args:
            - |
              # the pod's own name is in /etc/hosts, while DNS may still have the IP address of its predecessor
              exec dqlite server --data-dir /var/lib/dqlite/data --address "$POD_NAME.dqlite:9001" \
                --bind "$POD_NAME:9001" --join "$DQLITE_NODES" --join-timeout 50m --ready-file /run/dqlite/ready \
                --archive file:/mnt/backups/dqlite
          ports:
            - name: dqlite
              containerPort: 9001
          # A node does not listen while it loads its data, waits to found the cluster, or waits for a leader to replace
          # its damaged files. It gets a day, in which the other probes do not run. A join that waits in vain fails sooner.
          startupProbe:
            tcpSocket:
              port: dqlite
            periodSeconds: 5
            failureThreshold: 17280
          # the node keeps this file fresh while it works, has the data, and the cluster has a leader; its log says why not
          readinessProbe:
            exec:
              command: ["/bin/sh", "-c", "find /run/dqlite/ready -newermt '10 seconds ago' | grep -q ."]
            periodSeconds: 10
            timeoutSeconds: 10
          # Alive if it accepts connections: a restart does not help a cluster without a leader. A node closes its port
          # while its disk is full or fails, and gets five minutes to return by itself.
          livenessProbe:
            tcpSocket:
              port: dqlite
            periodSeconds: 10
            failureThreshold: 30
          lifecycle:
            preStop:
              exec:
                # the node also hands over on SIGTERM; this waits until there is another leader
                command: ["/bin/sh", "-c", "dqlite transfer --from \"$POD_NAME.dqlite:9001\" --timeout 10s || true"]
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
            limits:
              # the node's cache and its limits follow from this
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: data
              mountPath: /var/lib/dqlite
            - name: archive
              mountPath: /mnt/backups/dqlite
            # for the unpacked engine
            - name: temporary
              mountPath: /tmp
            - name: run
              mountPath: /run/dqlite
      volumes:
        - name: archive
          persistentVolumeClaim:
            claimName: dqlite-archive
        - name: temporary
          emptyDir: {}
        - name: run
          emptyDir:
            medium: Memory
            sizeLimit: 1Mi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            # the data may take a third
            storage: 10Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dqlite
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: dqlite
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dqlite
spec:
  podSelector:
    matchLabels:
      app: dqlite
  policyTypes: ["Ingress"]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: dqlite
        - podSelector:
            matchLabels:
              dqlite-client: "true"
      ports:
        - port: dqlite
