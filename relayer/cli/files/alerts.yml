# Alerts for whoever runs a relayer. Each links to what to do about it in docs/hosting/monitoring.md.
# `page` wakes somebody: votes may be lost. `ticket` can wait for the morning.
groups:
- name: folkmoot
  rules:
  - alert: FolkmootDown
    expr: up{job="folkmoot"} == 0
    for: 5m
    labels: {severity: page}
    annotations:
      summary: "The relayer {{ $labels.instance }} does not answer"
      runbook: docs/hosting/monitoring.md#folkmootdown
  - alert: FolkmootCheckFailing
    # The clock has jumped, or a database is damaged.
    expr: folkmoot_health_check_level == 2
    for: 2m
    labels: {severity: page}
    annotations:
      summary: "The {{ $labels.check }} check of {{ $labels.instance }} is failing"
      runbook: docs/hosting/monitoring.md#folkmootcheckfailing
  - alert: FolkmootCheckWarning
    # Mail isn't being delivered, or there is no recent backup. Members can still use the site.
    expr: folkmoot_health_check_level == 1
    for: 30m
    labels: {severity: ticket}
    annotations:
      summary: "The {{ $labels.check }} check of {{ $labels.instance }} has a warning"
      runbook: docs/hosting/monitoring.md#folkmootcheckwarning
  - alert: FolkmootLinkStalled
    # A vote may be among the waiting messages. A link that the host has blocked has no warning.
    expr: folkmoot_link_waiting_oldest_seconds > 21600 and on (instance) folkmoot_health_check_level{check="links"} > 0
    for: 5m
    labels: {severity: page}
    annotations:
      summary: "Messages of group {{ $labels.group }} to another site have waited for more than 6 hours"
      runbook: docs/hosting/monitoring.md#folkmootlinkstalled
  - alert: FolkmootBlind
    expr: time() - folkmoot_chain_time_seconds > 300
    for: 5m
    labels: {severity: page}
    annotations:
      summary: "The relayer {{ $labels.instance }} has seen no block for {{ $value | humanizeDuration }}"
      runbook: docs/hosting/monitoring.md#folkmootblind
  - alert: FolkmootHalfTheBufferUsed
    expr: folkmoot_relay_buffer_used_ratio > 0.5
    labels: {severity: page}
    annotations:
      summary: "A group's vote hasn't reached its joint group, and {{ $value | humanizePercentage }} of the time for it has passed"
      runbook: docs/hosting/monitoring.md#folkmoothalfthebufferused
  - alert: FolkmootDeadlineMissed
    # A vote or a decision is lost. The alert lasts for a day.
    expr: time() - folkmoot_duties_last_missed_seconds{kind!="execute"} < 86400
    labels: {severity: page}
    annotations:
      summary: "A job of kind {{ $labels.kind }} for group {{ $labels.group }} missed its deadline"
      runbook: docs/hosting/monitoring.md#folkmootdeadlinemissed
  - alert: FolkmootCannotPay
    # A member was turned away. One who has only used up her own share doesn't count.
    expr: increase(folkmoot_requests_refused_total{reason="cannot-pay"}[30m]) > 0
    labels: {severity: page}
    annotations:
      summary: "{{ $labels.instance }} refuses messages that it can't pay for"
      runbook: docs/hosting/monitoring.md#folkmootcannotpay
  - alert: FolkmootFundsSpent
    # 500,000 gas is enough for one vote.
    expr: folkmoot_spendable < on (instance) group_left () 500000 * folkmoot_gas_price
    for: 5m
    labels: {severity: ticket}
    annotations:
      summary: "The budget, the fee grant or the balance of group {{ $labels.group }} is spent"
      runbook: docs/hosting/monitoring.md#folkmootfundsspent
  - alert: FolkmootDecisionExpired
    # Usually the group lacked the money.
    expr: time() - folkmoot_duties_last_missed_seconds{kind="execute"} < 86400
    labels: {severity: ticket}
    annotations:
      summary: "A decision of group {{ $labels.group }} expired before it was executed"
      runbook: docs/hosting/monitoring.md#folkmootdecisionexpired
  - alert: FolkmootPeerRelayerDown
    expr: folkmoot_peer_up == 0
    for: 15m
    labels: {severity: ticket}
    annotations:
      summary: "The peer {{ $labels.peer }} of {{ $labels.instance }} does not answer"
      runbook: docs/hosting/monitoring.md#folkmootpeerrelayerdown
  - alert: FolkmootDutyUndone
    # a decision that can't be carried out yet is the members' business for a day
    expr: folkmoot_duties_undone_oldest_seconds{kind!="execute"} > 1800 or folkmoot_duties_undone_oldest_seconds{kind="execute"} > 86400
    for: 5m
    labels: {severity: ticket}
    annotations:
      summary: "A job of kind {{ $labels.kind }} has been due for {{ $value | humanizeDuration }}"
      runbook: docs/hosting/monitoring.md#folkmootdutyundone
  - alert: FolkmootGroupUnread
    expr: folkmoot_groups_unread > 0
    for: 15m
    labels: {severity: ticket}
    annotations:
      summary: "{{ $value }} groups can't be read"
      runbook: docs/hosting/monitoring.md#folkmootgroupunread
  - alert: FolkmootLowBalance
    # 21 million gas is enough for about 80 votes. Where gas is free, as on a site, this never fires.
    expr: folkmoot_account_balance < on (instance) group_left () 21000000 * folkmoot_gas_price
    for: 5m
    labels: {severity: ticket}
    annotations:
      summary: "{{ $labels.address }} has {{ $value }} {{ $labels.denom }} left for fees"
      runbook: docs/hosting/monitoring.md#folkmootlowbalance
