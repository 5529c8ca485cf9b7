# Cases for `promtool test rules`: ops/watching/check runs them.
rule_files:
  - alerts.yml
evaluation_interval: 1m

tests:
  - name: a node that ends is reported after two minutes
    interval: 1m
    input_series:
      - series: up{job="esep", instance="kz-75"}
        values: 1x3 0x10
      - series: up{job="node", instance="kz-75"}
        values: 0x15
    alert_rule_test:
      - {alertname: EsepDown, eval_time: 3m, exp_alerts: []}
      - alertname: EsepDown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, job: esep, instance: kz-75}
            exp_annotations: {summary: kz-75 does not answer., manual: Startup errors}

  - name: a refused log is critical
    interval: 1m
    input_series:
      - {series: 'esep_territory_refused{territory="KZ-39"}', values: 0x3 1x10}
    alert_rule_test:
      - {alertname: EsepTerritoryRefused, eval_time: 3m, exp_alerts: []}
      - alertname: EsepTerritoryRefused
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, territory: KZ-39}
            exp_annotations:
              summary: The centre refuses the log of KZ-39, so wanted checks are incomplete.
              manual: A refused log

  - name: only the leader reports an unreachable voter
    interval: 1m
    input_series:
      - {series: 'esep_voters{instance="a"}', values: 3x30}
      - {series: 'esep_voters_reachable{instance="a"}', values: 2x30}
      - {series: 'esep_leads{instance="a"}', values: 1x30}
      - {series: 'esep_voters{instance="b"}', values: 3x30}
      - {series: 'esep_voters_reachable{instance="b"}', values: 2x30}
      - {series: 'esep_leads{instance="b"}', values: 0x30}
    alert_rule_test:
      - alertname: EsepVoterUnreachable
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 1 voters of the centre cannot be reached. A further failure can stop the centre.
              manual: Members of the centre

  - name: the leader reports a learner that is away, and one that is far behind
    interval: 1m
    input_series:
      - {series: 'esep_learners_unreachable{instance="a"}', values: 1x30}
      - {series: 'esep_learner_behind{instance="a"}', values: 900x15 5000x15}
      - {series: 'esep_leads{instance="a"}', values: 1x31}
    alert_rule_test:
      - {alertname: EsepLearnerBehind, eval_time: 15m, exp_alerts: []}
      - alertname: EsepLearnerBehind
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: A learner of the centre has not applied 5000 entries. A recovery loses those that it lacks.
              manual: Second site
      - alertname: EsepLearnerUnreachable
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 1 learners of the centre cannot be reached. A recovery from them loses more each minute.
              manual: Second site

  - name: a wrong address is reported, a line that is only down is not
    interval: 1m
    input_series:
      - {series: 'esep_line_fault{instance="a",address="a:1",cause="unknown-host"}', values: 1x90}
      - {series: 'esep_line_fault{instance="a",address="b:1",cause="no-answer"}', values: 1x90}
    alert_rule_test:
      - {alertname: EsepLineNeedsOperator, eval_time: 50m, exp_alerts: []}
      - alertname: EsepLineNeedsOperator
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, address: "a:1", cause: unknown-host}
            exp_annotations:
              summary: "a has no connection to a:1. Cause: unknown-host."
              manual: Connection faults

  - name: weeks without a line are reported from the eighth day on
    interval: 1m # an hour of silence in each minute
    input_series:
      - series: esep_territory_last_contact_seconds{territory="KZ-75"}
        values: 0+3600x200
      - series: esep_territory_last_contact_seconds{territory="KZ-10"}
        values: 1x200
    alert_rule_test:
      - {alertname: EsepTerritorySilent, eval_time: 160m, exp_alerts: []}
      - alertname: EsepTerritorySilent
        eval_time: 180m
        exp_alerts:
          - exp_labels: {severity: warning, territory: KZ-75}
            exp_annotations:
              summary: KZ-75 has had no connection to the centre for 7d 12h 0m 0s.
              manual: Bundles

  - name: members that differ are reported for a day
    interval: 1h
    input_series:
      - {series: 'esep_state_differences_total{instance="a"}', values: 0x5 1x48}
    alert_rule_test:
      - {alertname: EsepMembersDiffer, eval_time: 4h, exp_alerts: []}
      - alertname: EsepMembersDiffer
        eval_time: 8h
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: a found other data at members of the centre than its own. Check their disks.
              manual: Members that differ
      - {alertname: EsepMembersDiffer, eval_time: 40h, exp_alerts: []}

  - name: damage stops the backups, and a failed rehearsal is reported
    interval: 1m
    input_series:
      - {series: 'esep_database_damaged{instance="a"}', values: 0x5 1x5}
      - {series: 'esep_rehearsal_failed{instance="a"}', values: 1x10}
    alert_rule_test:
      - {alertname: EsepDatabaseDamaged, eval_time: 4m, exp_alerts: []}
      - alertname: EsepDatabaseDamaged
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: A database of a is damaged.
              manual: Damaged files
      - alertname: EsepRehearsalFailed
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The last rehearsed restore of a found a fault.
              manual: Rehearse a restore

  - name: a lost partner is reported, and the restart of a partner is not
    interval: 1m
    input_series:
      - {series: 'esep_copies{instance="a"}', values: 2x4 1x90}
      - {series: 'esep_copies{instance="b"}', values: 2x4 1x2 2x90}
      - {series: 'esep_territory_copies{territory="KZ-75", seat="1"}', values: 2x4 1x90}
      - {series: 'esep_territory_copies{territory="KZ-75", seat="2"}', values: 2x95}
    alert_rule_test:
      - {alertname: EsepOneCopy, eval_time: 7m, exp_alerts: []}
      - alertname: EsepOneCopy
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "New numbers of a are on one disk: its partner is away or behind."
              manual: Partners
      - alertname: EsepTerritoryOneCopy
        eval_time: 70m
        exp_alerts:
          - exp_labels: {severity: warning, territory: KZ-75}
            exp_annotations:
              summary: A node of KZ-75 has reported that its new numbers are on one disk.
              manual: Partners

  - name: records that cannot be read are reported at once
    interval: 1m
    input_series:
      - {series: 'esep_unread_records{instance="a"}', values: 0x5 40x5}
    alert_rule_test:
      - {alertname: EsepUnreadRecords, eval_time: 4m, exp_alerts: []}
      - alertname: EsepUnreadRecords
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: a cannot read personal data that no act has closed. Answers are incomplete.
              manual: Data that cannot be read

  - name: a token that ends soon is reported once for all nodes of the centre
    interval: 1m
    input_series:
      - {series: 'esep_expiring{instance="a", kind="token"}', values: 1x90}
      - {series: 'esep_expiring{instance="b", kind="token"}', values: 1x90}
      - {series: 'esep_expiring{instance="a", kind="login"}', values: 0x90}
    alert_rule_test:
      - alertname: EsepExpiring
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, kind: token}
            exp_annotations:
              summary: 1 of the kind token end soon or have ended.
              manual: Expiry dates

  - name: an officer who looks at too many persons is reported once for all nodes of the centre
    interval: 1m
    input_series:
      - {series: 'esep_unusual_lookers{instance="a"}', values: 0x5 1x20}
      - {series: 'esep_unusual_lookers{instance="b"}', values: 0x5 1x20}
    alert_rule_test:
      - alertname: EsepUnusualLooks
        eval_time: 3m
        exp_alerts: []
      - alertname: EsepUnusualLooks
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Officers who looked at unusually many persons today: 1."
              manual: Journal

  - name: a fast disk is no alert, and a slow one is
    interval: 1m
    input_series:
      - {series: 'esep_commit_duration_seconds_bucket{instance="fast", le="0.01"}', values: 0+100x60}
      - {series: 'esep_commit_duration_seconds_bucket{instance="fast", le="+Inf"}', values: 0+100x60}
      - {series: 'esep_commit_duration_seconds_bucket{instance="slow", le="1"}', values: 0+50x60}
      - {series: 'esep_commit_duration_seconds_bucket{instance="slow", le="2.5"}', values: 0+100x60}
      - {series: 'esep_commit_duration_seconds_bucket{instance="slow", le="+Inf"}', values: 0+100x60}
    alert_rule_test:
      - alertname: EsepDiskSlow
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, instance: slow}
            exp_annotations:
              summary: One of a hundred commits of slow takes 2.47s or more.
              manual: Alerts

  - name: probes of an unready node are no failed requests
    interval: 1m
    input_series:
      - {series: 'esep_requests_total{instance="a", operation="readyz", status="503"}', values: 0+60x60}
      - {series: 'esep_requests_total{instance="a", operation="showNode", status="200"}', values: 0+60x60}
      - {series: 'esep_requests_total{instance="b", operation="findPersons", status="500"}', values: 0+10x60}
      - {series: 'esep_requests_total{instance="b", operation="findPersons", status="200"}', values: 0+30x60}
    alert_rule_test:
      - alertname: EsepRequestsFail
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              summary: 25% of the requests to b fail.
              manual: Log messages

  - name: a territory's full disk and ending certificate are reported by the centre
    interval: 1m
    input_series:
      - {series: 'esep_territory_disk_free_bytes{instance="a", territory="KZ-75"}', values: 536870912x200}
      - {series: 'esep_territory_disk_free_bytes{instance="a", territory="KZ-10"}', values: 5368709120x200}
      - {series: 'esep_territory_certificate_end_timestamp_seconds{territory="KZ-75"}', values: 93600x200}
      - {series: 'esep_territory_certificate_end_timestamp_seconds{territory="KZ-10"}', values: 9360000x200}
    alert_rule_test:
      - alertname: EsepTerritoryDiskFillsUp
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, territory: KZ-75}
            exp_annotations:
              summary: The node of KZ-75 has 512MiB of free disk space.
              manual: Full disks
      - alertname: EsepTerritoryCertificateEnds
        eval_time: 2h
        exp_alerts:
          - exp_labels: {severity: warning, territory: KZ-75}
            exp_annotations:
              summary: The certificate of KZ-75 ends in 1d 0h 0m 0s.
              manual: Node certificates
