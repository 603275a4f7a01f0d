// Two members of a private group use the command line, while the others use a browser.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { GROUP, encodings, invite, linkFor, setUp, step } from './lib/cooperative.mjs';
import { Person } from './lib/person.mjs';
import { PHONE } from './lib/screen.mjs';
import { folkmoot, home, hosted, relayer, secondRelayer } from './lib/site.mjs';
import { passkey } from './lib/wallets.mjs';

const person = (name) => ({ name, email: `${name.split(' ')[0].toLowerCase()}@example.org` });
const [ANN, BEN, CLEO, DANI] = ['Ann Ashgrove', 'Ben Birchwood', 'Cleo Cedarholm', 'Dani Núñez'].map(person);
const BANK = `Ann & "Ben" O'Neill, DE89 3704`;
const CODE = /([0-9A-Z]{5} ){11}[0-9A-Z]{5}/;
const host = await hosted();

/** Doesn't block, because the mail server runs in this process. */
const run = async (...args) => (await promisify(execFile)(process.env.FOLKMOOT, [...args, '--home', host.folder], { cwd: home, env: {} })).stdout;
const [ann, ben] = ['ann', 'ben'].map((key) => (...args) => run(...args, '--key', key));
const json = async (who, ...args) => JSON.parse(await who(...args, '--json'));
let secretary, page, group;

step('members join with a Cosmos key and an Ethereum key', async () => {
  secretary = await setUp(host);
  await invite(secretary, [ANN, BEN]);
  await secretary.open('/');
  await secretary.press(GROUP);
  [page, group] = [secretary.group, basename(secretary.group)];
  for (const [row, ...key] of [[ANN, 'ann'], [BEN, 'ben', '--ethereum']]) {
    const { address } = await json(run, 'keys', 'new', ...key);
    await run('invitation', 'claim', await linkFor(row), '--wallet', address);
  }
  await secretary.finds(`${page}/invitations/1`, '2 of 2 joined');
  await assert.rejects(run('books', 'status', group), /as a member of this group/);
  await assert.rejects(ann('invitation', 'send', group, '1'), /Only the inviter/);
});

step('they record income, request a repayment and propose invitations', async () => {
  await ann('books', 'record', group, '300', 'EUR', 'Membership share', '--payer', '3');
  await secretary.finds(`${page}/books`, 'Membership share');
  const [entry] = (await json(ben, 'books', 'status', group, '--relayer', host.site)).to_confirm;
  assert.match(entry.details[0], /Ben Birchwood · Membership share/);
  await ben('books', 'confirm', group, entry.id);

  await ann('books', 'bank-details', group, BANK);
  const { current, announced } = await json(ann, 'books', 'bank-details', group, 'Another account');
  assert.deepEqual([current, announced], [BANK, 'Another account']);
  assert.equal((await json(ann, 'books', 'bank-details', group, '--keep')).changes_at, null);

  writeFileSync(join(home, 'flour.pdf'), '%PDF-1.4');
  const request = (currency, ...more) => ann('books', 'request', group, '42.80', currency, 'Flour for the open day', ...more);
  await assert.rejects(request('USD'), /use the currency of the group's books/);
  assert.match(await request('EUR', '--dry-run'), /would request/);
  assert.match(await request('EUR', '--receipt', 'flour.pdf'), /in proposal 1/);

  writeFileSync(join(home, 'people.csv'), ['name,email', ...[BEN, CLEO, DANI].map(Object.values)].join('\n'));
  assert.equal((await json(ann, 'invitation', 'upload', group, 'people.csv')).count, 2);
  await request('EUR', '--supplier', 'Millstone', '--bank-details', 'GB29');
  await request('EUR', '--member', '3');
  for (const [number, text] of [[1, ANN.name], [2, CLEO.name], [3, 'Millstone'], [4, `to ${BEN.name}`]]) {
    await secretary.finds(`${page}/proposals/${number}`, text);
  }
  for (const member of [ann, ben]) for (const number of ['1', '2']) await member('vote', group, number, 'yes');
});

step('the repayment is marked as paid, exported and compared with the bank', async () => {
  await secretary.finds(`${page}/books`, 'Mark as paid');
  const [{ id, bank_details: bankDetails, receipt }] = (await json(ben, 'books', 'status', group)).to_pay;
  assert.deepEqual([bankDetails, receipt.name], [BANK, 'flour.pdf']);
  assert.match(await ben('books', 'mark-paid', group, id, 'TX-17'), /No approved payment is waiting/);
  await assert.rejects(ben('books', 'mark-paid', group, id, 'TX-18'), /no payment .* is waiting/);
  assert.match(await ben('books', 'export', group), /Ann Ashgrove.*42\.80.*TX-17/);

  const [income, payment] = (await ben('books', 'export', group, '--json')).trim().split('\n').map((line) => JSON.parse(line));
  const compare = (amount) => {
    writeFileSync(join(home, 'bank.csv'), `Date,Description,Amount\n${income.date},Share,300.00\n${payment.paid},TX-17,${amount}\n`);
    return json(ben, 'books', 'import', group, 'bank.csv');
  };
  await assert.rejects(compare('lots'), /the site refused: .*lots/);
  assert.equal((await compare('-42.80')).bank.agrees, true);
  const { agrees, unexplained } = (await compare('-48.20')).bank;
  assert.equal(agrees, false);
  assert.match(unexplained.join(), /48\.20/);
});

step('links that are mailed or printed on the command line work in a browser', async () => {
  const [batch, send] = [`${page}/invitations/2`, (...more) => ann('invitation', 'send', group, '2', ...more)];
  await secretary.finds(batch, '0 of 2 joined');
  assert.match(await send('--dry-run'), /2 invitations would be/);
  await send();
  const [cleos, revoked] = await Promise.all([CLEO, DANI].map(linkFor));
  await assert.rejects(send('--person', 'Eve'), /matches 0 people/);
  await send('--person', DANI.email, '--revoke');
  await secretary.finds(batch, 'Revoked');
  const [danis] = (await send('--person', DANI.name, '--print')).match(/http[^"]+/);
  await secretary.finds(batch, 'Link created');
  await assert.rejects(run('invitation', 'claim', revoked), /was replaced/);
  for (const [{ name }, link] of [[CLEO, cleos], [DANI, danis]]) {
    const member = await Person.new(passkey(name), host.site, PHONE);
    await member.open(link);
    await member.sees(`${ANN.name} invites you`, `You will join as ${name}`);
    await member.press('Join with a passkey');
    await member.sees(`You have joined ${GROUP}`);
  }
});

step('the latest inviter exports the register, and a member exports and erases his data', async () => {
  await assert.rejects(ben('register', 'export', group), /Only the member who keeps the member list/);
  assert.ok((await ann('register', 'export', group)).includes(`"${BEN.name}","${BEN.email}"`));
  await assert.rejects(ben('register', 'erase', group), /nothing was erased/);
  assert.equal((await json(ben, 'register', 'my-data')).groups[0].email, BEN.email);
  await ben('register', 'erase', group, '--yes');
  await ann('register', 'archive', group, 'archive.json');
  const archive = readFileSync(join(home, 'archive.json'), 'utf8');
  assert.deepEqual([CLEO, BEN].flatMap(Object.values).filter((text) => archive.includes(text)), Object.values(CLEO));
  await assert.rejects(ann('register', 'archive', group, 'archive.json'), /exists/);
});

step('requests to join are listed, declined and approved', async () => {
  const queue = (...more) => json(ann, 'invitation', 'requests', group, ...more);
  assert.deepEqual(await queue(), { link: null, requests: [] });
  await assert.rejects(ann('invitation', 'approve', group, '--all'), /no request to join is waiting/);
  const { link } = await queue('--link', 'on');
  const [fay, gus, hal] = ['Fay Firth', 'Gus Gorse', 'Hal Hazel'].map(person);
  const visitor = await Person.new(passkey('Visitor'), host.site);
  for (const row of [fay, gus, hal]) {
    await visitor.open(link);
    await visitor.fill(row);
    await visitor.press('Send request');
  }
  await assert.rejects(run('invitation', 'requests', group), /as a member of this group/);
  await assert.rejects(ann('invitation', 'decline', group, fay.email, BEN.email), /no request from "ben@/);
  assert.match(await ann('invitation', 'decline', group, gus.email.toUpperCase()), /2 requests waiting.*Fay Firth.*Hal Hazel/s);
  assert.equal((await json(ann, 'invitation', 'approve', group, '--all', '--dry-run')).count, 2);
  assert.equal((await json(ann, 'invitation', 'approve', group, fay.email)).count, 1);
  await secretary.finds(`${page}/proposals/5`, fay.name);
  const left = await queue('--link', 'off');
  assert.deepEqual([left.link, left.requests.map((one) => one.name)], [null, [hal.name]]);
});

step('none of the private texts has reached the chain', async () => {
  const chain = gunzipSync(await (await secretary.context.request.get(`${host.site}/chain/export`)).body());
  const texts = [GROUP, 'Flour for the open day', 'Membership share', 'Millstone', BANK, ...[ANN, BEN, CLEO, DANI].flatMap(Object.values)];
  assert.deepEqual(texts.filter((text) => encodings(text).some((one) => chain.includes(one))), [GROUP]);
});

step('a recovery code from the browser works on the command line, and the other way round, even if its key was copied', async () => {
  await secretary.open(`${page}/backup`);
  await secretary.push('Create a recovery code');
  await secretary.sees(CODE);
  writeFileSync(join(home, 'code.txt'), await secretary.page.locator('#new-code').innerText());
  await secretary.press('I have saved it');
  await secretary.signs();
  const [anns] = (await ann('recovery', 'new-code', group)).match(CODE);
  const [, key] = (await run('recovery', 'show', group, '2', '--json')).match(/"passkey":"(\w+)"/);
  await ben('recovery', 'plan', group, '--code-key', key);
  await host.skip(8);
  await secretary.finds(`${page}/backup`, 'This is set up.');

  const { address } = await json(run, 'keys', 'new', 'laptop');
  assert.match(await run('recovery', 'enter-code', group, address, '--code-file', 'code.txt', '--key', 'laptop'), /started by the recovery code/);
  const phone = await Person.new(passkey('New phone'), host.site, PHONE);
  await phone.open('/recover');
  await phone.press('Create a new passkey');
  await phone.page.getByLabel('Recovery code').fill(anns);
  await phone.push('Use the code');
  await phone.sees('More than one membership has this code');
  await phone.page.getByLabel('Your membership').selectOption(`${group}/2`);
  await phone.press('Use the code');
  await phone.finds('/recover', 'has started');
  assert.match(await run('recovery', 'show', group, '2'), /started by the recovery code/);
});

step('an archive is imported on another host', async () => {
  const { site } = await relayer();
  const { address } = JSON.parse(folkmoot('keys', 'new', 'ida', '--ethereum', '--json'));
  const joe = await Person.with(passkey('Joe'), site);
  await joe.open('/found/group');
  await joe.founds('Night Bakery', 'worker-cooperative', [joe.wallet, { name: 'Ida Ivy', address }], 'members');
  const register = (at, command, ...more) => folkmoot('register', command, basename(joe.group), ...more, '--relayer', at, '--key', 'ida');
  register(site, 'erase', '--yes');
  register(site, 'archive', 'bakery.json');
  assert.throws(() => register(site, 'import', 'bakery.json'), /ask them to add 0x/);

  const next = await secondRelayer(address);
  const visitor = await Person.new(passkey('Visitor'), next);
  await visitor.finds(joe.group, 'For members only');
  assert.throws(() => register(next, 'import', 'people.csv'), /isn't a complete archive/);
  assert.throws(() => register(next, 'import', 'bakery.json'), /add --allow-missing/);
  assert.match(register(next, 'import', 'bakery.json', '--allow-missing'), /Imported/);
  assert.throws(() => register(next, 'import', 'bakery.json', '--allow-missing'), /nothing was imported/);
  register(next, 'archive', 'moved.json');
  assert.match(readFileSync(join(home, 'moved.json'), 'utf8'), /"Joe"/);
});
