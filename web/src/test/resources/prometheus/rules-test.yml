# Scenarios for "promtool test rules", with one value a minute.
rule_files: [../../../../../config/prometheus/understudy.rules.yml]
tests:
  - name: one alert for each cluster and code, until the alarm clears
    interval: 1m
    input_series:
      - series: understudy_alarm_open{job="understudy", cluster="campus", instance="a", code="VOLUME_FAILED", severity="ALARM", state="ACTIVE"}
        values: 2 stale
      - series: understudy_alarm_open{job="understudy", cluster="campus", instance="b", code="VOLUME_FAILED", severity="ALARM", state="ACTIVE"}
        values: 2 stale
      - series: understudy_alarm_open{job="understudy", cluster="campus", instance="b", code="AUDIT_FAILED", severity="ALARM", state="ACKNOWLEDGED"}
        values: 1 stale
      - series: understudy_alarm_open{job="understudy", cluster="lab", instance="c", code="VOLUME_FAILED", severity="ALARM", state="ACTIVE"}
        values: 1 stale
    alert_rule_test:
      - eval_time: 0m
        alertname: UnderstudyAlarm
        exp_alerts:
          - exp_labels: {job: understudy, cluster: campus, code: VOLUME_FAILED, severity: critical}
            exp_annotations:
              summary: "campus: VOLUME_FAILED (2 open)"
              description: &next "For the cause and the next step, run on either node: understudy alarms"
          - exp_labels: {job: understudy, cluster: campus, code: AUDIT_FAILED, severity: critical}
            exp_annotations: {summary: "campus: AUDIT_FAILED (1 open)", description: *next}
          - exp_labels: {job: understudy, cluster: lab, code: VOLUME_FAILED, severity: critical}
            exp_annotations: {summary: "lab: VOLUME_FAILED (1 open)", description: *next}
      - {eval_time: 0m, alertname: UnderstudyWarning, exp_alerts: []}
      - {eval_time: 1m, alertname: UnderstudyAlarm, exp_alerts: []}

  - name: an acknowledged warning goes on; silenced and hidden alarms raise nothing
    interval: 1m
    input_series:
      - series: understudy_alarm_open{job="understudy-lab", code="NOTICES_FAIL", severity="WARNING", state="ACTIVE"}
        values: 1 stale
      - series: understudy_alarm_open{job="understudy-lab", code="NOTICES_FAIL", severity="WARNING", state="ACKNOWLEDGED"}
        values: _ 1 stale
      - series: understudy_alarm_open{job="understudy-lab", code="NOTICES_FAIL", severity="WARNING", state="SILENCED"}
        values: _ _ 1
      - series: understudy_alarm_open{job="understudy-lab", code="VOLUME_WARNING", severity="WARNING", state="HIDDEN"}
        values: 1 1 1
      - series: understudy_alarm_open{job="understudy-lab", code="VOLUME_FAILED", severity="ALARM", state="SILENCED"}
        values: 1 1 1
      - series: understudy_alarm_open{job="understudy-lab", code="AUDIT_FAILED", severity="ALARM", state="HIDDEN"}
        values: 1 1 1
    alert_rule_test:
      - eval_time: 0m
        alertname: UnderstudyWarning
        exp_alerts: &warning
          - exp_labels: {job: understudy-lab, code: NOTICES_FAIL, severity: warning}
            exp_annotations: {summary: "understudy-lab: NOTICES_FAIL (1 open)", description: *next}
      - {eval_time: 1m, alertname: UnderstudyWarning, exp_alerts: *warning}
      - {eval_time: 2m, alertname: UnderstudyWarning, exp_alerts: []}
      - {eval_time: 2m, alertname: UnderstudyAlarm, exp_alerts: []}

  - name: one node is unreachable, then the other answers without data, beside a healthy cluster
    interval: 1m
    input_series:
      - series: up{job="understudy", cluster="campus", instance="a"}
        values: 0+0x6
      - series: up{job="understudy", cluster="campus", instance="b"}
        values: 1+0x6
      - series: understudy_alarms{job="understudy", cluster="campus", instance="b", severity="ALARM"}
        values: 0+0x3 stale
      - series: up{job="understudy", cluster="lab", instance="c"}
        values: 1+0x6
      - series: understudy_alarms{job="understudy", cluster="lab", instance="c", severity="ALARM"}
        values: 0+0x6
    alert_rule_test:
      - {eval_time: 2m, alertname: UnderstudyNodeNotReporting, exp_alerts: []}
      - eval_time: 3m
        alertname: UnderstudyNodeNotReporting
        exp_alerts:
          - exp_labels: {job: understudy, cluster: campus, instance: a, severity: warning}
            exp_annotations:
              summary: "campus: no alarm data from a"
              description: "Check the target in Prometheus, and run on that node: understudy status"
      - {eval_time: 3m, alertname: UnderstudyClusterNotReporting, exp_alerts: []}
      - eval_time: 5m
        alertname: UnderstudyClusterNotReporting
        exp_alerts:
          - exp_labels: {job: understudy, cluster: campus, severity: critical}
            exp_annotations:
              summary: "campus: no alarm data from any node"
              description: "The cluster may be down. Run on each node: understudy status"
      - {eval_time: 5m, alertname: UnderstudyTargetsMissing, exp_alerts: []}

  - name: only other jobs are scraped
    interval: 1m
    input_series:
      - series: up{job="printers", instance="p"}
        values: 0+0x4
    alert_rule_test:
      - {eval_time: 4m, alertname: UnderstudyNodeNotReporting, exp_alerts: []}
      - {eval_time: 4m, alertname: UnderstudyClusterNotReporting, exp_alerts: []}
      - eval_time: 4m
        alertname: UnderstudyTargetsMissing
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: Prometheus has no Understudy targets
              description: Add the nodes to a scrape job whose name starts with "understudy".
