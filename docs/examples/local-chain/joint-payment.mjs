// Both co-ops join the Market Stall, and then vote until its treasury pays 500.
import { findGroup } from './groups.mjs';
import { proposals, propose, waitFor } from './relayer.mjs';
import { membersVote, payment, run, voteOnDeployment, waitForStatus } from './steps.mjs';

const AMOUNT = '500';
const TITLE = 'Buy an awning';

run(async () => {
  const foodCoOp = await findGroup('Food Co-op');
  const bakery = await findGroup('Bakery');
  const stall = await findGroup('Market Stall');
  for (const coOp of [foodCoOp, bakery]) {
    for (const number of await voteOnDeployment(coOp)) await waitForStatus(coOp, number, 'executed');
  }

  const [representative] = bakery.members;
  const proposal = { title: TITLE, actions: [await payment(AMOUNT)] };
  const joint = await propose(bakery.address, representative.wallet, { propose_upstream: { group: stall.address, proposal } });
  console.log(`${representative.name} proposes in ${stall.name}: ${TITLE}`);

  for (const { coOp, against } of [{ coOp: foodCoOp, against: 12 }, { coOp: bakery, against: 1 }]) {
    const findVote = async () => (await proposals(coOp.address)).find((own) => own.joint?.proposal === joint);
    const own = await waitFor(findVote, `The relayer hasn't asked ${coOp.name}. See relay.log.`);
    await membersVote(coOp, own.proposal, against);
    await waitForStatus(coOp, own.proposal, 'passed');
    console.log(`  The relayer has rolled up the vote of ${coOp.name}: yes`);
  }
  await waitForStatus(stall, joint, 'executed');
  console.log(`${stall.name} has paid ${AMOUNT}ustake.`);
});
