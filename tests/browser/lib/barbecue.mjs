// Two private clubs hold a barbecue, with passkeys, dollars in their books and a real mail server. The steps are the same
// whether the clubs share a site or each has its own.
import assert from 'node:assert/strict';
import { confirmEntry, countVotes, linkIn, vote } from './clubs.mjs';
import { mail, step } from './cooperative.mjs';
import { Visitor, log } from './visitor.mjs';

export const OUTDOORS = 'Outdoor Enthusiasts';
export const SWIMMERS = 'Swim Buddies';
export const VENTURE = 'Summer Event Committee';
export const BARBECUE = 'Barbecue by the lake';
const CATERER = 'Smokehouse Catering';
/** From starting the venture to paying the caterer, on one site. */
export const MAX_CLICKS = 55;
/** What a second site adds to that. */
export const MAX_MORE_CLICKS = 6;

/**
 * @typedef {{ outdoors: Visitor[], swimmers: Visitor[], majorities: Visitor[] }} Clubs
 */

/**
 * Returns the members of both clubs, and those whose votes make a majority in each.
 * @param {string} outdoorsSite
 * @param {string} swimmersSite
 * @returns {Promise<Clubs>}
 */
export async function members(outdoorsSite, swimmersSite) {
  const visitors = (site, ...names) => Promise.all(names.map((name) => Visitor.new(name, site, [outdoorsSite])));
  const outdoors = await visitors(outdoorsSite, 'Maya Okafor', 'Nils Berg', 'Olga Petrov', 'Pablo Ruiz', 'Quinn Hale', 'Rosa Lind');
  const swimmers = await visitors(swimmersSite, 'Joe Marsh', 'Kim Tanaka', 'Lena Fox', 'Ivo Novak');
  return { outdoors, swimmers, majorities: [...outdoors.slice(0, 4), ...swimmers.slice(0, 3)] };
}

/**
 * @param {Visitor} treasurer
 * @param {string} payee
 * @param {string} amount
 */
export async function markAsPaid(treasurer, payee, amount) {
  await treasurer.takesUp('Make an approved payment');
  await treasurer.sees(payee, amount);
  await treasurer.types({ 'Reference of the transfer': `Transfer of ${amount}` });
  await treasurer.follows('Mark as paid');
  await treasurer.sees('Marked as paid');
}

/**
 * Takes the invitation that Joe has open to his own site, and answers it there.
 * @param {Visitor} joe
 */
export async function answerOnOwnSite(joe) {
  await joe.presses('Our group is on another site', "Your site's address");
  await joe.types({ "Your site's address": joe.person.site });
  await joe.follows('Continue', /^Go to/, 'Show the invitation');
  await joe.waitsFor(`${SWIMMERS} puts in $200`);
  await joe.follows(`Answer for ${SWIMMERS}`);
  await joe.sees(`Compare this code with ${OUTDOORS}`, `Ask ${SWIMMERS} to vote`);
}

/**
 * Adds the steps from the invitation to the caterer's payment.
 * @param {Clubs} clubs
 * @param {object} [differences]
 * @param {number} [differences.maxClicks]
 * @param {() => Promise<void>} [differences.beforeAsking] Runs when Joe has read the invitation.
 * @param {() => Promise<void>} [differences.beforeInviterAsks] Runs when Maya has seen who answered.
 * @param {() => Promise<void>} [differences.castYesVotes]
 */
export function holdBarbecue({ outdoors, swimmers, majorities }, differences = {}) {
  const nothing = async () => {};
  const { maxClicks = MAX_CLICKS, beforeAsking = nothing, beforeInviterAsks = nothing, castYesVotes = () => vote(BARBECUE, 'yes', majorities) } = differences;
  const [maya] = outdoors;
  const [joe, kim] = swimmers;

  step('they form a venture with $400 and $200', async () => {
    await maya.follows(OUTDOORS, /^About$/, 'Start a joint venture');
    await maya.types({ 'Name of the venture': VENTURE, 'We put in': '400', 'Name of partner 1': SWIMMERS, 'They put in': '200', 'Email their link': joe.email });
    await maya.follows('Send invitation');

    await joe.opens(linkIn(await mail.mailTo(joe.email, /to work together/), '/partner/'));
    await joe.sees('both must agree', `${SWIMMERS} puts in $200`, `The bank account of ${OUTDOORS} holds the money`);
    await beforeAsking();
    await joe.follows(`Ask ${SWIMMERS} to vote`);
    await joe.signs();

    await maya.takesUp('Ask your group to vote');
    await maya.sees(/Swim Buddies.*4 members/s);
    await beforeInviterAsks();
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
    await joe.waitsFor('$600');
    await joe.follows('Request a payment');
    await joe.types({ 'What is it for?': BARBECUE, Amount: '500', "Supplier's name": CATERER });
    await joe.follows('Review and sign');
    await joe.signs();

    await joe.follows('View proposal');
    await joe.types({ 'Add a comment': 'The price includes the grill.' });
    await joe.follows(/^Post$/);
    await maya.takesUp(BARBECUE);
    await maya.follows('With all partners');
    await maya.waitsFor('The price includes the grill.');
    await maya.sees(`Pay $500 to “${CATERER}”`);
    await maya.types({ 'Add a comment': 'Then we will bring the salads.' });
    await maya.follows(/^Post$/);
    await joe.waitsFor('Then we will bring the salads.');

    await vote(BARBECUE, 'no', [...outdoors.slice(4), ...swimmers.slice(3)]);
    await castYesVotes();
  });

  step(`the caterer is paid after 4 votes and at most ${maxClicks} clicks`, async (t) => {
    await markAsPaid(maya, CATERER, '$500');
    const clicks = [...log.clicks];
    const votes = (await countVotes(maya, OUTDOORS)) + (await countVotes(joe, SWIMMERS));
    t.diagnostic(`${votes} votes and ${clicks.length} clicks`);
    assert.equal(votes, 4);
    assert.ok(clicks.length <= maxClicks, `${clicks.length} clicks:\n${clicks.join('\n')}`);

    await kim.follows(VENTURE);
    await kim.waitsFor('$100');
    await kim.follows(BARBECUE);
    await kim.waitsFor('Passed · done');
    await kim.sees('yes: 4, no: 2', 'yes: 3, no: 1', 'yes: 2, no: 0', 'Passed · done');
    assert.doesNotMatch(await kim.page.content(), /Nils Berg/);
  });
}

/**
 * Follows one of the rare choices on the venture's Money page.
 * @param {Visitor} member
 * @param {string} option
 */
export async function choosesOption(member, option) {
  await member.follows(VENTURE, /^Money$/);
  await member.presses('More options', option);
  await member.follows(option);
}

/**
 * Adds the step in which the swimmers leave.
 * @param {Clubs} clubs
 */
export function leaveVenture({ outdoors: [maya], swimmers }) {
  const [joe, kim] = swimmers;

  step('the smaller club leaves, and gets $33.33 back', async () => {
    await choosesOption(joe, 'Leave this venture');
    await joe.sees('$33.33');
    await joe.follows('Review and sign');
    await joe.signs();
    await vote(`Leave ${VENTURE}`, 'yes', swimmers.slice(0, 3));
    await markAsPaid(maya, SWIMMERS, '$33.33');

    await joe.takesUp('Record a payment from another group');
    await joe.follows('It has arrived');
    await joe.signs();
    await confirmEntry(kim);
    await joe.follows(SWIMMERS, /^Money$/);
    await joe.sees('$833.33');
    await maya.follows(VENTURE, /^Money$/);
    await maya.sees('$66.67');
  });
}
