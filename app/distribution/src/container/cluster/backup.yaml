# Backs up the cluster of statefulset.yaml each night, and keeps seven backups. docs/operating/deploying.md#kubernetes has the steps.
# Enter the name of your image below, and create the Secret splashdam-backup.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: splashdam-backups
spec:
  # The backups share unchanged files, so the volume must support hard links.
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 30Gi}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: splashdam-backup
spec:
  schedule: "17 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        spec:
          restartPolicy: Never
          securityContext: {runAsNonRoot: true, fsGroup: 1001, fsGroupChangePolicy: OnRootMismatch}
          containers:
            - name: backup
              image: splashdam
              imagePullPolicy: IfNotPresent
              env:
                - {name: SPLASHDAM_COMMAND_CONFIG, value: /etc/splashdam/backup.properties}
                - {name: SPLASHDAM_JAVA_OPTS, value: -Xmx256m}
                - {name: KEPT_BACKUPS, value: "7"}
              command: [bash, -euo, pipefail, -c]
              args:
                - |
                  mkdir -p /backups/nightly
                  cd /backups/nightly
                  rm -rf -- *.incomplete
                  name=$(date -u +%Y-%m-%dT%H-%M-%S)
                  splashdam backup --bootstrap splashdam:9092 --base . "$name"
                  splashdam backup --verify "$name"
                  # Old backups are only deleted after the new one has been verified.
                  printf '%s\n' ????-??-??T??-??-?? | head -n "-$KEPT_BACKUPS" | xargs -r rm -r
              resources:
                requests: {cpu: 250m, memory: 512Mi}
                limits: {memory: 512Mi}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: login, mountPath: /etc/splashdam, readOnly: true}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: splashdam-backups}
            - name: login
              secret: {secretName: splashdam-backup, defaultMode: 0440}
