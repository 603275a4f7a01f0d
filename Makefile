# A development environment for the commons. See docs/development/testing.md.
SHELL := bash
SERVICES ?= /var/tmp/folkmoot-services-$(shell id -u)
ENV_FILE ?= .env

.PHONY: setup dev test down

# Installs and starts PostgreSQL, NATS, Keycloak and Prometheus on loopback, and writes their URLs to .env.
setup:
	scripts/services up $(SERVICES) postgres nats keycloak prometheus
	install -m 600 $(SERVICES)/env $(ENV_FILE)

# Migrates a new database, seeds it with the story of the commons, and serves it.
dev: setup
	source $(ENV_FILE) && psql -q "$$TEST_POSTGRES" -c 'DROP DATABASE IF EXISTS demo' -c 'CREATE DATABASE demo' && \
	cargo run -- demo --story commons --admin-listen 127.0.0.1:8081 --postgres "$${TEST_POSTGRES%/*}/demo" --broker "$$TEST_NATS" --oidc-issuer "$$TEST_KEYCLOAK/realms/icn"

test:
	cargo test --workspace
	scripts/commons-tests

down:
	scripts/services down $(SERVICES)
