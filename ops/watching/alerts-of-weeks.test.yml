# Cases that last for days. The rules are evaluated every ten minutes, because every minute would take too long.
rule_files:
  - alerts.yml
evaluation_interval: 10m

tests:
  - name: a week without a line is reported although the leader changed
    interval: 10m # 144 values are a day
    input_series:
      - {series: 'esep_territory_connected{instance="a", territory="KZ-75"}', values: 0x719 stale}
      - {series: 'esep_territory_connected{instance="b", territory="KZ-75"}', values: _x719 0x500}
      - {series: 'esep_territory_connected{instance="a", territory="KZ-10"}', values: 0x500 1 0x217 stale}
      - {series: 'esep_territory_connected{instance="b", territory="KZ-10"}', values: _x719 0x500}
      - {series: 'esep_territory_connected{instance="b", territory="KZ-39"}', values: _x719 0x500}
    alert_rule_test:
      - {alertname: EsepTerritoryAway, eval_time: 6d, exp_alerts: []}
      - alertname: EsepTerritoryAway
        eval_time: 8d
        exp_alerts:
          - exp_labels: {severity: warning, territory: KZ-75}
            exp_annotations:
              summary: KZ-75 has had no connection to any leader of the centre for a week.
              manual: Bundles

  - name: a territory that keeps an old program is reported a week after the centre's upgrade
    interval: 10m
    input_series:
      - {series: 'esep_level{instance="a"}', values: 7x143 8x1500}
      - {series: 'esep_territory_highest_level{instance="a", territory="KZ-75"}', values: 7x719 stale}
      - {series: 'esep_territory_highest_level{instance="b", territory="KZ-75"}', values: _x719 7x900}
      - {series: 'esep_territory_highest_level{instance="a", territory="KZ-10"}', values: 7x400 8x1200}
    alert_rule_test:
      - {alertname: EsepTerritoryOldProgram, eval_time: 7d, exp_alerts: []}
      - alertname: EsepTerritoryOldProgram
        eval_time: 9d
        exp_alerts:
          - exp_labels: {severity: warning, territory: KZ-75}
            exp_annotations:
              summary: KZ-75 runs release 7, which is older than that of the centre.
              manual: Upgrades

  - name: a territory without a new backup is reported, also if it never made one
    interval: 10m # the tests begin at the time 0
    input_series:
      - {series: 'esep_territory_backup_timestamp_seconds{instance="a", territory="KZ-75"}', values: 0x1500}
      - {series: 'esep_territory_backup_timestamp_seconds{instance="a", territory="KZ-10"}', values: 0+600x1500}
    alert_rule_test:
      - {alertname: EsepTerritoryNoBackup, eval_time: 7d, exp_alerts: []}
      - alertname: EsepTerritoryNoBackup
        eval_time: 9d
        exp_alerts:
          - exp_labels: {severity: warning, territory: KZ-75}
            exp_annotations:
              summary: KZ-75 has reported no verified backup of the last seven days.
              manual: Create backups
