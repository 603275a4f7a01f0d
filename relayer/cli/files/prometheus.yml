# Watches a relayer on this machine, at its usual admin_listen.
rule_files: [alerts.yml, commons-alerts.yml]
scrape_configs:
- job_name: folkmoot
  static_configs:
  - targets: ["127.0.0.1:8081"]
