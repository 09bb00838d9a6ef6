# Three brokers with TLS, logins and a schema registry, on Kubernetes 1.28 or newer. docs/operating/deploying.md#kubernetes has the steps.
# Push the image of ../Containerfile to your registry, enter its name below, and create the Secret splashdam-security.
# Clients in the namespace connect to splashdam:9092, and to https://splashdam:8081 for schemas.
apiVersion: v1
kind: Service
metadata:
  name: splashdam
spec:
  selector: {app.kubernetes.io/name: splashdam}
  ports:
    - {name: kafka, port: 9092}
    - {name: schemas, port: 8081}
---
# Gives each pod a name that stays the same when its IP address changes.
apiVersion: v1
kind: Service
metadata:
  name: splashdam-nodes
spec:
  clusterIP: None
  # The nodes must find each other to become ready.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: splashdam}
  ports:
    - {name: kafka, port: 9092}
    - {name: controller, port: 9192}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: splashdam
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: splashdam}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: splashdam
spec:
  serviceName: splashdam-nodes
  # Must match --quorum. Further brokers go into a second StatefulSet, with --join and other node ids.
  replicas: 3
  ordinals: {start: 1}
  # No node becomes ready alone. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  # Java clients cache the old address of a pod for 30 s. Add the time for which your DNS server caches it.
  minReadySeconds: 30
  selector:
    matchLabels: {app.kubernetes.io/name: splashdam}
  template:
    metadata:
      labels: {app.kubernetes.io/name: splashdam}
    spec:
      # A node hands its leaderships to the others before it stops.
      terminationGracePeriodSeconds: 60
      securityContext: {runAsNonRoot: true, fsGroup: 1001, fsGroupChangePolicy: OnRootMismatch}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: splashdam}
      containers:
        - name: splashdam
          image: splashdam
          imagePullPolicy: IfNotPresent
          env:
            - name: ID
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            - {name: DOMAIN, value: "splashdam-nodes.$(NAMESPACE).svc"}
            - {name: KAFKA_HEAP_OPTS, value: -Xmx256m}
          args:
            - broker
            - --node-id=$(ID)
            - --data=/var/lib/splashdam
            - --console=:9644
            - --schemas=:8081
            - --quorum=1@splashdam-1.$(DOMAIN):9192,2@splashdam-2.$(DOMAIN):9192,3@splashdam-3.$(DOMAIN):9192
            # With the Secret, every listener uses SASL_SSL, whatever its name is.
            - --set=listeners=PLAINTEXT://:9092,CONTROLLER://:9192
            - --set=advertised.listeners=PLAINTEXT://splashdam-$(ID).$(DOMAIN):9092
            - --set=controller.listener.names=CONTROLLER
            - --set=console.host.names=splashdam,splashdam.$(NAMESPACE).svc
            # A backup has all records and credentials, so its user is as powerful as admin anyway.
            - --set=super.users=User:backup
          ports:
            - {name: kafka, containerPort: 9092}
            - {name: controller, containerPort: 9192}
            - {name: console, containerPort: 9644}
            - {name: schemas, containerPort: 8081}
          # The console opens when the node has found the quorum.
          startupProbe:
            httpGet: {path: /health, port: console}
            periodSeconds: 2
            failureThreshold: 900
          livenessProbe:
            httpGet: {path: /health, port: console}
            timeoutSeconds: 5
            failureThreshold: 6
          # A restarted node is ready when its replicas are in sync again.
          readinessProbe:
            httpGet: {path: /ready, port: console}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/splashdam}
            - {name: security, mountPath: /var/lib/splashdam/security, readOnly: true}
      volumes:
        - name: security
          secret: {secretName: splashdam-security, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
