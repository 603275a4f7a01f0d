// Nothing that a member enters vanishes before it is saved, and nothing secret is kept. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { check } from './lib/audit.mjs';
import { linkFor, setUp, step } from './lib/cooperative.mjs';
import { hosted, inDays } from './lib/site.mjs';
import { Visitor } from './lib/visitor.mjs';
import { unfold } from './lib/meetings.mjs';

const IBAN = 'DE89370400440532013000';
const host = await hosted();
after(host.stop);
const eve = await setUp(host);
const { page } = eve;
let group, proposal;

const field = (name) => page.locator(`[name="${name}"]:not([type=hidden])`).last();
const valueOf = (name) => field(name).inputValue();
const stored = (tab = page) => tab.evaluate(() => JSON.stringify(sessionStorage));
const attach = (name, text) => field('file').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

step('a founder must choose a currency, and Back and reload keep every step', async () => {
  await eve.open('/found/group');
  await eve.fill({ name: 'Rowing Club', preset: 'Association' });
  await eve.press('Continue');
  await eve.sees('Choose the currency', "can't change it later");
  await check(page, 'wizard-currency', 'en');
  await eve.fill({ currency: 'USD' });
  await eve.press('Continue');
  await eve.fill({ 'own-name': 'Eve Oakes' });
  await attach('members.csv', 'Name,Email\nBen Okafor,ben@example.org\n');
  await eve.press('Continue');
  await page.goBack();
  await page.reload();
  assert.match(await valueOf('members'), /Ben Okafor/);
  await page.goBack();
  assert.deepEqual([await valueOf('name'), await valueOf('currency')], ['Rowing Club', 'USD']);
  await eve.press('Continue', 'Continue', 'Continue');
  await page.reload();
  await eve.sees('Ben Okafor', 'USD', "can't change either later");
  await eve.fill({ 'bank-details': IBAN });
  await eve.press('Change these rules', 'Let a board or an officer decide');
  await page.goBack();
  await eve.press('Use these rules');
  await eve.sees('Ben Okafor');
  assert.equal(await valueOf('bank-details'), '');
  await eve.press('Create group');
  ({ group } = eve);
  assert.doesNotMatch(await stored(), /Okafor/);
  await eve.press(/Email 1 invitation/, 'Sign with my passkey');
  const ben = await Visitor.new('Ben Okafor', host.site);
  await ben.joins(await linkFor(ben));
});

step('a claim keeps its receipt through an error, Back, reload and Edit', async () => {
  await eve.open(`${group}/payments/new`);
  await eve.fill({ title: 'Rope', amount: 'a lot' });
  await attach('rope.txt', '12 m of rope');
  await eve.press('Review and sign');
  await check(page, 'kept-receipt', 'en');
  await eve.fill({ amount: '21' });
  await eve.press('Review and sign');
  await page.goBack();
  await page.goBack();
  await page.reload();
  assert.equal(await valueOf('amount'), '21');
  await eve.press('Review and sign', /^Edit/);
  proposal = await eve.proposes({ amount: '12' });
  const receipt = await eve.context.request.get(await eve.control('rope.txt').first().getAttribute('href'));
  assert.equal(await receipt.text(), '12 m of rope');
  await eve.open(`${group}/payments/new`);
  assert.deepEqual([await valueOf('title'), await field('kept-file').isChecked()], ['', false]);
});

step('an expired session keeps a claim with its receipt', async () => {
  await eve.fill({ title: 'Oars', amount: '80' });
  await attach('oars.txt', 'Two oars');
  await eve.context.clearCookies({ name: /session$/ });
  await eve.press('Review and sign', /^\s*Sign in\s*$/, 'Sign in with a passkey');
  await eve.sees('We have filled in', 'Keep oars.txt');
  await eve.proposes({});
  const receipt = await eve.context.request.get(await eve.control('oars.txt').first().getAttribute('href'));
  assert.equal(await receipt.text(), 'Two oars');
});

step('another form on the page leaves a text alone, and a choice is never kept', async () => {
  await eve.open(proposal);
  await eve.fill({ choice: 'no', reason: 'Too short', words: 'Is it hemp?' });
  assert.doesNotMatch(await stored(), /choice/);
  await Promise.all([page.waitForEvent('load'), page.locator('#form-post button').first().click()]);
  assert.deepEqual([await valueOf('reason'), await valueOf('words')], ['Too short', '']);
  await eve.fill({ words: 'A reply to myself' });
  await eve.votes('yes');
  assert.equal(await page.locator('[name=words]').first().inputValue(), 'A reply to myself');
  assert.doesNotMatch(await stored(), /Too short/);
});

step('a draft never replaces what was saved since', async () => {
  await eve.open('/notifications');
  await eve.fill({ mail: 'draft@example.org' });
  const tab = await eve.context.newPage();
  await tab.goto('/notifications');
  await tab.fill('[name=mail]', 'saved@example.org');
  await Promise.all([tab.waitForEvent('load'), tab.press('[name=mail]', 'Enter')]);
  await page.reload();
  assert.equal(await valueOf('mail'), 'saved@example.org');
  await eve.fill({ mail: 'second.draft@example.org' });
  await eve.open('/');
  await eve.sees('You get no email about Rowing Club');
  await tab.fill('[name=mail]', 'newest@example.org');
  await Promise.all([tab.waitForEvent('load'), tab.press('[name=mail]', 'Enter')]);
  await page.goBack();
  assert.equal(await valueOf('mail'), 'newest@example.org');
});

step("a long list's columns survive a reload", async () => {
  const names = Array.from({ length: 110 }, (_, row) => `Walker ${row + 100}\tPlot ${row}`);
  await eve.open('/found/group');
  await eve.fill({ name: 'Walking Club', preset: 'Association', currency: 'USD' });
  await eve.press('Continue');
  await eve.fill({ 'own-name': ' ', members: ['Name\tWhere', ...names].join('\n') });
  await eve.press('Continue');
  const column = page.locator('.list-columns select').last();
  await column.selectOption('last-name');
  await page.reload();
  assert.equal(await column.inputValue(), 'last-name');
  assert.match(await valueOf('members'), /Walker 209/);
  await column.selectOption('unused');
  await eve.fill({ 'own-name': 'Eve Oakes' });
  await eve.press('Continue', 'Continue', 'Create group');
});

step("a meeting's notes survive a lost connection, but never replace another editor's", async () => {
  await eve.open(`${eve.group}/meetings`);
  await eve.fill({ title: 'Spring meeting', when: `${inDays(-1)}T19:00`, 'agenda-topics': 'Boots\nMaps' });
  await page.locator('#form-meeting [name^=already-held]').check();
  await eve.press('Schedule meeting');
  await page.locator('main a', { hasText: 'Spring meeting' }).first().click();
  const notes = (tab) => tab.locator('.meeting-item [name$=-notes]');
  await notes(page).first().waitFor();
  await page.route(page.url(), (route) => (route.request().method() === 'POST' ? route.abort() : route.continue()));
  await notes(page).nth(0).fill('Older note');
  await unfold(eve, 'Maps');
  await notes(page).nth(1).fill('Buy two maps');
  await eve.sees('Not saved yet');
  const tab = await eve.context.newPage();
  await tab.goto(page.url());
  await Promise.all([tab.waitForResponse((response) => response.request().redirectedFrom()), notes(tab).nth(0).fill('Newer note')]);
  await page.reload();
  await page.unrouteAll();
  const values = (shown) => notes(shown).evaluateAll((all) => all.map(({ value }) => value));
  assert.deepEqual(await values(page), ['Newer note', 'Buy two maps']);
  await eve.sees('Everything is saved');
  await tab.reload();
  assert.deepEqual(await values(tab), ['Newer note', 'Buy two maps']);
});

step('members who were found by name stay ticked after a reload', async () => {
  const form = page.locator('#form-attendance');
  await eve.reach(form.locator('[type=search]').first());
  for (const name of ['Walker 150', 'Walker 207']) {
    await form.locator('[type=search]').first().fill(name);
    await form.getByLabel(name).check();
  }
  await page.reload();
  for (const name of ['Walker 150', 'Walker 207']) assert.ok(await form.getByLabel(name).isChecked(), name);
});

step('the time zone lasts as long as the session', async () => {
  const cookies = await eve.context.cookies();
  const [zone, session] = ['zone', 'session'].map((end) => cookies.find(({ name }) => name.endsWith(end)));
  assert.equal(zone.value, 'Europe/Madrid');
  assert.ok(zone.httpOnly && zone.expires >= session.expires, JSON.stringify(zone));
});

step('bank details are never kept, and signing out clears every tab', async () => {
  const tab = await eve.context.newPage();
  await tab.goto(`${group}/payments/new?payee=supplier`);
  await tab.fill('[name=supplier]', 'Chandlery');
  await tab.fill('[name=supplier-bank]', IBAN);
  assert.match(await stored(tab), /Chandlery/);
  assert.ok(!(await stored(tab)).includes(IBAN));
  await eve.signsOut();
  assert.doesNotMatch(await stored(), /A reply|draft@/);
  await tab.waitForFunction(() => !JSON.stringify(sessionStorage).includes('Chandlery'));
});
