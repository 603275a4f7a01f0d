// One member votes on her group's newest open proposal.
import { findGroup, names } from './groups.mjs';
import { proposals, vote } from './relayer.mjs';
import { run } from './steps.mjs';

run(async () => {
  const [groupName, memberName, choice] = process.argv.slice(2);
  if (!['yes', 'no', 'abstain'].includes(choice)) throw new Error('Usage: node vote.mjs GROUP MEMBER yes|no|abstain');
  const group = await findGroup(groupName);
  const member = group.members.find(({ name }) => name.toLowerCase() === memberName.toLowerCase());
  if (!member) throw new Error(`${group.name} has no member "${memberName}". Choose from ${names(group.members) || 'its co-ops'}.`);

  const open = (await proposals(group.address)).find(({ status }) => status === 'open');
  if (!open) throw new Error(`${group.name} has no open proposal.`);
  await vote(group.address, open.proposal, [{ wallet: member.wallet, choice }]);
  console.log(`${member.name} signed with ${member.library}, and voted ${choice} on: ${open.title}`);
});
