// The season after the barbecue, on two sites. A transfer arrives short, tickets are imported from a statement, a third club
// joins, and the account holder leaves while an entry waits. The others then close the venture.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { check } from './lib/audit.mjs';
import { MAX_CLICKS, MAX_MORE_CLICKS, OUTDOORS, SWIMMERS, VENTURE, answerOnOwnSite, choosesOption, holdBarbecue, markAsPaid, members } from './lib/barbecue.mjs';
import { confirmEntry, foundWithMoney, founderLink, linkIn, vote } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { confirmIncome, importStatement } from './lib/dues.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log } from './lib/visitor.mjs';

const PADDLERS = 'Lake Paddlers';
const PAY_IN = "Pay in your group's share";
const DIFFERENCE = 'Sort out a difference at the bank';
const OTHER_AMOUNT = 'Another amount, or a problem';

const [outdoorsHost, swimmersHost] = await Promise.all([hosted(), hosted()]);
after(() => Promise.all([outdoorsHost.stop(), swimmersHost.stop()]));
const clubs = await members(outdoorsHost.site, swimmersHost.site);
const { outdoors, swimmers, majorities } = clubs;
const paddlers = await Promise.all(['Tara Singh', 'Uwe Brandt'].map((name) => Visitor.new(name, outdoorsHost.site)));
const [maya, nils] = outdoors;
const [joe, kim] = swimmers;
const [tara, uwe] = paddlers;

/**
 * Saves pictures of the open page, and checks its accessibility.
 * @param {Visitor} member
 * @param {string} name
 */
async function inspect(member, name) {
  await check(member.page, `second-season-${name}`, 'en');
  await member.page.reload();
}

/**
 * Enters an amount on the page of a payment's transfers.
 * @param {Visitor} treasurer
 * @param {string} button
 * @param {string} amount
 */
async function recordTransfer(treasurer, button, amount) {
  const fold = treasurer.page.locator('main details').filter({ hasText: button });
  if ((await fold.getAttribute('open')) === null) await fold.locator('summary').click();
  await fold.getByLabel('Amount').fill(amount);
  await treasurer.follows(button);
}

/**
 * @param {Visitor} member
 * @param {...string} amounts
 */
async function seesInVenture(member, ...amounts) {
  await member.follows(VENTURE, /^Money$/);
  for (const amount of amounts) await member.waitsFor(amount);
}

/**
 * @param {Visitor} member
 * @param {string} task
 * @param {...(string | RegExp)} buttons
 */
async function completes(member, task, ...buttons) {
  await member.takesUp(task);
  await member.follows(...buttons);
  await member.signs();
}

/**
 * @param {Visitor} treasurer
 * @param {Visitor} second
 */
async function receiveRefund(treasurer, second) {
  await completes(treasurer, 'Record a payment from another group', /It has arrived|Record it in our books/);
  await confirmEntry(second);
}

step('three clubs are founded on two sites', async () => {
  for (const host of [outdoorsHost, swimmersHost]) await (await setUp(host)).context.close();
  await foundWithMoney(OUTDOORS, outdoors, founderLink(outdoorsHost, OUTDOORS));
  await foundWithMoney(SWIMMERS, swimmers, founderLink(swimmersHost, SWIMMERS));
  await foundWithMoney(PADDLERS, paddlers, founderLink(outdoorsHost, PADDLERS));
  log.clicks.length = 0;
});

holdBarbecue(clubs, { maxClicks: MAX_CLICKS + MAX_MORE_CLICKS, beforeAsking: () => answerOnOwnSite(joe) });

step('the clubs agree to pay in $200 and $100 more', async () => {
  await choosesOption(maya, 'Ask partners to pay in more');
  await maya.types({ Amount: '300' });
  await maya.follows('Review and sign');
  await maya.signs();
  await vote('Ask the partners for $300 more', 'yes', majorities);
  for (const treasurer of [maya, joe]) await completes(treasurer, 'Your group is asked to pay in more', 'Put it to a vote', 'Review and sign');
  await vote(`into ${VENTURE}`, 'yes', majorities);
  await completes(maya, PAY_IN, 'Record our share');
  await confirmEntry(joe);
});

step("the swimmers' transfer arrives $20 short, and they send the rest", async () => {
  await completes(joe, PAY_IN, 'Mark as paid');
  await maya.takesUp('Confirm an entry in the books');
  await maya.follows(OTHER_AMOUNT);
  await recordTransfer(maya, 'Record receipt', '80');
  await maya.sees('That leaves $20 to pay');

  await joe.takesUp(DIFFERENCE);
  await joe.sees('says $80 has arrived');
  await inspect(joe, 'short-transfer');
  await recordTransfer(joe, 'Record return', '20');
  await recordTransfer(joe, 'Record payment', '20');
  await recordTransfer(maya, 'Record receipt', '20');
  await confirmEntry(maya);
  await seesInVenture(kim, '$266.67', '$133.33');
});

step("$300 of tickets go from the holder's statement into the venture's books", async () => {
  await importStatement(maya, OUTDOORS, [{ text: `${VENTURE} tickets`.toUpperCase(), amount: '300.00' }]);
  await confirmIncome(maya);
  // The swimmers' transfers of the same day also add up to $300.
  await maya.follows('No, it is new');
  await maya.sees("so it may be that group's money");
  await inspect(maya, 'statement');
  await maya.followsInContent('Change');
  await maya.selects('Whose books?', { label: VENTURE });
  await maya.follows('Record it there');
  await maya.signs();
  await confirmEntry(joe);
  await seesInVenture(kim, '$466.67', '$233.33');
});

step('the paddlers join with $150, and share nothing earlier', async () => {
  await maya.follows(VENTURE, /^People$/, 'Invite another group');
  await maya.types({ 'Name of': PADDLERS, 'They put in': '150', 'Email their link': tara.email });
  await maya.follows('Send invitation');
  await tara.opens(linkIn(await mail.mailTo(tara.email, /to work together/), '/partner/'));
  await inspect(tara, 'invitation');
  await tara.follows(`Answer for ${PADDLERS}`);
  await completes(maya, 'Ask your group to vote', /^Ask .* to vote$/);
  await vote(`Admit ${PADDLERS}`, 'yes', majorities);
  await completes(tara, 'Ask your group to vote', `Ask ${PADDLERS} to vote`);
  await vote(`Join ${VENTURE}`, 'yes', paddlers);
  await completes(tara, PAY_IN, 'Mark as paid');
  await confirmEntry(maya);
  await seesInVenture(kim, '$850', '$466.67', '$233.33', '$150');
  await inspect(kim, 'three-partners');
});

step('the holder leaves while $150 from a raffle waits, and gets its $80 of that', async () => {
  await joe.follows(VENTURE, /^Money$/, 'Bookkeeping');
  await joe.presses('Record an entry', 'Record income');
  await joe.types({ Amount: '150', 'What is it for?': 'Raffle' });
  await joe.follows('Record income');
  await joe.signs();
  await maya.takesUp('Confirm an entry in the books');
  await choosesOption(maya, 'Leave this venture');
  await maya.sees('$466.67');
  await inspect(maya, 'leaving');
  await maya.follows('Review and sign');
  await maya.signs();
  await vote(`Leave ${VENTURE}`, 'yes', outdoors.slice(0, 4));
  await seesInVenture(kim, 'is waiting for an entry');
  await inspect(kim, 'waiting');
  await confirmEntry(maya);
  await receiveRefund(maya, nils);
});

step('it hands the other $453.33 to the swimmers', async () => {
  await maya.takesUp("Transfer a venture's money to its new account holder");
  await maya.sees('$453.33', SWIMMERS);
  await inspect(maya, 'handover');
  await completes(joe, "Confirm that a venture's money has arrived", 'It has arrived');
  await seesInVenture(uwe, '$273.33', '$180');
});

step('the others close the venture', async () => {
  await choosesOption(tara, 'Close this venture');
  await tara.sees('$273.33', '$180');
  await inspect(tara, 'closing');
  await tara.follows('Review and sign');
  await tara.signs();
  await vote(`Close ${VENTURE}`, 'yes', [...swimmers.slice(0, 3), ...paddlers]);
  // The other site has worked the refund out, so two swimmers check it.
  for (const member of [joe, kim]) {
    await member.takesUp('Check a joint payment');
    await member.follows('Confirm');
  }
  await markAsPaid(joe, PADDLERS, '$180');
  await receiveRefund(tara, uwe);
  await receiveRefund(joe, kim);
});

step('each club has its fair amount, and nobody has a task or a debt', async () => {
  for (const [treasurer, club, balance] of [[maya, OUTDOORS, '$946.67'], [joe, SWIMMERS, '$973.33'], [tara, PADDLERS, '$1,030']]) {
    await treasurer.follows(club, /^Money$/);
    await treasurer.waitsFor(balance);
    await treasurer.follows('Bookkeeping');
    await treasurer.waitsUntilGone('#to-confirm, #to-check, #debts, #differences');
    await treasurer.waitsFor('No approved payment is waiting');
    assert.doesNotMatch(await treasurer.person.text(), /We owe|owes us|must transfer|also holds/);
  }
  await inspect(maya, 'finished');
  for (const member of [...outdoors, ...swimmers, ...paddlers]) {
    await member.follows(/^Home/);
    await member.waitsUntilGone('#needs li');
  }
  assert.deepEqual([...log.jargon], []);
});
