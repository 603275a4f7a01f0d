// A real `folkmoot serve` on loopback, with a members-only group of three and two proposals.
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { Wallet } from 'ethers';

const FOUNDER = 'hana';
const INVITED = ['hugo', 'hedy'];

export const folder = mkdtempSync(join(tmpdir(), 'folkmoot-rest-'));
const siteHome = join(folder, 'site');
const founderKey = Wallet.createRandom();

const server = spawn(
  process.env.FOLKMOOT,
  ['serve', '--json', '--home', siteHome, '--listen', '127.0.0.1:0', '--admin-listen', '127.0.0.1:0'],
  { env: { FOLKMOOT_LOG: 'warn' }, stdio: ['ignore', 'pipe', 'inherit'] },
);
process.on('exit', stop);

export function stop() {
  server.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}

/** @returns {Promise<{ url: string, rpc: string }>} */
async function started() {
  for await (const line of createInterface(server.stdout)) return JSON.parse(line);
  throw new Error('folkmoot serve has ended');
}

const { url, rpc } = await started();
export const origin = url;

/**
 * Runs a command with a member's key, and returns its JSON output.
 * @param {string} member
 * @param {string[]} args
 */
function run(member, ...args) {
  const env = {
    FOLKMOOT_HOME: join(folder, 'members'),
    FOLKMOOT_NODE: rpc,
    FOLKMOOT_RELAYER: origin,
    FOLKMOOT_PASSPHRASE: 'correct horse',
    FOLKMOOT_KEY: member,
  };
  return JSON.parse(execFileSync(process.env.FOLKMOOT, [...args, '--json'], { env, cwd: folder, encoding: 'utf8' }));
}

/** @returns {string} The group's address. */
function createGroup() {
  writeFileSync(join(folder, 'key.txt'), founderKey.privateKey.slice(2));
  run(FOUNDER, 'keys', 'import', FOUNDER, '--ethereum', '--from-file', 'key.txt', '--work-factor', '10');
  const rows = [FOUNDER, ...INVITED].map((name) => `${name} Quill,${name}@example.org`);
  writeFileSync(join(folder, 'club.csv'), ['Name,Email', ...rows].join('\n'));
  const { link } = run(FOUNDER, 'site', 'founder-link', 'new', '--home', siteHome);
  const options = ['--name', 'Hikers', '--members-file', 'club.csv', '--me', `${FOUNDER}@example.org`, '--link', link];
  const { address } = run(FOUNDER, 'group', 'create', ...options);
  const { links } = run(FOUNDER, 'invitation', 'send', address, '1', '--print');
  for (const [place, member] of INVITED.entries()) {
    run(member, 'keys', 'new', member, '--work-factor', '10');
    run(member, 'invitation', 'claim', links[place].link);
  }
  for (const title of ['Buy boots', 'Buy maps']) run(FOUNDER, 'propose', address, '--title', title);
  run(INVITED[0], 'vote', address, '1', 'yes', '--reason', 'Blisters');
  return address;
}

export const group = createGroup();

/**
 * Runs a `folkmoot token` command as the founder.
 * @param {string[]} args
 */
export const token = (...args) => run(FOUNDER, 'token', ...args);

/** @returns {Promise<string>} A new session of the founder. */
export async function signIn() {
  const post = async (path, body) => (await fetch(origin + path, { method: 'POST', body: JSON.stringify(body) })).json();
  const { challenge, text } = await post('/api/v1/sign-in-form', { wallet: founderKey.address });
  const session = await post('/api/v1/sign-in', { challenge, signature: await founderKey.signMessage(text) });
  return session.token;
}
