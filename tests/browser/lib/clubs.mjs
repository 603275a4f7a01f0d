// The steps that the stories on the default site share: founding a club, and voting in it.
import { linkFor, mail } from './cooperative.mjs';
import { confirmEntry, createComplete } from './founding.mjs';
import { VOTE, confirmationOf } from './person.mjs';
import { folkmoot } from './site.mjs';
import { log } from './visitor.mjs';

export { confirmEntry };

/**
 * Returns the first link in a mail that has a path.
 * @param {{ text: string }} mail
 * @param {string} path
 */
export const linkIn = ({ text }, path) => text.match(new RegExp(`http\\S+${path}\\S*`))[0];

/**
 * @param {{ folder: string }} host
 * @param {string} club
 */
export const founderLink = (host, club) => JSON.parse(folkmoot('site', 'founder-link', 'new', '--for', club, '--json', '--home', host.folder)).link;

/**
 * Creates a private group with books in dollars, and emails its invitations.
 * @param {string} name
 * @param {import('./visitor.mjs').Visitor} founder
 * @param {{ name: string, email: string }[]} others
 * @param {string} link
 * @param {string} kind
 * @param {string[]} [options] The labels to tick under More options.
 */
export async function createAndInvite(name, founder, others, link, kind, options = kind === 'Consumer cooperative' ? ['By secret ballot'] : []) {
  const list = others.map((member) => `${member.name}\t${member.email}`).join('\r\n');
  await createComplete(founder, { name, link, list, kind, options });
}

/**
 * Creates a private group with books in dollars. The first member is its founder, and the others join by invitation.
 * @param {string} name
 * @param {import('./visitor.mjs').Visitor[]} members
 * @param {string} link
 * @param {string} [kind]
 * @param {string[]} [options]
 */
export async function found(name, [founder, ...others], link, kind = 'Association', options = undefined) {
  await createAndInvite(name, founder, others, link, kind, options);
  if (others.length === 0) return;

  await Promise.all(
    others.map(async (member) => {
      await member.joins(await linkFor(member));
      await member.sees(`You have joined ${name}`);
    }),
  );
  await founder.opens(linkIn(await mail.mailTo(founder.email, /Confirm/), '/confirm'));
  await founder.follows('Confirm');
}

/**
 * Casts ballots, which don't count as clicks. A vote ends once its result is certain, so name no more voters than that takes.
 * @param {string} title
 * @param {string} choice
 * @param {import('./visitor.mjs').Visitor[]} voters
 */
export async function vote(title, choice, voters) {
  const before = log.clicks.length;
  await Promise.all(
    voters.map(async (voter) => {
      await voter.takesUp(title);
      await voter.ticks(new RegExp(`^\\s*${choice}`, 'i'));
      await voter.presses(VOTE, confirmationOf(choice));
    }),
  );
  log.clicks.length = before;
}

/**
 * Founds a club whose books start with $1,000.
 * @param {string} name
 * @param {import('./visitor.mjs').Visitor[]} members
 * @param {string} link
 */
export async function foundWithMoney(name, members, link) {
  const [founder, second] = members;
  await found(name, members, link);
  await founder.follows(name, /^Money$/, 'Bookkeeping');
  await founder.presses('Record an entry', 'Record income');
  await founder.types({ Amount: '1000', 'What is it for?': 'Opening balance' });
  // With yesterday's balance, today's rows of a statement are new.
  const date = founder.page.locator('#record-income-date');
  await date.fill(new Date(Date.parse(await date.inputValue()) - 86_400_000).toISOString().slice(0, 10));
  await founder.page.getByLabel('This is the opening balance').check();
  await founder.follows('Record income');
  await founder.signs();
  await confirmEntry(second);
}

/**
 * @param {import('./visitor.mjs').Visitor} member
 * @param {string} club
 */
export async function countVotes(member, club) {
  await member.follows(club, 'All decisions');
  return member.page.locator('main .proposal-card').count();
}
