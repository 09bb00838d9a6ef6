# The pipeline with its broker on Kubernetes. Splashdam's docs/operating/deploying.md#kubernetes has the steps.
# Push the image of Containerfile to your registry, enter its name below, and create the Secret quakes-security.
# Producers in the namespace connect to quakes:9092, with TLS and a login.
apiVersion: v1
kind: Service
metadata:
  name: quakes
spec:
  selector: {app.kubernetes.io/name: quakes}
  # The broker accepts records while the applications restore their stores.
  publishNotReadyAddresses: true
  ports:
    - {name: kafka, port: 9092}
    - {name: console, port: 9644}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quakes
spec:
  serviceName: quakes
  # A second pod would have a log of its own. To scale out, use kubernetes-replicas.yaml.
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: quakes}
  template:
    metadata:
      labels: {app.kubernetes.io/name: quakes}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: {runAsNonRoot: true, fsGroup: 1001, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: quakes
          image: quakes
          imagePullPolicy: IfNotPresent
          env:
            # RocksDB and the network buffers need memory outside of the heap.
            - {name: SPLASHDAM_JAVA_OPTS, value: -Xmx512m}
          # These follow the ENTRYPOINT of the image. With the Secret, the listener uses SASL_SSL, whatever its name is.
          args:
            - --set=broker.listeners=PLAINTEXT://:9092
            - --set=broker.advertised.listeners=PLAINTEXT://quakes:9092
          ports:
            - {name: kafka, containerPort: 9092}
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
            - {name: data, mountPath: /var/lib/splashdam}
            - {name: security, mountPath: /var/lib/splashdam/security, readOnly: true}
            # RocksDB and SQLite unpack their native libraries here.
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: security
          secret: {secretName: quakes-security, defaultMode: 0440}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
