// A client of the relayer's REST API. It needs no node and no coins.
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * @typedef {{ typed_data: any, text: string }} Form What the relayer asks a wallet to sign.
 * @typedef {{ address: string, sign: (form: Form) => Promise<unknown> }} Wallet
 * @typedef {{ wallet: Wallet, choice: string }} Vote
 * @typedef {object} Proposal
 * @property {number} proposal
 * @property {string} title
 * @property {'open' | 'passed' | 'failed'} state
 * @property {string | Record<string, unknown>} status
 * @property {number} voted
 * @property {{ group: string, proposal: number }} [joint]
 */

const RELAYER = process.env.FOLKMOOT_RELAYER ?? 'http://127.0.0.1:8080';
const POLL_MS = 250;
const ADVICE_MS = 6_000;
const PATIENCE_MS = 60_000;

/**
 * Calls `attempt` until it returns something.
 * @template T
 * @param {() => Promise<T | undefined>} attempt
 * @param {string} advice Is printed if the attempts keep failing.
 * @returns {Promise<T>}
 */
export async function waitFor(attempt, advice) {
  const start = Date.now();
  let hasAdvised = false;
  for (;;) {
    const result = await attempt();
    if (result) return result;
    const waited = Date.now() - start;
    if (waited >= PATIENCE_MS) throw new Error(advice);
    if (waited >= ADVICE_MS && !hasAdvised) {
      console.error(`${advice}\nStill waiting. Press Ctrl-C to stop.`);
      hasAdvised = true;
    }
    await sleep(POLL_MS);
  }
}

/**
 * Sends a request, and repeats it while the relayer is starting or busy.
 * @param {string} path
 * @param {object} [body] Makes it a POST.
 * @returns {Promise<any>}
 */
async function request(path, body) {
  const options = body && { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const send = async () => {
    const response = await fetch(`${RELAYER}/api/v1${path}`, options).catch(() => undefined);
    if (response?.status !== 503) return response;
    // Waiting doesn't help if the relayer can't pay.
    const problem = await response.clone().json().catch(() => ({}));
    return problem.type === '/problems/cannot-pay' ? response : undefined;
  };
  const response = await waitFor(send, `No relayer is ready at ${RELAYER}. Start it with \`folkmoot relay --home relayer\`, or see relay.log.`);
  const answer = await response.json().catch(() => ({}));
  if (!response.ok) throw new Error(`${RELAYER} refused the request: ${answer.detail ?? response.statusText}`);
  return answer;
}

/**
 * Waits until a vote or an action is on the chain.
 * @param {{ receipt?: string, problem?: { detail: string } }} accepted
 */
function carried({ receipt: id, problem }) {
  if (problem) throw new Error(`The relayer refused a vote: ${problem.detail}`);
  return waitFor(async () => {
    const receipt = await request(`/receipts/${id}`);
    if (receipt.state === 'refused') throw new Error(`The group refused it: ${receipt.reason}`);
    return receipt.state === 'carried' ? receipt : undefined;
  }, `Receipt ${id} hasn't reached the chain. See relay.log.`);
}

/**
 * Lists a group's latest proposals, newest first.
 * @param {string} group
 * @returns {Promise<Proposal[]>}
 */
export async function proposals(group) {
  return (await request(`/groups/${group}/proposals`)).items;
}

/**
 * Has each wallet sign its vote, and submits them together.
 * @param {string} group
 * @param {number} proposal
 * @param {Vote[]} votes At most 100.
 */
export async function vote(group, proposal, votes) {
  const path = `/groups/${group}/proposals/${proposal}`;
  const ballots = [];
  for (const { wallet, choice } of votes) {
    const form = await request(`${path}/ballot-form`, { wallet: wallet.address, choice });
    const signature = await wallet.sign(form);
    ballots.push({ wallet: wallet.address, signature, choice, revision: form.revision, expires: form.expires });
  }
  const { results } = await request(`${path}/ballots`, { ballots });
  for (const result of results) await carried(result);
}

/**
 * Signs and submits a message that opens a proposal.
 * @param {string} group
 * @param {Wallet} wallet
 * @param {object} act
 * @returns {Promise<number>} The proposal's number.
 */
export async function propose(group, wallet, act) {
  const form = await request(`/groups/${group}/order-form`, { wallet: wallet.address, act });
  // The payment format shows the payee and the amount in the wallet.
  const signature = await wallet.sign(form.payment_format ?? form);
  const signatures = [{ wallet: wallet.address, signature }];
  const receipt = await carried(await request(`/groups/${group}/orders`, { ...form.order, signatures }));
  return receipt.opened.proposal;
}
