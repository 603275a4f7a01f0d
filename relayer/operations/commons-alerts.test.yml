rule_files: [commons-alerts.yml]
tests:
- interval: 1m
  input_series:
  - {series: 'folkmoot_commons_oldest_motion_seconds', values: 0x9 1900000x60}
  - {series: 'folkmoot_commons_topic_lag', values: 0x9 7x60}
  - {series: 'folkmoot_commons_responses_total{status="503"}', values: 0x9 0+30x60}
  - {series: 'folkmoot_commons_disputes_open', values: 0x9 1x60}
  - {series: 'folkmoot_commons_peer_up', values: 1x9 0x60}
  alert_rule_test:
  - {eval_time: 9m, alertname: FolkmootDeadlock, exp_alerts: []}
  - eval_time: 40m
    alertname: FolkmootDeadlock
    exp_alerts:
    - exp_labels: {severity: ticket}
      exp_annotations: {summary: "A proposal has waited for its decisions for three weeks", runbook: "docs/hosting/monitoring.md#commons-alerts"}
  - {eval_time: 24m, alertname: FolkmootTopicLag, exp_alerts: []}
  - eval_time: 40m
    alertname: FolkmootTopicLag
    exp_alerts:
    - exp_labels: {severity: ticket}
      exp_annotations: {summary: "The broker has been behind for 15 minutes", runbook: "docs/hosting/monitoring.md#commons-alerts"}
  - {eval_time: 19m, alertname: FolkmootServerErrors, exp_alerts: []}
  - eval_time: 40m
    alertname: FolkmootServerErrors
    exp_alerts:
    - exp_labels: {severity: ticket}
      exp_annotations: {summary: "The commons answer with server errors", runbook: "docs/hosting/monitoring.md#commons-alerts"}
  - {eval_time: 9m, alertname: FolkmootDisputeOpen, exp_alerts: []}
  - eval_time: 40m
    alertname: FolkmootDisputeOpen
    exp_alerts:
    - exp_labels: {severity: ticket}
      exp_annotations: {summary: "A dispute is open", runbook: "docs/hosting/monitoring.md#commons-alerts"}
  - {eval_time: 24m, alertname: FolkmootPeerDown, exp_alerts: []}
  - eval_time: 40m
    alertname: FolkmootPeerDown
    exp_alerts:
    - exp_labels: {severity: ticket}
      exp_annotations: {summary: "Another server's feed can't be read", runbook: "docs/hosting/monitoring.md#commons-alerts"}
