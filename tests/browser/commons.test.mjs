// The three flows of the ICN document, by keyboard. In PostgreSQL and with Keycloak where scripts/commons-tests names them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect, ok, signIn } from '../../relayer/resources/client/typescript/dist/index.js';
import { addUser, issuer, password } from '../commons/keycloak.mjs';
import { audit, auditSent } from './lib/audit.mjs';
import { Person, browser, othersVote } from './lib/person.mjs';
import { demo } from './lib/site.mjs';
import { cosmos, ethereum } from './lib/wallets.mjs';

const postgres = process.env.TEST_POSTGRES;
const site = await demo('commons', ...(postgres ? ['--postgres', postgres, '--oidc-issuer', issuer] : []));
const HOSTILE = '<script>alert(1)</script> 🍞';
const pages = { 'commons-home': '/commons' };

async function steward(cooperative, seats) {
  const wallets = await Promise.all(Array.from({ length: seats }, (_, nth) => (nth < 3 ? cosmos : ethereum)(`${cooperative} ${nth + 1}`)));
  const person = Object.assign(await Person.with(wallets[0], site), { others: wallets.slice(1) });
  await person.press('Shared resources');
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

const BOOK = /^\s*Book\s*$/;

/** Chooses the first hour in the open calendar that has such a name. */
async function choosesTime(person, name) {
  await person.reach(person.page.locator('.week').getByRole('link', { name }));
  await Promise.all([person.page.waitForEvent('load'), person.page.keyboard.press('Enter')]);
}

async function decides(person, path) {
  await does(person, path, 'Put to a vote');
  await person.signs();
  await person.press('View proposal');
  assert.match(await person.page.innerText('main h1'), /^(Approve (an exchange|mutual aid)|Pay €45\.50 for an exchange)$/);
  await othersVote(site, person.path, person.others);
  await person.votes('yes');
}

test('an exchange is proposed, voted on by both, executed and paid', async () => {
  await baker.press('Shared resources', 'Fruit press', 'Propose an exchange');
  pages['commons-terms'] = baker.path;
  const path = await does(baker, baker.path, 'Propose an exchange', { 'what-for': HOSTILE, 'first-day': '2026-09-01', 'last-day': '2026-09-03', money: '45.50' });
  await decides(baker, path);
  await joiner.open(path);
  await joiner.sees('awaiting vote', HOSTILE, '€45.50', '1 September 2026 – 3 September 2026');
  if (!postgres) await audit(joiner, { 'commons-deciding': path });
  await decides(joiner, path);
  await both((person) => does(person, path, 'Confirm the next step'));
  await decides(baker, path);
  await joiner.finds(path, 'Settled');
  await joiner.press('Verify these decisions');
  assert.equal((await joiner.text()).match(/Matches the public record/g).length, 3);
  pages['commons-exchange'] = path;
  const status = async (name) => ok(connect(site, (await signIn(site, ethereum(name))).access_token).GET('/api/v1/aggregates/{id}', { params: { path: { id: path.split('/')[2] } } }));
  assert.equal((await status('Bakery 4')).status, 'settled');
  await assert.rejects(status('Farm 4'), /there is no/);
});

test("another cooperative's resource is booked from the home page in five steps, without a refusal", async (t) => {
  await baker.open('/');
  const [{ steps }, refusals] = [baker, []];
  const note = (response) => response.status() >= 400 && refusals.push(response.url());
  baker.page.on('response', note);
  await baker.press('Shared resources', 'Electric van');
  await choosesTime(baker, /, 10(:00)? am$/);
  await baker.press('2 hours');
  await baker.sees(/2 hours\s*€25/);
  await baker.press(BOOK);
  await baker.sees('Booking confirmed', 'Add to calendar');
  baker.page.off('response', note);
  t.diagnostic(`${baker.steps - steps} steps`);
  assert.deepEqual(refusals, []);
  assert.ok(baker.steps - steps <= 5, `${baker.steps - steps} steps`);
});

test('a resource is offered, found, booked once, handed over and returned', async () => {
  const lathe = await does(joiner, '/commons/offer', 'Save resource', { name: 'Lathe', 'resource-type': 'machine', description: HOSTILE, access: 'on_request', rate: '4', 'open-on': 'weekdays' });
  await baker.open('/commons/find?sought=lath');
  await baker.press('Lathe');
  await choosesTime(baker, /, 9(:00)? am$/);
  const begins = await baker.page.inputValue('#book [name=begins]');
  await baker.press('2 hours');
  await baker.sees(/2 hours\s*€8/);
  await joiner.open(baker.path);
  await baker.press(BOOK);
  const booking = here(baker);
  await baker.sees('Waiting for Workshop to confirm', '€8');
  await joiner.press(BOOK);
  await joiner.sees('That time is taken');
  const free = await joiner.page.locator('.week a').evaluateAll((links) => links.map((link) => new URL(link.href).searchParams.get('begins')));
  assert.deepEqual(['09', '10', '11'].map((hour) => free.includes(begins.replace('T09', `T${hour}`))), [false, false, true]);
  assert.match(await auditSent(joiner, 'commons-taken'), /Lathe.*lista de espera/s);
  await does(joiner, booking, 'Confirm booking');
  const events = (await (await baker.context.request.get('/commons/bookings.ics')).text()).split('BEGIN:VEVENT');
  for (const line of [/DTSTART:\d+T070000Z/, /DTEND:\d+T090000Z/, /STATUS:CONFIRMED/]) assert.match(events.find((one) => one.includes('SUMMARY:Lathe')), line);
  await baker.forward(3);
  for (const button of ['Confirm the hand-over', 'Confirm the return']) await both((person) => does(person, booking, button));
  await baker.press('Shared resources', /^Costs$/);
  await baker.sees(/Still to pay.*Lathe.*€8/s);
  Object.assign(pages, { 'commons-resource': lathe, 'commons-booking': booking });
});

test('help is asked for, offered, decided and received', async () => {
  const path = await does(joiner, '/commons/aid', 'Ask for help', { need: 'Lunch for a barn raising' });
  await does(baker, path, 'Offer help', { help: HOSTILE });
  await does(joiner, path, 'Accept the offer');
  await both((person) => decides(person, path));
  await does(joiner, path, 'Mark help as received');
  await joiner.sees('fulfilled', HOSTILE);
  pages['commons-help'] = path;
});

test('labour is recorded, disputed and confirmed, an investment proposed, and a profile erased', async () => {
  const work = await does(baker, '/commons/labour', 'Record my work', { work: 'Sanding', beneficiary: 'Workshop', day: '2026-06-01', minutes: '90' });
  const aside = async (person, fold, button, values = {}) => {
    await person.push(fold);
    await person.fill(values);
    await person.press(button);
  };
  await joiner.open(work);
  await aside(joiner, 'Report a problem', 'Raise a dispute', { wrong: HOSTILE });
  pages['commons-dispute'] = here(joiner);
  await aside(joiner, 'Withdraw', 'Confirm withdrawal');
  await does(joiner, work, 'Confirm this work');
  await joiner.sees(/confirmed\s*Labour/);
  await does(baker, '/commons/investments', 'Propose the investment', { name: 'A mill', tranches: '100\n50.50' });
  await baker.sees('€150.50', 'awaiting vote');
  await does(baker, '/commons/profile', 'Save', { skills: 'Sourdough' });
  await baker.finds('/commons/profile', 'Sourdough');
  await aside(baker, 'Delete email address', 'Delete permanently');
  assert.doesNotMatch(await baker.page.content(), /Sourdough/);
});

test('an account at Keycloak signs in to the commons once a wallet has linked it', { skip: !postgres && 'it needs Keycloak' }, async () => {
  await addUser('icn', 'bea', { attributes: { cooperative: ['bakery.example'] } });
  // in tabs that are not watched: they leave the site
  const [linker, other] = [await baker.context.newPage(), await browser.newPage({ baseURL: site })];
  const offer = async (page, path) => page.goto(path).then(() => page.getByRole('link', { name: /My account at.*Bakery/ }).getAttribute('href'));
  const logIn = async (page, url) => {
    await page.context().clearCookies({ name: /^(?!folkmoot)/ });
    await page.goto(url);
    await page.fill('#username', 'bea');
    await page.fill('#password', password);
    await Promise.all([page.waitForURL(`${site}/**`), page.press('#password', 'Enter')]);
    return page.innerText('main');
  };
  other.setDefaultTimeout(90_000);
  // a link that was made for another browser links nothing
  await logIn(linker, await offer(other, '/commons'));
  assert.match(await logIn(other, await offer(other, '/commons')), /isn't linked to a member/);
  await logIn(linker, await offer(linker, '/commons/profile'));
  await logIn(other, await offer(other, '/commons'));
  await other.goto('/commons/costs');
  assert.match(await other.innerText('main'), /Lathe/);
  await other.goto('/my-words');
  assert.equal(await other.locator('[name=form][value=sign-in]').count(), 1);
});

test('every page is for everybody', { skip: Boolean(postgres) && 'they are the same as on SQLite' }, async () => {
  for (const name of ['find', 'offer', 'aid', 'labour', 'investments', 'costs', 'network', 'profile']) pages[`commons-${name}`] = `/commons/${name}`;
  await audit(baker, pages);
});
