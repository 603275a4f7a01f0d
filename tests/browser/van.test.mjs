// Two private clubs in a joint venture share a van on `folkmoot serve`, and settle its cost in their books.
// Once the host has handed out the founders' links, everybody uses only what they see. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { confirmEntry, countVotes, foundWithMoney, founderLink, linkIn, vote } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log, noteJargon } from './lib/visitor.mjs';

const OUTDOORS = 'Outdoor Enthusiasts';
const SWIMMERS = 'Swim Buddies';
const VENTURE = 'Lakeside Partners';
const VAN = 'Club van';
const MAX_CLICKS = 29;

const host = await hosted();
after(host.stop);
const visitors = (...names) => Promise.all(names.map((name) => Visitor.new(name, host.site)));
const outdoors = await visitors('Maya Okafor', 'Nils Berg');
const swimmers = await visitors('Joe Marsh', 'Kim Tanaka');
const [maya, nils] = outdoors;
const [joe, kim] = swimmers;

step('two clubs form a venture whose terms include sharing', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  await Promise.all([foundWithMoney(OUTDOORS, outdoors, founderLink(host, OUTDOORS)), foundWithMoney(SWIMMERS, swimmers, founderLink(host, SWIMMERS))]);

  await maya.follows(OUTDOORS, /^About$/, 'Start a joint venture');
  await maya.types({ 'Name of the venture': VENTURE, 'Name of partner 1': SWIMMERS, 'Email their link': joe.email });
  await maya.ticks('Share resources');
  await maya.types({ 'Most that a booking can cost': '200' });
  await maya.ticks('Treasurers can also pay');
  await maya.follows('Send invitation');
  await joe.opens(linkIn(await mail.mailTo(joe.email, /to work together/), '/partner/'));
  await joe.sees('lend each other resources', '$200');
  await joe.follows(`Ask ${SWIMMERS} to vote`);
  await joe.signs();
  await maya.takesUp('Ask your group to vote');
  await maya.follows(`Ask ${OUTDOORS} to vote`);
  await maya.signs();
  await vote(`Join ${VENTURE}`, 'yes', [...outdoors, ...swimmers]);
  await maya.follows(/^Home/);
  await maya.waitsFor('Your joint venture has started');
  log.clicks.length = 0;
});

step('one club offers its van, and a member of the other books it for two hours', async () => {
  await maya.waitsFor('Shared resources', 'nav.side');
  await maya.follows('Shared resources');
  await maya.waitsFor('Offer a resource', 'body');
  await maya.follows('Offer a resource');
  await maya.types({ Name: VAN, Price: '12.50' });
  await maya.follows('Save resource');

  await kim.waitsFor('Shared resources', 'nav.side');
  await kim.follows('Shared resources');
  await kim.waitsFor(VAN);
  await kim.follows(VAN, '2 hours');
  await kim.sees(/2 hours\s*\$25/, `${OUTDOORS} will see your name`);
  await kim.follows(/^\s*Book\s*$/);
  await kim.sees('Booking confirmed');
});

step('the owner sees who is driving, and both sides confirm the hand-over and the return', async () => {
  await kim.follows('Confirm the hand-over');
  await maya.waitsFor(kim.name);
  await maya.follows(kim.name, 'Confirm the hand-over', 'Confirm the return');
  await kim.waitsFor('Confirm the return');
  await kim.follows('Confirm the return');
});

step(`the $25 is paid without a vote and confirmed, after at most ${MAX_CLICKS} clicks`, async (t) => {
  await joe.follows(/^Home/);
  await joe.waitsFor('Approve the payment, which needs no vote', '#needs');
  await joe.follows(VAN, 'Approve the payment');
  await joe.sees(OUTDOORS, '$25');
  await joe.signs();

  await joe.takesUp('Make an approved payment');
  await joe.sees(OUTDOORS, '$25');
  await joe.types({ 'Reference of the transfer': 'Van hire' });
  await joe.follows('Mark as paid');

  await maya.waitsFor('Open the books');
  assert.doesNotMatch(await maya.person.text(), /No vote yet/);
  await maya.follows('Open the books');
  await maya.waitsFor('It has arrived');
  await maya.follows('It has arrived');
  await maya.signs();
  await confirmEntry(nils);

  t.diagnostic(`${log.clicks.length} clicks`);
  assert.ok(log.clicks.length <= MAX_CLICKS, `${log.clicks.length} clicks:\n${log.clicks.join('\n')}`);
});

step('both books are right, the cost shows as paid, and nothing is left to do', async () => {
  await maya.follows(OUTDOORS, /^Money$/);
  await maya.sees('$1,025');
  await joe.follows(SWIMMERS, /^Money$/);
  await joe.sees('$975');

  for (const member of [maya, kim]) {
    await member.follows('Shared resources', /^Costs$/);
    await member.waitsFor(/Club van.*\$25/s, '#paid');
    await member.sees('Nothing is owed');
  }
  for (const member of [...outdoors, ...swimmers]) {
    await member.follows(/^Home/);
    assert.doesNotMatch((await member.page.locator('#needs').allInnerTexts()).join(), /van|\$25|payment|books|share resources/i);
  }

  // Each club voted only to join the venture.
  assert.deepEqual([await countVotes(maya, OUTDOORS), await countVotes(joe, SWIMMERS)], [1, 1]);
});

step('the van, its driver and the payment come back from a backup', async () => {
  await host.restore();
  await maya.opens(host.site);
  await maya.sees('been signed out');
  await maya.follows(/^Sign in$/, 'Sign in with a passkey', 'Shared resources', /^Costs$/);
  await maya.waitsFor(VAN, '#paid');
  await maya.follows(VAN);
  await maya.sees(`${kim.name} (${SWIMMERS})`, 'Settled');
});

step('nobody met an address, a denomination or a block', async (t) => {
  for (const { subject, text } of mail.received) noteJargon('a mail', `${subject}\n${text.replace(/http\S+/g, '')}`);
  t.diagnostic(`${log.screens} screens and ${mail.received.length} mails`);
  assert.deepEqual([...log.jargon], []);
});
