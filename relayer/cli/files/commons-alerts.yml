groups:
- name: folkmoot-commons
  rules:
  - alert: FolkmootDeadlock
    expr: folkmoot_commons_oldest_motion_seconds > 21 * 86400
    labels: {severity: ticket}
    annotations:
      summary: A proposal has waited for its decisions for three weeks
      runbook: docs/hosting/monitoring.md#commons-alerts
  - alert: FolkmootTopicLag
    expr: folkmoot_commons_topic_lag > 0
    for: 15m
    labels: {severity: ticket}
    annotations:
      summary: The broker has been behind for 15 minutes
      runbook: docs/hosting/monitoring.md#commons-alerts
  - alert: FolkmootServerErrors
    expr: sum by (instance) (rate(folkmoot_commons_responses_total{status=~"5.."}[5m])) > 0.05
    for: 10m
    labels: {severity: ticket}
    annotations:
      summary: The commons answer with server errors
      runbook: docs/hosting/monitoring.md#commons-alerts
  - alert: FolkmootDisputeOpen
    expr: folkmoot_commons_disputes_open > 0
    labels: {severity: ticket}
    annotations:
      summary: A dispute is open
      runbook: docs/hosting/monitoring.md#commons-alerts
  - alert: FolkmootPeerDown
    expr: folkmoot_commons_peer_up == 0
    for: 15m
    labels: {severity: ticket}
    annotations:
      summary: Another server's feed can't be read
      runbook: docs/hosting/monitoring.md#commons-alerts
