// The Garden Team's payments go ahead unless its Funders veto them.
import { findGroup } from './groups.mjs';
import { proposals, propose, waitFor } from './relayer.mjs';
import { membersVote, payment, run, statusOf, voteOnDeployment, waitForStatus } from './steps.mjs';

/** @typedef {import('./groups.mjs').Group} Group */

const USAGE = 'Usage: node oversight.mjs start | pay AMOUNT TITLE | veto | result';
const SKIP_VOTE = 'folkmoot localnet time forward 14d';
const SKIP_REVIEW = `folkmoot localnet mine 1000 && ${SKIP_VOTE}`;

/**
 * @param {Group} team
 * @param {Group} funders
 */
async function start(team, funders) {
  for (const number of await voteOnDeployment(funders)) await waitForStatus(funders, number, 'executed');
  await voteOnDeployment(team);
  console.log(`Oversight starts when the vote of ${team.name} has run for 14 days.`);
}

/**
 * Waits for the change to the team's rules, without which a payment would get no review.
 * @param {Group} team
 */
async function requireOversight(team) {
  for (const { title } of team.decisions) {
    const findChange = async () => (await proposals(team.address)).find((change) => change.title === title);
    if (!(await findChange())) throw new Error('First run: node oversight.mjs start');
    const isInForce = async () => (await findChange())?.status === 'executed';
    await waitFor(isInForce, `The vote on oversight is still running. To end it, run: ${SKIP_VOTE}`);
  }
}

/**
 * @param {Group} team
 * @param {string} amount
 * @param {string} title
 */
async function pay(team, amount, title) {
  if (!/^\d+$/.test(amount) || !title) throw new Error(USAGE);
  await requireOversight(team);
  const [proposer] = team.members;
  // After a veto, another payment to the same supplier would need the funders' Yes.
  const proposal = { title, actions: [await payment(amount, `Supplier of ${title}`)] };
  const number = await propose(team.address, proposer.wallet, { propose: { proposal } });
  console.log(`${proposer.name} proposes in ${team.name}: ${title}`);
  await membersVote(team, number);
  await waitForStatus(team, number, 'referred');
  console.log(`"${title}" goes ahead in 14 days, unless the funders veto it.`);
}

/**
 * @param {Group} team
 * @param {Group} funders
 */
async function veto(team, funders) {
  const reviewed = (await proposals(team.address)).find((proposal) => statusOf(proposal) === 'referred');
  if (!reviewed) throw new Error('No payment is under review. First run: node oversight.mjs pay AMOUNT TITLE');
  const [proposer] = funders.members;
  const title = `Stop "${reviewed.title}"`;
  const actions = [{ veto: { group: team.address, proposal: reviewed.proposal, ground: 'misaligned_with_purpose' } }];
  await propose(funders.address, proposer.wallet, { propose: { proposal: { title, actions } } });
  console.log(`${proposer.name} proposes in ${funders.name}: ${title}`);
}

/** @param {Group} team */
async function result(team) {
  const findNewest = async () => (await proposals(team.address))[0];
  if (!(await findNewest())) throw new Error('First run: node oversight.mjs start');
  const findEnded = async () => {
    const newest = await findNewest();
    return newest.state !== 'open' && newest.status !== 'passed' ? newest : undefined;
  };
  const advice = `The team's newest proposal is still waiting. Two funders can veto a payment. To let it go ahead, run: ${SKIP_REVIEW}`;
  const ended = await waitFor(findEnded, advice);
  console.log(`"${ended.title}" has the status: ${statusOf(ended)}`);
}

run(async () => {
  const [step, amount, ...title] = process.argv.slice(2);
  const team = await findGroup('Garden Team');
  const funders = await findGroup('Funders');
  switch (step) {
    case 'start':
      return start(team, funders);
    case 'pay':
      return pay(team, amount, title.join(' '));
    case 'veto':
      return veto(team, funders);
    case 'result':
      return result(team);
    default:
      throw new Error(USAGE);
  }
});
