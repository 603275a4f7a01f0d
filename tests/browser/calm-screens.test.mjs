// The busiest screens stay short on a phone, in English and in Spanish. The tests share one site and one club, and are otherwise independent.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { onPhone } from './lib/calm.mjs';
import { found, foundWithMoney, founderLink, linkIn } from './lib/clubs.mjs';
import { mail, setUp } from './lib/cooperative.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor } from './lib/visitor.mjs';

const CLUB = 'Riverside Food Co-op';
const PARTNER = 'Hilltop Bakery';
const VENTURE = 'Market Stall';
const MAX_WORDS_TO_JOIN = 170;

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
    assert.ok(folds.filter((label) => /^(Verif|Comprob)/.test(label)).length <= 1, folds.join(', '));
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
