// Six co-ops hold two assemblies. The bakery and the dairy vote in their own groups, and so does the mill, on another site. Between
// the assemblies, the weavers join, the farm changes its delegate, and the orchard folds. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { check } from './lib/audit.mjs';
import { found, founderLink, linkIn, vote } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { BAKERY, FARM, FEDERATION, IBAN, MILL, foundWithOfficers, opensCoops, takeOver, takeOverElsewhere } from './lib/federation.mjs';
import { confirmOfficers } from './lib/founding.mjs';
import * as meetings from './lib/meetings.mjs';
import * as room from './lib/room.mjs';
import { hosted, inDays } from './lib/site.mjs';
import { Visitor, log } from './lib/visitor.mjs';

const [DAIRY, FORGE, ORCHARD, WEAVERS] = ['Meadow Dairy', 'Old Forge', 'Plum Orchard', 'Wool Weavers'];
/** `days` counts from the founding. */
const SPRING = { title: 'Spring assembly', days: 20 };
const ANNUAL = { title: 'Annual assembly', days: 350 };

const hosts = await Promise.all([hosted(), hosted()]);
after(() => Promise.all(hosts.map((host) => host.stop())));
const [valley, river] = hosts;
const bothSites = { site: valley.site, pass: async (/** @type {number} */ days) => void (await Promise.all(hosts.map((host) => host.pass(days)))) };

/**
 * @param {{ site: string }} host
 * @param {string[]} names
 */
const visitors = (host, ...names) => Promise.all(names.map((name) => Visitor.new(name, host.site, [valley.site])));
const officers = await visitors(valley, 'Tess Arden', 'Cora Lind', 'Saul Webb');
const others = await visitors(valley, 'Max Weir', 'Finn Dale', 'Gus Anvil', 'Omar Stone', 'Wren Loom', 'Nora Field');
const bakers = await visitors(valley, 'Bea Rye', 'Ben Cobb', 'Bo Crumb');
const milkers = await visitors(valley, 'Dee Curd', 'Dan Whey', 'Dot Cream');
const millers = await visitors(river, 'Milo Grist', 'Mia Wheeler', 'Mo Sack');
const everybody = [officers, others, bakers, milkers, millers].flat();
const [tess, cora, saul] = officers;
const [max, finn, gus, omar, wren, nora] = others;
const [bea, ben] = bakers;
const [dee] = milkers;
/** Two of each group's three members settle its vote. */
const majorities = [bakers, milkers, millers].flatMap((members) => members.slice(0, 2));

/** Counts how often any passkey has signed. */
const signatures = () => everybody.reduce((sum, { person }) => sum + person.wallet.prompts, 0);

/**
 * Takes screenshots of the member's page, and checks that it is accessible.
 * @param {Visitor} member
 * @param {string} name
 */
async function inspect({ page }, name) {
  await check(page, name, 'en');
  await page.reload();
}

/**
 * The secretary ticks the co-ops that have delegates, and names who speaks for the mill. The other groups' members check in.
 * @param {{ title: string, days: number }} meeting
 * @param {string[]} ticked
 */
async function gather({ title, days }, ticked) {
  await meetings.waitForMeeting(bothSites, saul, days, 5);
  for (const member of [bea, dee]) {
    await meetings.openMeeting(member, FEDERATION, title);
    await member.follows("I'm here");
  }
  await meetings.openMeeting(saul, FEDERATION, title);
  await saul.presses('Take attendance', 'Tick everybody');
  for (const coop of ticked) await saul.page.locator('#form-attendance').getByLabel(coop).check();
  await saul.follows('Save attendance');
  await meetings.unfold(saul, 'Take attendance');
  await saul.presses('Name who speaks for a co-op', 'Who speaks for it?');
  await room.pick(saul.page.locator('#form-speaker'), MILL);
  await saul.types({ 'Who speaks for it?': 'Mia Wheeler' });
  await saul.follows('Save the name');
  await saul.sees(`${ticked.length + 3} of 6 here`, 'Quorum met');
}

/**
 * The secretary starts a meeting's only confirmation. Returns its title.
 * @param {{ title: string }} meeting
 */
async function startConfirmation({ title }) {
  await room.openResults(saul, FEDERATION, title);
  assert.equal(await saul.page.getByRole('button', { name: 'Yes, start the confirmation' }).count(), 1);
  await saul.follows('Yes, start the confirmation');
  await saul.signs();
  await saul.follows('Back to the results');
  return saul.page.locator('main .proposal-card a').first().innerText();
}

/** @param {Visitor} invited */
async function sendInvitation(invited) {
  await saul.takesUp('Send the invitations');
  await saul.follows(/Email \d+ invitation/, 'Sign with my passkey');
  await invited.opens(linkIn(await mail.mailTo(invited.email, /invites you to join/, FEDERATION), '/join/'));
}

step('six co-ops found a federation, and three of them take over their votes', async () => {
  for (const host of hosts) await (await setUp(host)).context.close();
  await found(BAKERY, bakers, founderLink(valley, BAKERY));
  await found(DAIRY, milkers, founderLink(valley, DAIRY));
  await found(MILL, millers, founderLink(river, MILL));
  const offices = ['Treasurer', 'Chair', 'Secretary'].map((office, index) => ({ visitor: officers[index], office: `${office}, board` }));
  const delegates = { [BAKERY]: bea, [DAIRY]: dee, [MILL]: max, [FARM]: finn, [FORGE]: gus, [ORCHARD]: omar };
  const coops = Object.entries(delegates).map(([name, visitor]) => ({ name, visitor }));
  const money = { 'Account holder and account number': IBAN, 'Dues for each member': '120', 'First due on': `${inDays(0).slice(0, 8)}01` };
  await foundWithOfficers(valley, { name: FEDERATION, kind: /^\s*Federation/, money }, [...offices, ...coops]);
  await confirmOfficers([finn, gus]);
  await takeOver(BAKERY, bakers.slice(0, 2));
  await takeOver(DAIRY, milkers.slice(0, 2));
  await takeOverElsewhere(MILL, max, millers.slice(0, 2), FEDERATION);
  await finn.takesUp('Give your own name');
  await finn.types({ 'Your name': finn.name });
  await finn.follows(/^Save$/);
});

step('the spring assembly admits the weavers by a show of hands', async () => {
  await meetings.callMeeting(saul, FEDERATION, { ...SPRING, place: 'The mill', topics: ["Treasurer's report"], inRoom: true });
  await saul.sees('Votes are taken in the room');
  await saul.follows('Propose a motion', 'Invite a co-op through a delegate');
  await saul.person.fill({ 'coop-name': WEAVERS, 'delegate-name': wren.name, 'newcomer-email': wren.email });
  await saul.follows('Add to the agenda');
  await gather(SPRING, [FARM, ORCHARD]);
  await inspect(saul, 'federation-room');
  await room.recordResults(saul, {});
  await meetings.signMinutes(saul, cora, saul, 'The mill served tea.');
  await ben.follows(/^Home/);
  await meetings.openMeeting(ben, FEDERATION, SPRING.title);
  await ben.sees(`${BAKERY}, represented by ${bea.name}`, `${FARM}, represented by ${finn.name}`, `${MILL}, represented by Mia Wheeler`, 'The quorum is 4 of the 6 voting co-ops');

  await vote(await startConfirmation(SPRING), 'yes', [...majorities, finn]);
  await sendInvitation(wren);
  await wren.presses('Join with a passkey', 'You have joined');
});

step('the farm changes its delegate with two signatures', async () => {
  const before = signatures();
  await opensCoops(finn);
  await finn.follows('Hand over to a new delegate');
  const [address] = (await finn.person.text()).match(/http\S+as=delegate/) ?? [];
  await nora.opens(address);
  await nora.follows('Create a new passkey', 'Get a short code');
  await finn.types({ 'Name of the new delegate': nora.name, 'Short code': await nora.page.locator('#short-code').innerText() });
  await finn.follows(/^Review/);
  await finn.signs();
  await nora.waitsFor(`You are the delegate of ${FARM}`);
  const count = signatures() - before;
  assert.ok(count <= 2, `${count} signatures`);
  await opensCoops(tess);
  await tess.sees(`Delegate: ${nora.name}`);
});

step('the orchard folds, and leaves the quorum after one task', async () => {
  await saul.follows(FEDERATION, /^People$/);
  await saul.followsInContent(ORCHARD);
  await saul.presses('End the membership', 'Ask a second member to confirm');
  await saul.follows('Ask a second member to confirm');
  await tess.takesUp('Confirm changes to the list of members');
  await tess.follows(/^Confirm$/);
  await saul.takesUp(`Remove ${ORCHARD}, which has left`);
  await saul.follows(/^Review/);
  await saul.signs();
  await vote(`Remove ${ORCHARD}`, 'yes', majorities);
  await vote(`Remove ${ORCHARD}`, 'yes', [nora]);
  await bothSites.pass(30);
  await saul.signsIn();
  await opensCoops(saul);
  await saul.waitsFor(/Plum Orchard\s*Has left/);
});

step('the annual assembly elects three officers as the board', async () => {
  await bothSites.pass(ANNUAL.days - SPRING.days - 45);
  await Promise.all([...officers, ...majorities, gus, nora].map((member) => member.signsIn()));
  await meetings.callMeeting(saul, FEDERATION, { ...ANNUAL, place: 'The forge', topics: [], inRoom: true });
  for (const [role, candidates] of Object.entries({ chair: [FARM], secretary: [saul.name], treasurer: [], board: [FARM, saul.name] })) {
    await room.addElection(saul, role, candidates);
  }
  for (const role of ['treasurer', 'board']) {
    const fold = await room.openChange(saul, `Election: ${role}`, 'Nominate somebody else');
    await fold.getByLabel('Their name').fill(ben.name);
    await fold.getByLabel('Their email address').fill(ben.email);
    await room.submit(saul, fold, 'Add candidate');
  }
  await gather(ANNUAL, [FARM, FORGE, WEAVERS]);
  await room.recordResults(saul, {});
  await meetings.signMinutes(saul, cora, saul, 'Thanks to Tess and Cora.');
  await room.openResults(saul, FEDERATION, ANNUAL.title);
  await saul.sees(`Elected: ${FARM} (${nora.name})`, `${ben.name} is invited, and takes office after joining`);
  await inspect(saul, 'federation-results');
});

step('one joint proposal confirms the elections on the same day, with at most 12 signatures', async () => {
  const before = signatures();
  const title = await startConfirmation(ANNUAL);
  await dee.takesUp(title);
  await dee.sees("confirms 4 of the meeting's decisions");
  await inspect(dee, 'federation-confirmation');
  await vote(title, 'yes', [...majorities, nora]);
  await saul.waitsFor('This has taken effect');
  const count = signatures() - before;
  console.log(`From the proposal to its execution: ${count} signatures`);
  assert.ok(count <= 12, `${count} signatures`);
});

step('the new treasurer joins, and the board meets in a room', async () => {
  await sendInvitation(ben);
  await ben.presses(/^\s*Join/, 'You have joined');
  await confirmOfficers([gus, nora]);
  await saul.follows(FEDERATION, /^People$/, /^Roles$/);
  await saul.waitsFor(ben.name);
  await saul.follows(/^Meetings$/);
  await saul.presses('Schedule a meeting', 'Who meets?');
  const form = saul.page.locator('#form-meeting');
  await form.getByLabel('Title').fill('First board meeting');
  await form.getByLabel('When').fill(`${inDays(ANNUAL.days + 2)}T19:00`);
  await form.getByLabel(/^\s*board\s*$/i).check();
  await saul.follows('Schedule meeting');
  await meetings.waitForMeeting(bothSites, saul, ANNUAL.days + 2, 5);
  await meetings.openMeeting(saul, FEDERATION, 'First board meeting');
  await meetings.takeAttendance(saul, [saul, ben]);
  await saul.sees('The quorum is 2 of the 3 who hold the role');
  assert.deepEqual([...log.jargon], []);
});
