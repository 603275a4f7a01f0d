// Joining and signing on other people's devices: mail filters, in-app browsers, cancelled prompts, and Keplr's own fee.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { audit, check } from './lib/audit.mjs';
import { GROUP, invite, linkFor, mail, setUp } from './lib/cooperative.mjs';
import { Person, VOTE } from './lib/person.mjs';
import { PHONE } from './lib/screen.mjs';
import { folkmoot, home, hosted } from './lib/site.mjs';
import { cosmos, passkey } from './lib/wallets.mjs';

const ROWS = ['Ada Quill', 'Bo Marsh', 'Cy Dunn', 'Di Vance'].map((name, row) => ({ name, email: `member${row}@example.org` }));
const host = await hosted();
const { site } = host;
const secretary = await setUp(host);
await invite(secretary, ROWS);
await secretary.open('/');
const group = await secretary.page.locator('nav a[href^="/groups/wasm"]').first().getAttribute('href');

/** Opens an invitation on a phone. `prepare` runs in each page. */
async function member(row, prepare = () => {}) {
  const person = await Person.new(passkey(row.name), site, PHONE);
  await person.context.addInitScript(prepare);
  await person.open(await linkFor(row));
  return person;
}

test('a link that has lost its secret works with the code from the same mail', async () => {
  const link = await linkFor(ROWS[0]);
  const { text } = await mail.mailTo(ROWS[0].email, /invites you/);
  const ada = await Person.new(passkey('Ada'), site, PHONE);
  await ada.open(link.replace('#', '%23'));
  await ada.sees('You will join as Ada Quill');
  await ada.open('/');
  await ada.open(link.replace(/#.*/, ''));
  await ada.sees('This link is incomplete');
  await check(ada.page, 'join-code', 'en');
  await ada.page.getByLabel('Invitation code').fill(` ${text.match(/paste this:\s+(\S+)/)[1]} `);
  await ada.press('Continue', 'Join with a passkey');
  await ada.sees(`You have joined ${GROUP}`);
});

test("an app's own browser offers to copy the link for a browser that has passkeys", async () => {
  const lacksPasskeys = () => delete window.PublicKeyCredential;
  const refusesPasskeys = () => (navigator.credentials.create = () => Promise.reject(new DOMException('', 'NotAllowedError')));
  for (const webView of [lacksPasskeys, refusesPasskeys]) {
    const bo = await member(ROWS[1], webView);
    await bo.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    if (webView === refusesPasskeys) await bo.push('Join with a passkey');
    await bo.sees(/open this link in Safari or Chrome/i);
    await bo.push('Copy link');
    await bo.sees('Copied');
    assert.equal(await bo.page.evaluate(() => navigator.clipboard.readText()), await linkFor(ROWS[1]));
    if (webView === lacksPasskeys) await check(bo.page, 'join-in-app', 'en');
    await bo.context.close();
  }
});

test("a passkey has its member's name, and a second one must be on another device", async () => {
  const bo = await member(ROWS[1]);
  await bo.press('Join with a passkey');
  await bo.sees(`You have joined ${GROUP}`);
  await bo.press('Add a device');
  await bo.open(await bo.page.locator('#device-link').innerText());
  await bo.push('Create a passkey');
  await bo.sees(/already has your passkey|Type this code/);
  const credentials = await bo.wallet.credentials();
  assert.equal(credentials.length, 1, await bo.text());
  assert.match(credentials[0].userName, /^Bo Marsh/);
  await check(bo.page, 'second-passkey-same-device', 'en');

  await bo.wallet.switchToSecurityKey();
  await bo.press('Create a passkey');
  await bo.sees('Type this code');
});

test('a member who cancels a prompt can still sign in and vote', async () => {
  const cy = await member(ROWS[2]);
  await cy.press('Join with a passkey');
  await cy.sees(`You have joined ${GROUP}`);
  await cy.signsOut();
  await cy.open('/wallet');
  await cy.wallet.confirms(false);
  await cy.push('Sign in with a passkey');
  await cy.sees('cancelled');
  await cy.wallet.confirms(true);
  await cy.press('Sign in with a passkey');

  await secretary.open(`${group}/propose/statement`);
  await cy.open(await secretary.proposes({ title: 'Open on Sundays' }));
  await cy.fill({ choice: 'yes' });
  await cy.wallet.confirms(false);
  await cy.push(VOTE);
  await cy.sees('The request was cancelled');
  await cy.wallet.confirms(true);
  await cy.press(VOTE);
  await cy.sees('You voted yes');
});

test('Keplr adds no fee on a site, and a fee that its owner sets is refused', async () => {
  const onSite = (...args) => folkmoot(...args, '--json', '--home', host.folder);
  const leo = await Person.with(await cosmos('Leo'), site);
  const { address } = leo.wallet;
  writeFileSync(join(home, 'Bread.csv'), `name,wallet\nLeo,${address}\n`);
  const bread = JSON.parse(onSite('group', 'create', '--public', '--members-file', 'Bread.csv')).address;
  onSite('keys', 'fund', address, '20000ustake');
  const balance = async () => (await (await fetch(`${site}/rpc/cosmos/bank/v1beta1/balances/${address}`)).json()).balances[0].amount;
  async function review() {
    await leo.finds(`/groups/${bread}`, 'Bread');
    await leo.open(`/groups/${bread}/do/contribute`);
    await leo.fill({ amount: '1000' });
    await leo.press('Review and sign');
  }
  await review();
  await leo.signs();
  assert.equal(await balance(), '19000');
  assert.deepEqual(leo.wallet.feeCurrency.gasPriceStep, { low: 0, average: 0, high: 0 });

  leo.wallet.gasPrice = 0.025;
  await review();
  await leo.press('Sign with Keplr');
  await leo.sees('charges no fees');
  assert.equal(await balance(), '19000');
});

test('an inviter sees why an invitation has not left, and sends it without signing again', async () => {
  const batch = `${group}/invitations/1`;
  mail.faults.refusesSender = true;
  await secretary.open(`${batch}?search=Vance`);
  await secretary.press('Email a new link');
  await secretary.signs();
  await secretary.finds(batch, 'refused the sender');
  await check(secretary.page, 'invitations-waiting', 'en');
  // Her first invitation mustn't pass for the new one.
  mail.received.length = 0;
  mail.faults.refusesSender = false;
  await secretary.press('Try again now');
  await mail.mailTo(ROWS[3].email, /invites you/);
});

test('the host sends a test message from the mail settings', async () => {
  await secretary.open('/host');
  await secretary.sees('Last message sent');
  await audit(secretary, { 'host-mail': '/host/mail' });
  await secretary.open('/host/mail');
  await secretary.fill({ mail: 'evelyn@example.org' });
  await secretary.press(/^Send$/);
  await mail.mailTo('evelyn@example.org', /test message/);
});
