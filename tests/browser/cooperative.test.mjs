// A food cooperative moves from a spreadsheet to `folkmoot serve`, with a real mail server. The first tests are one story.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { audit } from './lib/audit.mjs';
import { GROUP, SECRETARY, encodings, invite, linkFor, mail, setUp, step } from './lib/cooperative.mjs';
import { PATIENCE, Person } from './lib/person.mjs';
import { PHONE } from './lib/screen.mjs';
import { folkmoot, home, hosted } from './lib/site.mjs';
import { passkey } from './lib/wallets.mjs';

const FIRST_NAMES = ['Adaeze', 'Bartosz', 'Carmela', 'Dimitri', 'Eleonor', 'Farida'];
const SURNAMES = ['Quillfeather', 'Marshbanks', 'Núñez Ibáñez', "O'Halloran", 'Tanaka-Reyes'];
const ROWS = Array.from({ length: 30 }, (_, row) => {
  const [first, last] = [FIRST_NAMES[row % 6], SURNAMES[row % 5]];
  return { name: `${first} ${last}`, email: `${first.toLowerCase()}.${row}@example.org` };
});
/** A quarter of 31 members must vote. */
const QUORUM = 8;
/** An account of Adaeze's. A member needs a payout address to hold a stake. */
const PAYOUT = 'wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3';
const STAKE = /Adaeze Quillfeather\s*Available: 750\sustake/;
const RECEIPT = Buffer.from('%PDF-1.4\n% Millstone Wholesale, 25 kg of flour\n%%EOF\n');

const host = await hosted();
const { site } = host;

/** Votes and the notice periods of recovery last 7 days. */
const waitOverAWeek = () => host.pass(8);

async function openMember(person, { name }) {
  await person.open(`${group}/seats`);
  await person.open(await person.page.locator('#seats a').filter({ hasText: name }).getAttribute('href'));
}

/** Opens the recovery page on a phone that the site has never seen. */
async function newPhone({ wallet }) {
  const phone = await Person.new(passkey(wallet.name), site, PHONE);
  await phone.open('/wallet');
  await phone.push('Lost your device?');
  await phone.press('Get back in');
  await phone.sees('First, create a new passkey');
  await phone.press('Create a new passkey');
  await phone.sees('Use your recovery code');
  return phone;
}

/** The members who keep their phones open after joining. */
const voters = [];
/** Adaeze becomes the treasurer. Bartosz and Carmela are her guardians. Dimitri is repaid, Eleonor has a code, and Farida leaves. */
let adaeze, bartosz, carmela, dimitri, eleonor, farida;
let secretary, group, costOfThirty, recoveryCode, repayment;

step('the secretary invites 30 people from a spreadsheet in at most 15 clicks', async (t) => {
  secretary = await setUp(host);
  costOfThirty = await invite(secretary, ROWS);
  t.diagnostic(`${costOfThirty.clicks} clicks and ${costOfThirty.prompts} passkey prompt`);
  assert.ok(costOfThirty.clicks + costOfThirty.prompts <= 15);
  assert.equal(new Set(await Promise.all(ROWS.map(linkFor))).size, 30);
  await secretary.open('/');
  await secretary.press(GROUP);
  group = secretary.group;
  await secretary.open(`${group}/invitations/1`);
  await secretary.sees('0 of 30 joined');
});

step('30 people join from their mail with at most 3 taps each, and no vote', async (t) => {
  // Neither a mail scanner nor a damaged link uses an invitation up.
  const [first, second] = await Promise.all(ROWS.slice(0, 2).map(linkFor));
  const scanner = await Person.new(passkey('a scanner'), site, PHONE);
  await scanner.open(first);
  await scanner.sees(`You will join as ${ROWS[0].name}`);
  await audit(scanner, { join: first, 'recover-start': '/recover' });
  await scanner.open(first.slice(0, -5));
  await scanner.sees('This link is incomplete');
  await scanner.open(first.replace(/#.*/, new URL(second).hash));
  await scanner.sees('This link has been replaced');

  const costs = new Set();
  for (const row of ROWS) {
    const member = await Person.new(passkey(row.name), site, PHONE);
    // Opening the link is the first tap.
    await member.open(await linkFor(row));
    await member.sees(`${SECRETARY} invites you to join ${GROUP}`, `You will join as ${row.name}`);
    await member.taps(member.control('Join with a passkey'));
    await member.sees(`You have joined ${GROUP}`, 'Recovery code', 'A second passkey');
    assert.ok(member.steps <= 3);
    assert.equal(new URL(member.page.url()).hash, '');
    costs.add(`${member.steps} taps, and ${member.wallet.created + member.wallet.prompts} prompts from the phone`);
    if (voters.length < QUORUM) voters.push(member);
    else await member.context.close();
  }
  t.diagnostic([...costs].join('; '));
  [adaeze, bartosz, carmela, dimitri, eleonor, farida] = voters;

  await secretary.open(`${group}/invitations/1`);
  await secretary.sees('30 of 30 joined');
  assert.equal((await secretary.open(`${group}/proposals/1`)).status(), 404);
  await scanner.open(first);
  await scanner.sees('This invitation has been used');
  await scanner.open(`${group}/seats`);
  await scanner.sees('For members only');
  await scanner.context.close();
});

step('one member names guardians and a payout address, and another saves a recovery code', async () => {
  await adaeze.open(`${group}/backup`);
  await adaeze.fill({ 'guardian-1': ROWS[1].name, 'guardian-2': ROWS[2].name });
  await adaeze.press('Save guardians');
  await adaeze.sees(ROWS[1].name, ROWS[2].name);
  await adaeze.signs();
  await adaeze.open(`${group}/do/pay-out`);
  await adaeze.sends({ to: PAYOUT });

  await eleonor.push('Create a recovery code');
  await eleonor.sees(/(\w{5} ){11}\w{5}/);
  recoveryCode = await eleonor.page.locator('#new-code').innerText();
  await eleonor.press('I have saved it');
  await eleonor.signs();
  await eleonor.open(`${group}/backup`);
  await eleonor.sees('Takes effect');
});

step('income counts once a second member has confirmed it', async () => {
  await secretary.open(`${group}/treasury`);
  await secretary.press('Bookkeeping');
  await secretary.fill({ amount: '300', 'income-for': 'Membership share', payer: ROWS[0].name });
  await secretary.press('Record income');
  await secretary.signs();
  await secretary.open(`${group}/books`);
  await secretary.sees(`${SECRETARY} recorded €300`);
  assert.equal(await secretary.control('Confirm entry').count(), 0);
  await secretary.open(`${group}/treasury`);
  assert.doesNotMatch(await secretary.text(), /€300/);

  await bartosz.open('/');
  await bartosz.sees('Confirm an entry in the books');
  await bartosz.press('Confirm an entry in the books');
  // Only officers see who paid.
  await bartosz.sees('€300 · From a member');
  await bartosz.press('Confirm entry');
  await bartosz.signs();
  await secretary.finds(`${group}/treasury`, '€300');
});

step('the members elect a treasurer and pass a repayment, which she marks as paid', async () => {
  await secretary.open(`${group}/propose/appoint`);
  const election = await secretary.proposes({ role: 'treasurer', seat: ROWS[0].name });

  await dimitri.open(`${group}/propose/spend`);
  await dimitri.press('Add bank details');
  await dimitri.sees('Account holder');
  await dimitri.fill({ 'bank-details': `${ROWS[3].name}, DE89 3704 0044 0532 0130 00` });
  await dimitri.press('Review and sign', 'Sign with my passkey');
  await dimitri.sees('Your bank details are saved');
  await dimitri.open(`${group}/propose/spend`);
  await dimitri.sees('Repay me');
  const upload = dimitri.page.locator('[type=file]');
  await upload.setInputFiles({ name: 'scan.pdf', mimeType: 'application/pdf', buffer: Buffer.alloc(3_040_000) });
  assert.match(await upload.evaluate((input) => input.validationMessage), /is 3\.1 MB, and the limit is 2 MB/);
  await upload.setInputFiles({ name: 'flour.pdf', mimeType: 'application/pdf', buffer: RECEIPT });
  repayment = await dimitri.proposes({ title: 'Flour for the open day', amount: '42.80' });
  await dimitri.sees(`Pay €42.80 to ${ROWS[3].name}`, '€257.20 would be left', 'flour.pdf');

  for (const voter of voters) {
    for (const path of [election, repayment]) {
      await voter.open(path);
      await voter.votes('yes');
    }
  }
  await waitOverAWeek();
  await adaeze.finds(election, 'Done');
  await adaeze.finds(`${group}/books`, 'Mark as paid');
  await adaeze.sees('€42.80', ROWS[3].name, 'DE89 3704');
  await audit(adaeze, { books: adaeze.path, repayment: `${group}/propose/spend` });
  const receipt = await adaeze.control('flour.pdf').getAttribute('href');
  assert.deepEqual(await (await adaeze.context.request.get(receipt)).body(), RECEIPT);
  assert.equal((await fetch(site + receipt)).status, 403);

  await adaeze.open('/');
  await adaeze.press('Make an approved payment');
  await adaeze.fill({ 'bank-reference': 'TX-17' });
  await adaeze.press('Mark as paid');
  await adaeze.sees('Marked as paid.', 'No approved payment is waiting');
  await dimitri.open(`${group}/treasury`);
  await dimitri.sees('€257.20', /Flour for the open day.*42\.80/s);
});

step('the treasurer gets a stake', async () => {
  // A passkey holds no coins, so another account pays them in for her.
  await openMember(adaeze, ROWS[0]);
  folkmoot('treasury', 'stake', basename(group), '750ustake', '--for', basename(adaeze.path), '--home', host.folder);
  await adaeze.finds(`${group}/treasury`, 'Unpledged stakes');
  await adaeze.sees(STAKE);
});

step('two members lose their phones, and come back through guardians and with a printed code', async () => {
  const [adaezesPhone, eleonorsPhone] = [await newPhone(adaeze), await newPhone(eleonor)];
  await adaezesPhone.press('Get a short code');
  await adaezesPhone.sees('read them this code');
  const shortCode = await adaezesPhone.page.locator('#short-code').innerText();
  await audit(adaezesPhone, { recover: '/recover' });
  for (const guardian of [bartosz, carmela]) {
    await adaezesPhone.open('/recover');
    assert.doesNotMatch(await adaezesPhone.text(), /has started/);
    await openMember(guardian, ROWS[0]);
    await guardian.press('Restore access');
    await guardian.sees(`Restore access for ${ROWS[0].name}`);
    await guardian.fill({ 'short-code': shortCode.toLowerCase() });
    await guardian.press('Approve the new passkey');
    await guardian.signs();
  }
  assert.ok((await mail.mailTo(ROWS[0].email, /recovering your membership/)).text.includes(shortCode));

  const mistyped = recoveryCode.slice(0, -1) + (recoveryCode.endsWith('2') ? '3' : '2');
  for (const [code, problem] of [[recoveryCode.slice(6), '12 groups of 5'], [mistyped, "This code doesn't work"]]) {
    await eleonorsPhone.page.getByLabel('Recovery code').fill(code);
    await eleonorsPhone.push('Use the code');
    await eleonorsPhone.sees(problem);
  }
  await eleonorsPhone.page.getByLabel('Recovery code').fill(recoveryCode.toLowerCase());
  await eleonorsPhone.press('Use the code');

  for (const phone of [adaezesPhone, eleonorsPhone]) {
    await phone.finds('/', 'has started');
    await phone.sees(`Your recovery in ${GROUP} has started`);
    assert.equal(await phone.control('Complete the recovery').count(), 0);
    assert.equal((await phone.open(`${group}/books`)).status(), 403);
  }
  await waitOverAWeek();
  for (const [phone, lost] of [[adaezesPhone, adaeze], [eleonorsPhone, eleonor]]) {
    await phone.finds('/', 'Complete the recovery');
    await phone.sees('is over');
    await phone.press('Complete the recovery');
    await phone.signs();
    await phone.open(repayment);
    await phone.sees('You voted yes');
    await lost.open(`${group}/seats`);
    await lost.sees('For members only');
  }

  // Adaeze still has her whole stake, and the new passkey controls it.
  await adaezesPhone.open(`${group}/treasury`);
  await adaezesPhone.sees(STAKE);
  await adaezesPhone.open(`${group}/do/pledge`);
  await adaezesPhone.sends({ amount: '750', denom: 'ustake' });

  // She also has her share and her role: only the treasurer can record income.
  await openMember(adaezesPhone, ROWS[0]);
  await adaezesPhone.sees(/treasurer/i);
  const dues = await adaezesPhone.context.request.get(`${group}/dues?amount=300&first-day=2020-01-01&table=dues&format=csv`);
  assert.match(await dues.text(), new RegExp(`${ROWS[0].name}.*300\\.00`));
  await eleonorsPhone.open(`${group}/books`);
  await eleonorsPhone.sees('The treasurer records income');
  await adaezesPhone.open(`${group}/books`);
  await adaezesPhone.fill({ amount: '20', 'income-for': 'Cake stall' });
  await adaezesPhone.press('Record income');
  await adaezesPhone.signs();
});

step('a member leaves and erases her data, and the decision that she voted on still verifies', async () => {
  const { name, email } = ROWS[5];
  const register = async () => (await secretary.context.request.get(`${group}/privacy?table=register&format=csv`)).text();
  await farida.open(`${group}/do/leave`);
  await farida.sends();
  assert.ok((await register()).includes(`"${name}","${email}"`));
  await farida.open('/account');
  await farida.press('Your data');
  await farida.sees('Download your data');
  await audit(farida, { 'my-data': farida.path });
  const download = await farida.context.request.get(await farida.control('Download your data').getAttribute('href'));
  assert.ok((await download.text()).includes(email));
  await farida.press('Erase permanently');
  await farida.sees('Your data has been erased');

  const rest = await register();
  assert.deepEqual(ROWS.filter((row) => rest.includes(row.name) || rest.includes(row.email)), ROWS.toSpliced(5, 1));
  await secretary.open(repayment);
  assert.ok(!(await secretary.page.content()).includes(name));
  writeFileSync(join(home, 'record.json'), await (await secretary.context.request.get(`${repayment}/record.json`)).body());
  assert.match(folkmoot('verify', 'record.json'), /: valid\n/);
  await audit(secretary, { batch: `${group}/invitations/1`, invite: `${group}/invitations`, privacy: `${group}/privacy`, backup: `${group}/backup` });
});

step("the chain's data has no name and no email address", async () => {
  const exported = gunzipSync(await (await secretary.context.request.get(`${site}/chain/export`)).body());
  await host.stop();
  const files = (prefix) => readdirSync(host.folder).filter((name) => name.startsWith(prefix));
  const read = (prefix) => Buffer.concat(files(prefix).map((name) => readFileSync(join(host.folder, name))));
  const found = (data, texts) => texts.filter((text) => encodings(text).some((one) => data.includes(one)));
  const names = [SECRETARY, ...ROWS.map(({ name }) => name)];
  // Short texts could appear by chance in hashes and signatures.
  const others = [...SURNAMES, 'Oakenshaw', '@example.org', 'DE89 3704', 'Flour for the open day', 'Membership share'];
  for (const data of [read('chain.sqlite'), exported]) {
    // The group's name is public, which shows that the search can read the data.
    assert.deepEqual(found(data, [GROUP, ...names, ...ROWS.map(({ email }) => email), ...others]), [GROUP]);
  }
  const [kept, erased] = [ROWS[4], ROWS[5]].map(Object.values);
  assert.deepEqual(found(read('folkmoot'), [...kept, ...erased]), kept);
});

test('5,000 rows take no more clicks than 30', async (t) => {
  const rows = Array.from({ length: 5_000 }, (_, row) => ({ name: `Person Number${row}`, email: `person${row}@example.net` }));
  const large = await hosted();
  const cost = await invite(await setUp(large), rows);
  t.diagnostic(`${cost.clicks} clicks and ${cost.prompts} passkey prompt`);
  assert.deepEqual(cost, costOfThirty);

  // The mails go out in a random order.
  const first = rows.find(({ email }) => mail.received.some(({ to }) => to === email));
  const member = await Person.new(passkey(first.name), large.site, PHONE);
  await member.open(await linkFor(first));
  await member.press('Join with a passkey');
  await member.sees(`You have joined ${GROUP}`);
  await member.open(`${member.group}/invitations/1`);
  await member.sees(/1 of 5,?000 joined/);
  await large.stop();
});

test('after a change of host name, members are back with a passkey that they added before, or with a recovery code', async () => {
  const rows = ['Nia Early', 'Omar Late'].map((name, row) => ({ name, email: `mover${row}@example.net` }));
  const moving = await hosted();
  const renamed = moving.site.replace('localhost', 'new.localhost');
  await invite(await setUp(moving), rows);
  const members = [];
  for (const row of rows) {
    const member = await Person.new(passkey(row.name), moving.site, { ...PHONE, otherSites: [renamed] });
    await member.open(await linkFor(row));
    await member.press('Join with a passkey');
    await member.sees(`You have joined ${GROUP}`);
    members.push(member);
  }
  const [nia, omar] = members;
  const [memberList, backup] = [`${renamed}${nia.group}/seats`, `${nia.group}/backup`];
  await omar.push('Create a recovery code');
  await omar.sees(/(\w{5} ){11}\w{5}/);
  const code = await omar.page.locator('#new-code').innerText();
  await omar.press('I have saved it');
  await omar.signs();

  await nia.open('/new-address');
  await nia.press('Continue');
  await nia.sees('This is the address that you are on');
  await nia.open(`${renamed}/new-address`);
  await nia.press('Continue');
  await nia.sees('Create a passkey first');
  await nia.push('Create a passkey');
  await nia.sees('Your passkey has been created');
  await nia.press('Continue');
  const [newTab, shortCode] = [nia.page.url(), await nia.page.locator('#short-code').innerText()];
  assert.equal(await nia.control('Confirm my new passkey').count(), 0);
  // The virtual authenticator belongs to one tab, so the link opens in this one.
  const approval = await nia.control('Approve at localhost').getAttribute('href');
  assert.equal((await nia.open(approval)).status(), 403);
  await nia.open('/account');
  await nia.press('My group is moving');
  await nia.sees('You can now approve your new passkey');
  await nia.open(approval);
  await nia.sees(GROUP);
  assert.ok(!(await nia.page.content()).includes(shortCode));
  await audit(nia, { 'new-address': '/new-address', 'new-address-approve': nia.path });
  await nia.fill({ 'short-code': shortCode });
  await nia.press('Approve my new passkey');
  await nia.signs();
  await nia.press('Continue');
  await nia.sees('Approved. Go back');
  await audit(nia, { 'new-address-confirm': newTab.slice(renamed.length) });
  await nia.open(newTab);
  await nia.press('Confirm my new passkey');
  await nia.signs();
  await nia.press('Continue');
  await nia.sees('Your new passkey is ready');

  moving.rename(renamed);
  await moving.pass(8);
  await omar.finds(backup, 'This is set up.');
  assert.equal((await nia.open(memberList)).status(), 403);
  await nia.press(/^Sign in$/, 'Sign in with a passkey');
  await nia.open(memberList);
  await nia.sees(SECRETARY, 'Omar Late');

  await omar.open(`${renamed}/recover`);
  await omar.press('Create a new passkey');
  await omar.page.getByLabel('Recovery code').fill(code);
  await omar.press('Use the code');
  // Only Chromium resolves the new name, so `finds` can't be used.
  async function waitForRecovery(text) {
    const until = Date.now() + PATIENCE;
    do await pause(300).then(() => omar.open(`${renamed}/recover`));
    while (Date.now() < until && !(await omar.text()).includes(text));
    await omar.sees(text);
  }
  await waitForRecovery('has started');
  await moving.pass(8);
  await waitForRecovery('Complete the recovery');
  await omar.press('Complete the recovery');
  await omar.signs();
  await omar.open(memberList);
  await omar.sees(SECRETARY, 'Nia Early');
  await moving.stop();
});
