// A food co-op that brings its board, shares and arrears, and whose board approves payments.
import { founderLink } from './clubs.mjs';
import { foundComplete, openBooks } from './founding.mjs';
import { inDays } from './site.mjs';

/** @typedef {import('./visitor.mjs').Visitor} Visitor */

export const SHOP = 'Millbrook Food Co-op';
/** The first three are its directors, and the third is also its treasurer. */
export const SHOP_MEMBERS = ['Irene Vance', 'Luis Ortega', 'Tom Becker', 'Priya Shah', 'Wes Hill'];

/** @param {Visitor} founder */
async function empowerBoard(founder) {
  await founder.follows('Change these rules', 'Let a board or an officer decide');
  for (const power of ['pay', 'suspend', 'vacancies']) await founder.page.locator(`[name=rule-powers-${power}]`).check();
  await founder.types({ 'Limit for one decision': '500', 'Limit for all payments': '2000' });
  await founder.follows('Keep this change', 'Use these rules');
}

/**
 * Founds the co-op, and opens its books. A second member has yet to confirm the shares and arrears.
 * @param {{ folder: string }} host
 * @param {Visitor[]} members
 */
export async function moveIn(host, members) {
  const [founder, second, treasurer] = members;
  const details = [
    ['Secretary, board', inDays(700), '2015-03-01', '100', ''],
    ['Board', inDays(1000), '2017-06-12', '100', ''],
    ['Treasurer, board', inDays(360), '2016-01-20', '250', ''],
    ['', '', '2019-09-03', '100', ''],
    ['', '', '2021-11-15', '100', '60'],
  ];
  const rows = members.map(({ name, email }, index) => [name, email, ...details[index]].join('\t'));
  await foundComplete(members, {
    name: SHOP,
    link: founderLink(host, SHOP),
    list: ['Name\tEmail\tOffice\tTerm ends\tJoined\tShare\tOwes', ...rows].join('\n'),
    money: { 'Money in the bank': '10400', 'Account holder': 'Millbrook, 12345678', 'Dues for each member': '20', 'First due on': inDays(30) },
    atSummary: () => empowerBoard(founder),
  });
  await openBooks(treasurer, second);
}

/**
 * Ends on the page for signing.
 * @param {Visitor} member
 * @param {string} title
 * @param {string} amount
 */
export async function requestPayment(member, title, amount) {
  await member.follows(SHOP, /^Money$/, 'Request a payment', 'Pay a supplier');
  await member.types({ 'What is it for?': title, Amount: amount, "Supplier's name": 'Polar Fitters' });
  await member.follows('Review and sign');
}
