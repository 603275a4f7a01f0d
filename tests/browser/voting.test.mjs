// A member with a passkey votes on a phone, without leaving the proposal. They also pay in, and move the group.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { audit } from './lib/audit.mjs';
import { Person, VOTE, othersVote } from './lib/person.mjs';
import { PHONE, onScreen, visibleCodes } from './lib/screen.mjs';
import { folkmoot, relayer, secondRelayer } from './lib/site.mjs';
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
  const fetched = [];
  pat.page.on('request', (request) => request.resourceType() === 'fetch' && fetched.push(`${request.method()} ${new URL(request.url()).pathname}`));
  pat.page.on('framenavigated', (frame) => visited.add(new URL(frame.url()).pathname));
  await onScreen(pat.page.locator('#live-effects').getByText('Pay €320'));
  for (const name of ['no', 'abstain']) await onScreen(pat.page.locator(`label:has([value=${name}])`));
  await pat.taps(pat.page.locator('label:has([value=yes])'));
  await pat.taps(pat.page.locator('button').filter({ hasText: VOTE }));
  await pat.sees('You voted yes.', 'yes: 1');
  await onScreen(pat.page.getByText('You voted yes.'));

  const cost = { taps: pat.steps - steps, prompts: pat.wallet.prompts - prompts, pages: [...visited] };
  t.diagnostic(`${cost.taps} taps and ${cost.prompts} prompt`);
  assert.deepEqual(cost, { taps: 2, prompts: 1, pages: [path] });
  assert.deepEqual(fetched.filter((request) => !request.startsWith('GET /receipts/')), [`POST ${path}`, `POST ${path}`]);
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
  await pat.sees('You voted no.', 'We should sell it', '1 of 3 voted', 'quorum of 2');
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

test('a live result hides a vote form that the member has not touched', async () => {
  const path = await proposePayment('Replace the sign', supplier.address);
  await pat.open(path);
  const form = pat.page.locator('#form-vote');
  await form.waitFor({ state: 'visible' });
  await joe.press('Withdraw my proposal');
  await joe.sends();
  await form.waitFor({ state: 'hidden', timeout: 90_000 });
  await pat.sees('Withdrawn', 'What was proposed');
});

const isSecondPost = (route) => route.request().postData()?.includes('signature=');

test('a proposal that closes during the prompt is explained, and the reason stays in the form', async () => {
  const path = await proposePayment('Buy a new till', supplier.address);
  await pat.open(path);
  await pat.fill({ choice: 'no', reason: 'The old one works' });
  await pat.page.route(site + path, async (route) => {
    if (isSecondPost(route)) {
      await joe.press('Withdraw my proposal');
      await joe.sends();
    }
    await route.continue();
  });
  await pat.push(VOTE);
  await pat.sees('Voting has closed');
  await pat.page.unrouteAll({ behavior: 'wait' });
  assert.equal(await pat.page.locator('[name=reason]').inputValue(), 'The old one works');
});

test('a vote whose answer is lost is sent again, with one prompt', async () => {
  const path = await proposePayment('Fix the awning', supplier.address);
  await pat.open(path);
  let posts = 0;
  await pat.page.route(site + path, async (route) => {
    if (!isSecondPost(route)) return route.continue();
    posts += 1;
    if (posts > 1) return route.continue();
    await route.fetch();
    await route.abort();
  });
  const { prompts } = pat.wallet;
  await pat.votes('yes');
  await pat.page.unrouteAll({ behavior: 'wait' });
  await pat.sees('You voted yes.', '1 of 3 voted');
  assert.deepEqual({ posts, prompts: pat.wallet.prompts - prompts }, { posts: 2, prompts: 1 });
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
    await othersVote(site, path, [tony]);
    await pat.finds(path, 'Decision record');
    await pat.sees('Passed');
    await look();
    for (const page of ['/', group, `${group}/treasury`]) {
      await pat.open(page);
      await pat.sees(title);
      await look();
    }
    await pat.open(`${path}/record`);
    await look();
    assert.deepEqual(seen, []);
    await pat.page.emulateMedia({ media: 'print' });
    assert.ok((await visibleCodes(pat.page)).includes(group.split('/').at(-1)), "a printed record has the group's address");
    assert.doesNotMatch(await pat.text(), /today,/);
    await pat.page.emulateMedia({ media: null });
  });
}

test('the rules and the health page show no address until it is unfolded', async () => {
  for (const page of ['charter', 'health']) {
    await pat.open(`${group}/${page}`);
    await pat.page.locator('details.topic').evaluateAll((all) => all.forEach((one) => (one.open = true)));
    assert.deepEqual(await visibleCodes(pat.page), []);
    await pat.push('Verify');
    assert.notDeepEqual(await visibleCodes(pat.page), []);
  }
  await audit(pat, { 'folded-rules': `${group}/charter`, 'folded-health': `${group}/health` });
});

test('only members are offered the discussion and the polls', async () => {
  // A group lists its polls once it has one.
  await joe.open(`${group}/polls`);
  await joe.fill({ 'poll-question': 'When do we count the stock?', choices: 'Monday\nFriday' });
  await joe.press('Start poll');
  const [own, anonymous] = await Promise.all([pat.context.request.get(group), fetch(site + group)].map(async (response) => (await response).text()));
  for (const tab of ['talk', 'polls']) {
    assert.deepEqual([own, anonymous].map((html) => html.includes(`href="${group}/${tab}"`)), [true, false], tab);
  }
});

test('a private group takes its names and discussion to another host', async () => {
  await joe.open('/found/group');
  await joe.founds('Night Bakery', 'worker-cooperative', [joe.wallet, tony], 'members');
  const bakery = joe.group;
  await joe.open(`${bakery}/propose/statement`);
  const proposal = await joe.proposes({ title: 'Open on Sundays' });
  await joe.fill({ words: 'Mornings only' });
  await joe.press(/^\s*Post\s*$/);
  await joe.open(`${bakery}/privacy`);
  await joe.press('Move to another host');
  await audit(joe, { 'move-export': joe.path });
  const [download] = await Promise.all([joe.page.waitForEvent('download'), joe.push('Download the archive')]);

  const moved = await Person.with(joe.wallet, await secondRelayer(joe.wallet.address));
  await moved.finds(`${bakery}/move`, 'Check and import');
  await audit(moved, { 'move-import': moved.path });
  await moved.page.locator('[type=file]').setInputFiles(await download.path());
  await moved.press('Check and import');
  await moved.sees('have been imported');
  await moved.open(proposal);
  await moved.sees('Open on Sundays', 'Mornings only', 'Joe');
  assert.equal((await fetch(moved.site + proposal)).status, 403);
});

test('a passkey member pays in from an account outside the group', async () => {
  const savings = await cosmos("Pat's savings");
  folkmoot('keys', 'fund', savings.address, '1000000ustake');
  await savings.install(pat.context);
  async function review(kind, amount) {
    await pat.open(`${group}/do/${kind}`);
    await pat.push('Use Keplr');
    await pat.page.waitForFunction(() => document.querySelector('[name=paying-account]').value);
    await pat.fill({ amount });
    await pat.press('Review and sign');
  }
  await review('contribute', '77');
  await pat.sees('€77', savings.address);
  await pat.signs('Sign with Keplr');
  await pat.finds(`${group}/treasury`, '+€77');

  await review('stake', '55');
  await pat.sees(/pay-?out address/);
  await audit(pat, { 'pay-in': `${group}/do/stake` });
  await pat.press('Payment details');
  await pat.sends({ to: savings.address });
  folkmoot('localnet', 'time', 'forward', '8d');
  await review('stake', '55');
  await pat.signs('Sign with Keplr');
  await pat.finds(`${group}/treasury`, '+€55');
  const stakes = await pat.context.request.get(`${group}/treasury?table=stakes&format=csv`);
  assert.match(await stakes.text(), /Pat \(2\).*55\.00/);
});
