// The treasurer's steps: setting the dues, and recording them from the bank's statements.
import { confirmEntry } from './clubs.mjs';

/** @typedef {import('./visitor.mjs').Visitor} Visitor */

/**
 * @param {Visitor} member
 * @param {string} club
 */
const opensBooks = (member, club) => member.follows(club, /^Money$/, 'Bookkeeping');

/**
 * Sets yearly dues, which are first due on the first day of the site's current month.
 * @param {Visitor} treasurer
 * @param {string} club
 * @param {string} amount Such as `30`.
 */
export async function setDues(treasurer, club, amount) {
  await treasurer.follows(club, /^About$/, /^Dues$/);
  await treasurer.types({ 'Amount for each member': amount, "The group's bank details": 'DE89 3704 0044 0532 0130 00' });
  await treasurer.follows('Set the dues');
  await treasurer.sees('The dues are set');
}

/**
 * Follows the reminder on the home page, and returns the reference for the member's transfer.
 * @param {Visitor} member
 */
export async function duesReference(member) {
  await member.takesUp('Pay your dues');
  await member.sees('You owe');
  return member.page.locator('#dues-reference').innerText();
}

/**
 * Imports a statement and stays on its page. A row without a `day` gets the site's current day.
 * @param {Visitor} treasurer
 * @param {string} club
 * @param {{ text: string, amount: string, day?: string }[]} rows `day` is such as `2027-01-04`.
 * @returns {Promise<string>} The site's current day, for the same rows in a later statement.
 */
export async function importStatement(treasurer, club, rows) {
  await opensBooks(treasurer, club);
  const today = await treasurer.page.locator('#record-income-date').inputValue();
  const lines = rows.map(({ text, amount, day }) => `${day ?? today},${text},${amount}`);
  const buffer = Buffer.from(['Date,Description,Amount', ...lines].join('\r\n'));
  await treasurer.presses('Import a statement', 'Import statement');
  await treasurer.page.getByLabel('Statement', { exact: true }).setInputFiles({ name: 'statement.csv', mimeType: 'text/csv', buffer });
  await treasurer.follows('Import statement');
  return today;
}

/**
 * Answers the question that a statement gets if none of its amounts has a sign.
 * @param {Visitor} treasurer
 */
export async function confirmIncome(treasurer) {
  await treasurer.sees('Did that money come in or go out?');
  await treasurer.follows('Money came in');
}

/**
 * Records the new income of the statement that the treasurer is looking at, and has a second member confirm it.
 * @param {Visitor} treasurer
 * @param {Visitor} second
 */
export async function recordIncome(treasurer, second) {
  await treasurer.follows('Record this income');
  await treasurer.signs();
  await confirmEntry(second);
}
