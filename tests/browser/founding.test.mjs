// A club of six starts on `folkmoot serve` with its officers, its balance and its dues. Everybody's clicks are counted,
// including those into fields and on links in mail.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { audit, check } from './lib/audit.mjs';
import { countVotes, founderLink, linkIn } from './lib/clubs.mjs';
import { linkFor, mail, setUp, step } from './lib/cooperative.mjs';
import { confirmOfficers, createComplete, joinAll, openBooks } from './lib/founding.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log } from './lib/visitor.mjs';

const CLUB = 'Harbour Rowing Club';
const MAX_CLICKS = 60;

const host = await hosted();
after(host.stop);
const names = ['Ana Silva', 'Ben Marsh', 'Cleo Diaz', 'Dev Rao', 'Eli Stone', 'Fay Wong'];
const members = await Promise.all(names.map((name) => Visitor.new(name, host.site)));
const [ana, ben, cleo, dev, eli, fay] = members;

step('the founder describes the club in three steps, and the invitation shows its officers and rules', async () => {
  await (await setUp(host)).context.close();
  await createComplete(ana, {
    name: CLUB,
    link: founderLink(host, CLUB),
    list: members.map(({ name, email }) => `${name}\t${email}`).join('\n'),
    officers: { chair: ana.name, secretary: ben.name, treasurer: cleo.name },
    money: { 'Money in the bank': '1250', 'Account holder': 'Harbour Rowing Club, 12345678', 'Dues for each member': '40' },
    atOfficers: () => check(ana.page, 'founding-officers', 'en'),
    atSummary: () => check(ana.page, 'founding-money', 'en'),
  });
  await ana.opens(linkIn(await mail.mailTo(ana.email, /Confirm/), '/confirm'));
  await ana.follows('Confirm');

  await fay.opens(await linkFor(fay));
  await fay.sees('Cleo Diaz: treasurer', 'Who decides');
  await check(fay.page, 'founding-invitation', 'en');
  await fay.presses('Join with a passkey', 'You have joined');
  await joinAll([ben, cleo, dev, eli]);
});

step('the officers take office and open the books, without a vote', async (t) => {
  const { group } = dev.person;
  await audit(dev.person, { 'first-steps': group, 'confirm-officers': `${group}/officers` });
  await confirmOfficers([dev, eli]);
  await audit(cleo.person, { opening: `${group}/opening` });
  await openBooks(cleo, ben);
  t.diagnostic(`${log.clicks.length} clicks`);
  assert.ok(log.clicks.length <= MAX_CLICKS, log.clicks.join('\n'));

  await fay.follows(CLUB);
  await fay.sees('$1,250', /officers in place\s*Done/, /Open the books\s*Done/);
  await fay.follows(/^Money$/);
  await fay.sees('The next dues will be charged on', 'Harbour Rowing Club, 12345678');
  assert.equal(await countVotes(fay, CLUB), 0);
  assert.deepEqual([...log.jargon], []);
});

step("the page of a link that can't be used loads again for a newer link", async () => {
  const used = await linkFor(fay);
  await ben.opens(used);
  assert.equal(await ben.page.locator('#join').count(), 0);
  await Promise.all([ben.page.waitForEvent('load'), ben.page.evaluate(() => void (location.hash = 'newer'))]);
});
