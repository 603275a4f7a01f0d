// Ninety days of a member of three groups, who opens the site only from mail on her phone. She leaves one group and lets her
// session expire, and the mail server fails for a day. The tests are one story.
//
// The site sends mail once a minute, so each step waits for as few rounds as it can.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { createAndInvite, founderLink, linkIn } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { setDues } from './lib/dues.mjs';
import { callMeeting } from './lib/meetings.mjs';
import { VOTE, confirmationOf } from './lib/person.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor } from './lib/visitor.mjs';

/** @typedef {{ name: string, founder: Visitor, path: string }} Club */

const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

const host = await hosted();
after(host.stop);
const rosa = await Visitor.new('Rosa Marin', host.site, [], PHONE);
/** @type {Club} */
let garden, choir, rowers;
let today = 0;
/** @type {string[]} The page of each proposal on which Rosa has had a vote. */
const proposals = [];

/** @param {number} day */
async function waitUntil(day) {
  await host.pass(day - today);
  today = day;
}

/**
 * @param {string} name
 * @param {string} founderName
 * @param {string} button The button that Rosa presses on her invitation.
 * @returns {Promise<Club>}
 */
async function foundWithRosa(name, founderName, button) {
  const founder = await Visitor.new(founderName, host.site);
  await createAndInvite(name, founder, [rosa], founderLink(host, name), 'Association');
  await rosa.opens(linkIn(await mail.mailTo(rosa.email, /invites you/, name), '/join/'));
  await rosa.presses(button, `You have joined ${name}`);
  return { name, founder, path: rosa.person.group };
}

/**
 * Returns the proposal's page.
 * @param {Club} club
 * @param {string} title
 */
async function propose({ founder, path }, title) {
  await founder.opens(`${path}/propose/statement`);
  await founder.types({ Title: title });
  await founder.follows(/^Review/);
  await founder.signs();
  return founder.person.control('View proposal').getAttribute('href');
}

/**
 * Waits for a mail to Rosa, opens its link on her phone, and returns the mail.
 * @param {string} subject A regular expression.
 * @param {string} [text]
 */
async function openMail(subject, text) {
  const letter = await mail.mailTo(rosa.email, new RegExp(subject), text);
  await rosa.opens(linkIn(letter, '/groups/'));
  assert.ok(await rosa.page.evaluate((width) => document.documentElement.scrollWidth <= width, PHONE.viewport.width), 'the page fits the phone');
  return letter;
}

/** @param {string} choice */
async function vote(choice) {
  await rosa.ticks(new RegExp(`^\\s*${choice}`, 'i'));
  await rosa.presses(VOTE, confirmationOf(choice));
}

const signIn = () => rosa.follows(/^Sign in$/, 'Sign in with a passkey');

step('three invitations lead to one account, although the second opens in a browser without her cookies', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  garden = await foundWithRosa('Hill Garden', 'Ben Okafor', 'Join with a passkey');
  await rosa.person.context.clearCookies();
  choir = await foundWithRosa('Town Choir', 'Cleo Park', 'I already have a passkey here');
  rowers = await foundWithRosa('River Rowers', 'Dan Weiss', 'Join');
  assert.equal(rosa.person.wallet.created, 1);
});

step('each group mails its vote, and the choir its dues', async () => {
  await setDues(choir.founder, choir.name, '60');
  proposals.push(await propose(garden, 'Plant pears'), await propose(choir, 'Sing in May'), await propose(rowers, 'Paint the boat'));
  await openMail('Hill Garden: vote on .*Plant pears');
  await vote('yes');
  await openMail('Town Choir: vote on .*Sing in May');
  await vote('abstain');
  await openMail('Town Choir: your membership account', '$60');
  await rosa.sees('You owe', '$60');
});

step('a vote is confirmed although the site crashes before its answer arrives', async () => {
  await openMail('River Rowers: vote on .*Paint the boat');
  let hasCrashed = false;
  await rosa.page.route('**/proposals/*', async (route) => {
    if (hasCrashed || !route.request().postData()?.includes('signature=')) return route.continue();
    hasCrashed = true;
    await route.fetch();
    await host.kill();
    await route.abort();
    await host.start();
  });
  await vote('no');
  await rosa.page.unrouteAll({ behavior: 'wait' });
  assert.ok(hasCrashed);
});

step('while the mail server fails for a day, the organiser sees that Rosa has had no notice', async () => {
  await waitUntil(20);
  mail.faults.refusesSender = true;
  const refusal = mail.nextRefusal();
  proposals.push(await propose(rowers, 'Enter the regatta'));
  await callMeeting(garden.founder, garden.name, { title: 'Spring meeting', days: 60, place: 'Mill Hall', topics: ['Water'] });
  await refusal;
  await waitUntil(21);
  await garden.founder.page.reload();
  await garden.founder.sees(/sent yet \(1\):\s*Rosa Marin/);

  mail.faults.refusesSender = false;
  // The site may have tried again just now, and then waits for up to two hours.
  await waitUntil(21.125);
  await openMail('River Rowers: vote on .*Enter the regatta');
  await vote('yes');
  const notice = await openMail('Hill Garden: .*Spring meeting');
  assert.match(notice.calendar, /BEGIN:VEVENT[^]*LOCATION:Mill Hall/);
  await garden.founder.waitsUntilGone('#unreached:has-text("Rosa Marin")');
});

step('she leaves the choir, and still hears of her debt there and of new dues elsewhere', async () => {
  await openMail('Town Choir: your membership account');
  await rosa.follows(/^People/);
  await rosa.followsInContent('Rosa Marin');
  await rosa.person.press(/^Leave/);
  await rosa.follows(/^Review/);
  await rosa.signs();
  await propose(choir, 'Find a new alto');
  await setDues(rowers.founder, rowers.name, '45');
  await Promise.all([choir, rowers].map(({ founder }) => founder.person.context.close()));

  await openMail('Town Choir: your membership account', 'You have left');
  await rosa.sees('$60');
  await openMail('River Rowers: your membership account', '$45');
  await rosa.sees('You owe', '$45');
});

step('after five weeks away she is asked to sign in, and a reminder brings her back in time', async () => {
  // Ben's visits are less than 30 days apart, so he never signs in again.
  await waitUntil(45);
  await garden.founder.follows(/^Home/);
  await waitUntil(56);
  proposals.push(await propose(garden, 'Build a shed'));
  await openMail('Hill Garden: vote on .*Build a shed');
  await rosa.sees('Sign in to continue');
  await rosa.follows(/^Home/);
  await rosa.sees('been signed out');
  assert.doesNotMatch(await rosa.person.text(), /caught up/);

  await waitUntil(62.5);
  await garden.founder.follows(/^Home/);
  await openMail('Hill Garden: last chance to vote on .*Build a shed');
  await signIn();
  await vote('yes');
});

step('she is signed out while she types, and her reason is kept but not her choice', async () => {
  await waitUntil(90);
  proposals.push(await propose(garden, 'Keep bees'));
  await openMail('Hill Garden: vote on .*Keep bees');
  await rosa.person.fill({ choice: 'no', reason: 'My son is allergic' });
  await rosa.person.context.clearCookies();
  await rosa.presses(VOTE, 'We have kept what you typed');
  await signIn();
  await rosa.sees('We have filled in');
  assert.equal(await rosa.page.locator('[name=choice]:checked').count(), 0);
  await vote('no');
  await rosa.sees('My son is allergic');
});

step('she has missed no vote, and got no mail twice', async () => {
  for (const path of proposals.filter((path) => !path.startsWith(choir.path))) {
    const page = await rosa.person.context.request.get(path);
    assert.match(await page.text(), /You voted/, path);
  }
  const letters = mail.received.filter(({ to }) => to === rosa.email);
  const subjects = letters.map(({ subject }) => subject);
  const all = subjects.join('\n');
  /** @param {RegExp} pattern */
  const count = (pattern) => subjects.filter((subject) => pattern.test(subject)).length;
  assert.equal(new Set(letters.map(({ id }) => id)).size, letters.length, all);
  assert.equal(new Set(letters.map(({ subject, text }) => subject + text)).size, letters.length, all);
  assert.equal(count(/: vote on/), proposals.length, all);
  assert.equal(count(/last chance/), 1, all);
  assert.equal(count(/Spring meeting/), 1, all);
  assert.equal(count(/your membership account/), 3, all);
  assert.doesNotMatch(all, /\$|\bdues\b|\bowe\b/i, 'no subject reveals a debt');
  assert.ok(letters.every(({ text }) => !text.includes('Find a new alto')), 'the choir has stopped writing');
});
