// A member without a passkey joins with a printed card, and uses it on a shared tablet. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { fileURLToPath } from 'node:url';
import { check } from './lib/audit.mjs';
import { CardHolder } from './lib/card.mjs';
import { found, founderLink, vote } from './lib/clubs.mjs';
import { encodings, setUp, step } from './lib/cooperative.mjs';
import { VOTE } from './lib/person.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor } from './lib/visitor.mjs';

const CLUB = 'Harbour Rowers';
const TABLET = { viewport: { width: 820, height: 1100 }, hasTouch: true };
/** This key was computed from the manual's description. Cards that are already printed depend on it. */
const KNOWN = { code: 'B9PGM G2BE5 847DX YQMTH QHT46 9C62R', wallet: '029b80aabb4ea57d11f1ed76d6b089e2f1eaf9c445f411a16dc44f18a574519ee8' };

const host = await hosted();
after(host.stop);
const [maya, nils] = await Promise.all(['Maya Okafor', 'Nils Berg'].map((name) => Visitor.new(name, host.site)));
const rosa = await CardHolder.new('Rosa Lind', host.site);

/** Every request of Rosa's browsers, and every address that they have shown. */
const traffic = [];
function record({ page }) {
  page.on('request', (request) => traffic.push(request.url(), request.postData() ?? ''));
  page.on('framenavigated', (frame) => traffic.push(frame.url()));
}

step('she prints a card, and must read it back to join', async () => {
  await (await setUp(host)).context.close();
  record(rosa);
  rosa.joins = async (link) => {
    await rosa.opens(link);
    await rosa.sees("This browser can't use passkeys");
    await check(rosa.page, 'join-without-passkeys', 'en');
    await rosa.printsCard();
    assert.match(await rosa.page.locator('.voting-card').innerText(), /Rosa Lind.*Guard this card/s);
    assert.match(await rosa.page.locator('.card-sheet .warning').innerText(), /open only on the computer/);
    await check(rosa.page, 'voting-card', 'en');
    await rosa.page.pdf({ path: fileURLToPath(new URL('../../artifacts/screenshots/voting-card.pdf', import.meta.url)) });
    await rosa.page.getByRole('button', { name: 'I have it on paper' }).click();
    await rosa.typesCode(KNOWN.code);
    await rosa.prompt.getByText('That is another card').waitFor();
    assert.ok(await rosa.page.locator('#new-card-code').isHidden());
    await rosa.typesCode(rosa.code.toLowerCase().replaceAll('0', 'o').replaceAll('1', 'l').replaceAll(' ', '-'));
  };
  await found(CLUB, [maya, nils, rosa], founderLink(host, CLUB));
  await rosa.sees('Your voting card is your only key');
});

step('a code always gives the same key, and each mistyped or swapped character is caught', async () => {
  const { wallet, accepted } = await rosa.page.evaluate(async (code) => {
    const { readCard } = await import(new URL('card-code.js', document.querySelector('script[type=module]').src));
    const plain = code.replaceAll(' ', '');
    const mistakes = [...plain].flatMap((_, at) => {
      const [before, rest] = [plain.slice(0, at), plain.slice(at + 1)];
      const replaced = [...'0123456789ABCDEFGHJKMNPQRSTVWXYZ'].map((other) => before + other + rest);
      return [...replaced, before + rest, before + plain[at] + plain[at] + rest, before + rest.slice(0, 1) + plain[at] + rest.slice(1)];
    });
    const cards = await Promise.all(mistakes.filter((one) => one !== plain).map(readCard));
    return { wallet: (await readCard(code)).wallet, accepted: cards.filter(Boolean).length };
  }, KNOWN.code);
  assert.deepEqual({ wallet, accepted }, { wallet: KNOWN.wallet, accepted: 0 });
});

step('on a shared tablet, she signs in by camera, proposes and votes', async () => {
  await rosa.changesDevice(TABLET);
  record(rosa);
  await rosa.opens(`${host.site}/wallet`);
  await rosa.page.getByRole('button', { name: 'Sign in with a voting card' }).click();
  await rosa.typesCode(rosa.code.slice(1));
  await rosa.prompt.getByText('typing mistake').waitFor();
  await check(rosa.page, 'voting-card-prompt', 'en');
  await rosa.typesCode(KNOWN.code);
  await rosa.sees('No member of this site has that voting card');

  await rosa.signsIn();
  await rosa.follows(CLUB, /^New$/, /^Decision /);
  await rosa.types({ Title: 'Row on Sundays' });
  await rosa.follows('Review and sign');
  await rosa.signs();
  await rosa.takesUp('Row on Sundays');
  await check(rosa.page, 'voting-card-session', 'en');
  await rosa.ticks(/^\s*yes/i);
  await rosa.page.getByRole('button', { name: VOTE }).click();
  await rosa.typesCode(KNOWN.code);
  await rosa.prompt.getByText('belongs to somebody else').waitFor();
  await rosa.page.keyboard.press('Escape');
  await rosa.sees('Nothing was signed');
  await rosa.presses(VOTE, 'You voted yes');
  await vote('Row on Sundays', 'yes', [maya]);
});

step('the tablet keeps nothing, and the server never got the code', async () => {
  const { page, context } = rosa.person;
  const key = await rosa.person.key();
  for (const { name, expires } of await context.cookies()) {
    assert.ok(/csrf|zone/.test(name) || expires < Date.now() / 1000 + 15 * 60, `the cookie ${name} lasts too long`);
  }
  await rosa.follows('Finish and sign out');
  const stored = await page.evaluate(async () => [{ ...localStorage }, { ...sessionStorage }, await indexedDB.databases(), await caches.keys()]);
  assert.deepEqual(stored, [{}, { visitor: '' }, [], []]);
  assert.ok(!JSON.stringify(await context.cookies()).includes(key));

  const seen = [...traffic];
  for (let pages = await page.evaluate(() => history.length); pages > 2; pages -= 1) {
    await page.goBack().catch(() => {});
    await page.waitForLoadState();
    const shown = await page.evaluate(() => [document.documentElement.outerHTML, ...[...document.querySelectorAll('input')].map(({ value }) => value)]);
    assert.doesNotMatch(shown[0], /Rosa Lind|Row on Sundays/, page.url());
    seen.push(...shown);
  }
  const secret = rosa.code.replaceAll(' ', '').slice(0, 26);
  const everything = decodeURIComponent(seen.join('\n').replace(/%(?![0-7][\da-f])/gi, '')).replace(/[ +-]/g, '').toUpperCase();
  for (const form of encodings(secret)) assert.ok(!everything.includes(form.replace(/\+/g, '').toUpperCase()));
  assert.ok(everything.includes(key.toUpperCase()), 'the same search does find the public key');
});

step('a forgotten session ends by itself', async () => {
  await rosa.changesDevice(TABLET);
  await rosa.page.clock.install();
  await rosa.signsIn();
  await rosa.sees(CLUB);
  await Promise.all([rosa.page.waitForURL(/\/wallet/), rosa.page.clock.fastForward('05:01')]);
  assert.equal(await rosa.person.key(), undefined);
});

step('after she loses the card, her recovery code lets her back in with a new one', async () => {
  await rosa.changesDevice(TABLET);
  await rosa.signsIn();
  await rosa.follows(CLUB);
  await rosa.opens(`${host.site}${rosa.person.group}/backup`);
  await rosa.presses('Create a recovery code', /(\w{5} ){11}\w{5}/);
  const recoveryCode = await rosa.page.locator('#new-code').innerText();
  await rosa.follows('I have saved it');
  await rosa.signs();
  await host.pass(8);

  const lost = rosa.code;
  await rosa.changesDevice(TABLET);
  await rosa.opens(`${host.site}/recover`);
  await rosa.printsCard();
  await rosa.showsCardFor('I have it on paper');
  await rosa.types({ 'Recovery code': recoveryCode });
  await rosa.follows('Use the code');
  await rosa.person.finds('/recover', 'has started');
  await host.pass(8);

  await rosa.changesDevice(TABLET);
  await rosa.signsIn();
  await rosa.person.finds('/recover', 'Complete the recovery');
  await rosa.follows('Complete the recovery');
  await rosa.signs();
  await rosa.follows(/^Home/, CLUB, 'All decisions', 'Row on Sundays');
  await rosa.sees('You voted yes');
  await rosa.follows('Finish and sign out');
  await rosa.page.getByRole('button', { name: 'Sign in with a voting card' }).click();
  await rosa.typesCode(lost);
  await rosa.sees('It may have been replaced');
});
