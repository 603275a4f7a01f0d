// Reads the deployed groups, and gives their members wallets.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';

import { cosmjsWallet } from './cosmjs-wallet.mjs';
import { ethersWallet } from './ethers-wallet.mjs';

/**
 * @typedef {{ name: string, library: string, wallet: import('./relayer.mjs').Wallet }} Member
 * @typedef {{ group: string, title: string, done: boolean, actions?: object[] }} Decision
 * @typedef {{ name: string, address: string, members: Member[], decisions: Decision[] }} Group
 */

/** @param {string} name */
const file = (name) => new URL(name, import.meta.url);

/**
 * Anybody can compute these keys, so use them only on a test chain.
 * @param {string} name
 */
export const keyOf = (name) => createHash('sha256').update(`folkmoot example ${name}`).digest('hex');

/**
 * @param {string} row A line of a members file.
 * @returns {Promise<Member>}
 */
async function member(row) {
  const [name, address] = row.split(',');
  if (address.startsWith('0x')) return { name, library: 'ethers', wallet: ethersWallet(keyOf(name)) };
  return { name, library: 'CosmJS', wallet: await cosmjsWallet(keyOf(name)) };
}

/**
 * @param {string} name
 * @returns {Promise<Group>}
 */
export async function findGroup(name) {
  const manifestFile = file('co-ops.manifest.json');
  if (!existsSync(manifestFile)) throw new Error('First run: folkmoot deploy co-ops.toml --localnet');
  /** @type {{ groups: { name: string, address: string }[], decisions: Decision[] }} */
  const manifest = JSON.parse(readFileSync(manifestFile, 'utf8'));
  const deployed = manifest.groups.find((group) => group.name.toLowerCase() === name.toLowerCase());
  if (!deployed) throw new Error(`There is no group "${name}". Choose from ${names(manifest.groups)}.`);

  const membersFile = file(`${deployed.name.toLowerCase().replaceAll(' ', '-')}.csv`);
  const rows = existsSync(membersFile) ? readFileSync(membersFile, 'utf8').trim().split('\n').slice(1) : [];
  const members = await Promise.all(rows.map(member));
  const decisions = manifest.decisions.filter((decision) => decision.group === deployed.name && !decision.done);
  return { name: deployed.name, address: deployed.address, members, decisions };
}

/** @param {{ name: string }[]} named */
export const names = (named) => named.map(({ name }) => `"${name}"`).join(', ');
