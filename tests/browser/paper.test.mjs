// A site without a mail server: printed invitations, requests to join, and the bank's statement.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { audit } from './lib/audit.mjs';
import { Person } from './lib/person.mjs';
import { finishSetup } from './lib/setup.mjs';
import { PHONE } from './lib/screen.mjs';
import { hosted, inDays } from './lib/site.mjs';
import { ethereum, passkey } from './lib/wallets.mjs';

const { site, setupLink } = await hosted();
const csv = (...lines) => ({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\r\n')) });

const ann = await Person.new(passkey('Ann'), site);
await ann.open(setupLink);
await ann.fill({ 'public-url': site });
await ann.press('Save', 'Continue to step 2', 'Sign in', 'Create a passkey');
await finishSetup(ann);
await ann.fill({ name: 'Bike Kitchen', preset: 'Worker cooperative', currency: 'EUR' });
await ann.press('Continue');
await ann.fill({ 'own-name': 'Ann Vale' });
await ann.page.setInputFiles('[type=file]', csv('Name,Email', 'Ben Roy,ben@example.org', 'Cy Núñez,cy@example.org', 'Di Park,di@example.org'));
await ann.press('Continue', 'Continue', 'Create group');
const { group } = ann;
const ben = await Person.new(ethereum('Ben'), site);

test('printed invitations are used with a wallet, with an existing passkey, and while signed in', async () => {
  await ann.sees('This site sends no email');
  await ann.press('Print invitations', 'Sign with my passkey');
  await ann.sees('Your invitations are ready');
  await ann.press('Open the invitations to print');
  await ann.sees('Ben Roy', 'Cy Núñez', 'Di Park');
  assert.equal(await ann.page.locator('.slips .qr').count(), 3);
  await ann.page.evaluate(() => void (window.print = () => (document.title = 'Printing')));
  await ann.push(/^Print$/);
  assert.equal(await ann.page.title(), 'Printing');
  const links = await ann.page.locator('.slips .code').allInnerTexts();
  await audit(ann, { slips: ann.path });

  const [cy, di] = [await Person.with(passkey('Cy'), site, PHONE), await Person.with(passkey('Di'), site, PHONE)];
  await cy.signsOut();
  for (const [place, [person, button]] of [[ben, 'Use Fox'], [cy, 'I already have a passkey here'], [di, /^Join$/]].entries()) {
    const { hash } = new URL(links[place]);
    const requests = [];
    person.page.on('request', (request) => requests.push(request.url().replace(hash, '') + request.postData()));
    await person.open(links[place]);
    await person.sees('You will join as');
    await person.push(button);
    // The site finds the key of a passkey that has no seat from two signatures.
    if (person === cy) await person.push('Sign in with a passkey');
    await person.sees('You have joined Bike Kitchen');
    assert.ok(requests.some((request) => request.includes('form=claim')));
    assert.ok(!requests.join().includes(hash.slice(1)), "the link's secret was sent");
  }
  await ann.open(`${group}/invitations/1`);
  await ann.sees('3 of 3 joined');
});

test('a stranger asks to join, and the request becomes a proposal', async () => {
  await ann.open(`${group}/invitations`);
  await ann.press('Create the link');
  const link = await ann.page.locator('.code').filter({ hasText: '/ask-to-join/' }).innerText();
  const flo = await Person.new(passkey('Flo'), site, PHONE);
  await audit(flo, { 'ask-to-join': link });
  await flo.open(link);
  await flo.sees('Ask to join Bike Kitchen');
  await flo.fill({ name: 'Flo Marsh', email: 'flo@example.org' });
  await flo.press('Send request');
  await flo.sees('Thank you');

  await ann.open('/');
  await ann.press('People have asked to join');
  await ann.sees('Flo Marsh');
  await audit(ann, { 'join-requests': ann.path });
  await ann.press('Invite selected');
  await ann.signs();
  await ann.press('View proposal');
  await ann.sees('Ann Vale invites 1 person', 'Flo Marsh');
});

test("the income in a bank's statement is recorded, and the books then agree with it", async () => {
  await ann.open(`${group}/books`);
  await ann.page.setInputFiles('[type=file]', csv('Date;Text;Amount;Balance;Name', `${inDays(-2)};Dues;20,00;20,00;CY NUNEZ`));
  await ann.press('Import statement');
  await ann.sees('Did that money come in or go out?');
  await ann.press('Money came in');
  await ann.sees('the bank shows €20 and the books show €0');
  await ann.press('Credit to Cy Núñez');
  await ann.sees('dues from Cy Núñez');
  await audit(ann, { statement: `${group}/statement` });
  await ann.press('Record this income');
  await ann.signs();
  await ben.open(`${group}/books`);
  await ben.press('Confirm entry');
  await ben.signs();
  await ann.finds(`${group}/books`, 'The books agree with the bank');
  await ann.sees('The books agree with the bank: €20');
});
