// Founding a federation, and passing a delegate's vote to a co-op's own group.
import { founderLink, linkIn, vote } from './clubs.mjs';
import { mail } from './cooperative.mjs';
import { confirmOfficers, createComplete, openBooks } from './founding.mjs';
import { inDays } from './site.mjs';

/** @typedef {import('./visitor.mjs').Visitor} Visitor */

export const FEDERATION = 'Valley Federation';
export const BAKERY = 'Corner Bakery';
export const MILL = 'River Mill';
export const FARM = 'Hill Farm';
export const IBAN = 'DE89 3704 0044 0532 0130 00';

/**
 * Creates a group with officers. The others join, even if they belong to another group already.
 * @param {{ folder: string }} host
 * @param {{ name: string, kind: string | RegExp, money: Record<string, string> }} group
 * @param {{ visitor: Visitor, name?: string, office?: string }[]} people The founder comes first.
 */
export async function foundWithOfficers(host, { name, kind, money }, people) {
  const [founder, ...others] = people.map(({ visitor }) => visitor);
  const rows = people.map((row) => [row.name ?? row.visitor.name, row.visitor.email, row.office].join('\t'));
  const atOfficers = async () => {
    for (const answer of await founder.page.getByLabel('Is that a person or a co-op?').all()) await answer.selectOption('person');
  };
  await createComplete(founder, { name, kind, money, atOfficers, link: founderLink(host, name), list: ['Name\tEmail\tOffice', ...rows].join('\n') });
  for (const member of others) {
    await member.opens(linkIn(await mail.mailTo(member.email, /invites you to join/, name), '/join/'));
    await member.presses(/^\s*Join/, 'You have joined');
  }
}

/**
 * Founds the federation with reserves of $6,000, and yearly dues of $120 from this month.
 * @param {{ folder: string }} host
 * @param {Visitor} treasurer
 * @param {Visitor[]} delegates Those of the bakery, the mill and the farm.
 */
export async function foundFederation(host, treasurer, delegates) {
  const money = { 'Money in the bank': '6000', 'Account holder and account number': IBAN, 'Dues for each member': '120', 'First due on': `${inDays(0).slice(0, 8)}01` };
  const coops = [BAKERY, MILL, FARM].map((name, index) => ({ name, visitor: delegates[index] }));
  await foundWithOfficers(host, { name: FEDERATION, kind: /^\s*Federation/, money }, [{ visitor: treasurer, office: 'Treasurer' }, ...coops]);
  await confirmOfficers(delegates.slice(1));
  const second = delegates[2];
  await openBooks(treasurer, second);
  await second.takesUp("Check and sign the group's bank account");
  await second.follows('Review and sign');
  await second.confirms();
}

/** @param {Visitor} member */
export const opensCoops = (member) => member.follows(FEDERATION, /^People$/, 'Member co-ops');

/**
 * Passes a co-op's vote to its group on the same site.
 * @param {string} coop
 * @param {Visitor[]} majority The delegate comes first.
 */
export async function takeOver(coop, majority) {
  const [delegate] = majority;
  await opensCoops(delegate);
  await delegate.follows('Let our own group vote');
  await delegate.person.fill({ 'coop-group': coop });
  await delegate.follows('Continue', 'Offer our vote to this group');
  await delegate.signs();
  await delegate.takesUp('Ask your group to vote');
  await delegate.follows(`Ask ${coop} to vote`);
  await delegate.signs();
  await vote(`Join ${FEDERATION}`, 'yes', majority);
  await opensCoops(delegate);
  await delegate.waitsFor('Your members vote');
}

/**
 * Passes a co-op's vote to its group on another site.
 * @param {string} coop
 * @param {Visitor} delegate
 * @param {Visitor[]} majority The first becomes the representative.
 * @param {string} terms A text that the invitation must show.
 */
export async function takeOverElsewhere(coop, delegate, majority, terms) {
  const [member] = majority;
  await opensCoops(delegate);
  await delegate.follows('Let our own group vote', 'Continue');
  await member.opens(await delegate.page.locator('.well .code').innerText());
  await member.presses('Our group is on another site', "Your site's address");
  await member.types({ "Your site's address": member.person.site });
  await member.follows('Continue', /^Go to/, 'Show the invitation');
  await member.waitsFor(terms);
  await member.follows(`Answer for ${coop}`);
  await delegate.takesUp('Offer your vote');
  await delegate.follows('Offer our vote to this group');
  await delegate.signs();
  await member.takesUp('Ask your group to vote');
  await member.follows(`Ask ${coop} to vote`);
  await member.signs();
  await vote(`Join ${FEDERATION}`, 'yes', majority);
}
