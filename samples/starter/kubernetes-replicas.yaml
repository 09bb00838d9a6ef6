# The pipeline with three replicas, on a cluster of Splashdam or Apache Kafka that exists. The results go to PostgreSQL.
# Splashdam's docs/operating/deploying.md#kubernetes has the steps, and docs/operating/deploying.md those for an edit.
# Push the image of Containerfile to your registry, enter its name below, and create the Secret quakes-connections.
apiVersion: v1
kind: Service
metadata:
  name: quakes
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: quakes}
  ports:
    - {name: console, port: 9644}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quakes
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: quakes}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quakes
spec:
  serviceName: quakes
  # The replicas share the tasks of each application. Each source and each sink runs in one of them at a time.
  replicas: 3
  # The pods start and stop together. An update still replaces one after the other.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {app.kubernetes.io/name: quakes}
  template:
    metadata:
      labels: {app.kubernetes.io/name: quakes}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: {runAsNonRoot: true, fsGroup: 1001, fsGroupChangePolicy: OnRootMismatch}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: quakes}
      containers:
        - name: quakes
          image: quakes
          imagePullPolicy: IfNotPresent
          env:
            # RocksDB and the network buffers need memory outside of the heap.
            - {name: SPLASHDAM_JAVA_OPTS, value: -Xmx512m}
            # With "true", changed code is applied to all input. Stop all replicas before you set it.
            - {name: RECALCULATE, value: "false"}
          # This replaces the ENTRYPOINT of the image, which starts a broker of its own and writes to SQLite.
          command: [splashdam, serve, quakes.properties]
          args:
            - --recalculate=$(RECALCULATE)
            - --command-config=/etc/quakes/client.properties
            - --console=:9644
            - --set=state.dir=/var/lib/splashdam/streams
            - --set=sink.periods.url=${file:/etc/quakes/database.properties:url}
            - --set=sink.periods.user=${file:/etc/quakes/database.properties:user}
            - --set=sink.periods.password=${file:/etc/quakes/database.properties:password}
            - --set=sink.periods.auto.create=true
            - --set=sink.periods.key.columns=network,starts
            - --set=sink.totals.url=${file:/etc/quakes/database.properties:url}
            - --set=sink.totals.user=${file:/etc/quakes/database.properties:user}
            - --set=sink.totals.password=${file:/etc/quakes/database.properties:password}
            - --set=sink.totals.auto.create=true
            - --set=sink.totals.key.columns=network
          ports:
            - {name: console, containerPort: 9644}
          startupProbe:
            httpGet: {path: /health, port: console}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /health, port: console}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /ready, port: console}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 500m, memory: 1536Mi}
            limits: {memory: 1536Mi}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false}
          volumeMounts:
            - {name: state, mountPath: /var/lib/splashdam}
            - {name: connections, mountPath: /etc/quakes, readOnly: true}
            # RocksDB unpacks its native library here.
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: connections
          secret: {secretName: quakes-connections, defaultMode: 0440}
        - name: tmp
          emptyDir: {}
  # A volume has only copies of the stores. Without it, a pod restores them from the cluster.
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
