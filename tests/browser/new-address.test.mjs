// A site changes its address first, and its members move their passkeys afterwards.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { audit } from './lib/audit.mjs';
import { GROUP, SECRETARY, invite, linkFor, mail, setUp, step } from './lib/cooperative.mjs';
import { Person } from './lib/person.mjs';
import { PHONE } from './lib/screen.mjs';
import { hosted } from './lib/site.mjs';
import { passkey } from './lib/wallets.mjs';

const ROWS = ['Nia Late', 'Omar Absent', 'Pia Invited'].map((name, row) => ({ name, email: `mover${row}@example.net` }));
const host = await hosted();
const renamed = host.site.replace('localhost', 'new.localhost');

/** @param {string[]} args */
function address(...args) {
  const all = ['site', 'address', ...args, '--json', '--home', host.folder];
  return JSON.parse(execFileSync(process.env.FOLKMOOT, all, { env: {}, stdio: 'pipe', encoding: 'utf8' }));
}

/** @param {{ name: string, email: string }} row */
async function join(row) {
  const member = await Person.new(passkey(row.name), host.site, { ...PHONE, otherSites: [renamed] });
  await member.open(await linkFor(row));
  await member.press('Join with a passkey');
  await member.sees(`You have joined ${GROUP}`);
  return member;
}

/**
 * Creates a passkey at the new address, and stops before the step at the former one.
 * @param {Person} member
 */
async function startMoving(member) {
  await member.open('/');
  assert.equal(member.page.url(), `${renamed}/`);
  await member.sees('This site has moved from localhost');
  await member.press('Move my passkey');
  await member.push('Create a passkey');
  await member.sees('Your passkey has been created');
  await member.press('Continue');
}

let nia, omar, group, hostLink;

step('the address changes once it has reached the site', async () => {
  const secretary = await setUp(host);
  await invite(secretary, ROWS);
  nia = await join(ROWS[0]);
  omar = await join(ROWS[1]);
  group = nia.group;
  await secretary.open(`${group}/invitations/1`);
  await secretary.sees('open only on the computer that runs this site');

  address(host.site.replace('localhost', 'mistyped.localhost'));
  await secretary.open('/host');
  await secretary.sees('No request has reached the site at its new address');
  assert.equal(secretary.page.url(), `${host.site}/host`);

  hostLink = address(renamed, '--mistyped').host_link;
  await nia.open(`${renamed}/`);
  await nia.sees('This address works');
  await nia.page.getByText('This site has moved from localhost').waitFor();
  assert.deepEqual(address().not_moved[0].seats, [1, 2, 3]);
});

step('a member who is signed out moves her passkey, and can do nothing else at the former address', async () => {
  await nia.page.context().clearCookies();
  await startMoving(nia);
  const code = await nia.page.locator('#short-code').innerText();
  await nia.press('Approve at localhost', /^Sign in$/, 'Sign in with a passkey');
  const approval = nia.page.url();
  assert.equal((await nia.open(`${group}/seats`)).status(), 403);
  assert.equal(nia.page.url(), `${renamed}${group}/seats`);

  await nia.open(approval);
  await nia.fill({ 'short-code': '0000-0000-0000' });
  await nia.press('Approve my new passkey');
  await nia.sees("This isn't the new passkey's code");
  assert.ok(!(await nia.page.content()).includes(code));
  await nia.fill({ 'short-code': code });
  await nia.press('Approve my new passkey');
  await nia.signs();
  await nia.press('Continue', 'Continue at new.localhost', 'Confirm my new passkey');
  await nia.signs();
  await nia.press('Continue');
  await nia.sees('Your new passkey is ready');
  await nia.press(/^Sign in$/, 'Sign in with a passkey');
  assert.equal(nia.page.url(), `${renamed}/`);
  await nia.open(`${group}/seats`);
  await nia.sees(SECRETARY, 'Omar Absent');
  await nia.open('/notifications');
  await nia.sees('We send emails to', ROWS[0].email);

  // Her device would refuse to create a second passkey.
  await nia.open('/new-address');
  await nia.sees("you don't need another");
  await nia.press('Continue');
  await nia.sees('Your new passkey is ready');
});

step('an earlier invitation still works, and the host sees who has not moved', async () => {
  await join(ROWS[2]);
  assert.deepEqual(address().not_moved[0].seats, [1, 3]);
  await nia.open(hostLink);
  await nia.press('Become the host');
  await nia.sees("2 members haven't signed in at the new address", 'Omar Absent');
  nia.site = renamed;
  await audit(nia, { 'host-new-address': '/host' });
});

step('an absent member gets a mail, and the former address ends only by force', async () => {
  const { text } = await mail.mailTo(ROWS[1].email, /Move your passkey/);
  assert.ok(text.includes(`${renamed}/new-address`), text);
  await startMoving(omar);
  assert.throws(() => address('--end-former'), /still needed/);
  await host.stop();
  address('--end-former', '--force');
  await host.start();
  await omar.press('Approve at localhost');
  await omar.sees('Passkeys can no longer be moved from this address', `${renamed}/recover`);
});

step('a passkey for the ended address is no backup', async () => {
  await nia.open('/account');
  await nia.sees("Your passkey isn't backed up", 'No backup');
});
