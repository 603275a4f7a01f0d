// Takes the manual's pictures. The arguments are a folder, and optionally the names of scenes. Run scripts/screenshots.
// Every picture shows members-only groups that keep books, as on a site with the default settings.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SHOP, SHOP_MEMBERS, moveIn, requestPayment } from './lib/board.mjs';
import { confirmEntry, createAndInvite, found, foundWithMoney, founderLink, linkIn, vote } from './lib/clubs.mjs';
import { linkFor, mail, setUp } from './lib/cooperative.mjs';
import { duesReference, importStatement, setDues } from './lib/dues.mjs';
import { BAKERY, foundFederation, opensCoops, takeOver } from './lib/federation.mjs';
import { createComplete } from './lib/founding.mjs';
import { callMeeting, openMeeting, proposeMotion, waitForMeeting } from './lib/meetings.mjs';
import { VOTE, browser } from './lib/person.mjs';
import { demo, hosted } from './lib/site.mjs';
import { setUpKey } from './lib/tellers.mjs';
import { Visitor } from './lib/visitor.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {Awaited<ReturnType<typeof hosted>>} Host */
/** @typedef {{ name: string, members: Visitor[] }} Club */

const LAPTOP = { width: 1180, height: 790 };
const PHONE = { width: 390, height: 844 };
/** Pixels that a picture shows below its last element. */
const MARGIN = 16;

const COOP = 'Riverside Food Co-op';
const MEETING = 'Annual general meeting';
const ELECTION = 'Election: board';
/** Days from the co-op's founding. A sign-in lasts 30. */
const MEETING_DAY = 24;

const [folder, ...chosenScenes] = process.argv.slice(2);

/**
 * Saves what the window shows, reduced to 256 colours.
 * @param {Page} page
 * @param {string} name
 * @param {{ width: number, height: number }} [viewport]
 */
async function save(page, name, viewport = LAPTOP) {
  await page.setViewportSize(viewport);
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.fonts.ready.then(() => scrollTo(0, 0)));
  const path = join(folder, `${name}.png`);
  writeFileSync(path, execFileSync('pngquant', ['--nofs', '--strip', '-'], { input: await page.screenshot() }));
  await page.setViewportSize(LAPTOP);
  console.log(path);
}

/**
 * Saves the page from its top to the end of an element.
 * @param {Page} page
 * @param {string} name
 * @param {string} selector
 */
async function saveDownTo(page, name, selector) {
  await page.setViewportSize(LAPTOP);
  const bottom = await page.locator(selector).first().evaluate((element) => element.getBoundingClientRect().bottom + scrollY);
  await save(page, name, { ...LAPTOP, height: Math.ceil(bottom) + MARGIN });
}

/**
 * @param {Page | import('playwright-core').Locator} scope
 * @param {string | RegExp} name
 */
async function follow(scope, name) {
  const link = scope.getByRole('link', { name }).first();
  await Promise.all([link.page().waitForEvent('load'), link.click()]);
}

/**
 * Plays a scene on a new site. The scenes share a mail server, so their people need different first names.
 * @param {string[]} names
 * @param {(host: Host, people: Visitor[]) => Promise<void>} play
 */
async function onNewSite(names, play) {
  const host = await hosted();
  const administrator = await setUp(host);
  await administrator.context.close();
  const people = await Promise.all(names.map((name) => Visitor.new(name, host.site)));
  await play(host, people);
  await Promise.all(people.map(({ person }) => person.context.close()));
  await host.stop();
}

/** The demo has groups with more members than a script could sign in. */
async function visitDemo() {
  const baseURL = await demo('joint-venture');
  const page = await browser.newPage({ baseURL, viewport: LAPTOP, locale: 'en', timezoneId: 'Europe/London', reducedMotion: 'reduce' });
  await page.goto('/');
  await page.getByRole('button', { name: 'Try the demo' }).click();
  await page.getByRole('heading', { name: 'Hello,' }).waitFor();
  // The guide describes a real site, which has no demo tasks.
  await page.locator('.tour').evaluate((tour) => tour.remove());
  await save(page, 'home');
  await follow(page, 'Buy a shared electric van');
  await saveDownTo(page, 'joint-decision', 'main .joint-result');
  await save(page, 'vote-on-a-phone', PHONE);
  await page.goto('/');
  await follow(page, 'Review the payment');
  await page.locator('.tour').evaluate((tour) => tour.remove());
  await saveDownTo(page, 'review', 'main .rest > section');
  await follow(page.getByRole('banner'), /Food Co-op/);
  await follow(page, /^About$/);
  await follow(page, 'Read the rules');
  await saveDownTo(page, 'change-a-rule', 'main :text-is("Add a rule")');
  await page.close();
}

/**
 * @param {Host} host
 * @param {Visitor[]} members
 */
async function foundCooperative(host, [founder, ...others]) {
  const latecomer = { name: 'Lena Fox', email: 'lena@example.org' };
  await createAndInvite(COOP, founder, [latecomer, ...others], founderLink(host, COOP), 'Consumer cooperative');
  await Promise.all(others.map(async (member) => member.joins(await linkFor(member))));
  await founder.follows('Continue');
  await founder.waitsFor(`${others.length} of ${others.length + 1}`, '#invitees');
  // The scene runs on localhost, but the guide describes a site with a public address, which has no such warning.
  const localWarnings = founder.page.locator('.warning', { hasText: 'open only on the computer' });
  await localWarnings.evaluateAll((warnings) => warnings.forEach((warning) => warning.remove()));
  await saveDownTo(founder.page, 'invitations', '#invitees');
}

/** @param {Visitor[]} members */
async function keepBooks([treasurer, ...others]) {
  await setDues(treasurer, COOP, '30');
  const dues = others.slice(0, 2).map(({ name }) => ({ text: `Dues ${name}`, amount: '30.00' }));
  await importStatement(treasurer, COOP, [...dues, { text: 'Valley Trust grant', amount: '500.00' }, { text: 'Account fee', amount: '-4.50' }]);
  await saveDownTo(treasurer.page, 'statement', '#unexplained');
}

/**
 * @param {Host} host
 * @param {Visitor[]} tellers
 */
async function appointTellers(host, tellers) {
  const [proposer] = tellers;
  await proposer.follows(COOP, /^About$/, /^Elections$/, 'Appoint tellers');
  for (const teller of tellers) await proposer.ticks(teller.name);
  await proposer.follows('Review and sign');
  await proposer.signs();
  await vote('Appoint tellers', 'yes', tellers);
  await host.pass(7.5);
  await setUpKey(tellers);
}

/**
 * @param {Host} host
 * @param {Visitor[]} members
 */
async function holdMeeting(host, [secretary, ...candidates]) {
  await callMeeting(secretary, COOP, { title: MEETING, days: MEETING_DAY, place: 'Village hall', topics: ["Treasurer's report"] });
  await proposeMotion(secretary, ['Ask for a decision'], { Title: 'Raise the dues to $45' });
  await openMeeting(secretary, COOP, MEETING);
  await proposeMotion(secretary, ['Call an election', /^\s*board\s*$/i]);
  await openMeeting(secretary, COOP, MEETING);
  await secretary.waitsFor(ELECTION);
  await saveDownTo(secretary.page, 'meeting', 'main .wide > section');

  const statements = ['Longer opening hours.', 'More produce from local farms.', 'A delivery round for older members.', 'Less packaging.'];
  for (const [place, candidate] of candidates.entries()) {
    await openMeeting(candidate, COOP, MEETING);
    await candidate.followsInContent(ELECTION);
    await candidate.page.locator('.candidacy summary').first().click();
    await candidate.page.locator('.candidacy textarea').first().fill(statements[place]);
    await candidate.follows('Stand for election');
    await candidate.signs();
  }
  await waitForMeeting(host, secretary, MEETING_DAY, 5);
  await secretary.takesUp(ELECTION);
  for (const { name } of candidates.slice(0, 2)) await secretary.ticks(name);
  await saveDownTo(secretary.page, 'ballot', '#marks');
}

/**
 * @param {Host} host
 * @param {Visitor[]} members
 */
async function runCooperative(host, members) {
  await foundCooperative(host, members);
  await keepBooks(members);
  await appointTellers(host, members.slice(0, 3));
  await holdMeeting(host, members);
}

/**
 * @param {string} venture
 * @param {Club} inviter
 * @param {Club} partner
 * @param {object} [options]
 * @param {Record<string, string>} [options.terms] Further fields of the invitation, by label.
 * @param {(link: string) => Promise<void>} [options.atInvitation] Runs before the partner answers.
 */
async function formVenture(venture, inviter, partner, { terms, atInvitation } = {}) {
  const [sender] = inviter.members;
  const [recipient] = partner.members;
  await sender.follows(inviter.name, /^About$/, 'Start a joint venture');
  await sender.types({ 'Name of the venture': venture, 'Name of partner 1': partner.name, 'Email their link': recipient.email, ...terms });
  await sender.follows('Send invitation');
  const invitation = linkIn(await mail.mailTo(recipient.email, /to work together/), '/partner/');
  await atInvitation?.(invitation);
  await recipient.opens(invitation);
  await recipient.follows(`Ask ${partner.name} to vote`);
  await recipient.signs();
  await sender.takesUp('Ask your group to vote');
  await sender.follows(`Ask ${inviter.name} to vote`);
  await sender.signs();
  await vote(`Join ${venture}`, 'yes', [...inviter.members, ...partner.members]);
  await sender.follows(/^Home/);
  await sender.waitsFor('Your joint venture has started');
}

/**
 * @param {Host} host
 * @param {Visitor[]} people
 */
async function payInShares(host, [hana, ivo, sofia, kim]) {
  const hikers = { name: 'Hikers', members: [hana, ivo] };
  const swimmers = { name: 'Swimmers', members: [sofia, kim] };
  await Promise.all([hikers, swimmers].map(({ name, members }) => foundWithMoney(name, members, founderLink(host, name))));
  await formVenture('Summer Fair', hikers, swimmers, { terms: { 'We put in': '400', 'They put in': '200' }, atInvitation: openAsStranger });
  await hana.takesUp("Pay in your group's share");
  await hana.follows('Record our share');
  await hana.signs();
  await confirmEntry(sofia);
  await sofia.takesUp("Pay in your group's share");
  await sofia.follows('Mark as paid');
  await sofia.signs();
  await hana.takesUp('Confirm an entry in the books');
  await save(hana.page, 'venture-books');
}

/**
 * @param {Host} host
 * @param {Visitor[]} people
 */
async function bookVan(host, [ada, joe]) {
  const [owner, borrower, venture, van] = ['Outdoor Enthusiasts', 'Swim Buddies', 'Lakeside Partners', 'Club van'];
  await Promise.all([found(owner, [ada], founderLink(host, owner)), found(borrower, [joe], founderLink(host, borrower))]);
  await formVenture(venture, { name: owner, members: [ada] }, { name: borrower, members: [joe] });

  await ada.follows(venture, /^About$/, 'Share resources', `Ask ${owner} to vote`);
  await ada.signs();
  await vote('Start sharing resources', 'yes', [ada]);
  await joe.takesUp('Ask your group to share resources');
  await joe.follows(`Ask ${borrower} to vote`);
  await joe.signs();
  await vote('Start sharing resources', 'yes', [joe]);

  await ada.waitsFor('Shared resources', 'nav.side');
  await ada.follows('Shared resources');
  await ada.waitsFor('Offer a resource', 'body');
  await ada.follows('Offer a resource');
  await ada.types({ Name: van, Price: '12.50' });
  await ada.follows('Save resource');
  await joe.waitsFor('Shared resources', 'nav.side');
  await joe.follows('Shared resources');
  await joe.waitsFor(van);
  await joe.follows(van);
  await follow(joe.page.locator('.week'), /, 10(:00)? am$/);
  await joe.follows('2 hours');
  await save(joe.page, 'booking');
}

/**
 * @param {Host} host
 * @param {Visitor[]} members
 */
async function runCircle(host, members) {
  const [ann, ben, ...others] = members;
  const title = 'Replace the walk-in cooler';
  await found(COOP, members, founderLink(host, COOP), 'Sociocratic circle');
  await save(ben.page, 'lost-device');

  await ann.follows(COOP, /^New$/, /^Decision /);
  await ann.types({ Title: title, Description: 'The shop would close for one Saturday.' });
  await ann.follows('Review and sign');
  await ann.signs();
  const eva = others.at(-1);
  await eva.follows(/^Home/);
  await eva.waitsFor(title, '#needs');
  await save(eva.page, 'consent-to-do', { ...LAPTOP, height: 420 });
  for (const member of [ann, ...others]) {
    await member.takesUp(title);
    await member.ticks(/^\s*consent/i);
    await member.presses(VOTE, 'You consented');
  }
  await ben.takesUp(title);
  await ben.ticks(/^\s*object/i);
  await ben.page.getByText('Add a reason').click();
  await ben.types({ Reason: 'We make half of our sales on Saturdays.' });
  await save(ben.page, 'objecting');
  await ben.presses(VOTE, 'You objected');
  await ann.takesUp('Your proposal is blocked');
  await save(ann.page, 'resolving');

  await setDues(ann, COOP, '30');
  await duesReference(ben);
  await save(ben.page, 'dues');
}

/** @param {string} invitation */
async function openAsStranger(invitation) {
  const stranger = await browser.newPage({ locale: 'en' });
  await stranger.goto(invitation);
  await stranger.getByText('Our group is on another site').click();
  await saveDownTo(stranger, 'other-site', 'main details');
  await stranger.close();
}

/**
 * @param {Host} host
 * @param {Visitor[]} people
 */
async function runFederation(host, [tess, dana, milo, finn]) {
  await found(BAKERY, [dana], founderLink(host, BAKERY));
  await foundFederation(host, tess, [dana, milo, finn]);
  await takeOver(BAKERY, [dana]);
  await opensCoops(finn);
  await saveDownTo(finn.page, 'federation', 'main .card.focus');
}

/**
 * @param {Host} host
 * @param {Visitor[]} people
 */
async function bringCooperative(host, [founder]) {
  const year = new Date().getFullYear();
  const list = [
    'Name;Email;Office;Term ends;Joined;Share;Owes',
    `Maya Okafor;maya@example.org;Secretary, board;May ${year + 1};2015-03-14;100;`,
    `Luis Ortega;luis@example.org;Chair, board;May ${year + 2};2011-09-02;100;`,
    `Tom Becker;tom@example.org;Treasurer, board;May ${year + 1};2019-06-20;100;`,
    'Priya Shah;priya@example.org;;;2021-04-05;100;60',
  ].join('\n');
  const atOfficers = () => saveDownTo(founder.page, 'founding', '#first-officer-2-until');
  await createComplete(founder, { name: COOP, link: founderLink(host, COOP), list, kind: 'Consumer cooperative', atOfficers });
}

/**
 * @param {Host} host
 * @param {Visitor[]} members
 */
async function runBoard(host, members) {
  const [irene, luis, , priya] = members;
  await moveIn(host, members);
  await requestPayment(priya, 'Repair the front door', '180');
  await priya.signs();
  await vote('Repair the front door', 'yes', [irene, luis]);
  await priya.follows(SHOP, /^People$/, 'Board and officers');
  await priya.waitsFor(', until');
  await saveDownTo(priya.page, 'board', 'main .split');
}

const scenes = {
  board: () => onNewSite(SHOP_MEMBERS, runBoard),
  federation: () => onNewSite(['Tess Arden', 'Dana Rye', 'Milo Stone', 'Finn Dale'], runFederation),
  circle: () => onNewSite(['Ann Reed', 'Ben Cho', 'Cleo Park', 'Dan Moss', 'Eva Stone'], runCircle),
  cooperative: () => onNewSite(['Maya Okafor', 'Nils Berg', 'Olga Petrov', 'Pablo Ruiz', 'Rosa Lind'], runCooperative),
  sharing: () => onNewSite(['Ada Quinn', 'Joe Marsh'], bookVan),
  venture: () => onNewSite(['Hana Novak', 'Ivo Lund', 'Sofia Marsh', 'Kim Tanaka'], payInShares),
  // It has the same founder as the cooperative, whose mail it must not precede.
  founding: () => onNewSite(['Maya Okafor'], bringCooperative),
  // The demo keeps running until this process exits, so it comes last.
  demo: visitDemo,
};

try {
  const unknown = chosenScenes.find((name) => !Object.hasOwn(scenes, name));
  if (unknown) throw new Error(`there is no scene "${unknown}". Choose from ${Object.keys(scenes).join(', ')}`);
  for (const [name, play] of Object.entries(scenes)) {
    if (chosenScenes.length === 0 || chosenScenes.includes(name)) await play();
  }
} catch (error) {
  console.error(error);
  process.exitCode = 1;
}
await browser.close();
process.exit();
