// The demo of a secret election leaves each visitor a ballot.
import assert from 'node:assert/strict';
import test from 'node:test';
import { check } from './lib/audit.mjs';
import { Person, browser, watched } from './lib/person.mjs';
import { demo } from './lib/site.mjs';

const site = await demo('election');

/** Enters the demo, and casts a secret ballot. Returns the visitor. */
async function visitAndVote() {
  const context = await browser.newContext({ baseURL: site, reducedMotion: 'reduce' });
  const visitor = Object.assign(new Person(), { site, context, page: await watched(context, site) });
  await visitor.open('/');
  await visitor.press('Try the demo', 'Elect the board');
  await visitor.clicks(visitor.page.locator('main label').filter({ hasText: 'Umar' }));
  await visitor.clicks(visitor.page.getByRole('button', { name: 'Cast my secret ballot' }));
  await visitor.sees('Your ballot is in the box');
  return visitor;
}

test('each visitor casts a secret ballot, even after the election has closed', async () => {
  const first = await visitAndVote();
  await check(first.page, 'demo-secret-ballot', 'en');
  const second = await visitAndVote();
  assert.notEqual(await second.key(), await first.key());
  await second.forward(4);
  const third = await visitAndVote();
  assert.notEqual(third.path.split('?')[0], first.path.split('?')[0]);
});
