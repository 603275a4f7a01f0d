// A member with a passkey votes on a phone, without leaving the proposal.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { audit } from './lib/audit.mjs';
import { Person, VOTE, othersVote } from './lib/person.mjs';
import { PHONE, onScreen, visibleCodes } from './lib/screen.mjs';
import { folkmoot, relayer } from './lib/site.mjs';
import { cosmos, ethereum, passkey } from './lib/wallets.mjs';

const { site } = await relayer();
const [joe, pat] = [await Person.with(await cosmos('Joe'), site), await Person.with(passkey('Pat'), site, PHONE)];
const [tony, supplier] = [ethereum('Tony'), await cosmos('the supplier')];
folkmoot('keys', 'fund', joe.wallet.address, '1000000ustake');
await joe.open('/found/group');
await joe.founds('Riverside Food Co-op', 'worker-cooperative', [joe.wallet, pat.wallet, tony]);
const { group } = joe;
await joe.open(`${group}/do/contribute`);
await joe.sends({ amount: '5000' });

async function proposePayment(title, to) {
  await joe.open(`${group}/propose/spend`);
  const text = 'It has failed twice since April, and we threw away a lot of stock. We have three quotes, and this is the cheapest. '.repeat(4);
  return joe.proposes({ title, to, amount: '320', text: text.trim() });
}

test('a vote from a link takes two taps and one prompt, all on the first screen', async (t) => {
  const path = await proposePayment('Replace the walk-in cooler before the summer', supplier.address);
  await pat.open(path);
  await pat.page.evaluate(() => document.fonts.ready);
  const [steps, prompts, visited] = [pat.steps, pat.wallet.prompts, new Set()];
  pat.page.on('framenavigated', (frame) => visited.add(new URL(frame.url()).pathname));
  await onScreen(pat.page.getByText('Pay €320'));
  for (const name of ['no', 'abstain']) await onScreen(pat.page.locator(`label:has([value=${name}])`));
  await pat.taps(pat.page.locator('label:has([value=yes])'));
  await pat.taps(pat.page.locator('button').filter({ hasText: VOTE }));
  await pat.sees('You voted yes.', 'yes: 1');
  await onScreen(pat.page.getByText('You voted yes.'));

  const cost = { taps: pat.steps - steps, prompts: pat.wallet.prompts - prompts, pages: [...visited] };
  t.diagnostic(`${cost.taps} taps and ${cost.prompts} prompt`);
  assert.deepEqual(cost, { taps: 2, prompts: 1, pages: [path] });
  await audit(pat, { voted: pat.path });
});

test('a cancelled prompt or a lost connection sends nothing, and the member can try again', async () => {
  const path = await proposePayment('Repair the van', supplier.address);
  await pat.open(path);
  await pat.fill({ choice: 'no', reason: 'We should sell it' });
  await pat.wallet.confirms(false);
  await pat.push(VOTE);
  await pat.sees('The request was cancelled, and nothing was sent');
  await pat.wallet.confirms(true);
  await pat.context.setOffline(true);
  await pat.push(VOTE);
  await pat.sees('Check your connection');
  await pat.context.setOffline(false);
  assert.equal(pat.path, path);
  await joe.open(path);
  await joe.sees('0 of 3 voted');

  await pat.press(VOTE);
  await pat.sees('You voted no.', 'We should sell it', '1 of 3 voted');
});

test('a vote on a proposal that has just closed is explained, and asks for no passkey', async () => {
  const path = await proposePayment('Paint the shop', supplier.address);
  await pat.open(path);
  await pat.fill({ choice: 'no', reason: 'It was painted last year' });
  await joe.press('Withdraw my proposal');
  await joe.sends();
  const { prompts } = pat.wallet;
  await pat.press(VOTE);
  await pat.sees('Voting has closed', 'It was painted last year');
  assert.equal(pat.wallet.prompts, prompts);
});

for (const [payee, title, to] of [['a member', 'Repay Joe for the shelves', joe.wallet.address], ['an outside account', 'Buy a bread slicer', supplier.address]]) {
  test(`from sign-in to the result of a payment to ${payee}, no hash or address is shown unless it is being signed`, async () => {
    const path = await proposePayment(title, to);
    await pat.signsOut();
    const seen = [];
    const look = async () => seen.push(...(await visibleCodes(pat.page)).map((code) => `${code} at ${pat.path}`));
    await pat.open('/');
    for (const name of [/^Sign in$/, 'Sign in with a passkey']) {
      await look();
      await pat.press(name);
    }
    await look();
    await pat.press(title);
    assert.deepEqual(await visibleCodes(pat.page), to === supplier.address ? [to] : []);
    await pat.votes('yes');
    await look();
    await pat.press('See my receipt');
    await look();
    await othersVote(site, path, [joe.wallet, tony]);
    await pat.finds(path, 'Decision record');
    await pat.sees('Passed');
    await look();
    for (const page of ['/', group, `${group}/treasury`]) {
      await pat.open(page);
      await pat.sees(title);
      await look();
    }
    assert.deepEqual(seen, []);
  });
}
