// Two years of a club of 32 on `folkmoot serve`. Sixteen members ignore their invitations, and five of those have no email.
// The club decides in the room, as docs/guides/decide-in-the-room.md describes. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { check } from './lib/audit.mjs';
import { markAsPaid } from './lib/barbecue.mjs';
import { founderLink, vote } from './lib/clubs.mjs';
import { linkFor, mail, setUp, step } from './lib/cooperative.mjs';
import { confirmIncome, importStatement, recordIncome } from './lib/dues.mjs';
import { confirmOfficers, createComplete, openBooks } from './lib/founding.mjs';
import * as meetings from './lib/meetings.mjs';
import * as room from './lib/room.mjs';
import { hosted, inDays } from './lib/site.mjs';
import { Visitor } from './lib/visitor.mjs';

const CLUB = 'Village Hall Club';
const MEETING = 'Annual meeting';
const FREEZER = 'Buy a freezer';
const ROOF = 'Repair the roof';
const ELECTION = 'Election: board';
const NEXT_YEAR = 'Second annual meeting';
/** Days from the founding. The first board's term ends on day 380. */
const FIRST_SITTING = 365;
const SECOND_SITTING = 375;
const NEXT_MEETING = 731;
const FIRST_DUES = `${inDays(45).slice(0, 7)}-01`;
const SECOND_DUES = FIRST_DUES.replace(/^\d+/, (year) => String(Number(year) + 1));

/** @param {string} name */
const withEmail = (name) => ({ name, email: `${name.split(' ')[0].toLowerCase()}@example.org` });

const host = await hosted();
after(host.stop);
const names = ['Fay Archer', 'Sara Cole', 'Tess Dunn', 'Luis Ortega', 'Wanda Reed', 'Bea Frost', 'Carl Gray'];
const active = await Promise.all(names.map((name) => Visitor.new(name, host.site)));
const [founder, secretary, treasurer, luis, wanda, bea, carl] = active;
/** They sign in once, and do nothing more. */
const quiet = ['Dora', 'Egon', 'Gita', 'Hans', 'Ines', 'Jon', 'Kay', 'Mona', 'Otto'].map((name) => withEmail(`${name} Hale`));
const byEmail = ['Nora', 'Pia', 'Rolf', 'Uma', 'Vic', 'Xena', 'Yuri', 'Zoe', 'Abe', 'Bo', 'Cy'].map((name) => withEmail(`${name} Quinn`));
const onPaper = ['Di', 'Ed', 'Flo', 'Gus', 'Hal'].map((name) => ({ name: `${name} Marsh`, email: '' }));
const [nora] = byEmail;
const stranger = withEmail('Ivo Novak');
const OFFICES = { 'Sara Cole': 'Secretary', 'Tess Dunn': 'Treasurer', 'Bea Frost': 'Chair, board', 'Carl Gray': 'Board', 'Dora Hale': 'Board' };
const helpers = [secretary, treasurer, luis, wanda];
/** Everybody with an address, once the founder has left and the stranger has been admitted. */
const mailed = [...active.slice(1), ...quiet, ...byEmail, stranger];
let norasReference = '';
/** @type {Visitor} Nora, once she has signed in. */
let director;

/** @param {Visitor[]} members */
const signIn = (members) => Promise.all(members.map((member) => member.signsIn()));

/** @type {(member: Visitor, title: string) => import('playwright-core').Locator} */
const item = (member, title) => member.page.getByRole('region', { name: title });

/**
 * @param {Visitor} member
 * @param {string} name
 */
async function inspect({ page }, name) {
  await check(page, name, 'en');
  await page.reload();
}

/**
 * On a page of letters, checks that exactly the members without email get one.
 * @param {Visitor} officer
 * @param {string} text
 */
async function checkLetters(officer, text) {
  const letters = await officer.page.locator('main article').allInnerTexts();
  assert.deepEqual(letters.map((letter) => letter.match(/Dear \W?([\w ]+)/)[1]).sort(), onPaper.map(({ name }) => name));
  for (const letter of letters) assert.ok(letter.includes(text), letter);
}

/** @type {typeof checkLetters} */
async function printLetters(officer, text) {
  await officer.follows('Print letters');
  await checkLetters(officer, text);
  await inspect(officer, 'letters');
  await officer.page.goBack();
}

/**
 * From a meeting's page, checks that all 32 get its latest notice.
 * @param {string} text
 */
async function everybodyIsNotified(text) {
  for (const { email } of mailed) await mail.mailTo(email, /Notice of meeting/, text);
  await printLetters(secretary, text);
}

/** @param {string} amount */
async function noraPays(amount) {
  await importStatement(treasurer, CLUB, [{ text: `Dues ${norasReference}`, amount }]);
  if ((await treasurer.person.control('Money came in').count()) > 0) await confirmIncome(treasurer);
  await recordIncome(treasurer, secretary);
}

async function openDues() {
  await treasurer.follows(CLUB, /^Money$/);
  await treasurer.presses('More options', 'Dues');
  await treasurer.follows(/^Dues$/);
}

/**
 * Opens the page on which members confirm the first annual meeting's results.
 * @param {Visitor} member
 */
async function openResults(member) {
  await meetings.openMeeting(member, CLUB, MEETING);
  await member.follows('See and confirm the results');
}

/**
 * On the page of results, signs with one item's button.
 * @type {(member: Visitor, title: string, button: string) => Promise<void>}
 */
async function answer(member, title, button) {
  await openResults(member);
  await Promise.all([member.page.waitForEvent('load'), item(member, title).getByRole('button', { name: button }).click()]);
  await member.signs();
}

/**
 * The first member starts the confirmation of a result, which casts her vote. The others then vote for it.
 * @param {string} title
 * @param {Visitor[]} members
 */
async function confirmResult(title, members) {
  await answer(members[0], title, 'Yes, start the confirmation');
  for (const member of members.slice(1)) await answer(member, title, 'Yes, confirm it');
}

/** Returns the names of the directors. */
async function board() {
  await secretary.follows(CLUB, /^People$/);
  const cards = secretary.page.locator('#officers li').filter({ hasText: /board/i });
  return (await cards.locator('a').allInnerTexts()).sort();
}

async function empowerBoard() {
  await founder.follows('Change these rules', 'Let a board or an officer decide');
  for (const power of ['pay', 'admit']) await founder.page.locator(`[name=rule-powers-${power}]`).check();
  await founder.types({ 'Limit for one decision': '2000', 'Limit for all payments': '5000', 'Days to vote': '14' });
  // The board admits two people within a year, and the wizard suggests one for a club of this size.
  await founder.page.locator('[name=rule-people]').fill('3');
  await founder.follows('Keep this change', 'Use these rules');
}

step('a club of 32 moves in, and half of its members sign in', async () => {
  await (await setUp(host)).context.close();
  const rows = [...active.slice(1), ...quiet, ...byEmail, ...onPaper].map(({ name, email }) => [name, email, OFFICES[name] ?? ''].join('\t'));
  await createComplete(founder, {
    name: CLUB,
    link: founderLink(host, CLUB),
    list: ['Name\tEmail\tOffice', ...rows].join('\n'),
    options: ['We elect in the room'],
    money: { 'Money in the bank': '6000', 'Account holder': 'Village Hall, 12345678', 'Dues for each member': '50', 'First due on': FIRST_DUES },
    atSummary: empowerBoard,
  });
  for (const member of active.slice(1)) await member.joins(await linkFor(member));
  for (const { name } of quiet) {
    const member = await Visitor.new(name, host.site);
    await member.joins(await linkFor(member));
    await member.person.context.close();
  }
  // Until more than half have signed in, a new group waits two weeks.
  await host.pass(15);
  await confirmOfficers([luis, wanda]);
  await openBooks(treasurer, secretary);
  await secretary.follows(CLUB, /^People$/);
  await secretary.sees(/32 members.*16/);
});

step('members who never signed in learn what they owe, and one of them pays', async () => {
  await host.pass(35);
  await signIn(active);
  for (const { email } of byEmail) await mail.mailTo(email, /Your dues/, '$50');
  [, norasReference] = (await mail.mailTo(nora.email, /Your dues/)).text.match(/every payment: \W?([\w -]+)/);
  await openDues();
  await printLetters(treasurer, '$50');
  await noraPays('50.00');
});

step('the founder leaves, and the board admits a stranger', async () => {
  await founder.follows(CLUB, /^People$/, 'Invite people', 'Create the link');
  const link = await founder.page.locator('.code').filter({ hasText: '/ask-to-join/' }).innerText();
  await founder.follows(CLUB, /^People$/);
  await founder.followsInContent(founder.name);
  await founder.person.press(/^Leave/);
  await founder.follows(/^Review/);
  await founder.signs();

  const applicant = await Visitor.new(stranger.name, host.site);
  await applicant.opens(link);
  await applicant.person.fill(stranger);
  await applicant.follows('Send request');
  await bea.takesUp('People have asked to join');
  await bea.follows('Invite selected');
  await bea.signs();
  await vote('Invite', 'yes', [bea, carl]);
  await host.pass(7.5);
  await secretary.follows(CLUB, /^People$/);
  await secretary.waitsFor(stranger.name);
  // The directors are about to lose their election, and never use the site again.
  for (const { person } of [founder, applicant, bea, carl]) await person.context.close();
});

step('the annual meeting gets its agenda, and all 32 get its notice', async () => {
  await host.pass(290);
  await signIn(helpers);
  await meetings.callMeeting(secretary, CLUB, { title: MEETING, days: FIRST_SITTING, place: 'Village hall', topics: ["Treasurer's report"], inRoom: true });
  await meetings.openMeeting(luis, CLUB, MEETING);
  for (const [title, amount] of [[FREEZER, '4000'], [ROOF, '1800']]) {
    await luis.follows('Propose a motion', 'Propose a payment', 'Pay a supplier');
    await luis.types({ 'What is it for?': title, Amount: amount, "Supplier's name": 'Polar Fitters' });
    await luis.follows('Add to the agenda');
  }
  await luis.presses('Propose new dues', 'How often?');
  await luis.types({ 'Amount for each member': '65', 'First due on': SECOND_DUES });
  await luis.selects('How often?', 'Every year');
  await luis.follows('Add the new dues');
  await luis.presses('Add an election', 'Places to fill');
  await luis.ticks(/^\s*board\s*$/i);
  await luis.follows('Add the election');
  for (const { name } of [bea, carl, luis, wanda, nora]) {
    await room.openChange(luis, ELECTION, 'Nominate a member');
    await luis.ticks(name);
    await luis.follows('Add candidate');
  }
  await luis.sees(/Invite \W?Nora Quinn/);
  await inspect(luis, 'room-agenda');
  await secretary.follows('Read or print the notice', 'Email the notice again', 'Back to the meeting');
  await everybodyIsNotified('$4,000');
});

step('too few come, and the meeting is adjourned', async () => {
  await meetings.waitForMeeting(host, secretary, FIRST_SITTING, 10);
  await secretary.page.reload();
  await meetings.takeAttendance(secretary, [...helpers, ...onPaper]);
  await secretary.sees('9 of 32', 'No quorum yet');
  await meetings.unfold(secretary, 'Add an item');
  await secretary.presses('Adjourn the meeting', 'The undecided items');
  await secretary.types({ When: `${inDays(SECOND_SITTING)}T19:00` });
  await secretary.follows('Adjourn and notify members', 'Go to the next sitting');
  await secretary.sees(FREEZER, ROOF, nora.name);
  await everybodyIsNotified('This continues the meeting');
});

step('the secretary records the second sitting on a phone, and loses nothing when its connection fails', async () => {
  const { page, context } = secretary.person;
  await meetings.waitForMeeting(host, secretary, SECOND_SITTING, 10);
  await page.setViewportSize({ width: 390, height: 780 });
  await page.reload();
  await (await room.openItem(secretary, "Treasurer's report")).getByLabel('Notes').fill('The accounts were read.');
  await meetings.takeAttendance(secretary, [...helpers, ...onPaper, ...byEmail, bea]);
  await meetings.unfold(secretary, 'Take attendance');
  await secretary.presses('Record a proxy', 'Absent member');
  await secretary.selects('Absent member', carl.name);
  await secretary.selects('Represented by', bea.name);
  await secretary.follows('Save proxies');
  await secretary.sees('22 of 32', 'Quorum met');
  const otherTab = await context.newPage();
  await otherTab.goto(page.url());

  await context.setOffline(true);
  const counts = {
    [FREEZER]: { For: 4, Against: 16, Abstained: 2 },
    'New dues': { For: 15, Against: 7 },
    [ELECTION]: { [bea.name]: 6, [carl.name]: 5, [luis.name]: 14, [wanda.name]: 15, [nora.name]: 17 },
  };
  for (const [title, votes] of Object.entries(counts)) {
    await room.openItem(secretary, title);
    for (const [name, count] of Object.entries(votes)) await item(secretary, title).getByRole('textbox', { name }).fill(String(count));
  }
  await secretary.sees('Not saved yet');
  await context.setOffline(false);
  await page.reload();
  await (await room.openItem(secretary, ROOF)).getByLabel('How was it decided?').selectOption('Agreed without a vote');
  await (await room.openItem(secretary, 'New dues')).getByText('Amend the motion').click();
  await item(secretary, 'New dues').getByLabel('Amount').fill('60');
  await secretary.sees('Lost. For: 4, Against: 16', 'Amended to $60', 'Everything is saved');

  // A note from a page that was opened before the counts leaves them alone, and that page then shows them.
  const freezer = otherTab.locator('.meeting-item', { hasText: FREEZER });
  await room.unfold(freezer.locator('> details'));
  await freezer.getByText('Add a note').click();
  await freezer.getByLabel('Notes').fill('Nobody has room for it.');
  await freezer.getByText('Lost. For: 4, Against: 16').waitFor();
  assert.equal(await freezer.getByRole('textbox', { name: 'Against' }).inputValue(), '16');
  await otherTab.close();
  await inspect(secretary, 'room-record');
});

step('the minutes are signed, and all 32 get the results', async () => {
  await meetings.signMinutes(secretary, wanda, secretary, 'Tea was served.');
  await secretary.sees('Notes: The accounts were read.', 'Notes: Nobody has room for it.', 'Present (21)', 'Tea was served.');
  await inspect(secretary, 'room-minutes');
  for (const { email } of mailed) await mail.mailTo(email, /Results of/);
  await mail.mailTo(nora.email, /Results of/, 'Lost. For: 4, Against: 16');
  await printLetters(secretary, 'Lost. For: 4, Against: 16');
  await treasurer.takesUp('Enter the dues that the meeting decided');
  await treasurer.follows('Set the dues');
  await treasurer.sees('$60');
});

step('the old board ignores the repair, and the winners who have signed in take office', async () => {
  await answer(luis, ROOF, 'Yes, start the confirmation');
  await confirmResult(ELECTION, [luis, wanda, secretary]);
  await openResults(secretary);
  await secretary.sees('This is waiting for confirmation by', /Nora Quinn\W? needs to sign in/);
  assert.equal(await item(secretary, FREEZER).getByRole('button').count(), 0);
  await inspect(secretary, 'room-results');
  await host.pass(7.5);
  await secretary.waitsFor('This has taken effect');
  const directors = await board();
  for (const { name } of [luis, wanda]) assert.ok(directors.includes(name), `${directors}`);
});

step('the new board is offered the repair again, and the treasurer pays it', async () => {
  await openResults(luis);
  await luis.sees('This confirmation ended without taking effect');
  await confirmResult(ROOF, [luis, wanda]);
  await markAsPaid(treasurer, 'Polar Fitters', '$1,800');
  await treasurer.sees('No approved payment is waiting');
});

step('the third winner signs in, keeps her account and takes office', async () => {
  await secretary.takesUp('Help an elected member to sign in');
  await secretary.follows(/Invite \W?Nora Quinn/, 'Invite to the site');
  await secretary.signs();
  await vote('Invite', 'yes', [luis, wanda]);
  await host.pass(7.5);
  // Her first invitation ended with the founder's membership.
  mail.received.splice(mail.received.indexOf(await mail.mailTo(nora.email, /invites you/)), 1);
  await secretary.takesUp('Send the invitations');
  await secretary.follows('Email 1 invitation', 'Sign with my passkey');
  director = await Visitor.new(nora.name, host.site);
  await director.joins(await linkFor(nora));
  await confirmResult(ELECTION, [director, luis, wanda]);
  await host.pass(7.5);
  await openResults(secretary);
  await secretary.waitsUntilGone('main details:has-text("be carried out")');
  assert.deepEqual(await board(), [luis.name, nora.name, wanda.name]);
  await secretary.sees(/32 members.*16/);
});

step('everybody owes the new dues, and the new director pays with her old reference', async () => {
  await host.pass(20);
  await signIn([treasurer, secretary]);
  for (const { email } of [...byEmail.slice(1), stranger]) await mail.mailTo(email, /Your dues/, '$110');
  await openDues();
  await printLetters(treasurer, '$110');
  await noraPays('60.00');
});

step('a year later, all 32 get the next notice, and every account is right', async () => {
  await host.pass(290);
  await signIn([...helpers, director]);
  await meetings.callMeeting(secretary, CLUB, { title: NEXT_YEAR, days: NEXT_MEETING, place: 'Village hall', topics: ['Summer fair'], inRoom: true });
  await everybodyIsNotified('Summer fair');
  await secretary.follows(/^Home/, 'need a printed notice');
  await checkLetters(secretary, 'Summer fair');
  await meetings.waitForMeeting(host, secretary, NEXT_MEETING, 10);
  await director.takesUp(NEXT_YEAR);
  await director.follows("I'm here");
  await director.sees('1 of 32');

  await openDues();
  await treasurer.follows(/accounts$/i);
  const download = await treasurer.person.context.request.get(`${treasurer.page.url()}?table=member-accounts&format=csv`);
  const rows = (await download.text()).matchAll(/^"(.+) \(\d+\)",([\d.]+),([\d.]+),/gm);
  const accounts = [...rows].map(([, name, paid, owed]) => `${name} paid ${paid} and owes ${owed}`);
  const debtors = [...mailed, ...onPaper].filter((member) => member !== nora);
  const expected = [
    `${founder.name} paid 0.00 and owes 50.00`,
    `${nora.name} paid 110.00 and owes 0.00`,
    ...debtors.map(({ name }) => `${name} paid 0.00 and owes 110.00`),
  ];
  assert.deepEqual(accounts.sort(), expected.sort());
  await treasurer.follows(CLUB, /^Money$/);
  await treasurer.sees('$4,310');
});
