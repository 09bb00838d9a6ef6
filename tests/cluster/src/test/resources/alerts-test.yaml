# Input of `promtool test rules`. Each series has one sample a minute. At minute 20 no alert may fire, and at minute 40 all must.
rule_files: [../../../../../app/distribution/src/monitoring/alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="splashdam"}', values: '1x20 0x40'}
      - {series: 'process_start_time_seconds{job="splashdam"}', values: '5x10 6x10 7+1x40'}
      - {series: 'splashdam_problem{job="splashdam",problem="writes.refused"}', values: '0x20 1x40'}
      - {series: 'splashdam_problem{job="splashdam",problem="replicas.catching.up"}', values: '1x60'}
      - {series: 'kafka_server_raftmetrics_current_leader{job="splashdam"}', values: '0x20 -1x40'}
      - {series: 'kafka_server_raftmetrics_high_watermark{job="splashdam",instance="a"}', values: '0+120x60'}
      - {series: 'kafka_server_raftmetrics_log_end_offset{job="splashdam",instance="a"}', values: '0+120x60'}
      - {series: 'kafka_server_raftmetrics_log_end_offset{job="splashdam",instance="b"}', values: '0+118x20 2360x40'}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{job="splashdam"}', values: '0x20 2x40'}
      - {series: 'kafka_server_replicamanager_underminisrpartitioncount{job="splashdam"}', values: '0x20 2x40'}
      - {series: 'kafka_server_replicamanager_underreplicatedpartitions{job="splashdam"}', values: '0x15 9x4 9x40'}
      - {series: 'kafka_server_replicamanager_isrshrinks_total{job="splashdam"}', values: '0x10 100x5 200x3 201+1x40'}
      - {series: 'kafka_controller_controllerstats_uncleanleaderelections_total{job="splashdam"}', values: '0x30 1x30'}
      - {series: 'splashdam_damaged_replicas{job="splashdam"}', values: '0x20 1x40'}
      - {series: 'splashdam_bound_refusals_total{job="splashdam"}', values: '0x20 1+1x40'}
      - {series: 'splashdam_certificate_days_left{job="splashdam"}', values: '14x20 13x40'}
      - {series: 'splashdam_application_state{job="splashdam",state="RUNNING"}', values: '1x20 stale'}
      - {series: 'splashdam_application_state{job="splashdam",state="ERROR"}', values: '_x21 1x40'}
      - {series: 'splashdam_application_state{job="splashdam",state="STANDBY",instance="b"}', values: '1x60'}
      - {series: 'splashdam_connector_state{job="splashdam",state="RUNNING"}', values: '1x20 stale'}
      - {series: 'splashdam_connector_state{job="splashdam",state="RETRYING"}', values: '_x21 1x40'}
      - {series: 'splashdam_application_lag_seconds{job="splashdam"}', values: '299x20 301x40'}
      - {series: 'splashdam_connector_lag_seconds{job="splashdam"}', values: '299x20 301x40'}
      - {series: 'splashdam_operator_stuck_seconds{job="splashdam"}', values: '15x20 90x40'}
      - {series: 'splashdam_operator_errors_total{job="splashdam"}', values: '0x20 1+1x40'}
      - {series: 'splashdam_connector_rejected_records_total{job="splashdam"}', values: '0x20 1+1x40'}
      - {series: 'splashdam_connector_missed_records_total{job="splashdam"}', values: '0x20 5x40'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="SplashdamDown"}', value: 1}
          - {labels: '{alertname="SplashdamRestarting"}', value: 1}
          - {labels: '{alertname="SplashdamBrokerProblem"}', value: 1}
          - {labels: '{alertname="SplashdamNoActiveController"}', value: 1}
          - {labels: '{alertname="SplashdamQuorumLag"}', value: 1}
          - {labels: '{alertname="SplashdamOfflinePartitions"}', value: 1}
          - {labels: '{alertname="SplashdamUnderMinIsr"}', value: 1}
          - {labels: '{alertname="SplashdamUnderReplicated"}', value: 1}
          - {labels: '{alertname="SplashdamIsrFlapping"}', value: 1}
          - {labels: '{alertname="SplashdamUncleanElection"}', value: 1}
          - {labels: '{alertname="SplashdamDamagedReplicas"}', value: 1}
          - {labels: '{alertname="SplashdamLimitReached"}', value: 1}
          - {labels: '{alertname="SplashdamCertificateExpires"}', value: 1}
          - {labels: '{alertname="SplashdamApplicationNotRunning"}', value: 1}
          - {labels: '{alertname="SplashdamConnectorFailing"}', value: 1}
          - {labels: '{alertname="SplashdamApplicationLag"}', value: 1}
          - {labels: '{alertname="SplashdamSinkLag"}', value: 1}
          - {labels: '{alertname="SplashdamFunctionStuck"}', value: 1}
          - {labels: '{alertname="SplashdamOperatorErrors"}', value: 1}
          - {labels: '{alertname="SplashdamRecordsRejected"}', value: 1}
          - {labels: '{alertname="SplashdamRecordsMissed"}', value: 1}
