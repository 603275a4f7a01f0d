// Stakeholders and a team, from their founding to a stakeholder's exit.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { audit, auditForms } from './lib/audit.mjs';
import { Person, othersVote } from './lib/person.mjs';
import { demo, inDays } from './lib/site.mjs';
import { cosmos, ethereum } from './lib/wallets.mjs';

const site = await demo('joint-venture');

function kindsIn(file, row) {
  const table = readFileSync(new URL(`../../relayer/pages/src/propose/${file}`, import.meta.url), 'utf8');
  return [...table.matchAll(row)].map(([, kind]) => kind);
}

test("a house's year in twenty steps", async (t) => {
  const [hana, ada] = await Promise.all([await cosmos('Hana'), ethereum('Ada')].map((one) => Person.with(one, site)));
  const [ivo, ben, builder] = [ethereum('Ivo'), ethereum('Ben'), await cosmos('the builder')];
  const voters = new Map([[hana, [hana.wallet, ivo]], [ada, [ada.wallet, ben]]]);
  let checklist, house, cell, budget, steps = 0;
  const step = async (name, work) => {
    t.diagnostic(`${(steps += 1)}. ${name}`);
    await work();
  };
  /** From a page by a link to a form; all agree. */
  const decides = async (person, [page, link], values, end = 'Done') => {
    await person.open(page);
    if (link) await person.press(link);
    const path = await person.proposes(values);
    await othersVote(site, path, voters.get(person));
    if (end) await person.finds(path, end);
    return path;
  };
  const pays = (title, amount) => decides(ada, [`${cell}/propose/spend`], { title, to: builder.address, amount, cycle: '1' }, 'Sent to the oversight group');

  await step('they meet', async () => {
    await hana.open('/found/partnership');
    await hana.press('Create a new group');
    await hana.plans('Neighbours', 'stakeholder-group', voters.get(hana));
    await hana.press('Create a new group');
    await hana.plans('Garden Team', 'cell', voters.get(ada));
    await hana.sees('pays the fees', ivo.address, ben.address);
    await audit(hana, { 'plan-of-houses': hana.path });
    await hana.press('Create group');
    checklist = hana.path;
    [house, cell] = checklist.match(/wasm1\w+/g).map((address) => `/groups/${address}`);
  });
  await step('the stakeholders offer their reviews', () => decides(hana, [checklist, 'Oversee another group']));
  await step('nothing is reviewed yet', () => hana.finds(`${house}/house`, "Reviews haven't started"));
  await step('the team accepts, and puts its decisions before them', async () => {
    const path = await decides(ada, [checklist, 'to oversee us'], {}, '');
    await ada.sees('After: The oversight group “Neighbours”');
    await ada.forward(15);
    await ada.finds(path, 'Done');
  });
  await step('the purpose', () => decides(hana, [checklist, 'Our purpose'], { text: 'A street that feeds itself' }));
  await step('the requirements', () => decides(hana, [checklist, 'Our requirements'], { text: 'Open accounts' }));
  await step('the working agreements', () => decides(ada, [checklist, 'Our working agreements'], { answers: 'Open accounts = Monthly report', text: 'How we work' }, 'Sent to the oversight group'));
  await step('it is ratified', async () => {
    await othersVote(site, await hana.answers('Our working agreements', 'yes'), [ivo]);
    await hana.finds(checklist, 'Approve the working agreements: done');
    assert.doesNotMatch(await hana.text(), /to do/);
  });
  await step('a stakeholder looks on', () => decides(ada, [`${cell}/propose/admit`], { name: 'Hana', wallet: hana.wallet.address, standing: 'observer' }));
  await step('she stakes and pledges', async () => {
    await hana.press('Playground', 'play money');
    await hana.open(`${cell}/do/stake`);
    await hana.sends({ amount: '10000' });
    await hana.press('Money', 'Pledge');
    await hana.sends({ amount: '6000' });
  });
  await step('a cycle opens', () => decides(ada, [`${cell}/propose/cycle`], { until: inDays(360) }));
  await step('a budget is objected to, and amended', async () => {
    await ada.open(`${cell}/propose/spend`);
    budget = await ada.proposes({ title: 'Greenhouse', to: builder.address, amount: '3000', cycle: '1' });
    await othersVote(site, budget, [ben]);
    await ada.votes('block', { reason: 'I have found a cheaper one' });
    await ada.finds(budget, 'Write a new version');
    await ada.press('Write a new version', 'Propose a payment');
    await ada.proposes({ to: builder.address, amount: '2000', cycle: '1' });
    await ada.sees(/Before: pay €?3,?000/i, /After: pay €?2,?000/i, 'about an earlier version');
    await othersVote(site, budget, voters.get(ada), 'yes', 2);
  });
  await step('a concern makes its review longer', async () => {
    await hana.finds('/', 'Review a decision');
    await hana.press('Greenhouse', 'Raise a concern');
    await hana.sends({ concern: 'Who is the builder?' });
    await hana.finds(`${house}/house`, 'review was extended');
  });
  await step('the team answers', async () => {
    await decides(ada, [budget, 'Answer a concern'], { answer: 'She built our first one' });
    await hana.finds(`${house}/house`, 'She built our first one');
    await audit(hana, { house: hana.path, reviewed: `${cell}/house`, amended: budget, partnership: checklist, veto: `${house}/propose/veto` });
  });
  await step('nobody stops it, and it is paid', async () => {
    await ada.forward(22);
    await ada.finds(budget, 'The rules add extra time');
    await ada.press('Playground', 'Add blocks');
    await ada.finds(budget, 'Done');
  });
  await step('another budget', async () => void (budget = await pays('Company car', '3500')));
  await step('is vetoed', async () => {
    await decides(hana, [`${house}/house`, 'Propose a veto'], { ground: 'misaligned_with_purpose' });
    await ada.finds(budget, 'vetoed');
    await ada.sees('fit the purpose');
  });
  await step('she leaves, with her free stake', async () => {
    await hana.open(`${cell}/do/leave`);
    await hana.sends();
    await hana.finds(`${cell}/treasury`, 'money owed, paid');
    await audit(hana, { dues: `${cell}/dues?amount=10&first-day=2020-01-01`, treasury: hana.path });
  });
  await step('the cycle ends', () => hana.forward(340));
  await step('and she gets the rest', async () => {
    const read = async () => (await fetch(`${site}${cell}/treasury?table=movements&format=json`)).json();
    await hana.finds(`${cell}/treasury`, 'Balance €0');
    const movements = await read();
    assert.deepEqual(movements.map((one) => [one.in, one.out, one.balance].join()), [',4000,0', ',4000,4000', ',2000,8000', '10000,,10000']);
  });

  const pages = ['about', 'meetings', 'charter', 'seats', 'seats/1', 'proposals', 'health', 'propose', 'propose/subgroup'];
  await audit(ada, { group: cell, ...Object.fromEntries(pages.map((page) => [page.replace('/', '-'), `${cell}/${page}`])) });

  // All forms are made of the same fields. Each is there in both languages, and takes garbage without harm.
  await ada.open(`${cell}/about`);
  // A form opens even if no page links to it.
  // An election needs bylaws, which this group lacks. election.test.mjs checks that form.
  const offered = await ada.page.locator('main a[href*="/propose/"]:not([href$="/election"])').evaluateAll((links) => links.map((link) => link.href));
  const proposals = kindsIn('actions.rs', /^ {4}\("([\w-]+)", /gm).map((kind) => `${site}${cell}/propose/${kind}`);
  assert.ok(offered.length > 0 && offered.every((url) => proposals.some((one) => one === url.split('?')[0])), `${offered}`);
  const forms = [...new Set([...offered, ...proposals])];
  const acts = 'withdraw resolve withdraw-concern undelegate nominate object-nomination resign spend-allowance take-stake pay-out keep-pay-out drop-wallet keep-wallet';
  // These open the editor of the rules, which shows its table again when its hidden fields are garbage. rules.test.mjs checks it.
  const opensEditor = (url) => /\/propose\/(rule|role|bylaws|meeting-rules)$/.test(new URL(url).pathname);
  for (const url of [...forms, ...acts.split(' ').map((act) => `${site}${cell}/do/${act}`)]) {
    const headers = { cookie: `folkmoot-csrf=token; folkmoot-wallet=${ada.wallet.address}` };
    const names = [...(await (await fetch(url, { headers })).text()).matchAll(/ name="([\w-]+)"/g)].map(([, name]) => [name, '\u202e<']);
    const body = new URLSearchParams({ ...Object.fromEntries(names), csrf: 'token', form: 'review' });
    const answer = await fetch(url, { method: 'POST', headers: { ...headers, 'accept-language': 'es' }, body });
    // These have nothing to type, and find nothing to undo.
    const withoutFields = { undelegate: 409, 'keep-pay-out': 409 };
    const refusal = withoutFields[new URL(url).pathname.split('/').at(-1)] ?? 422;
    assert.equal(answer.status, opensEditor(url) ? 200 : refusal, url);
  }

  // No page lists all that a seat can do, so the kinds are read from their table.
  const kinds = kindsIn('direct.rs', /^ {4}\("([\w-]+)", /gm);
  assert.ok(acts.split(' ').every((act) => kinds.includes(act)));
  // Adding a device has steps of its own, which devices.test.mjs checks.
  const withForms = kinds.filter((kind) => kind !== 'add-wallet');
  const others = ['propose/reword?amends=1', ...[...withForms, 'contribute', 'stake'].map((kind) => `do/${kind}`)];
  await ada.open(`${cell}/talk`);
  const withFields = forms.filter((url) => !opensEditor(url));
  await t.test('every form passes axe', () => auditForms(ada, [...withFields, ...others.map((path) => `${site}${cell}/${path}`)]));
});
