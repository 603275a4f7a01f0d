// The real binary: a demo, or a relayer as an operator runs it.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

export const home = mkdtempSync(join(tmpdir(), 'folkmoot-'));
const env = { ...process.env, FOLKMOOT_HOME: home, TMPDIR: home, FOLKMOOT_PASSPHRASE: 'open sesame' };
const children = [];
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(home, { recursive: true, force: true, maxRetries: 5 });
});

export const folkmoot = (...args) => execFileSync(process.env.FOLKMOOT, args, { env, cwd: home, encoding: 'utf8' });

/** Starts a command that stays up; gives the first value that it tells under a key, with the rest of that line. */
async function start(key, ...args) {
  const child = spawn(process.env.FOLKMOOT, [...args, '--json'], { env, cwd: home, stdio: ['ignore', 'pipe', 'inherit'] });
  children.push(child);
  for await (const line of createInterface(child.stdout)) {
    if (key in JSON.parse(line)) return JSON.parse(line);
  }
  throw new Error(`folkmoot ${args} has ended`);
}

/** The address of a demo's pages. */
export const demo = async (story, ...more) => (await start('url', 'demo', '--story', story, ...more)).url;

/**
 * A date after today, which is where the clock of the default demo starts.
 * @param {number} days
 */
export const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

/** Where Debian's package puts libfaketime. The dynamic linker expands `$LIB`. */
const FAKETIME = process.env.LIBFAKETIME ?? '/usr/$LIB/faketime/libfaketimeMT.so.1';

/**
 * Starts `folkmoot serve` in a new folder. A hosted site has no way to skip time, so `skip` stops the site and starts it again
 * with a later system clock, as if it had been switched off for those days. That is an outage, in which no vote or waiting period
 * decides anything. Use `pass` to wait for those.
 */
export async function hosted() {
  const folder = mkdtempSync(join(home, 'site-'));
  let [child, ahead] = [undefined, 0];
  async function serve(port, clock = {}) {
    const args = ['serve', '--json', '--home', folder, '--listen', `127.0.0.1:${port}`, '--admin-listen', '127.0.0.1:0'];
    child = spawn(process.env.FOLKMOOT, args, { env: { FOLKMOOT_LOG: 'warn', ...clock }, stdio: ['ignore', 'pipe', 'inherit'] });
    children.push(child);
    for await (const line of createInterface(child.stdout)) return JSON.parse(line);
    throw new Error('folkmoot serve has ended');
  }
  const stop = () => Promise.all([once(child, 'exit'), child.kill()]);
  const { url: site, setup_link_file: linkFile } = await serve(0);
  /** Ends the process at once, as a power cut would. */
  const kill = () => Promise.all([once(child, 'exit'), child.kill('SIGKILL')]);
  const start = () => serve(new URL(site).port);
  async function skip(days) {
    await stop();
    ahead += days;
    await serve(new URL(site).port, { LD_PRELOAD: FAKETIME, FAKETIME: `+${ahead}d`, FAKETIME_DONT_FAKE_MONOTONIC: '1', FOLKMOOT_TRUST_CLOCK: 'true' });
    const date = (await fetch(site)).headers.get('date');
    if (Date.parse(date) < Date.parse(inDays(ahead - 1))) throw new Error(`the site's clock says ${date}. Install libfaketime, or set LIBFAKETIME to its path`);
  }
  const offsetFile = `${folder}.offset`;
  /** Like `skip`, but the site stays up, so the days are no outage. Don't use both on one site. */
  async function pass(days) {
    if (ahead === 0) {
      writeFileSync(offsetFile, '+0d');
      await stop();
      const shiftable = { FAKETIME_TIMESTAMP_FILE: offsetFile, FAKETIME_CACHE_DURATION: '1', FAKETIME_DONT_FAKE_MONOTONIC: '1' };
      await serve(new URL(site).port, { LD_PRELOAD: FAKETIME, FOLKMOOT_TRUST_CLOCK: 'true', ...shiftable });
    }
    ahead += days;
    writeFileSync(`${offsetFile}.new`, `+${ahead}d`);
    renameSync(`${offsetFile}.new`, offsetFile);
    const expected = Date.now() + ahead * 86_400_000;
    for (let tries = 0; tries < 1200; tries++) {
      const status = await (await fetch(`${site}/rpc/status`)).json();
      const hasArrived = Date.parse(status.result.sync_info.latest_block_time) >= expected;
      if (hasArrived && (await fetch(`${site}/readyz`)).ok) return;
      await sleep(250);
    }
    throw new Error("the site's clock hasn't moved. Install libfaketime, or set LIBFAKETIME to its path");
  }
  /** Backs the site up, deletes its folder, and starts it again from the backup. */
  async function restore() {
    const [archive, passphrase] = [`${folder}.tar.gz`, `${folder}.passphrase`];
    const run = (...args) => execFileSync(process.env.FOLKMOOT, [...args, '--home', folder], { env: {} });
    run('backup', archive);
    await stop();
    renameSync(join(folder, 'passphrase'), passphrase);
    rmSync(folder, { recursive: true });
    run('restore', archive, '--passphrase-file', passphrase);
    await serve(new URL(site).port);
  }
  /** Changes the site's address as the manual says. It applies from the next `skip`, or the first `pass`. */
  function rename(url) {
    const file = join(folder, 'site.toml');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^public_url = .*/m, `public_url = "${url}"`));
  }
  return { site, folder, setupLink: readFileSync(linkFile, 'utf8').trim(), skip, pass, stop, kill, start, rename, restore };
}

/** A relayer on whose pages anybody may found, on wasmd if a network is named. */
export async function relayer() {
  let rpc, account;
  if (env.FOLKMOOT_NETWORK) {
    const network = JSON.parse(readFileSync(env.FOLKMOOT_NETWORK));
    [rpc, account] = [network.nodes[0].rpc, { ...network.accounts[0], mnemonic: network.mnemonic }];
  } else {
    ({ rpc, accounts: [account] } = await start('rpc', 'localnet', '--port', '0'));
  }
  env.FOLKMOOT_NODE = rpc;
  writeFileSync(join(home, 'words'), account.mnemonic);
  folkmoot('keys', 'import', 'carrier', '--from-file', 'words', '--path', account.path);
  // the first group stores the code
  if (env.FOLKMOOT_NETWORK) folkmoot('group', 'create', '--name', 'First', '--member', `Me=${account.address}`);
  const settings = { nodes: [rpc], listen: '127.0.0.1:0', admin_listen: '127.0.0.1:0', carrier: 'carrier', log: 'warn', pages: true, founders: ['anybody'], code_id: 1, denominations: ['ustake:2:EUR'] };
  writeFileSync(join(home, 'relay.toml'), Object.entries(settings).map(([key, value]) => `${key} = ${JSON.stringify(value)}\n`).join(''));
  return { site: (await start('pages', 'relay')).pages, rpc };
}

/**
 * Starts another host on the chain of `relayer()`, with an empty database, and returns its address.
 * @param {string} founder The key that may import a group.
 */
export async function secondRelayer(founder) {
  const settings = readFileSync(join(home, 'relay.toml'), 'utf8').replace('anybody', founder);
  writeFileSync(join(home, 'second.toml'), `${settings}database = "second.sqlite"\n`);
  return (await start('pages', 'relay', '--config', 'second.toml')).pages;
}
