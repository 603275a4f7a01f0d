# Watches a relayer on this machine, at its usual admin_listen, and sends alerts to the Alertmanager beside it.
rule_files: [alerts.yml, commons-alerts.yml]
scrape_configs:
- job_name: folkmoot
  static_configs:
  - targets: ["127.0.0.1:8081"]
alerting:
  alertmanagers:
  - static_configs:
    - targets: ["127.0.0.1:9093"]
