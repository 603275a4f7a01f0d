// Members join, sign in again, propose and vote through Keplr's and MetaMask's own packages. scripts/real-wallets runs it.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { invite, linkFor, setUp } from '../lib/cooperative.mjs';
import { Person, VOTE } from '../lib/person.mjs';
import { hosted } from '../lib/site.mjs';
import { Visitor } from '../lib/visitor.mjs';
import { keplr } from './keplr.mjs';
import { metamask } from './metamask.mjs';

const KEPLR_BUTTONS = ['Use Keplr', 'Use Keplr (Ethereum account)'];
const MEMBERS = [
  { name: 'Kim Lee', email: 'kim@example.org', create: keplr, label: 'Keplr', buttons: KEPLR_BUTTONS, address: /^wasm1/ },
  { name: 'Eli Roth', email: 'eli@example.org', create: keplr, label: 'Keplr (Ethereum account)', buttons: KEPLR_BUTTONS, address: /^0x/ },
  { name: 'Mae Fox', email: 'mae@example.org', create: metamask, label: 'MetaMask', buttons: ['Use MetaMask'], address: /^0x/ },
];

const host = await hosted();
const ben = await Visitor.new('Ben Okafor', host.site);
await invite(await setUp(host), [...MEMBERS, ben]);
await ben.joins(await linkFor(ben));
const { group } = ben.person;

for (const { name, email, create, label, buttons, address } of MEMBERS) {
  test(label, async (t) => {
    const wallet = await create(createHash('sha256').update(`key of ${name}`).digest());
    const member = await Person.new({ ...wallet, label }, host.site);
    t.after(() => member.context.close());
    await member.open(await linkFor({ email }));
    assert.deepEqual(await member.page.locator('#crypto-wallets button').allInnerTexts(), buttons);
    await member.push(`Use ${label}`);
    await member.sees('You have joined');
    assert.match(await member.key(), address);

    await member.context.clearCookies();
    await member.open(`/wallet?back=${group}/propose/statement`);
    await member.press(`Use ${label}`);
    await member.proposes({ title: `Café <b> & "más" 🌱 for ${name}` });
    await member.fill({ choice: 'yes' });
    await member.press(VOTE);
    await member.signs();
    await member.sees('You voted yes');
  });
}
