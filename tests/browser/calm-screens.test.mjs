// The busiest screens stay short on a phone, in English and in Spanish. The tests share one site and one club, and are otherwise independent.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { onPhone } from './lib/calm.mjs';
import { found, foundWithMoney, founderLink, linkIn, vote } from './lib/clubs.mjs';
import { mail, setUp } from './lib/cooperative.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor } from './lib/visitor.mjs';

const CLUB = 'Riverside Food Co-op';
const PARTNER = 'Hilltop Bakery';
const VENTURE = 'Market Stall';
const MAX_WORDS_TO_JOIN = 170;
const MAX_MEETING_HEIGHT = 1700;
const MAX_ROW_HEIGHT = 100;

const host = await hosted();
after(host.stop);
/** Irene founds the club, whose books start with $1,000. Nils is its only other member. */
const [irene, nils] = await Promise.all(['Irene Vance', 'Nils Berg'].map((name) => Visitor.new(name, host.site)));

before(async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  await foundWithMoney(CLUB, [irene, nils], founderLink(host, CLUB));
});

test(`the vote to join a venture and its page for signing each have at most ${MAX_WORDS_TO_JOIN} words, with every amount`, async (t) => {
  /** @param {import('./lib/calm.mjs').Measures} measures */
  const isCalm = ({ language, text, words, scrollsSideways, mainButtons, folds }) => {
    t.diagnostic(`${language}: ${words} words`);
    assert.ok(words <= MAX_WORDS_TO_JOIN, `${words} words in ${language}:\n${text}`);
    // Both shares, the money that is left, the limit for sharing, and the representative.
    for (const fact of [/\b400\b/, /\b200\b/, /\b600\b/, /\b150\b.*\b150\b/s, /Irene Vance/]) assert.match(text, fact);
    assert.equal(scrollsSideways, false);
    assert.equal(mainButtons.length, 1, mainButtons.join(', '));
    assert.ok(folds.filter((label) => /^Verif/.test(label)).length <= 1, folds.join(', '));
  };

  const joe = await Visitor.new('Joe Marsh', host.site);
  await found(PARTNER, [joe], founderLink(host, PARTNER));
  await joe.follows(PARTNER, /^About$/, 'Start a joint venture');
  await joe.types({ 'Name of the venture': VENTURE, 'We put in': '200', 'Name of partner 1': CLUB, 'They put in': '400', 'Email their link': irene.email });
  await joe.ticks('Share resources');
  await joe.types({ 'Most that a booking can cost': '150' });
  await joe.ticks('Treasurers can also pay');
  await joe.follows('Send invitation');
  await joe.person.context.close();

  await irene.opens(linkIn(await mail.mailTo(irene.email, /to work together/), '/partner/'));
  await irene.follows(`Ask ${CLUB} to vote`);
  await onPhone(irene, 'join-venture-signing', isCalm);
  await irene.signs();

  await nils.takesUp(`Join ${VENTURE}`);
  await onPhone(nils, 'join-venture', isCalm);
  await nils.page.locator('summary', { hasText: 'Full terms' }).click();
  assert.match(await nils.person.text(), /Nobody transfers money until every group has agreed/);
});

test(`a running meeting with four items is at most ${MAX_MEETING_HEIGHT} pixels high, also once it has minutes`, async (t) => {
  /** @param {import('./lib/calm.mjs').Measures} measures */
  const isCalm = ({ language, height, text, scrollsSideways, mainButtons }) => {
    t.diagnostic(`${language}: ${height} pixels`);
    assert.ok(height <= MAX_MEETING_HEIGHT, `${height} pixels in ${language}:\n${text}`);
    for (const fact of [/Row on Sunday mornings/, /Buy a freezer/, /Nils Berg/]) assert.match(text, fact);
    assert.doesNotMatch(text, /[0-9a-f]{64}/);
    assert.equal(scrollsSideways, false);
    assert.ok(mainButtons.length <= 1, mainButtons.join(', '));
  };

  const { page, person } = irene;
  await irene.follows(CLUB, /^Meetings$/);
  const meetings = new URL(page.url()).pathname;
  const session = (await person.context.cookies()).find(({ name }) => name.endsWith('folkmoot-session'));
  const post = async (path, data) => {
    const response = await page.request.post(`/api/v1${path}`, { headers: { authorization: `Bearer ${session?.value}` }, data });
    assert.ok(response.ok(), await response.text());
    return response.json();
  };
  const { id } = await post(meetings, { title: 'Annual meeting', at: Math.floor(Date.now() / 1000) - 600, already_held: true, in_room: true });
  const meeting = `${meetings}/${id}`;
  const election = (role) => ({ title: `Elect a ${role}`, matter: { election: { role, places: 1 } } });
  const motion = (title) => ({ title, matter: { actions: [] } });
  const keys = [];
  for (const question of [motion('Row on Sunday mornings'), election('chair'), election('treasurer'), motion('Buy a freezer')]) {
    const { questions } = await post(`${meeting}/questions`, question);
    keys.push(questions.at(-1).decision.item.key);
  }
  let record;
  for (const key of keys.slice(1, 3)) for (const member of [1, 2]) record = await post(`${meeting}/nominations`, { key, member });
  await post(`${meeting}/attendance`, { present: [1, 2] });
  // An election names a member by the number on the member list, which isn't always the seat's.
  const { candidates } = record.questions.map(({ decision }) => decision.item).find(({ key }) => key === keys[1]);
  const votes = candidates.map((member, place) => ({ member, votes: 2 * place }));
  await post(`${meeting}/record`, { items: [{ key: keys[0], result: { yes: 2, no: 0 } }, { key: keys[1], result: { votes } }] });
  await irene.opens(`${host.site}${meeting}`);
  await onPhone(irene, 'running-meeting', isCalm);

  await page.getByRole('textbox', { name: 'Irene Vance' }).fill('2');
  await irene.sees('Elected: Irene Vance', 'Everything is saved');
  await page.getByRole('link', { name: 'Next item' }).click();
  await page.getByRole('textbox', { name: 'Against' }).waitFor();
  assert.equal(await page.locator('.meeting-item > details[open]').count(), 1);
  await post(`${meeting}/minutes`, { chair: { seat: 1 }, secretary: { seat: 2 } });
  await irene.opens(`${host.site}${meeting}`);
  await onPhone(irene, 'running-meeting-with-minutes', isCalm);
});

test(`Bookkeeping has one row of at most ${MAX_ROW_HEIGHT} pixels for each of three payments to make`, async (t) => {
  const payments = { 'Paint for the shop': '42.80', Brushes: '18', 'Flour sacks': '120' };
  for (const [title, amount] of Object.entries(payments)) {
    await nils.follows(CLUB, /^Money$/, 'Request a payment');
    await nils.types({ 'What is it for?': title, Amount: amount });
    await nils.follows(/^Review/);
    await nils.signs();
    await vote(title, 'yes', [irene, nils]);
  }

  await irene.follows(CLUB, /^Money$/, 'Bookkeeping');
  await irene.waitsFor('Flour sacks', '#to-pay');
  const rows = irene.page.locator('#to-pay .work-row');
  await onPhone(irene, 'bookkeeping', async ({ language, text, scrollsSideways, mainButtons }) => {
    const heights = await rows.evaluateAll((all) => all.map((row) => Math.round(row.getBoundingClientRect().height)));
    t.diagnostic(`${language}: ${heights.join(', ')} pixels`);
    assert.equal(heights.length, 3);
    assert.ok(Math.max(...heights) <= MAX_ROW_HEIGHT, `${heights.join(', ')} pixels in ${language}:\n${text}`);
    for (const fact of [...Object.keys(payments), 'Nils Berg']) assert.ok(text.includes(fact), `no ${fact} in:\n${text}`);
    assert.match(text, /42[.,]80/);
    assert.equal(scrollsSideways, false);
    assert.equal(mainButtons.length, 1, mainButtons.join(', '));
  });

  await irene.presses('Brushes', 'Pay $18 to Nils Berg');
  await irene.types({ 'Reference of the transfer': 'TX-1' });
  await irene.follows('Mark as paid');
  assert.equal(await rows.count(), 2);
});
