# Alerting rules for Understudy; see docs/operate/monitoring-systems.md.
# The nodes decide what is wrong, so there are no thresholds here. The scrape job's name must
# start with "understudy". Clusters that share a job need the target label "cluster".
groups:
  - name: understudy
    rules:
      # Both nodes report the whole list. Without "state", acknowledging keeps the same alert.
      - alert: UnderstudyAlarm
        expr: >-
          max by (job, cluster, code)
          (understudy_alarm_open{severity="ALARM", state=~"ACTIVE|ACKNOWLEDGED"}) > 0
        labels:
          severity: critical
        annotations: &alarm
          summary: "{{ or $labels.cluster $labels.job }}: {{ $labels.code }} ({{ $value }} open)"
          description: "For the cause and the next step, run on either node: understudy alarms"

      - alert: UnderstudyWarning
        expr: >-
          max by (job, cluster, code)
          (understudy_alarm_open{severity="WARNING", state=~"ACTIVE|ACKNOWLEDGED"}) > 0
        labels:
          severity: warning
        annotations: *alarm

      # A running node always reports understudy_alarms, so this also finds an app server that
      # answers without one. The delay allows for a restart.
      - alert: UnderstudyNodeNotReporting
        expr: up{job=~"understudy.*"} unless on (job, cluster, instance) understudy_alarms
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: no alarm data from {{ $labels.instance }}"
          description: "Check the target in Prometheus, and run on that node: understudy status"

      - alert: UnderstudyClusterNotReporting
        expr: >-
          count by (job, cluster) (up{job=~"understudy.*"})
          unless on (job, cluster) understudy_alarms
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: no alarm data from any node"
          description: "The cluster may be down. Run on each node: understudy status"

      - alert: UnderstudyTargetsMissing
        expr: absent(up{job=~"understudy.*"})
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: Prometheus has no Understudy targets
          description: Add the nodes to a scrape job whose name starts with "understudy".
