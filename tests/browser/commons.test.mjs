// The three flows of the ICN document, by keyboard. In PostgreSQL where one is named.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect, ok, signIn } from '../../relayer/client/typescript/dist/index.js';
import { audit } from './lib/audit.mjs';
import { Person, othersVote } from './lib/person.mjs';
import { demo } from './lib/site.mjs';
import { cosmos, ethereum } from './lib/wallets.mjs';

const postgres = process.env.TEST_POSTGRES;
const site = await demo('commons', ...(postgres ? ['--postgres', postgres] : []));
const HOSTILE = '<script>alert(1)</script> 🍞';
const pages = { 'commons-home': '/commons' };

async function steward(cooperative, seats) {
  const wallets = await Promise.all(Array.from({ length: seats }, (_, nth) => (nth < 3 ? cosmos : ethereum)(`${cooperative} ${nth + 1}`)));
  const person = Object.assign(await Person.with(wallets[0], site), { others: wallets.slice(1) });
  await person.press('Commons');
  await person.signsIn();
  return person;
}
const [baker, joiner] = await Promise.all([steward('Bakery', 4), steward('Workshop', 3)]);
const both = (work) => Promise.all([baker, joiner].map(work));
const here = (person) => person.path.split('?')[0];

async function does(person, path, button, values = {}) {
  await person.finds(path, button);
  await person.fill(values);
  await person.press(new RegExp(`^\\s*${button}\\s*$`));
  return here(person);
}

async function decides(person, path) {
  await does(person, path, 'Put it to our vote');
  await person.signs();
  await person.press('To the proposal');
  await othersVote(site, person.path, person.others);
  await person.votes('yes');
}

test('an exchange is proposed, voted on by both, executed and paid', async () => {
  await baker.press('Find and book', 'Fruit press', 'Propose an exchange');
  pages['commons-terms'] = baker.path;
  const path = await does(baker, baker.path, 'Propose an exchange', { 'what-for': HOSTILE, 'first-day': '2026-09-01', 'last-day': '2026-09-03', money: '45.50' });
  await decides(baker, path);
  await joiner.open(path);
  await joiner.sees('to be decided', HOSTILE, '45.50 EUR');
  if (!postgres) await audit(joiner, { 'commons-deciding': path });
  await decides(joiner, path);
  await both((person) => does(person, path, 'Confirm the next step'));
  await decides(baker, path);
  await joiner.finds(path, 'Settled');
  await joiner.press('Check them against the chain');
  assert.equal((await joiner.text()).match(/The chain bears it out/g).length, 3);
  pages['commons-exchange'] = path;
  const status = async (name) => ok(connect(site, (await signIn(site, ethereum(name))).access_token).GET('/api/v1/aggregates/{id}', { params: { path: { id: path.split('/')[2] } } }));
  assert.equal((await status('Bakery 4')).status, 'settled');
  await assert.rejects(status('Farm 4'), /there is no/);
});

test('a resource is offered, found, booked once, handed over and returned', async () => {
  const lathe = await does(joiner, '/commons/offer', 'Offer it', { name: 'Lathe', 'resource-type': 'machine', description: HOSTILE, access: 'on_request', rate: '4', 'open-on': 'weekdays' });
  await baker.open('/commons/find?sought=lath');
  await baker.press('Lathe');
  const time = { begins: '2026-06-15T10:00', ends: '2026-06-15T12:00' };
  const booking = await does(baker, lathe, 'Book', time);
  await baker.sees('held', '8.00 EUR');
  await does(joiner, lathe, 'Book', time);
  await joiner.sees('That time is taken');
  await does(joiner, booking, 'Confirm the booking');
  assert.match(await (await baker.context.request.get('/commons/bookings.ics')).text(), /DTSTART:20260615T080000Z\r\nDTEND:20260615T100000Z\r\nSUMMARY:Lathe/);
  for (const button of ['Confirm the hand-over', 'Confirm the return']) await both((person) => does(person, booking, button));
  await baker.press('Costs');
  await baker.sees(/Still to pay.*Lathe.*8\.00 EUR/s);
  Object.assign(pages, { 'commons-resource': lathe, 'commons-booking': booking });
});

test('help is asked for, offered, decided and received', async () => {
  const path = await does(joiner, '/commons/aid', 'Ask for help', { need: 'Lunch for a barn raising' });
  await does(baker, path, 'Offer help', { help: HOSTILE });
  await does(joiner, path, 'Accept the offer');
  await both((person) => decides(person, path));
  await does(joiner, path, 'The help has arrived');
  await joiner.sees('fulfilled', HOSTILE);
  pages['commons-help'] = path;
});

test('every page is for everybody', { skip: Boolean(postgres) && 'they are the same as on SQLite' }, async () => {
  for (const name of ['find', 'offer', 'aid', 'labour', 'investments', 'costs', 'network', 'profile']) pages[`commons-${name}`] = `/commons/${name}`;
  await audit(baker, pages);
});
