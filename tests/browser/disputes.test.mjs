// On `folkmoot serve`, a member cancels a recovery with their code, and is warned of a conflicting rule change.
import assert from 'node:assert/strict';
import { invite, linkFor, setUp, step } from './lib/cooperative.mjs';
import { Person } from './lib/person.mjs';
import { hosted } from './lib/site.mjs';
import { passkey } from './lib/wallets.mjs';

const ROW = { name: 'Nia Early', email: 'nia@example.net' };
const host = await hosted();
let nia, group;

async function usesCode(person, code) {
  await person.page.getByLabel('Recovery code').fill(code);
  await person.press('Use the code');
}

step('a member who finds their old phone cancels the recovery without a vote', async () => {
  await invite(await setUp(host), [ROW]);
  nia = await Person.new(passkey(ROW.name), host.site);
  await nia.open(await linkFor(ROW));
  await nia.press('Join with a passkey');
  await nia.sees('You have joined');
  group = nia.group;
  await nia.push('Create a recovery code');
  await nia.sees(/(\w{5} ){11}\w{5}/);
  const code = await nia.page.locator('#new-code').innerText();
  await nia.press('I have saved it');
  await nia.signs();
  await host.skip(8);

  const newPhone = await Person.new(passkey(ROW.name), host.site);
  await newPhone.open('/recover');
  await newPhone.press('Create a new passkey');
  await usesCode(newPhone, code);
  await nia.finds(`${group}/seats/2`, 'Contest the recovery');
  await nia.press('Contest the recovery');
  await nia.sends();
  await nia.finds(`${group}/seats/2`, 'without a vote');
  await nia.press('Cancel the recovery without a vote');
  await nia.sees('You can cancel this recovery');
  await usesCode(nia, code);
  await nia.sees(/Done|Manage your membership/);
  await nia.finds(`${group}/seats/2`, '/do/leave');
  assert.doesNotMatch(await nia.text(), /frozen/);
});

async function setsQuorum(percent) {
  await nia.open(`${group}/propose/rule`);
  await nia.reach(nia.page.getByLabel('Change: Everything else'));
  await Promise.all([nia.page.waitForEvent('load'), nia.page.keyboard.press('Enter')]);
  await nia.fill({ 'rule-quorum': percent });
  await nia.press('Keep this change');
}

async function limitsProxies(count) {
  await nia.open(`${group}/propose/bylaws`);
  await nia.clicks(nia.page.getByText('More options'));
  await nia.fill({ 'max-proxies': count });
  await nia.press('Keep this change');
}

step('a second change to the same rule or bylaw is pointed out before signing', async () => {
  for (const enters of [setsQuorum, limitsProxies]) {
    await enters('30');
    await nia.proposes();
    assert.doesNotMatch(await nia.text(), /conflicts/);
    await enters('40');
    await nia.press('Review and sign');
    await nia.sees('Change these', 'conflicts with proposal');
  }
});
