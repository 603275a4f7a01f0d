// Two clubs of 50 and 4 hold a barbecue, on a relayer as an operator runs it.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { audit, auditSent } from './lib/audit.mjs';
import { Person, othersVote } from './lib/person.mjs';
import { folkmoot, home, relayer } from './lib/site.mjs';
import { cosmos, ethereum, passkey } from './lib/wallets.mjs';

const { site, rpc } = await relayer();
const onWasmd = 'FOLKMOOT_NETWORK' in process.env;

test('a Cosmos, an Ethereum and a passkey member decide with a club of fifty, and the joint treasury pays', async () => {
  const [joe, bob, sam] = await Promise.all([await cosmos('Joe'), ethereum('Bob'), passkey('Sam')].map((one) => Person.with(one, site)));
  const [tony, caterer] = [ethereum('Tony'), await cosmos('the caterer')];
  const fifty = [bob.wallet, ...Array.from({ length: 49 }, (_, nth) => ethereum(`enthusiast ${nth}`))];
  folkmoot('keys', 'fund', joe.wallet.address, '1000000ustake');

  await joe.press(/^Groups$/, 'Create a group', 'A joint venture');
  for (const [name, members] of [['Enthusiasts', fifty], ['Swim Buddies', [joe.wallet, bob.wallet, sam.wallet, tony]]]) {
    await joe.press('Create a new group');
    await joe.plans(name, 'association', members);
  }
  await joe.fill({ name: 'Barbecue Committee', privacy: 'public' });
  await joe.press('Review summary', 'Create group');
  const committee = joe.group;
  await joe.press('Invitation for Swim Buddies');
  await othersVote(site, await joe.proposes(), [joe.wallet, bob.wallet, tony]);
  await bob.open(`${committee}/invitations`);
  await bob.press('Invitation for Enthusiasts');
  const joining = await bob.proposes();
  await othersVote(site, joining, fifty.slice(0, 26));
  await bob.finds(joining, 'Done');

  await joe.open(`${committee}/do/contribute`);
  await joe.sends({ amount: '500' });
  await joe.open(`${committee}/propose/spend`);
  const asking = await joe.proposes({ title: 'Combined barbecue', to: caterer.address, amount: '420.50', text: 'Meat and bread' });
  await othersVote(site, asking, [joe.wallet, bob.wallet, tony]);
  const [small, large] = [`${joe.group}/proposals/3`, `${bob.group}/proposals/2`];

  await sam.finds(small, 'Meat and bread');
  await sam.sees('Pay €420.50 to an outside account', caterer.address, '€79.50 would be left', 'This is a decision of Barbecue Committee');
  await bob.open(small);
  await bob.votes('no', { reason: 'I would rather swim' });
  await sam.sees('no: 1', 'needs Yes from 2 more members');
  await sam.votes('yes');
  await joe.open(small);
  await joe.fill({ choice: 'yes' });
  await joe.press('Vote from my wallet');
  await auditSent(joe, 'transaction');
  await joe.signs();
  await othersVote(site, small, [tony]);
  await bob.finds(`${committee}/proposals/1`, 'Counted ');
  if (!onWasmd) await audit(bob, { joint: bob.path, mirror: large, home: '/' });

  await othersVote(site, large, fifty.slice(0, 26));
  await bob.finds(`${committee}/treasury`, 'Balance €79.50');
  await bob.sees(/Combined barbecue.*420\.50/s);
  await bob.press('Combined barbecue', 'Decision record');
  await bob.sees('passed', 'Done', '(Europe/Madrid)');
  const record = await (await fetch(`${site}${bob.path}.json`)).text();
  writeFileSync(`${home}/record.json`, record);
  assert.match(folkmoot('verify', 'record.json'), /: valid\n.*Combined barbecue/);
  writeFileSync(`${home}/record.json`, record.replace('42050', '42051'));
  assert.throws(() => folkmoot('verify', 'record.json'), ({ stdout }) => /content hash/.test(stdout));
  assert.match(folkmoot('journal', 'check'), /match the chain/);
  assert.match(folkmoot('journal', 'rebuild'), /Rebuilt \d groups/);
  assert.match(folkmoot('journal', 'events', '--limit', '1000'), /consensus_reached/);
  if (onWasmd) return;
  await audit(bob, { record: bob.path });

  // what a wallet asks the embedded chain by REST
  const rest = async (path, body) => (await fetch(rpc + path, body && { method: 'POST', body: JSON.stringify(body) })).json();
  assert.deepEqual((await rest(`/cosmos/bank/v1beta1/balances/${caterer.address}`)).balances, [{ denom: 'ustake', amount: '42050' }]);
  assert.equal((await rest(`/cosmos/auth/v1beta1/accounts/${joe.wallet.address}`)).account.sequence, '2');
  assert.equal((await rest(`/cosmos/auth/v1beta1/accounts/${(await cosmos('nobody')).address}`)).code, 5);
  assert.equal((await rest(`/cosmwasm/wasm/v1/contract/${committee.split('/')[2]}/smart/${btoa('{"group":{}}')}`)).data.proposals, 1);
});
