// From the demo's address through the visitor's two tasks, in a browser that has no passkey.
import assert from 'node:assert/strict';
import test from 'node:test';
import { audit, auditSent, check, weigh } from './lib/audit.mjs';
import { browser, Person, VOTE, watched } from './lib/person.mjs';
import { PHONE, onScreen, visibleCodes } from './lib/screen.mjs';
import { demo } from './lib/site.mjs';

const site = await demo('joint-venture');

/**
 * Somebody who has just opened the demo's address.
 * @param {import('playwright-core').BrowserContextOptions} options
 */
async function visitor(options = {}) {
  const context = await browser.newContext({ baseURL: site, reducedMotion: 'reduce', ...options });
  const person = Object.assign(new Person(), { site, context, page: await watched(context, site) });
  await person.page.goto('/');
  return person;
}

/**
 * Enters the demo and votes yes, with one click for each step. Returns the number of steps.
 * @param {Person} person
 * @param {string} title
 * @param {(name: string) => Promise<void>} inspect Called on each page before the vote.
 */
async function firstVote(person, title, inspect) {
  const { page } = person;
  await inspect('landing');
  await person.clicks(page.getByRole('button', { name: 'Try the demo' }));
  await person.sees(title);
  await inspect('home');
  await person.clicks(page.getByRole('link', { name: title }).first());
  await person.sees('If it passes');
  await inspect('proposal');
  const [yes, button] = [page.locator('label:has([value=yes])'), page.getByRole('button', { name: VOTE })];
  for (const locator of [page.locator('.effects .lead'), yes, button]) await onScreen(locator);
  await person.clicks(yes);
  await person.clicks(button);
  await person.sees(/You voted yes|Your vote is counted|Counting your vote/);
  return person.steps;
}

for (const [who, title, options] of [
  ['the first visitor', 'Buy a shared electric van', PHONE],
  ['a second visitor, without JavaScript,', 'Build a shared cold store', { ...PHONE, javaScriptEnabled: false }],
]) {
  test(`${who} decides a joint purchase on a phone in four steps`, async (t) => {
    const person = await visitor(options);
    const steps = await firstVote(person, title, async (name) => {
      await person.page.waitForLoadState();
      assert.deepEqual(await visibleCodes(person.page), [], name);
      const { first, later } = await weigh(person.page, name, name !== 'landing');
      t.diagnostic(`${name}: ${later} bytes, or ${first} as a first visit`);
    });
    t.diagnostic(`${steps} steps`);
    assert.ok(steps <= 4, `${steps} steps`);
    if (options.javaScriptEnabled !== false) {
      const result = person.page.locator('.banner .pill', { hasText: 'Passed' });
      await result.waitFor();
      await onScreen(result);
      await check(person.page, 'joint-decision', 'en');
    }
    await person.open('/groups');
    const network = await person.page.getByRole('main').getByRole('link', { name: 'Valley Co-op Network' }).first().getAttribute('href');
    const isPaid = async () => {
      const rows = await (await person.context.request.get(`${network}/proposals?table=proposals&format=csv`)).text();
      return rows.split('\n').some((row) => row.includes(title) && row.includes('executed'));
    };
    for (let tries = 0; !(await isPaid()); tries += 1) {
      assert.ok(tries < 200, `the network has not paid:\n${await person.text()}`);
      await person.page.waitForTimeout(300);
    }
  });
}

test('a visitor stops one payment, and lets another go ahead, without waiting', async () => {
  const person = await visitor(PHONE);
  const { page } = person;
  await person.press('Try the demo', 'Review the payment');
  await audit(person, { 'demo-home': '/', review: person.path });
  await person.press('Propose to stop it');
  await person.fill({ ground: 'breach_of_agreement' });
  await person.press('Submit proposal', 'View proposal');
  await person.clicks(page.locator('label:has([value=yes])'));
  await person.clicks(page.getByRole('button', { name: VOTE }));
  await person.sees('Garden Funders stopped it');
  await onScreen(page.locator('.review-line .never'));

  await person.press('Try the other ending');
  await person.sees('Garden Funders can stop it');
  await person.press('Skip to the deadline');
  await person.sees('Review ended', 'Passed · ');
});

test('the landing page and each step of creating a group are accessible', async () => {
  const person = await visitor();
  await audit(person, { landing: '/' });
  await person.open('/');
  await person.press('Try the demo');
  await person.open('/found/group');
  await auditSent(person, 'new-group-type');
  await person.fill({ name: 'Corner Shop', purpose: 'Fresh food for all', preset: 'consumer-cooperative' });
  await person.press('Continue');
  await auditSent(person, 'new-group-members');
  await person.fill({ 'own-name': 'Amara' });
  await person.press('Continue', 'Continue', 'Back', 'Continue');
  await auditSent(person, 'new-group-summary');
  await person.press('Create group');
  await person.page.getByText('Fresh food for all').first().waitFor();
});

test('a member is found by searching a long list, and stays chosen', async () => {
  const person = await visitor();
  await person.press('Try the demo', 'Riverside Food Co-op');
  await person.open(`${person.group}/propose/representative`);
  const [search, names] = [person.page.locator('.picker [type=search]'), person.page.locator('.picker label:visible')];
  const shown = async () => (await names.allInnerTexts()).map((name) => name.trim());
  await search.fill('PRÍYA');
  assert.deepEqual(await shown(), ['Priya Nair']);
  await names.click();
  await search.fill('ortega');
  assert.deepEqual((await shown()).sort(), ['Luis Ortega', 'Priya Nair']);
  await audit(person, { picker: person.path, rule: `${person.group}/propose/rule`, logo: `${person.group}/logo` });
});
