# Routes each alert to an email address. Put in your own mail server and addresses.
global: {smtp_smarthost: "localhost:25", smtp_from: folkmoot@example.org}
route:
  receiver: operator
  group_by: [alertname, instance]
  repeat_interval: 24h
  routes:
  - {matchers: ['alertname=~"FolkmootDeadlock|FolkmootDisputeOpen"'], receiver: stewards}
  - {matchers: ['severity="page"'], receiver: on-call, repeat_interval: 1h}
receivers:
- {name: operator, email_configs: [{to: operator@example.org}]}
- {name: on-call, email_configs: [{to: on-call@example.org}]}
- {name: stewards, email_configs: [{to: stewards@example.org}]}
