// Three annual meetings of a club of 120 on `folkmoot serve`. Twenty-five members sign in, and eight are directors. The second
// meeting is six weeks early, and the third six weeks late. It counts the signatures that a meeting and a bill take.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { check } from './lib/audit.mjs';
import { founderLink, vote } from './lib/clubs.mjs';
import { linkFor, mail, setUp, step } from './lib/cooperative.mjs';
import { confirmOfficers, createComplete, openBooks } from './lib/founding.mjs';
import * as meetings from './lib/meetings.mjs';
import { VOTE, confirmationOf } from './lib/person.mjs';
import * as room from './lib/room.mjs';
import { hosted, inDays } from './lib/site.mjs';
import { Visitor, log } from './lib/visitor.mjs';

const CLUB = 'Harbour Sailing Club';
const ROOF = 'Repair the roof';
const BOARD = 'Election: board';
/** Days from the founding. Terms last a year, and start a week after each meeting. */
const FIRST = 300;
const SECOND = FIRST + 8 + 365 - 42;
const THIRD = SECOND + 7 + 365 + 42;
const DAY = 24 * 60;

/** @param {string} name */
const withEmail = (name) => ({ name, email: `${name.split(' ')[0].toLowerCase()}@example.org` });

const host = await hosted();
after(host.stop);
const names = ['Fay Archer', 'Sara Cole', 'Tess Dunn', 'Bea Frost', 'Carl Gray', 'Luis Ortega', 'Wanda Reed', 'Ivo Novak', 'Mina Shah'];
const active = await Promise.all(names.map((name) => Visitor.new(name, host.site)));
const [founder, secretary, treasurer, bea, carl, luis, wanda, ivo, mina] = active;
/** They sign in once, and do nothing more. */
const quiet = 'Dora Egon Gita Hans Ines Jon Kay Mona Otto Pia Rolf Uma Vic Xena Yuri Zoe'.split(' ').map((name) => withEmail(`${name} Hale`));
const [dora, egon, gita] = quiet;
const nora = withEmail('Nora Quinn');
const SURNAMES = ['Abbott', 'Barros', 'Chen', 'Dlamini', 'Eriksen', 'Farouk', 'Gill', 'Horvat', 'Ito', 'Jansen'];
const GIVEN_NAMES = ['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo', 'Gus', 'Hal', 'Isa', 'Jo'];
/** They never sign in, and every ninth has no email. */
const offline = SURNAMES.flatMap((surname) => GIVEN_NAMES.map((given) => `${given} ${surname}`))
  .slice(0, 94)
  .map((name, index) => ({ name, email: index % 9 === 0 ? '' : `${name.replace(' ', '.').toLowerCase()}@example.org` }));
const OFFICES = new Map([
  [secretary.name, 'Secretary, board'],
  [treasurer.name, 'Treasurer, board'],
  [bea.name, 'Chair, board'],
  ...[carl, luis, wanda, dora, egon].map(({ name }) => /** @type {const} */ ([name, 'Board'])),
]);

/** @param {{ name: string }[]} people */
const namesOf = (people) => people.map(({ name }) => name);
const signIn = () => Promise.all(active.map((member) => member.signsIn()));
const signatures = () => active.reduce((sum, member) => sum + member.person.wallet.prompts, 0);

/**
 * @param {Visitor} member
 * @param {string} name
 */
async function inspect({ page }, name) {
  await check(page, name, 'en');
  await page.reload();
}

/** @param {Record<string, { name: string }[]>} expected The holders of each role. */
async function assertInOffice(expected) {
  await secretary.follows(CLUB, /^People$/);
  for (const [role, holders] of Object.entries(expected)) {
    const cards = secretary.page.locator('#officers li').filter({ hasText: new RegExp(role, 'i') });
    // A vacancy's card links to its role.
    const people = cards.locator('a').filter({ hasNotText: 'Role:' });
    assert.deepEqual((await people.allInnerTexts()).sort(), namesOf(holders).sort(), role);
  }
}

/**
 * Calls a meeting three weeks ahead, and adds an election for each role.
 * @param {string} title
 * @param {number} days
 * @param {Record<string, { name: string }[]>} candidates By role.
 */
async function call(title, days, candidates) {
  await meetings.waitForMeeting(host, secretary, days - 21, 0);
  await signIn();
  await meetings.callMeeting(secretary, CLUB, { title, days, place: 'Clubhouse', topics: ["Treasurer's report"], inRoom: true });
  for (const [role, people] of Object.entries(candidates)) await room.addElection(secretary, role, namesOf(people));
}

/**
 * Records the meeting whose page the secretary has open, and has its minutes signed.
 * @param {number} days
 * @param {Visitor} chair
 * @param {Record<string, Record<string, number>>} [counts]
 */
async function hold(days, chair, counts = {}) {
  await meetings.waitForMeeting(host, secretary, days, 10);
  const attending = namesOf([...active, ...offline.slice(0, 55)]);
  await room.takeAttendance(secretary, (name) => attending.includes(name));
  await secretary.sees('Quorum met');
  await room.recordResults(secretary, counts);
  await meetings.unfold(secretary, 'Write the minutes');
  for (const [office, { name }] of /** @type {const} */ ([['Chair', chair], ['Secretary', secretary]])) {
    await room.pick(secretary.page.getByRole('group', { name: `${office} of the meeting` }), name);
  }
  await meetings.signMinutes(secretary, chair, secretary, 'The bar opened at nine.');
}

/**
 * Waits until nothing is left to do for a meeting.
 * @param {string} title
 */
async function assertFinished(title) {
  await room.openResults(secretary, CLUB, title);
  await secretary.waitsUntilGone('main details:has-text("be carried out")');
}

async function empowerBoard() {
  await founder.follows('Change these rules', 'Let a board or an officer decide');
  for (const power of ['pay', 'admit', 'vacancies']) await founder.page.locator(`[name=rule-powers-${power}]`).check();
  await founder.types({ 'Limit for one decision': '2000', 'Limit for all payments': '9000' });
  await founder.page.locator('[name=rule-people]').fill('5');
  await founder.ticks('Any two directors');
  await founder.follows('Keep this change', 'Use these rules');
}

step('a club of 120 moves in, and 25 members sign in', async () => {
  await (await setUp(host)).context.close();
  const rows = [...active.slice(1), ...quiet, nora, ...offline].map(({ name, email }) => [name, email, OFFICES.get(name) ?? ''].join('\t'));
  await createComplete(founder, {
    name: CLUB,
    link: founderLink(host, CLUB),
    list: ['Name\tEmail\tOffice', ...rows].join('\n'),
    options: ['We elect in the room'],
    money: { 'Money in the bank': '12000', 'Account holder': 'Harbour Sailing, 12345678', 'Dues for each member': '50', 'First due on': inDays(30) },
    atOfficers: () => founder.types({ 'Your next annual meeting': inDays(FIRST) }),
    atSummary: empowerBoard,
  });
  for (const member of active.slice(1)) await member.joins(await linkFor(member));
  for (const { name } of quiet) {
    const member = await Visitor.new(name, host.site);
    await member.joins(await linkFor(member));
    await member.person.context.close();
  }
  await host.pass(15);
  await confirmOfficers([ivo, mina]);
  await openBooks(treasurer, secretary);
  await secretary.follows(CLUB, /^People$/);
  await secretary.sees(/120 members.*25/);
});

step("a director's bill takes two signatures and twelve clicks", async (t) => {
  const signed = signatures();
  const clicks = log.clicks.length;
  const fields = { 'What is it for?': 'New mooring lines', Amount: '180', "Supplier's name": 'Quay Chandlers' };
  const reference = { 'Reference of the transfer': 'Mooring lines' };
  await luis.follows(CLUB, /^Money$/, 'Request a payment', 'Pay a supplier');
  await luis.types(fields);
  await luis.follows('Review and sign');
  await luis.sees('Also vote Yes');
  await luis.signs();
  await carl.takesUp('New mooring lines');
  await carl.page.getByLabel(/^\s*yes/i).check();
  await carl.presses(VOTE, confirmationOf('yes'));
  await treasurer.takesUp('Make an approved payment');
  await treasurer.types(reference);
  await treasurer.follows('Mark as paid');
  await treasurer.sees('Marked as paid');
  const counted = { signatures: signatures() - signed, clicks: log.clicks.length - clicks - Object.keys({ ...fields, ...reference }).length };
  t.diagnostic(`a director's bill: ${JSON.stringify(counted)}`);
  assert.equal(counted.signatures, 2);
  assert.ok(counted.clicks <= 12, log.clicks.slice(clicks).join('\n'));
});

step('the first meeting takes twelve signatures, and has taken effect after eight days', async (t) => {
  const meeting = 'First annual meeting';
  const board = [secretary, treasurer, bea, luis, wanda, dora, egon, ivo];
  await call(meeting, FIRST, { chair: [luis], secretary: [secretary], treasurer: [treasurer], board: [...board, carl] });
  await secretary.follows('Propose a motion', 'Propose a payment', 'Pay a supplier');
  await secretary.types({ 'What is it for?': ROOF, Amount: '1800', "Supplier's name": 'Polar Fitters' });
  await secretary.follows('Add to the agenda');
  await secretary.presses('Propose new dues', 'How often?');
  await secretary.types({ 'Amount for each member': '60', 'First due on': inDays(395) });
  await secretary.selects('How often?', 'Every year');
  await secretary.follows('Add the new dues');
  for (const name of ['Quentin Roy', 'Remy Stone']) await room.addAdmission(secretary, withEmail(name));
  await room.openChange(secretary, BOARD, 'Change whose places are up');
  await inspect(secretary, 'election-places');

  const signed = signatures();
  const votes = Object.fromEntries([...board.map(({ name }, place) => [name, 60 - place]), [carl.name, 20]]);
  await hold(FIRST, bea, { [BOARD]: votes });
  await secretary.sees(/The bar opened at nine\.\s+Check codes/);
  await inspect(secretary, 'minutes-with-codes');

  await meetings.waitForMeeting(host, secretary, FIRST, DAY - 60);
  await room.openResults(mina, CLUB, meeting);
  await mina.sees(/Ivo Novak\W* takes office/, /Carl Gray\W* leaves/, /Bea Frost\W* leaves/);
  await inspect(mina, 'results-together');
  await room.confirm({ club: CLUB, meeting, title: /^Elections of/ }, [mina, ivo, luis]);
  await room.confirm({ club: CLUB, meeting, title: ROOF }, [luis, wanda]);
  await room.confirm({ club: CLUB, meeting, title: /^Admissions of/ }, [secretary, treasurer, bea, luis, wanda]);
  await treasurer.takesUp('Enter the dues that the meeting decided');
  await treasurer.follows('Set the dues');
  await carl.takesUp('Elections of');
  await carl.sees('confirms 4 of the meeting', /Carl Gray\W* leaves/);
  await inspect(carl, 'handover-proposal');

  await meetings.waitForMeeting(host, secretary, FIRST, 8 * DAY);
  await assertFinished(meeting);
  await assertInOffice({ chair: [luis], secretary: [secretary], treasurer: [treasurer], board });
  await secretary.sees('122 members');
  t.diagnostic(`the meeting: ${signatures() - signed} signatures`);
  assert.equal(signatures() - signed, 12);
});

step('a director dies, another resigns, and the board co-opts a member', async () => {
  await host.pass(100);
  await signIn();
  await secretary.follows(CLUB, /^People$/);
  await secretary.followsInContent(dora.name);
  await secretary.presses('End the membership', 'has died');
  await secretary.follows('Ask a second member to confirm');
  await treasurer.takesUp('Confirm changes to the list of members');
  await treasurer.follows(/^Confirm$/);

  await bea.follows(CLUB, /^People$/, /^Roles$/, 'Resign from the role', /^Review/);
  await bea.signs();
  await luis.follows(CLUB, /^People$/, /^Roles$/, 'Fill the vacancy');
  await luis.ticks(mina.name);
  const title = await luis.page.locator('[name=title]').inputValue();
  await luis.follows(/^Review/);
  await luis.signs();
  await vote(title || mina.name, 'yes', [secretary, treasurer, wanda, ivo]);
  await host.pass(7.1);
  await luis.follows(CLUB, /^People$/);
  await luis.waitsFor(mina.name, '#officers');
});

step('the second meeting is six weeks early, and elects a member who has never signed in', async () => {
  const meeting = 'Second annual meeting';
  const signedIn = [secretary, treasurer, luis, wanda, ivo, mina, gita];
  await call(meeting, SECOND, { chair: [wanda], secretary: [secretary], treasurer: [treasurer], board: [...signedIn, nora] });
  await room.addAdmission(secretary, withEmail('Sven Tuck'));
  await hold(SECOND, luis);
  await room.openResults(secretary, CLUB, meeting);
  await secretary.sees(/Dora Hale\W* and \W*Egon Hale\W* leave/, "Also invite the winners who haven't signed in");
  await inspect(secretary, 'results-with-invitation');
  await room.confirm({ club: CLUB, meeting, title: /^Elections of/ }, [wanda, ivo, mina]);
  await room.confirm({ club: CLUB, meeting, title: /Invite|Admit/ }, [secretary, treasurer, luis, wanda, ivo]);
  await host.pass(7.1);
  await secretary.follows(CLUB, /^People$/);
  await secretary.waitsFor(gita.name, '#officers');
  await assertInOffice({ chair: [wanda], board: signedIn });

  mail.received.splice(mail.received.indexOf(await mail.mailTo(nora.email, /invites you/)), 1);
  await secretary.follows(/^Home/);
  await secretary.waitsFor('Send the invitations', '#needs');
  const latest = secretary.page.locator('#needs a[href*="/invitations/"]').last();
  await secretary.opens(await latest.getAttribute('href'));
  await secretary.follows('Email 1 invitation', 'Sign with my passkey');
  const director = await Visitor.new(nora.name, host.site);
  await director.joins(await linkFor(nora));
  await room.confirm({ club: CLUB, meeting, title: BOARD }, [director, luis, wanda]);
  await host.pass(7.1);
  await assertFinished(meeting);
  await assertInOffice({ board: [...signedIn, nora] });
});

step('the third meeting is six weeks late, and only its winners stay', async () => {
  const meeting = 'Third annual meeting';
  const board = [secretary, treasurer, carl, wanda, ivo, mina, nora];
  await call(meeting, THIRD, { chair: [mina], secretary: [secretary], treasurer: [ivo], board });
  await hold(THIRD, wanda);
  await room.confirm({ club: CLUB, meeting, title: /^Elections of/ }, [mina, ivo, carl]);
  await host.pass(7.1);
  await assertFinished(meeting);
  await assertInOffice({ chair: [mina], secretary: [secretary], treasurer: [ivo], board });
});
