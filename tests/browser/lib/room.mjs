// The steps of a meeting in the room, in a group that is too large for its forms to list the members.
import assert from 'node:assert/strict';
import * as meetings from './meetings.mjs';

/** @typedef {import('./visitor.mjs').Visitor} Visitor */

/**
 * Returns the card of an agenda's item, or of a result.
 * @param {Visitor} member
 * @param {string | RegExp} title
 */
export const card = (member, title) => member.page.getByRole('region', { name: title });

/**
 * Unfolds an item of a meeting in the room, and returns it.
 * @param {Visitor} member
 * @param {string | RegExp} title
 */
export async function openItem(member, title) {
  await unfold(card(member, title).locator('> details'));
  return card(member, title);
}

/**
 * Unfolds an item's rare changes, and one of their forms. Returns that form's fold.
 * @param {Visitor} member
 * @param {string | RegExp} title
 * @param {string} label
 */
export async function openChange(member, title, label) {
  const changes = (await openItem(member, title)).locator('.item-changes');
  await unfold(changes);
  const fold = changes.locator('details', { hasText: label });
  await unfold(fold);
  return fold;
}

/** @param {import('playwright-core').Locator} fold */
export async function unfold(fold) {
  if ((await fold.getAttribute('open')) === null) await fold.locator('> summary').click();
}

/**
 * Clicks a button that leads to another page.
 * @param {Visitor} member
 * @param {import('playwright-core').Locator} within
 * @param {string} name
 */
export async function submit(member, within, name) {
  await Promise.all([member.page.waitForEvent('load'), within.getByRole('button', { name }).click()]);
}

/**
 * Searches a field for a member, and chooses her.
 * @param {import('playwright-core').Locator} field
 * @param {string} name
 */
export async function pick(field, name) {
  for (const search of await field.getByRole('searchbox').all()) await search.fill(name);
  await field.getByLabel(name).check();
}

/**
 * On a meeting's page, adds an election for all of a role's places.
 * @param {Visitor} secretary
 * @param {string} role
 * @param {string[]} candidates
 */
export async function addElection(secretary, role, candidates) {
  await meetings.unfold(secretary, 'Add an item');
  await secretary.presses('Add an election', 'Places to fill');
  await secretary.ticks(new RegExp(`^\\s*${role}\\s*$`, 'i'));
  await secretary.follows('Add the election');
  for (const name of candidates) {
    const fold = await openChange(secretary, `Election: ${role}`, 'Nominate a member');
    await pick(fold, name);
    await submit(secretary, fold, 'Add candidate');
  }
}

/**
 * On a meeting's page, adds the admission of one person.
 * @param {Visitor} member
 * @param {{ name: string, email: string }} person
 */
export async function addAdmission(member, { name, email }) {
  await member.follows('Propose a motion', 'Admit new members');
  await member.types({ 'People to invite': `${name}, ${email}` });
  await member.follows('Add to the agenda');
  await member.sees('Propose a motion', name);
}

/**
 * From a meeting's page, marks the first members on the list as present. It uses the REST API, as a scanner at the door would.
 * @param {Visitor} secretary
 * @param {(name: string) => boolean} hasCome
 */
export async function takeAttendance({ person, page }, hasCome) {
  const session = (await person.context.cookies()).find(({ name }) => name.endsWith('folkmoot-session'));
  const headers = { authorization: `Bearer ${session?.value}` };
  const present = [];
  for (let query = ''; ; ) {
    const list = await (await page.request.get(`/api/v1${person.group}/people${query}`, { headers })).json();
    for (const { name, number } of list.items) if (hasCome(name)) present.push(number);
    if (!list.next) break;
    query = `?cursor=${encodeURIComponent(list.next)}`;
  }
  const saved = await page.request.post(`/api/v1${new URL(page.url()).pathname}/attendance`, { headers, data: { present } });
  assert.ok(saved.ok(), await saved.text());
  await page.reload();
}

/**
 * On a meeting's page, enters the candidates' votes, and records every other question as agreed.
 * @param {Visitor} secretary
 * @param {Record<string, Record<string, number>>} counts By the election's title, and then by name.
 */
export async function recordResults(secretary, counts) {
  for (const item of await secretary.page.locator('.meeting-item > details:has([name$=-method])').all()) {
    await unfold(item);
    await item.getByLabel('How was it decided?').selectOption('Agreed without a vote');
  }
  for (const [title, votes] of Object.entries(counts)) {
    const election = await openItem(secretary, title);
    await election.getByLabel('How was it decided?').selectOption('By a count');
    for (const [name, count] of Object.entries(votes)) await election.getByRole('textbox', { name }).fill(String(count));
  }
  await secretary.sees('Everything is saved');
}

/**
 * @param {Visitor} member
 * @param {string} club
 * @param {string} meeting
 */
export async function openResults(member, club, meeting) {
  await meetings.openMeeting(member, club, meeting);
  await member.follows('See and confirm the results');
}

/**
 * The first member starts a confirmation, which is also her vote, and the others vote for it.
 * @param {{ club: string, meeting: string, title: string | RegExp }} result
 * @param {Visitor[]} members
 */
export async function confirm({ club, meeting, title }, members) {
  for (const member of members) {
    await openResults(member, club, meeting);
    await submit(member, card(member, title), member === members[0] ? 'Yes, start the confirmation' : 'Yes, confirm it');
    await member.signs();
  }
}
