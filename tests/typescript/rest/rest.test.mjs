// Checks the REST API against its OpenAPI document, with a generated client and with Schemathesis.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { copyFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import { folder, group, origin, signIn, stop, token } from './site.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const modules = join(here, '../node_modules');
const document = `${origin}/api/v1/relayer/openapi.json`;

after(stop);

/**
 * Runs a program in the temporary folder, and fails with its output.
 * @param {string} program
 * @param {string[]} args
 */
const run = (program, ...args) =>
  promisify(execFile)(program, args, { cwd: folder, maxBuffer: 1 << 26 }).catch((error) => assert.fail(error.stdout + error.stderr));

/** Generates the client, and compiles the script that uses it in strict mode. */
async function compileScript() {
  await symlink(modules, join(folder, 'node_modules'));
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
  await writeFile(join(folder, 'openapi.json'), await (await fetch(document)).text());
  await copyFile(join(here, 'report.ts'), join(folder, 'report.ts'));
  await run(join(modules, '.bin/openapi-typescript'), 'openapi.json', '--default-non-nullable=false', '-o', 'api.ts');
  await run(join(modules, '.bin/tsc'), '--strict', '--skipLibCheck', '--module', 'nodenext', 'report.ts');
  return import(join(folder, 'report.js'));
}

test('a generated client reads a private group, and writes only with a token that may', async () => {
  const { connect } = await compileScript();
  const readOnly = token('create', group, 'Report');
  const reader = connect(origin, readOnly.secret);
  const writer = connect(origin, token('create', group, 'Reminders', '--write').secret);

  assert.deepEqual((await reader.groups()).map(({ name, address }) => [name, address]), [['Hikers', group]]);
  const members = await reader.members(group, 2);
  assert.deepEqual(members.map(({ name }) => name).sort(), ['hana Quill', 'hedy Quill', 'hugo Quill']);
  assert.deepEqual((await reader.openProposals(group)).map(({ title }) => title), ['Buy maps', 'Buy boots']);
  assert.deepEqual((await reader.votes(group, '1')).map(({ cast, reason }) => [cast, reason]), [[{ choice: 'yes' }, 'Blisters']]);

  await assert.rejects(reader.comment(group, '1', 'Which size?'), { message: '/problems/token-read-only' });
  await writer.comment(group, '1', 'Which colour?');
  assert.deepEqual((await reader.comments(group, '1')).comments.map(({ text }) => text), ['Which colour?']);

  assert.deepEqual(token('list').tokens.map(({ name }) => name).sort(), ['Reminders', 'Report']);
  token('revoke', readOnly.id);
  await assert.rejects(reader.groups(), { message: '/problems/sign-in-required' });
});

test('Schemathesis finds nothing', async (context) => {
  await writeFile(join(folder, 'schemathesis.toml'), `[parameters]\n"path.group" = "${group}"\n"path.id" = "1"\n"path.proposal" = 1\n`);
  const session = await signIn();
  const options = [
    ['--url', origin],
    ['--header', `Authorization: Bearer ${session}`],
    // The other paths belong to the operator's address.
    ['--include-path-regex', '^/api/'],
    // The first two would end the session that the run depends on. The others make the site contact an address in the request.
    ['--exclude-path-regex', '/(sign-out|erase|partner-links/open|sites)$'],
    // Input that fits the schema may still break a rule.
    ['--exclude-checks', 'positive_data_acceptance'],
    // The coverage phase takes minutes on the contract's large messages.
    ['--phases', 'fuzzing'],
    ['--max-examples', process.env.SCHEMATHESIS_EXAMPLES ?? '25'],
    ['--max-redirects', '0'],
    ['--suppress-health-check', 'all'],
    ['--generation-deterministic', '--no-shrink', '--no-color'],
  ];
  const { stdout } = await run(join(process.env.SCHEMATHESIS, 'bin/schemathesis'), 'run', document, ...options.flat());
  context.diagnostic(stdout.match(/\d+ generated.*/)[0]);
  const stillSignedIn = await fetch(`${origin}/api/v1/tokens`, { headers: { Authorization: `Bearer ${session}` } });
  assert.equal(stillSignedIn.status, 200);
});
