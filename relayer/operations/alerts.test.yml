# promtool test rules relayer/operations/alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
- name: all is well
  interval: 1m
  input_series:
  - {series: 'up{job="folkmoot", instance="a:8080"}', values: '1x60'}
  - {series: 'folkmoot_chain_time_seconds{instance="a:8080"}', values: '0+60x60'}
  - {series: 'folkmoot_relay_buffer_used_ratio{instance="a:8080"}', values: '0.1x60'}
  - {series: 'folkmoot_duties_undone_oldest_seconds{instance="a:8080", kind="roll_up"}', values: '12x60'}
  - {series: 'folkmoot_duties_undone_oldest_seconds{instance="a:8080", kind="execute"}', values: '7200x60'}
  - {series: 'folkmoot_groups_unread{instance="a:8080"}', values: '0x60'}
  - {series: 'folkmoot_account_balance{instance="a:8080", address="wasm1a", denom="ustake"}', values: '9000000x60'}
  - {series: 'folkmoot_gas_price{instance="a:8080"}', values: '0.025x60'}
  # A site has no coins, and pays no fees.
  - {series: 'folkmoot_account_balance{instance="b:8080", address="wasm1b", denom="ustake"}', values: '0x60'}
  - {series: 'folkmoot_gas_price{instance="b:8080"}', values: '0x60'}
  alert_rule_test:
  - {eval_time: 50m, alertname: FolkmootDown, exp_alerts: []}
  - {eval_time: 50m, alertname: FolkmootBlind, exp_alerts: []}
  - {eval_time: 50m, alertname: FolkmootHalfTheBufferUsed, exp_alerts: []}
  - {eval_time: 50m, alertname: FolkmootDutyUndone, exp_alerts: []}
  - {eval_time: 50m, alertname: FolkmootGroupUnread, exp_alerts: []}
  - {eval_time: 50m, alertname: FolkmootLowBalance, exp_alerts: []}

- name: each thing that is wrong is told
  interval: 1m
  input_series:
  - {series: 'up{job="folkmoot", instance="a:8080"}', values: '1x10 0x50'}
  # the last block is of the tenth minute
  - {series: 'folkmoot_chain_time_seconds{instance="a:8080"}', values: '0+60x10 600x50'}
  - {series: 'folkmoot_relay_buffer_used_ratio{instance="a:8080"}', values: '0.5x20 0.51x40'}
  - {series: 'folkmoot_duties_undone_oldest_seconds{instance="a:8080", kind="roll_up"}', values: '0+60x60'}
  - {series: 'folkmoot_groups_unread{instance="a:8080"}', values: '2x60'}
  - {series: 'folkmoot_account_balance{instance="a:8080", address="wasm1a", denom="ustake"}', values: '600000-5250x60'}
  - {series: 'folkmoot_gas_price{instance="a:8080"}', values: '0.025x60'}
  alert_rule_test:
  - eval_time: 17m
    alertname: FolkmootDown
    exp_alerts:
    - exp_labels: {severity: page, job: folkmoot, instance: "a:8080"}
      exp_annotations: {summary: "The relayer a:8080 does not answer", runbook: docs/hosting/monitoring.md#folkmootdown}
  - {eval_time: 15m, alertname: FolkmootBlind, exp_alerts: []}
  - eval_time: 21m
    alertname: FolkmootBlind
    exp_alerts:
    - exp_labels: {severity: page, instance: "a:8080"}
      exp_annotations: {summary: "The relayer a:8080 has seen no block for 11m 0s", runbook: docs/hosting/monitoring.md#folkmootblind}
  - {eval_time: 19m, alertname: FolkmootHalfTheBufferUsed, exp_alerts: []}
  - eval_time: 22m
    alertname: FolkmootHalfTheBufferUsed
    exp_alerts:
    - exp_labels: {severity: page, instance: "a:8080"}
      exp_annotations:
        summary: "A group's vote hasn't reached its joint group, and 51% of the time for it has passed"
        runbook: docs/hosting/monitoring.md#folkmoothalfthebufferused
  - {eval_time: 34m, alertname: FolkmootDutyUndone, exp_alerts: []}
  - eval_time: 36m
    alertname: FolkmootDutyUndone
    exp_alerts:
    - exp_labels: {severity: ticket, instance: "a:8080", kind: roll_up}
      exp_annotations:
        summary: "A job of kind roll_up has been due for 36m 0s"
        runbook: docs/hosting/monitoring.md#folkmootdutyundone
  - eval_time: 15m
    alertname: FolkmootGroupUnread
    exp_alerts:
    - exp_labels: {severity: ticket, instance: "a:8080"}
      exp_annotations: {summary: "2 groups can't be read", runbook: docs/hosting/monitoring.md#folkmootgroupunread}
  - {eval_time: 14m, alertname: FolkmootLowBalance, exp_alerts: []}
  - eval_time: 20m
    alertname: FolkmootLowBalance
    exp_alerts:
    - exp_labels: {severity: ticket, instance: "a:8080", address: wasm1a, denom: ustake}
      exp_annotations:
        summary: "wasm1a has 495000 ustake left for fees"
        runbook: docs/hosting/monitoring.md#folkmootlowbalance

- name: a link pages when its messages have waited for 6 hours, unless the host has blocked it
  interval: 1m
  input_series:
  - {series: 'folkmoot_link_waiting_oldest_seconds{instance="a:8080", link="p", group="g"}', values: '21000+60x30'}
  - {series: 'folkmoot_health_check_level{instance="a:8080", check="links"}', values: '1x30'}
  - {series: 'folkmoot_link_waiting_oldest_seconds{instance="b:8080", link="p", group="g"}', values: '21000+60x30'}
  - {series: 'folkmoot_health_check_level{instance="b:8080", check="links"}', values: '0x30'}
  alert_rule_test:
  - {eval_time: 14m, alertname: FolkmootLinkStalled, exp_alerts: []}
  - eval_time: 20m
    alertname: FolkmootLinkStalled
    exp_alerts:
    - exp_labels: {severity: page, instance: "a:8080", link: p, group: g}
      exp_annotations: {summary: "Messages of group g to another site have waited for more than 6 hours", runbook: docs/hosting/monitoring.md#folkmootlinkstalled}

- name: a failing check pages, and a warning opens a ticket
  interval: 1m
  input_series:
  - {series: 'folkmoot_health_check_level{instance="a:8080", check="clock"}', values: '0x60'}
  - {series: 'folkmoot_health_check_level{instance="a:8080", check="databases"}', values: '2x60'}
  - {series: 'folkmoot_health_check_level{instance="a:8080", check="backups"}', values: '1x60'}
  alert_rule_test:
  - eval_time: 3m
    alertname: FolkmootCheckFailing
    exp_alerts:
    - exp_labels: {severity: page, instance: "a:8080", check: databases}
      exp_annotations: {summary: "The databases check of a:8080 is failing", runbook: docs/hosting/monitoring.md#folkmootcheckfailing}
  - {eval_time: 29m, alertname: FolkmootCheckWarning, exp_alerts: []}
  - eval_time: 31m
    alertname: FolkmootCheckWarning
    exp_alerts:
    - exp_labels: {severity: ticket, instance: "a:8080", check: backups}
      exp_annotations: {summary: "The backups check of a:8080 has a warning", runbook: docs/hosting/monitoring.md#folkmootcheckwarning}

- name: a group that can't be paid for is named, and a refusal wakes somebody
  interval: 1m
  input_series:
  - {series: 'folkmoot_gas_price{instance="a:8080"}', values: '0.025x60'}
  - {series: 'folkmoot_spendable{instance="a:8080", group="wasm1g"}', values: '3000x60'}
  - {series: 'folkmoot_spendable{instance="a:8080", group="wasm1h"}', values: '900000x60'}
  - {series: 'folkmoot_requests_refused_total{instance="a:8080", reason="cannot-pay"}', values: '0x10 1x50'}
  - {series: 'folkmoot_requests_refused_total{instance="a:8080", reason="over-share"}', values: '0+1x60'}
  alert_rule_test:
  - eval_time: 6m
    alertname: FolkmootFundsSpent
    exp_alerts:
    - exp_labels: {severity: ticket, instance: "a:8080", group: wasm1g}
      exp_annotations:
        summary: "The budget, the fee grant or the balance of group wasm1g is spent"
        runbook: docs/hosting/monitoring.md#folkmootfundsspent
  - {eval_time: 9m, alertname: FolkmootCannotPay, exp_alerts: []}
  - eval_time: 12m
    alertname: FolkmootCannotPay
    exp_alerts:
    - exp_labels: {severity: page, instance: "a:8080", reason: cannot-pay}
      exp_annotations:
        summary: "a:8080 refuses messages that it can't pay for"
        runbook: docs/hosting/monitoring.md#folkmootcannotpay

- name: a missed deadline is reported for a day, although the series begins with it
  interval: 1m
  input_series:
  - {series: 'folkmoot_duties_last_missed_seconds{instance="a:8080", group="wasm1g", kind="roll_up"}', values: '_x10 600x1500'}
  - {series: 'folkmoot_duties_last_missed_seconds{instance="a:8080", group="wasm1g", kind="execute"}', values: '_x10 600x1500'}
  - {series: 'folkmoot_peer_up{instance="a:8080", peer="http://b:8080"}', values: '1x10 0x50'}
  alert_rule_test:
  - {eval_time: 9m, alertname: FolkmootDeadlineMissed, exp_alerts: []}
  - eval_time: 11m
    alertname: FolkmootDeadlineMissed
    exp_alerts:
    - exp_labels: {severity: page, instance: "a:8080", group: wasm1g, kind: roll_up}
      exp_annotations:
        summary: "A job of kind roll_up for group wasm1g missed its deadline"
        runbook: docs/hosting/monitoring.md#folkmootdeadlinemissed
  - eval_time: 11m
    alertname: FolkmootDecisionExpired
    exp_alerts:
    - exp_labels: {severity: ticket, instance: "a:8080", group: wasm1g, kind: execute}
      exp_annotations:
        summary: "A decision of group wasm1g expired before it was executed"
        runbook: docs/hosting/monitoring.md#folkmootdecisionexpired
  - {eval_time: 25h, alertname: FolkmootDeadlineMissed, exp_alerts: []}
  - eval_time: 30m
    alertname: FolkmootPeerRelayerDown
    exp_alerts:
    - exp_labels: {severity: ticket, instance: "a:8080", peer: "http://b:8080"}
      exp_annotations:
        summary: "The peer http://b:8080 of a:8080 does not answer"
        runbook: docs/hosting/monitoring.md#folkmootpeerrelayerdown
