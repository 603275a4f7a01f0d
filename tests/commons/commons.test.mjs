// The story on PostgreSQL with Keycloak and NATS, seen from outside. scripts/commons-tests starts them.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { Parser } from '@asyncapi/parser';
import { Validator } from '@seriousme/openapi-schema-validator';
import formats from 'ajv-formats';
import Ajv from 'ajv/dist/2020.js';
import { Wallet } from 'ethers';
import * as graphql from 'graphql';
import { bookAny } from '../../relayer/resources/client/typescript/dist/example.js';
import { connect, ok, signIn } from '../../relayer/resources/client/typescript/dist/index.js';
import { demo, folkmoot, home } from '../browser/lib/site.mjs';
import { addUser, issuer, logIn, tokens } from './keycloak.mjs';
import { realIds } from './real-ids.mjs';

const { TEST_POSTGRES, TEST_NATS, TEST_PROMETHEUS, SERVICES, SCHEMATHESIS } = process.env;
const site = await demo('commons', '--postgres', TEST_POSTGRES, '--broker', TEST_NATS, '--oidc-issuer', issuer);
const schema = (name) => readFileSync(`../../schema/icn/${name}`, 'utf8');
const run = (program, ...args) => promisify(execFile)(program, args, { cwd: home }).then(({ stdout }) => stdout, (error) => assert.fail(error.stdout + error.stderr));
const key = (name) => createHash('sha256').update(`folkmoot story , key of ${name}`).digest('hex');
const wallet = (name, signer = new Wallet(key(name))) => ({ address: signer.address, sign: (text) => signer.signMessage(text) });
const baker = async () => connect(site, (await signIn(site, wallet('Bakery 4'))).access_token);
const me = (token) => ok(connect(site, token).GET('/api/v1/me'));

test('OpenAPI, AsyncAPI and GraphQL are sound', async () => {
  assert.deepEqual(await new Validator().validate(JSON.parse(schema('openapi.json'))), { valid: true });
  assert.deepEqual((await new Parser().validate(schema('asyncapi.json'))).filter(({ severity }) => severity === 0), []);
  assert.deepEqual(graphql.validateSchema(graphql.buildSchema(schema('schema.graphql'))), []);
  const { data, errors } = await ok((await baker()).POST('/api/v1/graphql', { body: { query: graphql.getIntrospectionQuery() } }));
  assert.equal(errors, undefined);
  assert.ok(graphql.buildClientSchema(data).getType('Aggregate'));
});

test('each event and aggregate fits its schema, and an exchange that of appendix A', async () => {
  const ajv = formats(new Ajv({ strict: false })).addSchema(JSON.parse(schema('openapi.json')), 'api').addSchema(JSON.parse(schema('resource_exchange_proposed.json')));
  const fits = (name, value) => assert.ok(ajv.validate(name, value), ajv.errorsText());
  const seen = new Set();
  // nobody at the Workshop has an Ethereum wallet; the others read its dealings with them
  for (const cooperative of ['Bakery', 'Couriers', 'Farm', 'Grocery']) {
    const client = connect(site, (await signIn(site, wallet(`${cooperative} 4`))).access_token);
    for (let after = 0; after != null; ) {
      const { items, next } = await ok(client.GET('/api/v1/events', { params: { query: { after, limit: 200 } } }));
      for (const { event, position } of items.filter(({ position }) => !seen.has(position))) {
        seen.add(position);
        fits('api#/components/schemas/Event', event);
        fits('api#/components/schemas/Aggregate', await ok(client.GET('/api/v1/aggregates/{id}', { params: { path: { id: event.aggregate_id } } })));
        if (event.event_type === 'resource_exchange_proposed') fits('icn.events.resource_exchange_proposed', event);
      }
      after = next;
    }
  }
  assert.ok(seen.size > 380, `${seen.size} events`);
  // the story does not have every type
  for (const { event, aggregate } of readFileSync('examples.jsonl', 'utf8').trim().split('\n').map((line) => JSON.parse(line))) {
    fits('api#/components/schemas/Event', event);
    fits('api#/components/schemas/Aggregate', aggregate);
  }
});

test("the SDK's example books the van once", async () => {
  const [client, period] = [await baker(), { start: '2026-08-01T10:00:00Z', end: '2026-08-01T12:00:00Z' }];
  assert.deepEqual((await bookAny(client, 'van', period)).events[0].amount, { cents: 2500, currency: 'EUR' });
  assert.equal(await bookAny(client, 'van', period), undefined);
});

test('an account at Keycloak counts once a wallet of its own cooperative has bound it', async () => {
  await addUser('icn', 'ana', { attributes: { cooperative: ['bakery.example'] }, realmRoles: ['coordinator'] });
  const { access_token, refresh_token } = await logIn('bakery.example', 'ana');
  await assert.rejects(me(access_token), /not linked to a seat/);
  await assert.rejects(signIn(site, wallet('Farm 4'), access_token), /the seat is in farm.example/);
  await signIn(site, wallet('Bakery 4'), access_token);
  assert.deepEqual((await me(access_token)).roles, ['guest', 'member', 'coordinator']);
  await assert.rejects(me(`${access_token.slice(0, -8)}AAAAAAAA`), /is invalid/);
  const refresh = () => tokens({ grant_type: 'refresh_token', client_id: 'bakery.example', refresh_token });
  assert.deepEqual([(await refresh()).expires_in <= 600, (await refresh()).error], [true, 'invalid_grant']);
});

test('SAML comes in by the broker', async () => {
  await addUser('farm', 'dora');
  const { access_token } = await logIn('farm.example', 'dora', { kc_idp_hint: 'farm' });
  await signIn(site, wallet('Farm 5'), access_token);
  assert.equal((await me(access_token)).wallet, wallet('Farm 5').address.toLowerCase());
});

test('after the loss of the database, a backup brings back log, roles and accounts', async () => {
  const services = (what, ...more) => run(resolve('../../scripts/services'), what, SERVICES, ...more);
  const { details } = (await ok((await baker()).GET('/api/v1/aggregates', { params: { query: { kind: 'cooperative' } } }))).items[0];
  writeFileSync(`${home}/relay.toml`, `nodes = ["http://127.0.0.1:1"]\ncommons = "${details.registration.group}"\npostgres = "file:url"\n`);
  writeFileSync(`${home}/url`, TEST_POSTGRES);
  const verified = () => JSON.parse(folkmoot('journal', 'verify', '--json')).commons.hash;
  const before = verified();
  await services('save', 'backup');
  await services('down', 'keycloak', 'postgres');
  rmSync(`${SERVICES}/postgres`, { recursive: true });
  await services('up', 'postgres');
  await services('restore', 'backup');
  await services('up', 'keycloak');
  assert.equal(verified(), before);
  assert.ok((await me((await logIn('bakery.example', 'ana')).access_token)).actor);
});

test('the schema in PostgreSQL is that of its snapshot', async () => {
  const columns = await run('psql', '-At', '-F', ' ', TEST_POSTGRES, '-c', `SELECT table_name, column_name, udt_name, is_nullable FROM information_schema.columns
    WHERE table_schema = 'public' AND table_name NOT LIKE '%migrations' ORDER BY 1, ordinal_position`);
  if (process.env.INSTA_UPDATE) writeFileSync('../../schema/icn/columns.txt', columns);
  assert.equal(columns, schema('columns.txt'));
});

test('the Prometheus of `make setup` has the alerts of the commons', async () => {
  const { data } = await (await fetch(`${TEST_PROMETHEUS}/api/v1/rules`)).json();
  assert.ok(data.groups.flatMap(({ rules }) => rules).some(({ name }) => name === 'FolkmootTopicLag'));
});

test('schemathesis finds nothing, with random ids and with real ones', async () => {
  // a stream has no end; and what fits the schema may still break a rule
  const without = ['--exclude-path-regex', '/stream$', '--exclude-checks', 'positive_data_acceptance'];
  const search = ['--phases', 'examples,coverage,fuzzing,stateful', '--max-examples', '15', '--generation-deterministic', '--suppress-health-check', 'all'];
  async function fuzz(config, ...more) {
    const { access_token } = await logIn('bakery.example', 'ana');
    writeFileSync(`${home}/schemathesis.toml`, await config(connect(site, access_token)));
    await run(`${SCHEMATHESIS}/bin/schemathesis`, 'run', `${site}/api/v1/openapi.json`, '-H', `Authorization: Bearer ${access_token}`, ...search, ...without, ...more);
  }
  await fuzz(() => '');
  // erasing the real profile would end the session
  await fuzz(realIds, '--include-path-regex', '[{]id[}]', '--exclude-method', 'DELETE');
});
