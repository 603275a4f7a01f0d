// A year in a private food co-op on `folkmoot serve`: its dues, its discussions and its annual meeting. Everybody uses only what
// they see, and Rosa has a voting card in place of a passkey. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { check } from './lib/audit.mjs';
import { CardHolder } from './lib/card.mjs';
import { found, founderLink, vote } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { confirmIncome, duesReference, importStatement, recordIncome, setDues } from './lib/dues.mjs';
import * as meetings from './lib/meetings.mjs';
import { folkmoot, home, hosted, inDays } from './lib/site.mjs';
import { countBallots, setUpKey } from './lib/tellers.mjs';
import { Visitor, log } from './lib/visitor.mjs';

const COOP = 'Riverside Food Co-op';
const MEETING = 'Annual general meeting';
const THREAD = 'Do the dues cover the rent?';
const MOTION = 'Raise the dues to $45';
const AMENDED = 'Raise the dues to $40';
/** The titles that the forms wrote. */
const ruleChanges = [];
const ELECTION = 'Election: board';
/** Days from the co-op's founding. */
const [AUTUMN, FIRST_DATE, FINAL_DATE] = [300, 350, 357];

const host = await hosted();
after(host.stop);
const withPasskeys = await Promise.all(['Maya Okafor', 'Nils Berg', 'Olga Petrov', 'Pablo Ruiz', 'Quinn Hale'].map((name) => Visitor.new(name, host.site)));
const [maya, nils, olga, pablo, quinn] = withPasskeys;
const rosa = await CardHolder.new('Rosa Lind', host.site);
const everybody = [...withPasskeys, rosa];
const tellers = [maya, nils, olga];
let tellersCodes;

const signIn = (members) => Promise.all(members.map((member) => member.signsIn()));
const openMeeting = (member) => meetings.openMeeting(member, COOP, MEETING);

/** Takes screenshots of the member's page, and checks that it is accessible. */
async function inspect({ page }, name) {
  await check(page, name, 'en');
  await page.reload();
}

async function openThread(member) {
  await member.follows(COOP, 'All discussions');
  await member.followsInContent(THREAD);
}

step('six members found a co-op, and one of them prints a voting card', async () => {
  await (await setUp(host)).context.close();
  await found(COOP, everybody, founderLink(host, COOP), 'Consumer cooperative');
});

step('the dues arrive in two overlapping statements, and each payment counts once', async () => {
  await setDues(maya, COOP, '30');
  const references = await Promise.all(everybody.map(duesReference));
  const rows = references.map((reference) => ({ text: `Dues ${reference}`, amount: '30.00' }));
  const day = await importStatement(maya, COOP, rows.slice(0, 3));
  await confirmIncome(maya);
  await recordIncome(maya, nils);
  await maya.follows(COOP, /^Money$/);
  await maya.waitsFor('$90');

  await host.pass(1);
  const repeated = rows.slice(0, 3).map((row) => ({ ...row, day }));
  await importStatement(maya, COOP, [...repeated, ...rows.slice(3, 5)]);
  await confirmIncome(maya);
  await recordIncome(maya, nils);
  await maya.follows(COOP, /^Money$/);
  await maya.waitsFor('$150');
  await Promise.all([quinn.follows(/^Home/), rosa.signsIn()]);
  await rosa.sees('Pay your dues');
  assert.doesNotMatch(await quinn.person.text(), /Pay your dues/);
});

step('the members appoint tellers, who set up the key for secret ballots', async () => {
  await maya.follows(COOP, /^About$/, /^Elections$/, 'Appoint tellers');
  for (const teller of tellers) await maya.ticks(teller.name);
  await maya.follows('Review and sign');
  await maya.signs();
  await vote('Appoint tellers', 'yes', [maya, nils, olga]);
  await host.pass(7.5);
  tellersCodes = await setUpKey(tellers);
});

step('in the autumn, they discuss the dues, share the accounts and find a date', async () => {
  await host.pass(AUTUMN - 8.5);
  await signIn(everybody);
  await olga.follows(COOP, /^New$/, /^Discussion /);
  await olga.types({ Title: THREAD, Message: 'The rent went up in June. I think that we need **$45** a year.' });
  await olga.follows('Start discussion');
  await openThread(rosa);
  await rosa.types({ 'Add a comment': 'That is a lot for some of us.' });
  await rosa.follows(/^Post$/);
  await olga.follows(/^Home/);
  await olga.sees('That is a lot for some of us.');

  await maya.follows(COOP, /^About$/, /^Documents$/);
  await maya.page.getByLabel('File').setInputFiles({ name: 'Accounts.txt', mimeType: 'text/plain', buffer: Buffer.from('Dues: $150') });
  await maya.follows('Upload');
  await maya.sees('Accounts.txt', 'Propose to adopt');
  await inspect(maya, 'documents');
  await maya.follows(/^New$/, /^Discussion /, /^Announcement$/);
  await maya.types({ Title: 'The accounts are ready', Message: 'Please read them before the annual meeting.' });
  await inspect(maya, 'announcement');
  await maya.follows('Send announcement');

  await maya.follows(/^New$/, /^Poll /, 'Find a date');
  await maya.types({ 'What is the date for?': 'When shall we meet?', 'First date': `${inDays(FIRST_DATE)}T19:00`, 'Second date': `${inDays(FINAL_DATE)}T19:00` });
  await maya.follows('Start poll');
  await rosa.signsIn();
  for (const [member, dates] of [[nils, [0, 1]], [rosa, [0]]]) {
    await member.takesUp('When shall we meet?');
    for (const date of dates) await member.page.getByRole('checkbox').nth(date).check();
    await member.follows('Submit answer');
  }
  await rosa.sees(/Nils Berg.*Rosa Lind.*Nils Berg/s);
  await inspect(rosa, 'date-poll');
});

step('the meeting is called, and its notice is mailed', async () => {
  await meetings.callMeeting(maya, COOP, { title: MEETING, days: FIRST_DATE, place: 'Village hall', topics: ["Treasurer's report"] });
  await host.pass(7.1);
  await mail.mailTo(rosa.email, /The accounts are ready/, 'Please read them before the annual meeting.');
  await mail.mailTo(rosa.email, /Notice of meeting/, 'Village hall');
  await host.pass(14.1);
});

step('the thread becomes a motion, which gets an amendment, and two rule changes and an election join the agenda', async () => {
  await openMeeting(maya);
  await maya.waitsFor('closes with it');
  await openThread(olga);
  await olga.follows('Turn into a proposal');
  assert.match(await olga.page.getByLabel('Description').inputValue(), /The rent went up/);
  await olga.types({ Title: MOTION, Description: 'From January, the dues are $45 a year.' });
  await olga.selects('Vote at a meeting', { index: 1 });
  await olga.follows('Review and sign');
  await olga.signs();
  await openThread(olga);
  await olga.waitsFor(MOTION);
  await inspect(olga, 'thread');
  await olga.follows(/^Activity$/, 'All discussions');
  await inspect(olga, 'discussion');

  await rosa.signsIn();
  await openMeeting(rosa);
  await meetings.suggestAmendment(rosa, MOTION, { Title: AMENDED, Description: 'From January, the dues are $40 a year.' });

  ruleChanges.push(await meetings.proposeRuleChange(maya, 'Everything else', { Quorum: '40' }));
  await openMeeting(maya);
  ruleChanges.push(await meetings.proposeRuleChange(maya, 'Rule changes', { 'Days to vote': '21' }));
  await openMeeting(maya);
  await meetings.proposeMotion(maya, ['Call an election', /^\s*board\s*$/i]);
  for (const candidate of [rosa, olga, pablo, quinn]) {
    if (candidate === rosa) await rosa.signsIn();
    await openMeeting(candidate);
    await candidate.followsInContent(ELECTION);
    await candidate.page.locator('.candidacy summary').first().click();
    await candidate.page.getByRole('button', { name: 'Stand for election' }).click();
    await candidate.page.waitForURL(/\/sign\//);
    await candidate.signs();
  }
});

step('the meeting is moved, and nothing is decided on its first date', async () => {
  await openMeeting(maya);
  await meetings.moveMeeting(maya, FINAL_DATE);
  await meetings.waitForMeeting(host, maya, FIRST_DATE, 45);
  await signIn(withPasskeys);
  await openMeeting(nils);
  await nils.followsInContent(ruleChanges[0]);
  assert.equal(await nils.page.locator('#form-vote').count(), 0);
  await mail.mailTo(rosa.email, /./, 'Moved from');
});

step('at the meeting, the amendment, the amended motion and both rule changes pass, with one vote by card', async () => {
  await meetings.waitForMeeting(host, maya, FINAL_DATE, 2);
  await rosa.changesDevice();
  await rosa.signsIn();
  await openMeeting(maya);
  await meetings.takeAttendance(maya, everybody);
  await vote(AMENDED, 'yes', [rosa, nils, pablo, quinn]);
  for (const title of ruleChanges) await vote(title, 'yes', [maya, nils, olga]);

  await meetings.waitForMeeting(host, maya, FINAL_DATE, 35);
  await rosa.signsIn();
  await vote(AMENDED, 'no', [olga]);
  await vote(AMENDED, 'yes', [rosa, maya, nils]);
});

step('the board is elected in secret', async () => {
  const ballots = [[rosa, [olga, rosa]], [maya, [olga, pablo, rosa]], [nils, [olga, pablo, rosa]], [olga, [olga, rosa]], [pablo, [pablo, rosa]], [quinn, [pablo, quinn]]];
  let trackingCode;
  await rosa.signsIn();
  for (const [voter, candidates] of ballots) {
    await voter.takesUp(ELECTION);
    for (const { name } of candidates) await voter.ticks(name);
    await voter.page.getByRole('button', { name: 'Cast my secret ballot' }).click();
    if (voter === rosa) {
      [, trackingCode] = (await rosa.prompt.innerText()).match(/tracking code: (.+)/);
      await rosa.typesCode();
    }
    await voter.sees('Your ballot is in the box');
  }
  assert.equal(await rosa.page.evaluate(() => localStorage.length), 0);

  await meetings.waitForMeeting(host, maya, FINAL_DATE, 125);
  await countBallots([maya, nils], tellersCodes);
  await rosa.signsIn();
  await openMeeting(rosa);
  await rosa.followsInContent(ELECTION);
  await rosa.waitsFor('took office');
  await rosa.sees(/Rosa Lind\s+Elected\s+5 votes/, /Olga Petrov\s+Elected\s+4 votes/, /Pablo Ruiz\s+Elected\s+4 votes/, /Quinn Hale\s+1 vote/);
  await rosa.follows('Check my ballot');
  await rosa.types({ 'Your tracking code': trackingCode });
  await rosa.presses('Check now', 'The result matches');
});

step('the minutes have each result, and are signed with a card and a passkey', async () => {
  await openMeeting(maya);
  await meetings.signMinutes(maya, rosa, maya, 'Tea was served.');
  await inspect(maya, 'annual-minutes');
  const [download] = await Promise.all([maya.page.waitForEvent('download'), maya.page.locator('main a[href$="?format=json"]').click()]);
  await download.saveAs(`${home}/minutes.json`);
  const verified = folkmoot('verify', 'minutes.json');
  assert.match(verified, /Signed as chair by member 6/);
  const expected = [/Present \(6\)/, /the dues are \$40 a year.*?Status: done/s, /suggested by Rosa Lind/, /40%.*?Status: done/s, /21 days.*?Status: done/s, /Elected: .*Rosa Lind/, /Tea was served/];
  for (const part of expected) assert.match(verified, part);

  await nils.follows(COOP, /^About$/, 'Read the rules');
  await nils.sees('40% (', '21 days');
  assert.deepEqual([...log.jargon], []);
});
