// An existing co-op moves to `folkmoot serve` with its board, and lives by its own rules. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { audit } from './lib/audit.mjs';
import { SHOP, SHOP_MEMBERS, moveIn, requestPayment } from './lib/board.mjs';
import { vote } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log } from './lib/visitor.mjs';

const host = await hosted();
after(host.stop);
const members = await Promise.all(SHOP_MEMBERS.map((name) => Visitor.new(name, host.site)));
const [irene, luis, tom, priya, wes] = members;

/**
 * @param {Visitor} member
 * @param {string} name
 */
const auditCurrentPage = (member, name) => audit(member.person, { [name]: member.person.path });

/** @param {Visitor} member */
async function openDues(member) {
  await member.follows(SHOP, /^Money$/);
  await member.presses('More options', 'Dues');
  await member.follows(/^Dues$/);
}

step('a co-op brings its board, shares and arrears, without a vote', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  await moveIn(host, members);
  await irene.takesUp('Check the opening shares');
  await irene.follows(/^Confirm/);
  await openDues(tom);
  await tom.sees(/Wes Hill[^]*60/);
  await tom.follows('Share capital');
  await tom.sees('$650');
  await priya.follows(SHOP, /^People$/, 'Board and officers');
  await priya.sees(irene.name, luis.name, tom.name, 'They have decided nothing yet');
});

step('the board pays a bill', async () => {
  await requestPayment(priya, 'Repair the front door', '180');
  await priya.sees('This is for the board to decide');
  await priya.follows('Ask the members instead', 'Ask the board instead');
  await auditCurrentPage(priya, 'who-decides');
  await priya.signs();
  await priya.follows('View proposal');
  assert.match(priya.person.path, /proposals\/1$/);
  await priya.sees('Only the board can vote');
  await vote('Repair the front door', 'yes', [irene, luis]);
  await tom.takesUp('Make an approved payment');
  await tom.types({ 'Reference of the transfer': 'TX-17' });
  await tom.follows('Mark as paid');
  await wes.follows(SHOP, /^People$/, 'Board and officers');
  await wes.sees('Repair the front door', /\$1,820\S* left of \$2,000/);
  await auditCurrentPage(wes, 'board');
});

step("the board can't pay a larger one", async () => {
  await requestPayment(luis, 'Replace the cooler', '4200');
  await luis.sees('The members decide this', 'can approve at most $500');
  assert.equal(await luis.person.control('Ask the board').count(), 0);
  await Promise.all([luis.page.waitForEvent('load'), luis.page.getByLabel('Also vote Yes').click()]);
  await auditCurrentPage(luis, 'also-vote');
  await luis.signs();
  await luis.sees('and voted Yes');
  // The same two directors were enough for the door.
  await vote('Replace the cooler', 'yes', [irene]);
  await vote('Replace the cooler', 'no', [tom, priya, wes]);
  await wes.waitsFor(/rejected/i, '.banner');
});

step('the board suspends a member in arrears, who appeals and keeps his vote', async () => {
  await openDues(tom);
  await tom.follows('Suspend voting rights');
  await auditCurrentPage(tom, 'suspend');
  await tom.follows('Review and sign');
  await tom.signs();
  await vote('Suspend the voting rights of Wes Hill', 'yes', [luis, tom]);
  await mail.mailTo(wes.email, /a decision about membership/, 'suspend your vote');
  await wes.takesUp('decided to suspend your vote');
  await auditCurrentPage(wes, 'appeal');
  await wes.follows(/^Appeal$/, 'Review and sign');
  await wes.signs();
  await vote('Appeal to the members', 'yes', [irene, priya, wes]);
  await wes.follows('See the decision');
  await wes.waitsFor('overturned this decision');
});

step('the members recall a director', async () => {
  await priya.follows(SHOP, /^People$/, luis.name, 'Recall from the role of board', 'Review and sign');
  await priya.signs();
  await vote('Remove Luis Ortega as board', 'yes', [irene, priya, wes]);
  await priya.follows(SHOP, /^People$/, 'Board and officers');
  await priya.waitsUntilGone(`main :text("${luis.name}")`);
  await priya.follows(/^Roles$/);
  await priya.sees('Fill the vacancy');
});

step('the treasurer is still in office on day 380, and the members are reminded', async () => {
  await host.pass(380);
  await Promise.all([tom.signsIn(), priya.signsIn()]);
  await priya.follows(/^Home/);
  await priya.waitsFor('An election is overdue for treasurer');
  await priya.follows('An election is overdue for treasurer');
  await priya.sees(/Tom Becker\s*Term ended/);
  await auditCurrentPage(priya, 'overdue-terms');
  await priya.follows(/^Money$/, 'Bookkeeping');
  assert.equal(await priya.person.control('Record income').count(), 0);
  await tom.follows(SHOP, /^Money$/, 'Bookkeeping');
  await tom.presses('Record an entry', 'Record income');
  await tom.types({ Amount: '25', 'What is it for?': 'Raffle' });
  await tom.follows('Record income');
  await tom.signs();
  assert.deepEqual([...log.jargon], []);
});
