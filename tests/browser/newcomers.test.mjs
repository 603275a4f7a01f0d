// The demo as somebody meets it who has nothing but a browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { audit, auditSent } from './lib/audit.mjs';
import { Person, VOTE, othersVote } from './lib/person.mjs';
import { demo, inDays } from './lib/site.mjs';
import { cosmos, ethereum, passkey } from './lib/wallets.mjs';

const site = await demo('joint-venture');
/** What a step takes a person who reads as they go, in seconds. */
const STEP = 10;

async function guest(wallet) {
  const person = await Person.with(wallet, site);
  await person.open('/playground');
  await person.fill({ name: wallet.name });
  await person.press('Join this group', 'A rain barrel');
  return person;
}

test('a visitor without a wallet votes, and is found again by their passkey', async (t) => {
  const vera = await guest(passkey('Vera'));
  const { path, group, steps } = vera;
  await vera.votes('yes');
  t.diagnostic(`a vote takes ${vera.steps - steps} steps, the first one ${vera.steps} from nothing`);
  await vera.press('See my receipt');
  const receipt = vera.path;
  await vera.finds(path, 'Done');
  await vera.signsOut();
  await vera.open('/wallet');
  await vera.press('Sign in with a passkey');
  await vera.sees('Recently decided', 'Hello, Vera');
  await vera.press('Mark as read');
  assert.doesNotMatch(await vera.text(), /Recently decided/);
  await vera.open(`${group}/do/delegate`);
  await vera.sends({ seat: 'Ana', until: inDays(90) });
  await audit(vera, { receipt, delegations: `${group}/delegations`, wallet: '/wallet', account: '/account', playground: '/playground', preferences: '/preferences', missing: '/nothing' });
});

test('each trouble with a wallet has its sentence, and nothing is lost', async () => {
  const eve = await guest(ethereum('Eve'));
  const { path, group } = eve;
  await eve.fill({ choice: 'no', reason: 'We have a pond' });
  await eve.press(VOTE);
  await audit(eve, { sign: eve.path });
  const troubles = [
    [{ error: { code: 4001 } }, 'request was cancelled'],
    [{ error: { code: 4100 } }, 'is locked'],
    [new Promise(() => {}), 'open your wallet'],
    [{ result: [ethereum('Other').address] }, `Switch to ${eve.wallet.address}`],
  ];
  for (const [trouble, sentence] of troubles) {
    eve.wallet.trouble = trouble;
    await eve.push('Sign with Fox');
    await eve.sees(sentence);
  }
  await eve.context.setOffline(true);
  await eve.push('hardware wallets');
  await eve.sees('You are offline');
  await eve.context.setOffline(false);
  await eve.sees('Your vote is counted');
  await eve.finds(path, 'We have a pond');

  // a passkey as a second wallet of her seat
  await passkey().install(eve.context, eve.page);
  await eve.open('/account/devices');
  await eve.press('Add a device');
  const linkPage = eve.path;
  await eve.open(await eve.page.locator('#device-link').innerText());
  await eve.press('Create a passkey');
  const code = await eve.page.locator('#short-code').innerText();
  await eve.open(linkPage);
  await eve.fill({ 'short-code': code });
  await eve.press('Approve the new device');
  await eve.signs();
  await eve.press('Continue', 'Finish adding this device');
  assert.equal(await eve.page.locator('#own-keys a', { hasText: 'Remove' }).count(), 2);
  await eve.open(`${group}/propose/statement`);
  await eve.proposes({ title: 'I can still vote with my wallet' });
  await eve.votes('yes');

  // a phone without the wallet hands over to the device that has it
  const leo = await guest(await cosmos('Leo'));
  const phone = await Person.with(passkey('a phone'), site);
  await phone.open(`/wallet?back=${leo.path}`);
  await phone.push('I have a crypto wallet');
  await phone.fill({ wallet: leo.wallet.address });
  await phone.press('Use this address');
  await phone.fill({ choice: 'yes' });
  await phone.press(VOTE);
  await phone.sees('find that wallet');
  await phone.push('Sign another way');
  await leo.open(await phone.page.locator('.qr + p a').innerText());
  leo.wallet.trouble = { error: { message: 'There is no chain info for folkmoot-local-1' } };
  await leo.push('Sign with Keplr');
  await leo.sees('have the network');
  await leo.signs();
});

test('what members write is shown as text, and forges nothing', async () => {
  const markup = '"><img src=x onerror=alert(1)> שלום 👩‍🌾';
  const mal = await guest(ethereum(markup.replace('"', "'")));
  await mal.open(`${mal.group}/propose/statement`);
  await mal.fill({ title: 'Pay\u202e01', text: 'kept' });
  await mal.press('Review and sign');
  await mal.sees('Character 4', 'kept');
  await auditSent(mal, 'faults');
  const path = await mal.proposes({ title: `</title>${markup}${'W'.repeat(120)}`, text: `</textarea><script>alert(1)</script>\n\nIf it passes\n${'x'.repeat(1_000)}` });
  await mal.votes('yes', { reason: `${markup}\nAna (1) yes` });
  for (const page of ['/', `${mal.site}${path}`.replace(/\/\d+$/, ''), path]) {
    await mal.open(page);
    await mal.sees('<img src=x');
    assert.equal(await mal.page.locator('img, main script').count(), 0);
  }
  const feed = await (await fetch(`${site}${mal.group}/feed.atom`)).text();
  assert.ok((await mal.page.evaluate((xml) => new DOMParser().parseFromString(xml, 'text/xml').querySelector('entry title').textContent, feed)).includes(markup));
  await audit(mal, { hostile: path });
});

test('a joint venture of three new groups is founded and decides within ten minutes of its founder', async (t) => {
  const people = await Promise.all([passkey('Pia'), ethereum('Quin'), await cosmos('Rui')].map((one) => Person.with(one, site)));
  const [pia, groups, second] = [people[0], ['Bakery', 'Mill', 'Farm'], ethereum('Sol')];
  await pia.press(/^Groups$/, 'Create a group', 'A joint venture');
  for (const [nth, name] of groups.entries()) {
    await pia.press('Create a new group');
    await pia.plans(name, 'worker-cooperative', [people[nth].wallet, second]);
  }
  const wizard = pia.path;
  await pia.fill({ name: 'Bread Chain', period: '5', privacy: 'public' });
  await pia.sees('Allow at least 7 days');
  await pia.fill({ period: '8' });
  await pia.sees('There is enough time');
  await pia.press('Review summary');
  await auditSent(pia, 'plan');
  await pia.press('Create group');
  const { path: invitations, group: joint } = pia;
  await audit(pia, { found: '/found', 'found-group': '/found/group', 'found-joint': wizard, invitations, notifications: '/notifications' });
  const decides = async (person, values) => {
    const path = await person.proposes(values);
    await othersVote(site, path, [second]);
    await person.votes('yes');
    await person.finds(path, 'Done');
  };
  for (const [nth, person] of people.entries()) {
    await person.open(invitations);
    await person.press(`Invitation for ${groups[nth]}`);
    await decides(person);
  }
  await people[1].open(invitations);
  assert.equal((await people[1].text()).match(/\baccepted/g).length, 3);
  await people[1].press(/^New$/, /^Decision /);
  await decides(people[1], { title: 'Rye from next spring' });
  for (const person of [pia, people[2]]) await othersVote(site, await person.answers('Rye from next spring', 'yes'), [second]);
  await pia.finds(`${joint}/proposals/1/record`, 'Outcome');
  await pia.sees(/Outcome\s*passed/);
  t.diagnostic(`its founder takes ${pia.steps} steps, ${((pia.steps * STEP) / 60).toFixed(1)} minutes at ${STEP} s each`);
  assert.ok(pia.steps * STEP <= 600);
});

test('an office goes round, and a round is shared', async () => {
  const ann = await Person.with(await cosmos('Ann'), site);
  await ann.open('/found/group?rotation=yes');
  await ann.founds('Bridge Group', 'association', [ann.wallet, ethereum('Ben')]);
  const { group } = ann;
  await ann.press(/^People$/, /^Roles$/, 'Start my turn', 'Confirm');
  await ann.sees(/chair(?:(?!secretary)[^])*Ann\s*(Since|Until)/);
  await ann.forward(92);
  await ann.open(`${group}/roles`);
  await ann.sees(/chair(?:(?!secretary)[^])*Ben\s*Next/);
  assert.equal(await ann.page.locator('a[href*="do/rotate"]').count(), 0);
  await ann.press(/^New$/, /^Discussion /, /^Sharing round$/);
  await ann.fill({ question: 'How was your month?' });
  await ann.press('Start a sharing round');
  await ann.fill({ words: 'Hard, and I am glad to be here.' });
  await ann.press('Post');
  await ann.sees(/Ann\s*Has spoken\s*Ben\s*Next in turn/);
  assert.equal(await ann.control('Post').count(), 0);
  await audit(ann, { roles: `${group}/roles`, talk: `${group}/talk`, round: ann.path, 'my-words': '/my-words' });

  await ann.open(`${group}/propose`);
  await ann.press(/^Payment /);
  await ann.fill({ title: 'Cards', text: 'Invoice number 12', to: ann.wallet.address, amount: '5', 'payee-name': 'The card shop' });
  await ann.press('Save as a shared draft');
  await ann.sees('Payee: The card shop', 'Invoice number');
  await audit(ann, { draft: ann.path, 'mail-confirm': '/mail/any/confirm', 'mail-stop': '/mail/any/stop' });
});

test('a subgroup that is founded by a decision has pages, and decides', async () => {
  const kim = await Person.with(ethereum('Kim'), site);
  await kim.open('/found/group');
  await kim.founds('Allotments', 'worker-cooperative', [kim.wallet]);
  await kim.open(`${kim.group}/propose/subgroup`);
  const path = await kim.proposes({ name: 'Composters', preset: 'worker-cooperative', members: `Kim\t${kim.wallet.address}` });
  await kim.votes('yes');
  await audit(kim, { thread: `${path}/talk` });
  await kim.finds('/groups', 'Composters');
  await kim.press(/^\w*Composters$/, /^About$/);
  await kim.sees(/Allotments\s*Created our group/);
  await kim.open(`${kim.group}/propose/statement`);
  await kim.proposes({ title: 'Turn the heap' });
  await kim.votes('yes');
});
