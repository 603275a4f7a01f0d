// A private food cooperative elects its chair by secret ballot on `folkmoot serve`, with passkeys. The tests are one story.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { audit, auditSent, check } from './lib/audit.mjs';
import { mailServer } from './lib/mail.mjs';
import { Person, browser } from './lib/person.mjs';
import { finishSetup } from './lib/setup.mjs';
import { PHONE, onScreen } from './lib/screen.mjs';
import { folkmoot, home, hosted, inDays } from './lib/site.mjs';
import { passkey } from './lib/wallets.mjs';
import { unfold } from './lib/meetings.mjs';

const NAMES = ['Luis Ortega', 'Ana Silva', 'Ben Cho', 'Priya Nair', 'Tom Becker'];
const STATEMENT = 'Runs the produce section. Wants longer opening hours.';
const emailOf = (name) => `${name.split(' ')[0].toLowerCase()}@example.org`;

const mail = await mailServer();
after(mail.close);
const host = await hosted();
const { site } = host;

/** Every request of every member, and each teller's printed code. */
const [requests, codes] = [[], new Map()];
/** Maya is the secretary. Luis, Ana and Ben are the tellers, and Priya and Tom stand. */
let maya, luis, ana, ben, priya, tom;
let group, election, motion, meeting;

let hasFailed = false;
function step(name, body) {
  test(name, async (t) => {
    if (hasFailed) return t.skip('an earlier step failed');
    hasFailed = true;
    await body(t);
    hasFailed = false;
  });
}

async function newPerson(name, device) {
  const person = await Person.new(passkey(name), site, device);
  person.page.on('request', (request) => requests.push({ url: request.url(), body: request.postData() ?? '' }));
  return person;
}

const tick = (person, name) => person.clicks(person.page.locator('main label').filter({ hasText: name }).first());
const button = (person, name) => person.page.getByRole('button', { name });

/** Returns the taps and the passkey prompts that a task takes. */
async function cost(person, task) {
  const [steps, prompts] = [person.steps, person.wallet.prompts];
  await task();
  return { taps: person.steps - steps, prompts: person.wallet.prompts - prompts };
}

async function typeCode(teller, code, label) {
  await teller.clicks(teller.page.locator('#teller-code'));
  await teller.page.keyboard.press('ControlOrMeta+A');
  await teller.page.keyboard.insertText(code);
  await teller.clicks(button(teller, label));
}

/** A sign-in lasts 30 days. */
async function signInAgain(...members) {
  for (const member of members) {
    await member.open('/wallet');
    await member.press('Sign in with a passkey');
  }
}

async function vote(voter, choice) {
  await tick(voter, choice);
  await onScreen(button(voter, 'Cast my secret ballot'));
  await voter.clicks(button(voter, 'Cast my secret ballot'));
  await voter.sees('Your ballot is in the box');
}

step('a new co-op has bylaws, and is led to appoint tellers', async () => {
  maya = await newPerson('Maya Okafor');
  await maya.open(host.setupLink);
  await maya.fill({ 'public-url': site, 'mail-server': mail.url, 'mail-from': 'vote@example.coop' });
  await maya.press('Save', 'Continue to step 2', 'Sign in', 'Create a passkey');
  await finishSetup(maya);
  const members = ['Name\tEmail', ...NAMES.map((name) => `${name}\t${emailOf(name)}`)].join('\n');
  for (const answers of [{ name: 'Riverside Food Co-op', preset: 'Consumer cooperative', currency: 'EUR', 'election-ballots': 'By secret ballot' }, { 'own-name': 'Maya Okafor', members }, {}]) {
    await maya.fill(answers);
    await maya.press('Continue');
  }
  await maya.press('Create group');
  group = maya.group;
  await maya.press('Email 5 invitations', 'Sign with my passkey');
  const joined = [];
  for (const name of NAMES) {
    const member = await newPerson(name, PHONE);
    await member.open((await mail.mailTo(emailOf(name), /invites you/)).text.match(/http\S+\/join\/\S+/)[0]);
    await member.taps(member.control('Join with a passkey'));
    await member.sees('You have joined');
    joined.push(member);
  }
  [luis, ana, ben, priya, tom] = joined;

  await maya.open(`${group}/about`);
  await maya.press(/^Elections$/);
  await maya.sees('Before you can call an election');
  await audit(maya, { 'elections-setup': maya.path, 'tellers-form': `${group}/propose/tellers`, 'bylaws-form': `${group}/propose/bylaws` });
  await maya.press('Appoint tellers');
  for (const name of NAMES.slice(0, 3)) await tick(maya, name);
  const appointment = await maya.proposes();
  await maya.open(`${group}/propose/bylaws`);
  await maya.clicks(maya.page.getByText('More options'));
  await maya.clicks(maya.page.locator('[name=secret-for-statement]'));
  await maya.clicks(maya.page.locator('[name=notice-for-statement]'));
  await maya.press('Keep this change');
  const bylaws = await maya.proposes();
  await maya.sees('Voting opens');
  for (const [path, days] of [[appointment, 8], [bylaws, 16]]) {
    for (const voter of [maya, priya]) {
      await voter.finds(path, 'form-vote');
      await voter.votes('yes');
    }
    await host.pass(days);
  }
  await maya.finds(`${group}/charter`, 'secret for elections and general decisions');
});

step('three tellers print their codes and set up the key', async () => {
  await mail.mailTo(emailOf(NAMES[0]), /./, `${group}/tellers`);
  const fingerprints = new Set();
  for (const number of [1, 2, 3]) {
    for (const teller of [luis, ana, ben]) {
      await teller.finds('/', `(${number}/3)`);
      await teller.press('Take your next step');
      if (number === 1) {
        if (teller === ben) await auditSent(ben, 'teller-code');
        codes.set(teller, await teller.page.locator('#new-teller-code:not(:empty)').innerText());
        await teller.clicks(button(teller, 'I have it on paper'));
        assert.ok(!(await teller.text()).includes(codes.get(teller)));
        await typeCode(teller, codes.get(teller).slice(1), 'Finish step');
        await teller.sees('typing mistake');
      }
      if (number === 2 && teller === luis) await audit(luis, { 'teller-key': luis.path });
      await typeCode(teller, codes.get(teller), 'Finish step');
      if (number < 3) {
        await button(teller, 'I have checked').waitFor();
        if (number === 1 && teller === ben) {
          assert.deepEqual(await ben.page.locator('#teller-members li').allInnerTexts(), ['Maya Okafor', ...NAMES].map((name, index) => `${index + 1}. ${name}`));
          await check(ben.page, 'teller-members', 'en');
        }
        if (number === 2) fingerprints.add((await teller.text()).match(/this fingerprint: (.+)/)[1]);
        await teller.clicks(button(teller, 'I have checked'));
      }
      await teller.page.waitForURL(/receipt=/);
    }
  }
  assert.equal(fingerprints.size, 1);
  await ben.sees('The key is ready', ...fingerprints);
});

step('the secretary calls an election, one member stands and another accepts a nomination', async () => {
  await maya.open(`${group}/elections`);
  await maya.press('Call an election');
  const form = maya.path;
  election = await maya.proposes();
  await maya.fill({ nominee: 'Tom Becker' });
  await maya.press('Send nomination');
  await maya.signs();
  await priya.open(election);
  await priya.fill({ 'candidate-statement': STATEMENT });
  await priya.press('Stand for election');
  await priya.signs();
  await tom.open('/');
  await tom.press('You have been asked to stand');
  await tom.sees(STATEMENT);
  await audit(tom, { 'election-form': form, 'election-notice': election });
  await tom.press('Accept and stand');
  await tom.signs();

  await maya.open(`${group}/propose/statement`);
  motion = await maya.proposes({ title: 'Open on Sundays' });
  await maya.open(`${group}/meetings`);
  await maya.fill({ title: 'Annual meeting', when: `${inDays(35)}T19:00` });
  await maya.press('Schedule meeting', 'Annual meeting');
  await unfold(maya, 'Edit the agenda');
  for (const item of ['Election: chair', 'Open on Sundays']) await tick(maya, item);
  await maya.press('Save agenda');
  meeting = maya.path;
  await host.pass(8);
  await signInAgain(maya, luis, ana, ben, priya, tom);
});

step('a secret vote takes a choice, a button and one passkey prompt, and no request has the choice', async () => {
  await tom.finds(election, 'form-ballot');
  await audit(tom, { 'election-ballot': election, 'secret-ballot': motion, 'own-booth': `${election}/booth` });
  await tom.clicks(button(tom, 'Cast my secret ballot'));
  await tom.sees('Choose either candidates or a blank ballot');
  const first = requests.length;
  for (const [voter, candidate, answer] of [[maya, 'Priya', 'yes'], [luis, 'Priya', 'yes'], [ana, 'Blank ballot', 'abstain'], [priya, 'Tom', 'yes'], [tom, 'Tom', 'no']]) {
    for (const [path, choice] of [[motion, answer], [election, candidate]]) {
      await voter.open(path);
      assert.deepEqual(await cost(voter, () => vote(voter, choice)), { taps: 2, prompts: 1 });
    }
  }
  await priya.press('Change my vote');
  await vote(priya, 'Priya');

  const shapes = new Set();
  for (const { url, body } of requests.slice(first)) {
    const [{ searchParams }, fields] = [new URL(url), new URLSearchParams(body)];
    for (const name of searchParams.keys()) assert.ok(['for', 'paper', 'receipt', 'shown'].includes(name), url);
    for (const name of fields.keys()) assert.ok(['csrf', 'form', 'booth-output', 'signature', 'unsynced'].includes(name), name);
    if (!fields.has('booth-output')) continue;
    const { secret_vote: sent } = JSON.parse(fields.get('booth-output'));
    assert.deepEqual(Object.keys(sent), ['seat', 'revision', 'ballot']);
    shapes.add(`${url} ${sent.ballot.length}`);
  }
  assert.equal(shapes.size, 2, 'all ballots of a vote have the same length');
});

step('without JavaScript, no form holds the choice', async () => {
  const context = await browser.newContext({ baseURL: site, javaScriptEnabled: false, storageState: { cookies: await ben.context.cookies(), origins: [] } });
  const page = await context.newPage();
  for (const path of [election, motion]) {
    await page.goto(path);
    assert.deepEqual(await page.locator('#marks input').evaluateAll((all) => all.map((input) => input.form)), [null, null, null]);
    assert.ok(await page.locator('#form-ballot button').isDisabled());
  }
  await context.close();
});

step('two of three tellers are reminded, and count in 3 taps each, even after a warning', async () => {
  await host.pass(7);
  await luis.finds(`${election}/count`, 'form-teller');
  await audit(luis, { 'teller-count': luis.path });
  for (const teller of [luis, ana]) {
    // The site's clock was put forward, so the booth warns Ana that her phone's disagrees.
    if (teller === luis) await teller.page.clock.setSystemTime(Date.parse(inDays(40)));
    for (const path of [election, motion]) {
      await teller.open('/');
      const spent = await cost(teller, async () => {
        await teller.clicks(teller.page.locator(`a.button[href="${path}/count"]`));
        await typeCode(teller, codes.get(teller), teller === luis ? 'Count the ballots' : 'I have checked');
        await teller.sees(teller === luis ? 'You have done your part' : 'The count is complete');
      });
      assert.deepEqual(spent, { taps: 3, prompts: 1 });
    }
    if (teller === luis) await mail.mailTo(emailOf('Ben'), /./, `${election}/count`);
  }
  const plain = (text) => text.replace(/%20|[^a-z\d]/gi, '').toUpperCase();
  for (const [teller, code] of codes) {
    const stored = await teller.page.evaluate(() => [{ ...localStorage }, { ...sessionStorage }, document.cookie]);
    assert.ok(!plain(JSON.stringify([requests, stored])).includes(plain(code).slice(4, 20)));
  }
});

step('the winner takes office, and a voter checks her ballot', async () => {
  await priya.finds(motion, '75% in favour');
  await priya.finds(election, 'Priya Nair took office');
  await priya.sees('Your ballot was counted', /Priya Nair\s+Elected\s+3 votes/, /Tom Becker\s+1 vote/, '1 ballot was blank');
  await audit(priya, { 'election-result': election, 'check-count': `${election}/check`, elections: `${group}/elections` });
  await priya.press('Check my ballot');
  await priya.clicks(button(priya, 'Check now'));
  await priya.sees('Your ballot was counted', 'Ballots checked: 5', 'The result matches');
  await priya.page.locator('#tracking-code').fill('0000-0000-0000-0000');
  await priya.clicks(button(priya, 'Check now'));
  await priya.sees('No ballot has this tracking code');

  const [download] = await Promise.all([priya.page.waitForEvent('download'), priya.push('Download the ballots')]);
  const record = JSON.parse(readFileSync(await download.path(), 'utf8'));
  assert.match(record.vote.candidates[0].statement, /^private:/, 'the chain has no statement of a private group');
  assert.equal((await fetch(download.url())).status, 403);
});

step('the chair and the secretary sign the minutes with their passkeys', async () => {
  await maya.open(meeting);
  await maya.fill({ secretary: 'Maya Okafor', 'minutes-notes': 'Held in the shop. Six members attended.' });
  await maya.press('Prepare minutes');
  await maya.sees('Elected: Priya Nair', 'Priya Nair: 3 votes');
  await maya.press('Sign the minutes', 'Sign with my passkey');
  await audit(priya, { meeting });
  await priya.open('/');
  await priya.press('Sign the minutes of a meeting', 'Sign the minutes', 'Sign with my passkey');
  const file = await (await priya.context.request.get(`${meeting}?format=json`)).json();
  assert.deepEqual([file.chair, file.secretary].map((one) => one.signatures[0].wallet.passkey), [await priya.key(), await maya.key()]);
  writeFileSync(`${home}/minutes.json`, JSON.stringify(file));
  assert.match(folkmoot('verify', 'minutes.json'), /Signed as chair by member 5.*Elected: Priya Nair/s);
});

step('under bylaws with open elections, members rank the candidates and see the rounds', async () => {
  await maya.open(`${group}/propose/bylaws`);
  await tick(maya, 'Elections are secret');
  await maya.press('Keep this change');
  const bylaws = await maya.proposes();
  await host.pass(8);
  for (const voter of [maya, priya]) {
    await voter.finds(bylaws, 'form-vote');
    await voter.votes('yes');
  }
  await host.pass(15);
  await signInAgain(maya, priya, tom);
  await maya.finds(`${group}/propose/election?role=treasurer`, 'Rank the candidates');
  const ranked = await maya.proposes({ 'voting-method': 'stv' });
  for (const candidate of [maya, tom]) {
    await candidate.open(ranked);
    await candidate.press('Stand for election');
    await candidate.signs();
  }
  await host.pass(8);
  for (const voter of [maya, priya]) {
    await voter.finds(ranked, 'form-ballot');
    await voter.fill({ 'candidate-1': '2', 'candidate-6': '1' });
    await voter.press('Cast my ballot');
    await voter.sees('Your ballot is in the box', 'Tom Becker and Maya Okafor');
  }
  await audit(tom, { 'ranked-ballot': ranked });
  await host.pass(7);
  await tom.finds(ranked, 'Tom Becker took office');
  await tom.sees('2 first choices', 'Round 1');
  await audit(tom, { 'ranked-result': ranked });
});

step('blank ballots reject the only candidate', async () => {
  await signInAgain(maya, priya, tom);
  await maya.open(`${group}/propose/election?role=board`);
  const rejected = await maya.proposes({});
  await maya.press('Stand for election');
  await maya.signs();
  await host.pass(8);
  for (const voter of [priya, tom]) {
    await voter.finds(rejected, 'Vote against all the candidates');
    await tick(voter, 'Blank ballot');
    await voter.press('Cast my ballot');
    await voter.sees('Your ballot is in the box');
  }
  await host.pass(7);
  await tom.finds(rejected, 'Nobody was elected');
  await tom.sees('2 ballots were blank');
  await audit(tom, { 'rejected-election': rejected });
});
