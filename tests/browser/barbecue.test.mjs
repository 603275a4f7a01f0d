// Two private clubs hold a barbecue on `folkmoot serve`, with passkeys, dollars in their books and a real mail server.
// Once the host has handed out the founders' links, everybody uses only what they see. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { confirmEntry, countVotes, found, foundWithMoney, founderLink, linkIn, vote } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log, noteJargon } from './lib/visitor.mjs';

const OUTDOORS = 'Outdoor Enthusiasts';
const SWIMMERS = 'Swim Buddies';
const ROWERS = 'Harbour Rowers';
const VENTURE = 'Summer Event Committee';
const FEDERATION = 'Lakeside League';
const BARBECUE = 'Barbecue by the lake';
const CATERER = 'Smokehouse Catering';
const MAX_CLICKS = 55;

const host = await hosted();
after(host.stop);
const visitors = (...names) => Promise.all(names.map((name) => Visitor.new(name, host.site)));
const outdoors = await visitors('Maya Okafor', 'Nils Berg', 'Olga Petrov', 'Pablo Ruiz', 'Quinn Hale', 'Rosa Lind');
const swimmers = await visitors('Joe Marsh', 'Kim Tanaka', 'Lena Fox', 'Ivo Novak');
const [maya] = outdoors;
const [joe, kim] = swimmers;
const [wren] = await visitors('Wren Adler');

async function markAsPaid(payee, amount) {
  await maya.takesUp('Make an approved payment');
  await maya.sees(payee, amount);
  await maya.types({ 'Reference of the transfer': `Transfer of ${amount}` });
  await maya.follows('Mark as paid');
  await maya.sees('Marked as paid');
}

const majorities = [...outdoors.slice(0, 4), ...swimmers.slice(0, 3)];

step('the clubs are founded from spreadsheets', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  const links = [OUTDOORS, SWIMMERS, ROWERS].map((club) => founderLink(host, club));
  await Promise.all([foundWithMoney(OUTDOORS, outdoors, links[0]), foundWithMoney(SWIMMERS, swimmers, links[1]), found(ROWERS, [wren], links[2])]);
  log.clicks.length = 0;
});

step('they form a venture with $400 and $200', async () => {
  await maya.follows(OUTDOORS, 'Start a joint venture');
  await maya.types({ 'Name of the venture': VENTURE, 'We put in': '400', 'Name of partner 1': SWIMMERS, 'They put in': '200', 'Email their link': joe.email });
  await maya.follows('Send invitation');

  await joe.opens(linkIn(await mail.mailTo(joe.email, /to work together/), '/partner/'));
  await joe.sees('both must agree', `${SWIMMERS} puts in $200`, `The bank account of ${OUTDOORS} holds the money`);
  await joe.follows(`Ask ${SWIMMERS} to vote`);
  await joe.signs();

  await maya.takesUp('Ask your group to vote');
  await maya.sees(/Swim Buddies.*4 members/s);
  await maya.follows(`Ask ${OUTDOORS} to vote`);
  await maya.signs();
  await vote(`Join ${VENTURE}`, 'yes', majorities);
});

step('each club pays in, and the other confirms it', async () => {
  await joe.takesUp("Pay in your group's share");
  await joe.follows('Mark as paid');
  await joe.signs();
  await maya.takesUp("Pay in your group's share");
  await maya.follows('Record our share');
  await maya.signs();
  await confirmEntry(maya);
  await confirmEntry(joe);
});

step('they discuss a $500 barbecue, and approve it by 3 to 1 and 4 to 2', async () => {
  await joe.follows('Continue');
  await joe.sees('$600');
  await joe.follows('Request a payment');
  await joe.types({ 'What is it for?': BARBECUE, Amount: '500', "Supplier's name": CATERER });
  await joe.follows('Review and sign');
  await joe.signs();

  await joe.follows('View proposal');
  await joe.types({ 'Add a comment': 'The price includes the grill.' });
  await joe.follows(/^Post$/);
  await maya.takesUp(BARBECUE);
  await maya.follows('With all partners');
  await maya.sees(`Pay $500 to “${CATERER}”`, 'The price includes the grill.');
  await maya.types({ 'Add a comment': 'Then we will bring the salads.' });
  await maya.follows(/^Post$/);
  await joe.waitsFor('Then we will bring the salads.');

  await vote(BARBECUE, 'no', [...outdoors.slice(4), ...swimmers.slice(3)]);
  await vote(BARBECUE, 'yes', majorities);
});

step(`the caterer is paid after 4 votes and at most ${MAX_CLICKS} clicks`, async (t) => {
  await markAsPaid(CATERER, '$500');
  const clicks = [...log.clicks];
  const votes = (await countVotes(maya, OUTDOORS)) + (await countVotes(joe, SWIMMERS));
  t.diagnostic(`${votes} votes and ${clicks.length} clicks`);
  assert.equal(votes, 4);
  assert.ok(clicks.length <= MAX_CLICKS, `${clicks.length} clicks:\n${clicks.join('\n')}`);

  await kim.follows(VENTURE);
  await kim.sees('$100');
  await kim.follows(BARBECUE);
  await kim.sees('yes: 4, no: 2', 'yes: 3, no: 1', 'yes: 2, no: 0', 'Passed · done');
  assert.doesNotMatch(await kim.page.content(), /Nils Berg/);
});

step('the venture joins a federation, and votes there', async () => {
  await wren.follows(ROWERS, 'Start a joint venture');
  await wren.types({ 'Name of the venture': FEDERATION, 'Name of partner 1': VENTURE, 'Email their link': maya.email });
  await wren.follows('Send invitation');
  await maya.opens(linkIn(await mail.mailTo(maya.email, /Harbour Rowers invites/), '/partner/'));
  await maya.follows(`Ask ${VENTURE} to vote`);
  await maya.signs();
  await wren.takesUp('Ask your group to vote');
  await wren.follows(`Ask ${ROWERS} to vote`);
  await wren.signs();
  await vote(`Join ${FEDERATION}`, 'yes', [wren, ...majorities]);

  await wren.follows(/^Home/);
  await wren.waitsFor('Your joint venture has started');
  await wren.follows(FEDERATION, 'New proposal', 'Ask for a decision');
  await wren.types({ Title: 'Keep the lake open' });
  await wren.follows('Review and sign');
  await wren.signs();
  await vote('Keep the lake open', 'yes', [wren, ...majorities]);
  await kim.follows(FEDERATION, 'Keep the lake open');
  await kim.waitsFor('Result: Passed');
  await kim.sees(/Summer Event Committee\s*2 groups\s*Vote: yes/i);
});

step('the smaller club leaves, and gets $33.33 back', async () => {
  await joe.follows(VENTURE, /^Money$/, 'Leave this venture');
  await joe.sees('$33.33');
  await joe.follows('Review and sign');
  await joe.signs();
  await vote(`Leave ${VENTURE}`, 'yes', swimmers.slice(0, 3));
  await markAsPaid(SWIMMERS, '$33.33');

  await joe.takesUp('Record a payment from another group');
  await joe.follows('It has arrived');
  await joe.signs();
  await confirmEntry(kim);
  await joe.follows(SWIMMERS, /^Money$/);
  await joe.sees('$833.33');
  await maya.follows(VENTURE, /^Money$/);
  await maya.sees('$66.67');
});

step('founders and members got the news, and nobody met an address, a denomination or a block', async (t) => {
  for (const member of [maya, kim]) await mail.mailTo(member.email, /./, `Your joint venture has started: ${VENTURE}`);
  for (const { subject, text } of mail.received) noteJargon('a mail', `${subject}\n${text.replace(/http\S+/g, '')}`);
  t.diagnostic(`${log.screens} screens and ${mail.received.length} mails`);
  assert.deepEqual([...log.jargon], []);

  // The same check does find the block number once somebody asks for it.
  await maya.presses('Verify this page', 'Money');
  assert.match([...log.jargon].join(), /block \d+/);
});
