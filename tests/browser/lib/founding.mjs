// Founds a complete group through the forms: its people, its officers and its books.
import { linkFor } from './cooperative.mjs';

/** @typedef {import('./visitor.mjs').Visitor} Visitor */

/**
 * @typedef {object} Plan
 * @property {string} name
 * @property {string} link A founder's link.
 * @property {string} list The members, as cells of a spreadsheet. It may be empty.
 * @property {string | RegExp} [kind] The label of the group's type.
 * @property {string[]} [options] The labels to tick under More options.
 * @property {Record<string, string>} [officers] Names by office, in addition to the list's.
 * @property {Record<string, string>} [money] The last step's fields, by label.
 * @property {() => Promise<unknown>} [atOfficers] Runs once the officers are chosen, and must end on that screen.
 * @property {() => Promise<unknown>} [atSummary] Runs on the last step, and must end there.
 */

/**
 * Creates a members-only group with books in dollars, and emails its invitations.
 * @param {Visitor} founder
 * @param {Plan} plan
 */
export async function createComplete(founder, { name, link, list, kind = 'Association', options = [], officers = {}, money = {}, atOfficers, atSummary }) {
  await founder.opens(link);
  await founder.follows(/^Sign in$/, 'Create a passkey');
  await founder.types({ 'Group name': name });
  await founder.ticks(kind);
  await founder.selects('Currency', 'USD');
  if (options.length > 0) await founder.presses('More options', 'Take turns');
  for (const option of options) await founder.ticks(option);
  await founder.follows('Continue');
  await founder.types({ 'Your name': founder.name, 'Your email address': founder.email });
  if (list) await founder.types({ 'Other members': list });
  await founder.follows('Continue');
  for (const [office, holder] of Object.entries(officers)) await founder.selects(`Held by (${office})`, holder);
  await atOfficers?.();
  await founder.follows('Continue');
  await founder.sees('Members only', 'USD');
  await founder.types(money);
  await atSummary?.();
  await founder.follows('Create group');
  if (list) await founder.follows(/Email \d+ invitation/, 'Sign with my passkey');
}

/** @param {Visitor[]} invited */
export async function joinAll(invited) {
  await Promise.all(invited.map(async (member) => member.joins(await linkFor(member))));
}

/**
 * Has each member confirm every officer who still needs it. Name two members without an office, or three officers.
 * @param {Visitor[]} members
 */
export async function confirmOfficers(members) {
  for (const member of members) {
    await member.takesUp('Confirm the officers');
    for (const label of await member.page.locator('#form-confirm-officers label').allInnerTexts()) await member.ticks(label);
    await member.follows('Confirm these officers');
    await member.signs();
  }
}

/**
 * The first member is the founder, and the last two confirm the officers unless others are named.
 * @param {Visitor[]} members
 * @param {Plan} plan
 * @param {Visitor[]} [confirming]
 */
export async function foundComplete([founder, ...invited], plan, confirming = invited.slice(-2)) {
  await createComplete(founder, plan);
  await joinAll(invited);
  await confirmOfficers(confirming);
}

/** @param {Visitor} member */
export async function confirmEntry(member) {
  await member.takesUp('Confirm an entry in the books');
  await member.follows('Confirm entry');
  await member.signs();
}

/**
 * Enters the founder's drafts, and has a second member confirm the balance.
 * @param {Visitor} treasurer
 * @param {Visitor} second
 */
export async function openBooks(treasurer, second) {
  await treasurer.takesUp('Check the opening figures');
  await treasurer.follows('Enter in the books');
  await treasurer.signs();
  await confirmEntry(second);
}
