// The steps that the scripts share.
import { cosmjsWallet } from './cosmjs-wallet.mjs';
import { keyOf } from './groups.mjs';
import { proposals, propose, vote, waitFor } from './relayer.mjs';

/**
 * @typedef {import('./groups.mjs').Group} Group
 * @typedef {import('./relayer.mjs').Proposal} Proposal
 */

/**
 * Runs a script, and prints an error without its stack.
 * @param {() => Promise<void>} script
 */
export function run(script) {
  script().catch((error) => {
    console.error(error.message);
    process.exitCode = 1;
  });
}

/**
 * Returns the action that pays a supplier.
 * @param {string} amount In ustake.
 * @param {string} [name] The supplier's name, from which its key is derived.
 */
export async function payment(amount, name = 'Supplier') {
  const supplier = await cosmjsWallet(keyOf(name));
  return { spend: { to: supplier.address, amount: [{ denom: 'ustake', amount }] } };
}

/**
 * Returns a status without its details, such as the end of a review.
 * @param {Proposal} proposal
 */
export const statusOf = ({ status }) => (typeof status === 'string' ? status : Object.keys(status)[0]);

/**
 * Waits for the relayer to give a proposal a status.
 * @param {Group} group
 * @param {number} number
 * @param {string} wanted
 */
export function waitForStatus(group, number, wanted) {
  return waitFor(async () => {
    const found = (await proposals(group.address)).find(({ proposal }) => proposal === number);
    const status = found && statusOf(found);
    if (status === wanted) return found;
    if (status === 'execution_failed' || found?.state === 'failed') {
      throw new Error(`"${found?.title}" has the status ${status}. To see why, run: folkmoot group show "${group.name}" --proposal ${number} --home relayer`);
    }
  }, `Proposal ${number} of ${group.name} still isn't ${wanted}. See relay.log.`);
}

/**
 * Has every member vote. The last `against` members vote No.
 * @param {Group} group
 * @param {number} proposal
 */
export async function membersVote(group, proposal, against = 0) {
  const inFavour = group.members.length - against;
  const votes = group.members.map(({ wallet }, place) => ({ wallet, choice: place < inFavour ? 'yes' : 'no' }));
  await vote(group.address, proposal, votes);
  console.log(`  ${group.name} votes: ${inFavour} yes, ${against} no`);
}

/**
 * Proposes and votes on the decisions that `folkmoot deploy` left to a group, unless an earlier run has.
 * @param {Group} group
 * @returns {Promise<number[]>} The proposals' numbers.
 */
export async function voteOnDeployment(group) {
  const existing = await proposals(group.address);
  const numbers = [];
  for (const { title, actions } of group.decisions) {
    const [proposer] = group.members;
    const earlier = existing.find((proposal) => proposal.title === title && proposal.state !== 'failed');
    const number = earlier?.proposal ?? (await propose(group.address, proposer.wallet, { propose: { proposal: { title, actions } } }));
    if (!earlier?.voted) {
      console.log(`${proposer.name} proposes in ${group.name}: ${title}`);
      await membersVote(group, number);
    }
    numbers.push(number);
  }
  return numbers;
}
