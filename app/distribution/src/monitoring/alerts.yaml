# Alert rules for Prometheus. Add this file to rule_files. docs/operating/monitoring.md shows how to scrape the processes.
# Give each cluster and each pipeline a job of its own, with a name that begins with splashdam.
groups:
  - name: splashdam-brokers
    rules:
      - alert: SplashdamDown
        expr: up{job=~"splashdam.*"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer. Check its process and its log."
      - alert: SplashdamRestarting
        expr: changes(process_start_time_seconds{job=~"splashdam.*"}[30m]) >= 3
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has restarted three times in 30 minutes. The end of its previous log has the cause."
      - alert: SplashdamBrokerProblem
        expr: splashdam_problem{problem!="replicas.catching.up"} == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has the problem {{ $labels.problem }}. Its page /ready has the details."
      - alert: SplashdamNoActiveController
        expr: max by (job) (kafka_server_raftmetrics_current_leader) < 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The quorum of {{ $labels.job }} has no leader. Start a majority of the controllers."
      - alert: SplashdamQuorumLag
        expr: (max by (job) (kafka_server_raftmetrics_high_watermark) - on (job) group_right kafka_server_raftmetrics_log_end_offset) > 500
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is behind in the metadata log. Check its disk and its network."
      - alert: SplashdamOfflinePartitions
        expr: max by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Partitions of {{ $labels.job }} have no leader. splashdam cluster names them."
      - alert: SplashdamUnderMinIsr
        expr: sum by (job) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Partitions of {{ $labels.job }} refuse writes with acks=all. Start the brokers that are offline."
      - alert: SplashdamUnderReplicated
        expr: sum by (job) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Replicas of {{ $labels.job }} are out of sync. splashdam cluster names them."
      - alert: SplashdamIsrFlapping
        expr: changes(kafka_server_replicamanager_isrshrinks_total[30m]) >= 10
        labels: {severity: warning}
        annotations:
          summary: "Followers of {{ $labels.instance }} leave the in-sync replicas again and again. Check their disks and the network."
      - alert: SplashdamUncleanElection
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} was elected although it may lack records. Search its log for leader.chosen."
      - alert: SplashdamDamagedReplicas
        expr: splashdam_damaged_replicas > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has damaged replicas that are not repaired yet. See docs/operating/backup.md#repair."
      - alert: SplashdamLimitReached
        expr: increase(splashdam_bound_refusals_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses new state because of {{ $labels.bound }}. See docs/reference/limits.md."
      - alert: SplashdamCertificateExpires
        expr: splashdam_certificate_days_left < 14
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires within 14 days. Run splashdam secure --renew."
  - name: splashdam-pipelines
    rules:
      - alert: SplashdamApplicationNotRunning
        expr: max without (state) (splashdam_application_state{state!~"RUNNING|STANDBY"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The application {{ $labels.application }} has failed, is paused, or is still restoring. The page /health has the reason."
      - alert: SplashdamConnectorFailing
        expr: max without (state) (splashdam_connector_state{state=~"FAILED|PAUSED|RETRYING"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The connector {{ $labels.connector }} has failed, is paused, or keeps retrying. The page /health has the reason."
      - alert: SplashdamApplicationLag
        expr: max by (job, application) (splashdam_application_lag_seconds) > 300
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The application {{ $labels.application }} is more than five minutes behind. The console shows its slowest operator."
      - alert: SplashdamSinkLag
        expr: max by (job, pipeline, connector) (splashdam_connector_lag_seconds) > 300
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The sink {{ $labels.connector }} is more than five minutes behind. Check its target."
      - alert: SplashdamFunctionStuck
        expr: splashdam_operator_stuck_seconds > 60
        labels: {severity: warning}
        annotations:
          summary: "The operator {{ $labels.operator }} of {{ $labels.application }} has not returned for a minute. The log has its stack."
      - alert: SplashdamOperatorErrors
        expr: increase(splashdam_operator_errors_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The operator {{ $labels.operator }} of {{ $labels.application }} has thrown exceptions. Look at the log and the dead letters."
      - alert: SplashdamRecordsRejected
        expr: increase(splashdam_connector_rejected_records_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The connector {{ $labels.connector }} has rejected records. Look at its dead letters."
      - alert: SplashdamRecordsMissed
        expr: splashdam_connector_missed_records_total > 0
        labels: {severity: critical}
        annotations:
          summary: "Records were deleted before {{ $labels.connector }} read them. See docs/operating/retention.md."
