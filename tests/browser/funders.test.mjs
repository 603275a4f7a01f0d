// Funders pay for a private team's work and review its payments, on `folkmoot serve` with passkeys, dollars in the books
// and a real mail server. Once the host has handed out the founders' links, everybody uses only what they see. The tests
// are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { found, founderLink, linkIn, vote } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { hosted, inDays } from './lib/site.mjs';
import { Visitor, log, noteJargon } from './lib/visitor.mjs';

const TEAM = 'Garden Team';
const FUNDERS = 'Garden Funders';
const COMMITTEE = 'Open Day';
const BEDS = 'Raised beds';
const TUB = 'A hot tub';
const MAX_CLICKS = 45;

const host = await hosted();
after(host.stop);
const visitors = (...names) => Promise.all(names.map((name) => Visitor.new(name, host.site)));
const team = await visitors('Gia Romano', 'Hal Berg', 'Ines Ruiz');
const funders = await visitors('Maya Okafor', 'Val Tanaka');
const [gia, hal, ines] = team;
const [maya, val] = funders;
const majority = [gia, hal];

let today = 0;
let signedInOn = 0;

/**
 * Lets days pass. A session ends after 30 days without a visit, and signing in again is no step of the story.
 * @param {number} days
 */
async function wait(days) {
  await host.pass(days);
  today += days;
  if (today - signedInOn < 30) return;
  signedInOn = today;
  const before = log.clicks.length;
  await Promise.all([...team, ...funders].map((member) => member.signsIn()));
  log.clicks.length = before;
}

/** @param {Visitor} member */
async function submit(member) {
  await member.follows('Review and sign');
  await member.signs();
}

/**
 * Starts on a group's Money page.
 * @param {Visitor} member
 * @param {string} title
 * @param {string} amount
 */
async function requestPayment(member, title, amount) {
  await member.follows('Request a payment', 'Pay a supplier');
  await member.types({ 'What is it for?': title, Amount: amount, "Supplier's name": 'Timber Yard' });
  await submit(member);
}

/**
 * @param {string} payee
 * @param {string} amount
 */
async function markAsPaid(payee, amount) {
  await gia.takesUp('Make an approved payment');
  await gia.sees(payee, amount);
  await gia.types({ 'Reference of the transfer': `Transfer of ${amount}` });
  await gia.follows('Mark as paid');
  await gia.sees('Marked as paid');
}

/**
 * @param {Visitor} member
 * @param {string} group
 */
async function countVotes(member, group) {
  await member.follows(group, 'All decisions');
  return member.page.locator('main .proposal-card').count();
}

step('both groups are founded, and the team has no money of its own', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  await Promise.all([found(TEAM, team, founderLink(host, TEAM)), found(FUNDERS, funders, founderLink(host, FUNDERS))]);
  log.clicks.length = 0;
});

step('oversight starts with one link, and one decision in each group', async () => {
  await gia.follows(TEAM, /^About$/, 'Set up oversight');
  await gia.types({ 'Name of the other group': FUNDERS, 'Email their link': maya.email });
  await gia.follows('Send invitation');

  await maya.opens(linkIn(await mail.mailTo(maya.email, /to review its payments/), '/partner/'));
  await maya.sees('waits 14 days', `${TEAM} can't end it alone`);
  await maya.follows(`Ask ${FUNDERS} to vote`);
  await maya.signs();
  await vote(`Oversee ${TEAM}`, 'yes', funders);

  await gia.takesUp('vote on accepting oversight');
  await gia.sees("Reviews haven't started");
  await gia.follows(`Ask ${TEAM} to vote`);
  await gia.signs();
  // An association changes its rules after a week's notice, by a vote that lasts two weeks.
  await wait(8);
  await vote(`Accept oversight by ${FUNDERS}`, 'yes', majority);
  await wait(14);
  // The news comes in the next day's summary.
  await wait(1);
  await mail.mailTo(val.email, /^News/, 'Reviews have started');
});

step('the funders commit $7,000', async () => {
  await maya.follows(/^Home/, TEAM, /^Money$/, 'Pay in');
  await maya.types({ Amount: '6000', 'Of which for the next round': '4000' });
  await submit(maya);
  await val.follows(/^Home/, TEAM, /^Money$/, 'Pay in');
  await val.types({ Amount: '3000' });
  await submit(val);

  await gia.takesUp('Start a funding round');
  await submit(gia);
  await vote('Start a funding round of $7,000', 'yes', majority);
  // This decision accepts the funders' money, so it is reviewed like a payment.
  await mail.mailTo(val.email, /./, 'This goes ahead unless your group stops it');
  await wait(15);
  await gia.follows(TEAM, /^Money$/);
  await gia.waitsFor('Of $7,000 committed');
});

step(`the first payment's review begins after at most ${MAX_CLICKS} clicks`, async (t) => {
  await requestPayment(gia, BEDS, '900');
  await vote(BEDS, 'yes', majority);
  await val.takesUp('Review a decision');
  await val.sees(BEDS, 'Pay $900', /Review ends .*\d+ [a-z]{3,}/i, `unless ${FUNDERS} votes to stop it`);
  const clicks = [...log.clicks];
  t.diagnostic(`${clicks.length} clicks`);
  assert.ok(clicks.length <= MAX_CLICKS, `${clicks.length} clicks:\n${clicks.join('\n')}`);
  assert.equal(await countVotes(val, FUNDERS), 1);
  // The team has decided on oversight, the round and the payment.
  assert.equal(await countVotes(gia, TEAM), 3);
});

step('both groups discuss a second payment, and the funders stop it', async () => {
  await gia.follows(/^Money$/);
  await requestPayment(gia, TUB, '2500');
  await vote(TUB, 'yes', majority);
  await maya.follows(FUNDERS, /^Oversight$/);
  await maya.waitsFor(TUB);
  await maya.follows(TUB);
  await maya.sees(`The members of ${TEAM} and ${FUNDERS} can read this`);
  await maya.types({ 'Add a comment': 'How does this help the garden?' });
  await maya.follows(/^Post$/, 'Raise a concern');
  await maya.types({ Concern: 'This is no garden tool.' });
  await submit(maya);
  await gia.follows(/^Home/);
  await gia.waitsFor('raised a concern');
  await gia.follows('raised a concern');
  await gia.sees('How does this help the garden?', 'This is no garden tool.');

  await val.takesUp(`${maya.name} raised a concern`);
  await val.follows(TUB, 'Propose a veto');
  await val.ticks(/purpose/);
  await submit(val);
  await vote(`Stop “${TUB}”`, 'yes', funders);
  await gia.waitsFor(/vetoed/i);
});

step('the first payment passes by silence, and so does the budget of a committee', async () => {
  await gia.follows(TEAM, /^About$/, 'Create a committee');
  await gia.types({ Name: COMMITTEE, Budget: '500', 'Ends on': inDays(today + 20) });
  await gia.ticks(hal.name);
  await gia.ticks(ines.name);
  await submit(gia);
  await vote(`Create the committee ${COMMITTEE}`, 'yes', majority);
  await maya.follows(FUNDERS, /^Oversight$/);
  await maya.waitsFor(COMMITTEE);
  await wait(15);
  await markAsPaid('Timber Yard', '$900');
});

step('the committee spends $200 of its $500, and the rest returns', async () => {
  await hal.follows(/^Home/);
  await hal.waitsFor(`You are on the committee ${COMMITTEE}`);
  await hal.follows(`You are on the committee ${COMMITTEE}`, /^Money$/);
  await requestPayment(hal, 'Marquee', '200');
  await vote('Marquee', 'yes', [hal, ines]);
  await markAsPaid('Timber Yard', '$200');
  await gia.follows(TEAM, /^People$/);
  await gia.sees('$300 left of $500');
  await wait(7);
  await gia.waitsFor('Spent $200');
});

step('a funder leaves with $2,000 at once, and her part of the round when it ends', async () => {
  await maya.follows(TEAM, /^Money$/);
  await maya.sees('$1,100 spent', 'Of $7,000 committed', /Yours to take back\s*\$2,000/);
  await maya.follows(/^People$/);
  await maya.followsInContent(maya.name);
  await maya.follows('Leave the group');
  await submit(maya);
  await markAsPaid(maya.name, '$2,000');
  await maya.follows(/^Home/);
  await maya.waitsFor('You are still owed');
  await maya.follows('You are still owed');
  // She committed four sevenths, and $5,900 is unspent.
  await maya.sees('$3,371.42');
  await wait(200);
  await markAsPaid(maya.name, '$3,371.42');
});

step('nobody met an address, a denomination or a block', async (t) => {
  for (const { subject, text } of mail.received) noteJargon('a mail', `${subject}\n${text.replace(/http\S+/g, '')}`);
  t.diagnostic(`${log.screens} screens and ${mail.received.length} mails`);
  assert.deepEqual([...log.jargon], []);
});
