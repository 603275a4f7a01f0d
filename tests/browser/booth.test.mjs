// The standalone booth, opened from disk. Its output must equal what the contracts accepted in the sample records.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import axe from 'axe-core';
import { browser, watched } from './lib/person.mjs';
import { PHONE } from './lib/screen.mjs';

const inRepository = (path) => new URL(`../../${path}`, import.meta.url);
const FOLDER = inRepository('relayer/app/audit/dist').href;
const sample = (name) => JSON.parse(readFileSync(inRepository(`relayer/app/booth/tests/records/${name}.json`)));
const CODES = sample('teller-codes');

const newPage = async (options = {}) => watched(await browser.newContext({ ...PHONE, ...options }), FOLDER);
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const sees = (page, text) => page.getByText(text).waitFor();
const request = async (page) => JSON.parse(await page.locator('textarea').inputValue());

async function open(page, content) {
  await page.goto(`${FOLDER}/booth.html`);
  const buffer = Buffer.from(typeof content === 'string' ? content : JSON.stringify(content));
  await page.locator('[type=file]').setInputFiles({ name: 'vote.json', mimeType: 'application/json', buffer });
}

/** Takes a screenshot, and checks the screen's accessibility and width. */
async function inspect(page, name) {
  await page.screenshot({ path: fileURLToPath(inRepository(`artifacts/screenshots/booth-${name}.png`)), fullPage: true, caret: 'initial' });
  await page.evaluate(axe.source);
  assert.deepEqual(await page.evaluate(async () => (await axe.run({ preload: false })).violations.map(({ id }) => id)), []);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
}

/** Returns member 1's ballot paper. */
function paperOf({ group_name, title, vote: { question }, ceremony, electorate }) {
  return { group_name, title, names: question.candidates.map((seat) => electorate[seat - 1].name), question, ceremony, seat: 1, revision: 1 };
}

/** Returns the request with which member 1 voted. Every byte of its seed was 1. */
function firstRequest({ ballots: [{ content, evidence }] }) {
  return { secret_vote: { seat: 1, revision: 1, ballot: btoa(atob(content.secret) + atob(evidence.proofs)) } };
}

function uncounted(ballots) {
  const record = sample('secret-vote');
  record.ballots.length = ballots;
  Object.assign(record.vote, { stage: 'counting', shares: [], totals: [], turnout: ballots });
  return record;
}

async function count(page, record, code = CODES[0]) {
  await open(page, record);
  await page.getByLabel('Type your teller code').fill(code);
  await press(page, 'Count the ballots');
}

async function check(page, record, trackingCode = '') {
  await open(page, record);
  await page.getByLabel('Your tracking code').fill(trackingCode);
  await press(page, 'Check this vote');
}

test('a voter encrypts a ballot, and finds it in the count', async () => {
  const [page, record] = [await newPage(), sample('secret-election')];
  await page.addInitScript(() => (crypto.getRandomValues = (bytes) => bytes.fill(1)));
  await open(page, paperOf(record));
  await sees(page, 'runs from a file on your device');
  for (const name of ['Ben', 'Dev', 'Grace']) await page.getByLabel(name).check();
  await press(page, 'Encrypt my vote');
  await sees(page, 'too many candidates');
  await inspect(page, 'ballot');
  await page.getByLabel('Grace').uncheck();
  await press(page, 'Encrypt my vote');
  assert.deepEqual(await request(page), firstRequest(record));
  await inspect(page, 'request');

  const trackingCode = await page.locator('code').innerText();
  await check(page, record, trackingCode);
  await sees(page, 'Your ballot was counted. Voter: Ana');
  assert.match(await page.locator('.totals').innerText(), /Dev \(member 4\)\s+Wins a place\s+5/);
  await inspect(page, 'result');
  await check(page, sample('secret-vote'), trackingCode);
  await sees(page, 'No ballot here has that tracking code');
  assert.match(await page.locator('.totals').innerText(), /Yes\s+4\s+No\s+2\s+Abstain\s+1/);
});

test('in Spanish, a title stays text and the same choice gives different ballots', async () => {
  const [page, ballots] = [await newPage({ locale: 'es-MX', colorScheme: 'dark' }), []];
  for (const title of ['<img src=x> {seat}', 'Comprar otro horno']) {
    await open(page, { ...paperOf(sample('secret-vote')), title });
    await page.getByLabel('Sí').check();
    assert.equal(await page.locator('h1').innerText(), title);
    await inspect(page, 'spanish');
    await press(page, 'Cifrar mi voto');
    ballots.push(await request(page));
  }
  assert.notDeepEqual(...ballots);
  await press(page, 'Abrir otro archivo');
  await press(page, 'English');
  await sees(page, 'This page works offline');
  await inspect(page, 'start');
});

test('a teller sets up the key, counts, and refuses a second sum', async () => {
  const [page, { ceremony, electorate, vote }] = [await newPage(), sample('secret-vote')];
  for (const [taken, warning] of ['these 8 members', 'every other teller sees this fingerprint', null].entries()) {
    const steps = ceremony.view.steps.map((all) => all.slice(0, taken));
    await open(page, { ...ceremony, members: electorate, view: { ...ceremony.view, steps } });
    if (taken === 0) {
      assert.match(await page.locator('code').innerText(), /^(\w{4}-){7}\w{4}$/);
      await inspect(page, 'code');
      await press(page, 'I have it on paper');
    }
    await page.getByLabel('Ana').check();
    await page.getByLabel('Type your teller code').fill(CODES[0].toLowerCase());
    await press(page, 'Continue');
    if (warning) {
      await sees(page, warning);
      await inspect(page, 'warning');
      await press(page, 'I have checked this');
    }
    assert.deepEqual(await request(page), { key_step: { step: taken + 1, data: ceremony.view.steps[0][taken] } });
  }
  await count(page, uncounted(7), CODES[0].slice(1));
  await sees(page, 'typing mistake');
  await count(page, uncounted(7));
  assert.deepEqual(await request(page), { share: vote.shares[0].share });
  await count(page, uncounted(6));
  await sees(page, 'already counted this vote with different ballots');
  await inspect(page, 'count');
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), new RegExp(CODES[0], 'i'));
});

test('two tabs cannot open different sums', async () => {
  const first = await newPage();
  const second = await watched(first.context(), FOLDER);
  for (const [page, ballots] of [[first, 7], [second, 6]]) {
    await count(page, uncounted(ballots));
    await sees(page, 'Check before you continue');
  }
  await press(first, 'I have checked this');
  await second.waitForFunction(() => localStorage.length > 0);
  await press(second, 'I have checked this');
  await sees(second, 'in another tab');
});

test('unreadable files and wrong results are refused', async () => {
  const [page, record] = [await newPage(), sample('open-stv-election')];
  for (const content of ['', 'null', '{}', '{"question":1}', '{"view":{}}']) {
    await open(page, content);
    await sees(page, 'can’t read this file');
  }
  await check(page, record);
  await sees(page, 'The count matches the ballots');
  record.result.elected = [2, 3];
  await check(page, record);
  await sees(page, 'This vote failed a check');
});

test('the smaller wasm for voters encrypts the same ballot', async (t) => {
  const read = (path) => readFileSync(inRepository(`relayer/app/audit/${path}`));
  const { loadBooth } = await import(`data:text/javascript;base64,${read('assets/booth.js').toString('base64')}`);
  t.mock.method(crypto, 'getRandomValues', (bytes) => bytes.fill(1));
  const [booth, record] = [await loadBooth(read('dist/voter.wasm')), sample('secret-vote')];
  assert.deepEqual((await booth.encrypt(paperOf(record), 'yes')).request, firstRequest(record));
});

test('a hosted booth names its host', async () => {
  const page = await watched(await browser.newContext(), 'https://booth.example');
  await page.route('**', (route) => route.fulfill({ path: fileURLToPath(`${FOLDER}/booth.html`) }));
  await page.goto('https://booth.example/');
  await sees(page, 'This booth comes from booth.example');
});

test('a slow device encrypts 3 marks among 10, and the time is reported', async (t) => {
  const [page, paper] = [await newPage(), paperOf(sample('secret-election'))];
  Object.assign(paper.question, { candidates: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10], max_marks: 3 });
  await open(page, paper);
  for (const seat of [2, 3, 4]) await page.getByLabel(`(member ${seat})`).check();
  await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const elapsed = await page.evaluate(() => new Promise((resolve) => {
    const start = performance.now();
    new MutationObserver(() => resolve(performance.now() - start)).observe(document.querySelector('main'), { childList: true });
    document.querySelector('form').requestSubmit();
  }));
  t.diagnostic(`from the button to the encrypted ballot at a quarter of the speed: ${Math.round(elapsed)} ms; the goal is 500 ms`);
  assert.ok(atob((await request(page)).secret_vote.ballot).length > 10 * 64);
});
