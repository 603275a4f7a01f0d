// The steps of a meeting on the default site: calling it, its motions, attendance and minutes.
import { inDays } from './site.mjs';

/** @typedef {import('./visitor.mjs').Visitor} Visitor */

/**
 * Opens a meeting's page from anywhere.
 * @param {Visitor} member
 * @param {string} club
 * @param {string} title
 */
export async function openMeeting(member, club, title) {
  await member.follows(club, /^Meetings$/);
  await member.followsInContent(title);
}

/**
 * Opens a fold and the folds around it, unless they are open already.
 * @param {Visitor} member
 * @param {string} label
 */
export async function unfold(member, label) {
  const summary = member.page.locator('summary').filter({ hasText: label }).first();
  const closed = summary.locator('xpath=ancestor::details[not(@open)]/summary');
  while ((await closed.count()) > 0) await closed.first().click();
}

/**
 * Calls a meeting from 7 to 9 pm, and opens its page.
 * @param {Visitor} organiser
 * @param {string} club
 * @param {{ title: string, days: number, place: string, topics: string[], inRoom?: boolean }} meeting `days` counts from the real today.
 *   `inRoom` keeps the default of a group in which some voters haven't signed in.
 */
export async function callMeeting(organiser, club, { title, days, place, topics, inRoom = false }) {
  await organiser.follows(club, /^Meetings$/);
  await unfold(organiser, 'Schedule a meeting');
  const form = organiser.page.locator('#form-meeting');
  await form.getByLabel('Title').fill(title);
  await form.getByLabel('When').fill(`${inDays(days)}T19:00`);
  await form.getByLabel(/^Place/).fill(place);
  await form.getByLabel(/^Agenda/).fill(topics.join('\n'));
  if (!inRoom) {
    // A meeting of several groups has no choice.
    for (const choice of await form.getByLabel('On the site', { exact: true }).all()) await choice.check();
    await form.getByLabel('Minutes until voting opens').fill('0');
  }
  await organiser.follows('Schedule meeting');
  await organiser.followsInContent(title);
}

/**
 * From a meeting's page, proposes a motion. Returns its title.
 * @param {Visitor} member
 * @param {(string | RegExp)[]} links The links from the menu of proposals to the form.
 * @param {Record<string, string>} [values] The form's fields, by label.
 */
export async function proposeMotion(member, links, values = {}) {
  await member.follows('Propose a motion', ...links);
  await member.types(values);
  return signMotion(member);
}

/**
 * From a meeting's page, proposes to change one row of the rules, and returns the motion's title.
 * @param {Visitor} member
 * @param {string} row The start of the row's matter.
 * @param {Record<string, string>} values The new settings, by label.
 */
export async function proposeRuleChange(member, row, values) {
  await member.follows('Propose a motion', 'Change a rule');
  await member.changesRule(row);
  await member.types(values);
  await member.follows('Keep this change');
  return signMotion(member);
}

/** @param {Visitor} member */
async function signMotion(member) {
  const title = await member.page.locator('[name=title]').inputValue();
  await member.follows(/^Review/);
  await member.sees('Voting opens at the meeting');
  await member.signs();
  return title;
}

/**
 * From a meeting's page, suggests an amendment.
 * @param {Visitor} member
 * @param {string} motion The motion's title.
 * @param {Record<string, string>} values The new wording, by label.
 */
export async function suggestAmendment(member, motion, values) {
  await member.followsInContent(motion);
  await member.follows('Suggest an amendment');
  await member.types(values);
  await member.follows(/^Review/);
  await member.signs();
}

/**
 * From its page, postpones a meeting that has motions.
 * @param {Visitor} organiser
 * @param {number} days From the real today.
 */
export async function moveMeeting(organiser, days) {
  await unfold(organiser, 'Change the time or place');
  await organiser.types({ When: `${inDays(days)}T19:00` });
  await organiser.follows('Save and notify members');
  await organiser.signs();
  await organiser.follows('Back to the meeting');
  await organiser.waitsFor('Moved from');
}

/**
 * On a meeting's page, marks members as present.
 * @param {Visitor} secretary
 * @param {{ name: string }[]} members
 */
export async function takeAttendance(secretary, members) {
  await unfold(secretary, 'Take attendance');
  const form = secretary.page.locator('#form-attendance');
  for (const member of members) await form.getByLabel(member.name).check();
  await secretary.follows('Save attendance');
  await secretary.sees(`${members.length} of`);
}

/**
 * On a meeting's page, prepares the minutes. Both officers then sign them.
 * @param {Visitor} editor
 * @param {Visitor} chair
 * @param {Visitor} secretary
 * @param {string} notes
 */
export async function signMinutes(editor, chair, secretary, notes) {
  await unfold(editor, 'Write the minutes');
  for (const [office, { name }] of /** @type {[string, Visitor][]} */ ([['Chair', chair], ['Secretary', secretary]])) {
    await editor.page.getByRole('group', { name: `${office} of the meeting` }).getByLabel(name).check();
  }
  await editor.types({ 'Other notes': notes });
  await editor.follows('Prepare minutes');
  for (const signer of [chair, secretary]) {
    await signer.takesUp('Sign the minutes of a meeting');
    await signer.follows(/^Sign the minutes$/);
    await signer.confirms();
  }
}

/**
 * Lets time pass, with the site up, until some minutes after a meeting's start. Amendments are voted on in the first 29
 * minutes, their motions from minute 30, and the meeting ends at minute 120.
 * @param {{ site: string, pass: (days: number) => Promise<void> }} host
 * @param {Visitor} member Their browser's time zone is the meeting's.
 * @param {number} days The meeting's day, from the real today.
 * @param {number} minutes
 */
export async function waitForMeeting(host, member, days, minutes) {
  const start = await member.page.evaluate((local) => new Date(local).getTime(), `${inDays(days)}T19:00`);
  const status = await (await fetch(`${host.site}/rpc/status`)).json();
  const now = Date.parse(status.result.sync_info.latest_block_time);
  await host.pass((start + minutes * 60_000 - now) / 86_400_000);
}
