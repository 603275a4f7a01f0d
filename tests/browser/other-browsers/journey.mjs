// A member's main steps in Firefox, with a passkey, and in WebKitGTK, which has no passkeys, with a voting card.
// scripts/other-browsers runs it. The founder uses Chromium.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { invite, linkFor, setUp } from '../lib/cooperative.mjs';
import { demo, home, hosted } from '../lib/site.mjs';
import { Visitor } from '../lib/visitor.mjs';
import { Driver } from './webdriver.mjs';

const MEMBERS = [
  { name: 'Fay Fox', email: 'fay@example.org', browser: 'Firefox', start: Driver.firefox, hasPasskeys: true },
  { name: 'Walt Kitt', email: 'walt@example.org', browser: 'WebKitGTK', start: Driver.webkit, hasPasskeys: false },
];

const host = await hosted();
const founder = await setUp(host);
const ben = await Visitor.new('Ben Okafor', host.site);
await invite(founder, [...MEMBERS, ben]);
await ben.joins(await linkFor(ben));
const group = host.site + ben.person.group;
const election = await demo('election');

// The site refuses a file of this size, unless the page shrinks it.
const photo = join(home, 'receipt.png');
writeFileSync(photo, Buffer.concat([await founder.page.screenshot(), Buffer.alloc(2_500_000)]));

for (const member of MEMBERS) {
  test(member.browser, async (t) => {
    const driver = await member.start();
    t.after(() => driver.quit());
    t.diagnostic(`${member.browser} ${driver.version}`);
    let card;
    async function showCard() {
      if (!card) return;
      await driver.type('#card-code', card);
      await driver.click('Use this card');
    }

    await t.test('joins', async () => {
      await driver.open(await linkFor(member));
      if (member.hasPasskeys) {
        await driver.click('Join with a passkey');
      } else {
        await driver.click('Print a voting card');
        card = await driver.get(`${await driver.find('#new-card-code')}/text`);
        await driver.click('I have it on paper');
        await showCard();
      }
      await driver.sees('You have joined');
    });

    await t.test('uploads a receipt, which survives returning to the form', async () => {
      await driver.open(`${group}/payments/new`);
      await driver.type('[name=title]', `Rope for ${member.name}`);
      await driver.type('[name=amount]', '12.50');
      await driver.type('[name=file]', photo);
      await driver.until('smaller photo', () => driver.evaluate(() => document.querySelector('[name=file]').files[0].name === 'receipt.jpg'));
      await driver.click('Review and sign');
      await driver.find('button', 'Sign with my');
      // A card's session leaves nothing in the browser for Back to find.
      await (card ? driver.click('Edit') : driver.post('/back'));
      await driver.sees('Keep receipt.jpg');
      await driver.click('Review and sign');
      await driver.click('Sign with my');
      await showCard();
      await driver.click('View proposal');
      await driver.sees('receipt.jpg');
      await driver.sees(`Rope for ${member.name}`);
    });

    await t.test('votes', async () => {
      await driver.click('', '#form-vote label:has([value=yes])');
      await driver.click('Vote', '#form-vote button');
      await showCard();
      await driver.sees('You voted yes');
      assert.doesNotMatch(await driver.evaluate(() => JSON.stringify(sessionStorage)), /Rope/);
    });

    await t.test('casts a secret ballot in the demo, and checks the ballot box', async () => {
      // Both sites are on localhost, and cookies ignore the port.
      await driver.send('DELETE', '/cookie');
      await driver.open(election);
      for (const control of ['Try the demo', 'Elect the board', 'Umar', 'Cast my secret ballot']) await driver.click(control);
      await driver.sees('Your ballot is in the box');
      await driver.open(`${(await driver.get('/url')).split('?')[0]}/check`);
      await driver.click('Check now');
      await driver.sees('All are valid');
    });
  });
}
