// On `folkmoot serve`, a private group's proposal fails while the site is off, and is proposed again with a passkey.
import assert from 'node:assert/strict';
import { audit } from './lib/audit.mjs';
import { invite, linkFor, setUp, step } from './lib/cooperative.mjs';
import { Person } from './lib/person.mjs';
import { hosted } from './lib/site.mjs';
import { passkey } from './lib/wallets.mjs';

const ROW = { name: 'Nia Early', email: 'nia@example.net' };
const host = await hosted();

step('a member sees when the site was down, and repeats her request in one step', async () => {
  await invite(await setUp(host), [ROW]);
  const nia = await Person.new(passkey(ROW.name), host.site);
  await nia.open(await linkFor(ROW));
  await nia.press('Join with a passkey');
  await nia.sees('You have joined');
  const { group } = nia;
  await nia.open(`${group}/payments/new`);
  await nia.proposes({ title: 'Flour', amount: '42.80', text: 'For the bake sale' });
  await host.skip(12);

  await nia.finds(group, 'This site was down from');
  await nia.finds(`${group}/proposals/1`, 'That may be why');
  await audit(nia, { 'outage-overview': group, 'outage-proposal': nia.path });
  await nia.press('Propose again');
  await nia.sees('Flour', 'Pay €42.80 to Nia Early', 'For the bake sale');
  await nia.signs();
  await nia.finds(`${group}/proposals/1`, 'See the new proposal');
  await nia.press('See the new proposal');
  await nia.sees('Flour', 'Pay €42.80 to Nia Early', 'For the bake sale');
  assert.doesNotMatch(await nia.text(), /This site was down/);
});
