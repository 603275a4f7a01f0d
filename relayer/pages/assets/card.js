// The buttons for a voting card. Each signature needs the card again, because its key is never kept. As in wallets.js, an error's
// message is the key of a sentence.
import { requestChallenge } from './challenge.js';

/** @typedef {import('./card-code.js').Card} Card */
/**
 * @typedef {object} Setup
 * @property {string} task
 * @property {{ passkey?: string }[]} wallets
 * @property {number[]} challenge
 * @property {Record<string, string>} say
 * @property {{ holder?: string }} card It has a holder, which may be empty, on the pages that offer a new card.
 */

/** @param {Card | undefined} card */
function required(card) {
  if (!card) throw new Error('card-cancelled');
  return card;
}

/** @param {Card} card */
async function signIn(card) {
  const { challenge, text } = await requestChallenge(card.wallet);
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text)));
  return { form: 'connect', challenge, signature: await card.sign(hash), card: 'yes' };
}

/**
 * @param {Setup} setup
 * @param {(key: string, name: string, act: () => Promise<Record<string, string>>) => void} offer
 */
export default function ({ task, wallets, challenge, say, card: { holder } }, offer) {
  /** @param {(card: Card) => boolean} [isExpected] */
  async function ask(isExpected) {
    const { askForCard } = await import('./card-prompt.js');
    return required(await askForCard(say, isExpected));
  }
  if (task === 'sign') {
    offer('card-sign', '', async () => {
      const card = await ask(({ wallet }) => wallets.some(({ passkey }) => passkey === wallet));
      return { signature: await card.sign(challenge), card: 'yes' };
    });
    return;
  }
  if (holder !== undefined) {
    offer('card-create', '', async () => {
      const { printCard } = await import('./card-sheet.js');
      return signIn(required(await printCard(say, holder)));
    });
  }
  offer('card-use', '', async () => signIn(await ask()));
}
