# The services that scripts/services starts, for a container engine. `--profile site` also starts Folkmoot itself.
name: folkmoot
services:
  folkmoot:
    extends: {file: compose.site.yml, service: folkmoot}
    profiles: [site]
  postgres:
    image: postgres:15
    environment: {POSTGRES_USER: folkmoot, POSTGRES_PASSWORD: "${POSTGRES_PASSWORD:?choose one}"}
    ports: ["127.0.0.1:5432:5432"]
    volumes: ["postgres:/var/lib/postgresql/data"]
  nats:
    image: nats:2.9
    command: [-js, -sd, /data]
    ports: ["127.0.0.1:4222:4222"]
    volumes: ["nats:/data"]
  keycloak:
    image: keycloak/keycloak:26.7.3
    command: [start-dev, --import-realm, --http-port=8180]
    environment:
      ICN_KEYCLOAK: http://127.0.0.1:8180
      KC_BOOTSTRAP_ADMIN_USERNAME: admin
      KC_BOOTSTRAP_ADMIN_PASSWORD: "${KEYCLOAK_PASSWORD:?choose one}"
    ports: ["127.0.0.1:8180:8180"]
    volumes: ["keycloak:/opt/keycloak/data", "./keycloak:/opt/keycloak/data/import:ro"]
  prometheus:
    image: prom/prometheus:v2.42.0
    command: [--config.file=/etc/prometheus/prometheus.yml, "--web.listen-address=127.0.0.1:9090"]
    network_mode: host
    volumes: [".:/etc/prometheus:ro"]
volumes: {folkmoot: {}, postgres: {}, nats: {}, keycloak: {}}
