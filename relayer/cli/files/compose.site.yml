# Runs a Folkmoot site, which needs no other service. Load the release's image first.
name: folkmoot
services:
  folkmoot:
    image: localhost/folkmoot:latest
    command: [serve]
    # On the host's network, Folkmoot sees a reverse proxy as 127.0.0.1 and trusts its X-Forwarded-For header.
    network_mode: host
    environment: {FOLKMOOT_LISTEN: "127.0.0.1:8080"}
    volumes: ["folkmoot:/data"]
    restart: unless-stopped
    stop_grace_period: 30s
    cap_drop: [ALL]
volumes: {folkmoot: {}}
