// Three co-ops pay different dues and decide together. The bakery votes by its board, the mill by its members on another
// site, and the farm by a delegate. The mill then leaves.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { audit } from './lib/audit.mjs';
import { markAsPaid } from './lib/barbecue.mjs';
import { foundWithMoney, founderLink, vote } from './lib/clubs.mjs';
import { setUp, step } from './lib/cooperative.mjs';
import { confirmIncome, importStatement, recordIncome } from './lib/dues.mjs';
import { BAKERY, FARM, FEDERATION, IBAN, MILL, foundFederation, foundWithOfficers, opensCoops, takeOver, takeOverElsewhere } from './lib/federation.mjs';
import { confirmOfficers } from './lib/founding.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log } from './lib/visitor.mjs';

const FAIR = 'A stall at the harvest fair';
const DUES = { [BAKERY]: '300', [MILL]: '200', [FARM]: '120' };

const hosts = await Promise.all([hosted(), hosted()]);
after(() => Promise.all(hosts.map((host) => host.stop())));
const [valley, river] = hosts;

/**
 * @param {{ site: string }} host
 * @param {string[]} names
 */
const visitors = (host, ...names) => Promise.all(names.map((name) => Visitor.new(name, host.site, [valley.site])));
/** @param {number} days */
const pass = (days) => Promise.all(hosts.map((host) => host.pass(days)));

/**
 * Signs the open form, and returns the title that the site gave the proposal.
 * @param {Visitor} member
 */
async function propose(member) {
  await member.follows('Review and sign');
  await member.signs();
  await member.follows('View proposal');
  return member.page.locator('main h1').innerText();
}

const [tess, max, finn] = await visitors(valley, 'Tess Arden', 'Max Weir', 'Finn Dale');
const bakers = await visitors(valley, 'Bea Rye', 'Ben Cobb', 'Bo Crumb');
const millers = await visitors(river, 'Milo Stone', 'Mia Wheeler');
const [bea, ben, bo] = bakers;
const [milo, mia] = millers;

/** @type {Record<string, string>} */
const references = {};

step('the bakery has a board, and the mill has its own site', async () => {
  for (const host of hosts) await (await setUp(host)).context.close();
  const people = [{ visitor: bea, office: 'Board' }, { visitor: ben, office: 'Board' }, { visitor: bo }];
  await foundWithOfficers(valley, { name: BAKERY, kind: 'Association', money: {} }, people);
  await confirmOfficers(bakers);
  await foundWithMoney(MILL, millers, founderLink(river, MILL));
});

step('the federation starts with a treasurer, reserves and different dues', async () => {
  await foundFederation(valley, tess, [bea, max, finn]);
  for (const coop of [BAKERY, MILL]) {
    await opensCoops(tess);
    await tess.page.locator('#coops li').filter({ hasText: coop }).getByRole('link', { name: 'Dues' }).click();
    await tess.presses('Set an individual rate', 'Amount for each period');
    await tess.types({ 'Amount for each period': DUES[coop], Reason: 'By turnover' });
    await tess.page.getByRole('button', { name: 'Set an individual rate' }).last().click();
    await tess.sees(`${coop} owes $${DUES[coop]}`);
    references[coop] = await tess.page.locator('#dues-reference').innerText();
  }
  await finn.takesUp('Pay your dues');
  await finn.sees(`${FARM} owes $120`, IBAN);
  references[FARM] = await finn.page.locator('#dues-reference').innerText();
});

step('the bakery takes over its vote, and gives it to its board', async () => {
  await takeOver(BAKERY, [bea, ben]);
  await bea.sees(`${BAKERY} owes $300`, references[BAKERY]);
  await bea.follows('Let our board cast our vote', 'Keep this change');
  const title = await propose(bea);
  await pass(7.1);
  await vote(title, 'yes', bakers);
  await pass(14);
  await opensCoops(bo);
  await bo.waitsFor('Your vote is cast by: board');
});

step('the mill takes over its vote on its own site', async () => {
  await takeOverElsewhere(MILL, max, millers, 'The dues are $200 a year');
});

step('each co-op pays its own dues', async () => {
  await milo.takesUp("Arrange the payment of your group's dues");
  await milo.waitsFor(IBAN);
  await milo.sees(`${MILL} owes $200`, references[MILL]);
  await milo.follows(`Pay from ${MILL}`, 'Review and sign');
  await milo.signs();
  await vote(`Dues ${references[MILL]}`, 'yes', millers);
  await markAsPaid(milo, references[MILL], '$200');
  await milo.follows(/^Home/);
  await milo.sees('Your group has already approved a payment');
  await opensCoops(mia);
  await mia.sees('Your last payment was requested', 'One more co-op votes through a delegate');
  await audit(mia.person, { 'federation-elsewhere': mia.person.path });

  const rows = Object.entries(DUES).map(([coop, amount]) => ({ text: references[coop], amount }));
  await importStatement(tess, FEDERATION, rows);
  await confirmIncome(tess);
  await recordIncome(tess, finn);
  for (const member of [bo, mia, finn]) {
    await opensCoops(member);
    await member.waitsFor('owes nothing');
  }
  const page = finn.person.path;
  await audit(finn.person, { federation: page, 'federation-admit': `${page}/admit`, 'federation-pass-vote': `${page}/pass-vote` });
});

step("the bakery's board and the mill's members outvote the farm's delegate", async () => {
  await tess.follows(FEDERATION, /^Money$/, 'Request a payment', 'supplier');
  await tess.types({ 'What is it for?': FAIR, Amount: '100', "Supplier's name": 'Harvest Fair' });
  await tess.follows('Review and sign');
  await tess.signs();
  await vote(FAIR, 'no', [finn]);
  await vote(FAIR, 'yes', [bea]);
  await bo.follows(BAKERY, FAIR);
  assert.equal(await bo.page.locator('#form-vote').count(), 0);
  await vote(FAIR, 'yes', [ben, ...millers]);
  await markAsPaid(tess, 'Harvest Fair', '$100');
  await mia.follows(FEDERATION, FAIR);
  await mia.waitsFor('yes: 2, no: 1');
});

step('the mill leaves, and the reserves stay', async () => {
  await opensCoops(milo);
  await milo.follows('Leave the federation');
  await vote(await propose(milo), 'yes', millers);
  await opensCoops(tess);
  await tess.waitsFor(/River Mill\s*Has left/);
  await tess.follows(/^Money$/);
  await tess.sees('$6,520');
  await milo.follows(MILL, /^Money$/);
  await milo.sees('$800');
  assert.deepEqual([...log.jargon], []);
});
