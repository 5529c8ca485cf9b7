# Alerts for Prometheus. The annotation `manual` names a heading in ops/docs/operating/ or ops/docs/using/. The section
# "Alerts" of ops/docs/operating/monitoring.md has the command that answers each alert. A job of Prometheus must have a
# name that begins with `esep`.
groups:
  - name: esep
    rules:
      - alert: EsepDown
        expr: up{job=~"esep.*"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          manual: Startup errors

      - alert: EsepNotReady
        expr: esep_ready == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} runs, but cannot register documents or answer questions."
          manual: Node states

      - alert: EsepNoLeader
        expr: esep_leader_known == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} knows no leader of the centre."
          manual: Members of the centre

      - alert: EsepVoterUnreachable
        expr: (esep_voters - esep_voters_reachable) * esep_leads > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} voters of the centre cannot be reached. A further failure can stop the centre."
          manual: Members of the centre

      - alert: EsepLearnerUnreachable
        expr: esep_learners_unreachable * esep_leads > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} learners of the centre cannot be reached. A recovery from them loses more each minute."
          manual: Second site

      - alert: EsepLearnerBehind
        expr: esep_learner_behind * esep_leads > 1000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A learner of the centre has not applied {{ $value }} entries. A recovery loses those that it lacks."
          manual: Second site

      - alert: EsepMemberInTrouble
        expr: esep_members_in_trouble > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} members of the centre have a fault, such as older files than before."
          manual: Members of the centre

      - alert: EsepApplyingLate
        expr: esep_committed_index - esep_applied_index > 10000
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} committed proposals that it has not applied."
          manual: Members of the centre

      - alert: EsepTerritorySilent
        expr: esep_territory_last_contact_seconds > 7 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.territory }} has had no connection to the centre for {{ $value | humanizeDuration }}."
          manual: Bundles

      # A node that has never reached the centre has no time of the last contact.
      - alert: EsepTerritoryAway
        expr: >-
          max_over_time(max by (territory, seat) (max_over_time(esep_territory_connected[10m]))[7d:10m]) == 0
          and count_over_time(max by (territory, seat) (esep_territory_connected)[7d:10m]) > 900
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.territory }} has had no connection to any leader of the centre for a week."
          manual: Bundles

      - alert: EsepLineNeedsOperator
        expr: esep_line_fault{cause=~"unknown-host|not-of-centre|certificate|clock|rejected"} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no connection to {{ $labels.address }}. Cause: {{ $labels.cause }}."
          manual: Connection faults

      - alert: EsepTerritoryFenced
        expr: esep_territory_fenced > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Two copies of the node of {{ $labels.territory }} ran. One of them is fenced."
          manual: Node states

      - alert: EsepTerritoryRefused
        expr: esep_territory_refused > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The centre refuses the log of {{ $labels.territory }}, so wanted checks are incomplete."
          manual: A refused log

      # The leader reports the last known values of all territories, also of those without a line. `max by` keeps the
      # alert when the leader changes.
      - alert: EsepTerritoryOldProgram
        expr: max by (territory, seat) (esep_territory_highest_level) < scalar(max(esep_level))
        for: 7d
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.territory }} runs release {{ $value }}, which is older than that of the centre."
          manual: Upgrades

      - alert: EsepTerritoryDiskFillsUp
        expr: max by (territory, seat) (esep_territory_disk_free_bytes) < 1024 * 1024 * 1024
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The node of {{ $labels.territory }} has {{ $value | humanize1024 }}B of free disk space."
          manual: Full disks

      - alert: EsepTerritoryCertificateEnds
        expr: max by (territory, seat) (esep_territory_certificate_end_timestamp_seconds) - time() < 60 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.territory }} ends in {{ $value | humanizeDuration }}."
          manual: Node certificates

      - alert: EsepTerritoryNoBackup
        expr: time() - max by (territory, seat) (esep_territory_backup_timestamp_seconds) > 7 * 86400
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.territory }} has reported no verified backup of the last seven days."
          manual: Create backups

      - alert: EsepOneCopy
        expr: esep_copies < 2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "New numbers of {{ $labels.instance }} are on one disk: its partner is away or behind."
          manual: Partners

      - alert: EsepTerritoryOneCopy
        expr: min by (territory) (esep_territory_copies) < 2
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "A node of {{ $labels.territory }} has reported that its new numbers are on one disk."
          manual: Partners

      - alert: EsepBacklogStands
        expr: esep_territory_stalled_seconds > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.territory }} is connected, but nothing has arrived for {{ $value | humanizeDuration }}."
          manual: Node states

      - alert: EsepDiskFillsUp
        expr: esep_disk_free_bytes < 1024 * 1024 * 1024
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of free disk space."
          manual: Full disks

      - alert: EsepLogNotCopied
        expr: esep_wal_bytes > 512 * 1024 * 1024
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The write-ahead logs of {{ $labels.instance }} have {{ $value | humanize1024 }}B and do not shrink."
          manual: Full disks

      - alert: EsepDiskSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(esep_commit_duration_seconds_bucket[10m]))) > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "One of a hundred commits of {{ $labels.instance }} takes {{ $value | humanizeDuration }} or more."
          manual: Alerts

      - alert: EsepCertificateEnds
        expr: esep_certificate_remaining_seconds < 60 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}."
          manual: Node certificates

      # Every node of the centre reports the whole list.
      - alert: EsepExpiring
        expr: max by (kind) (esep_expiring) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} of the kind {{ $labels.kind }} end soon or have ended."
          manual: Expiry dates

      # Every node of the centre reports the same number.
      - alert: EsepUnusualLooks
        expr: max(esep_unusual_lookers) > 0
        labels: {severity: warning}
        annotations:
          summary: "Officers who looked at unusually many persons today: {{ $value }}."
          manual: Journal

      - alert: EsepNoBackup
        expr: time() - esep_backup_timestamp_seconds > 7 * 86400
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no verified backup of the last seven days."
          manual: Create backups

      - alert: EsepMembersDiffer
        expr: increase(esep_state_differences_total[1d]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} found other data at members of the centre than its own. Check their disks."
          manual: Members that differ

      - alert: EsepDatabaseDamaged
        expr: esep_database_damaged == 1
        labels: {severity: critical}
        annotations:
          summary: "A database of {{ $labels.instance }} is damaged."
          manual: Damaged files

      - alert: EsepNoPageScan
        expr: time() - esep_page_scan_timestamp_seconds > 7 * 86400
        for: 2d
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not verified all its files in the last seven days."
          manual: How damage is found

      - alert: EsepUnreadRecords
        expr: esep_unread_records > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot read personal data that no act has closed. Answers are incomplete."
          manual: Data that cannot be read

      - alert: EsepRehearsalFailed
        expr: esep_rehearsal_failed == 1
        labels: {severity: warning}
        annotations:
          summary: "The last rehearsed restore of {{ $labels.instance }} found a fault."
          manual: Rehearse a restore

      - alert: EsepClockWrong
        expr: abs(esep_clock_ahead_seconds) > 300
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from others by {{ $value | humanizeDuration }}."
          manual: Log messages

      - alert: EsepFewFilesLeft
        expr: process_open_fds{job=~"esep.*"} / process_max_fds > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of the files that it may open."
          manual: Log messages

      - alert: EsepRequestsFail
        expr: >-
          sum by (instance) (rate(esep_requests_total{status=~"5..",operation!="readyz"}[10m]))
          / sum by (instance) (rate(esep_requests_total{operation!="readyz"}[10m])) > 0.05
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail."
          manual: Log messages

      - alert: EsepErrorsLogged
        expr: increase(esep_log_messages_total{level=~"error|critical"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has logged an error in the last hour."
          manual: Log messages

      - alert: EsepDocumentsRefused
        expr: >-
          sum by (instance) (increase(esep_documents_refused_total[1h]))
          > 100 + sum by (instance) (increase(esep_documents_registered_total[1h]))
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refused {{ $value | humanize }} documents in an hour, more than it registered."
          manual: Senders
