// Asks the server for the text that signs this browser in. As in wallets.js, an error's message is the key of a sentence.

/**
 * @param {string} [wallet] Left out for an existing passkey, whose key the server finds from its signature.
 * @returns {Promise<{ challenge: string, text: string }>} A token that works once, and the text to sign.
 */
export async function requestChallenge(wallet = '') {
  const form = /** @type {HTMLFormElement} */ (document.getElementById('form-connect'));
  const body = new URLSearchParams({ csrf: String(new FormData(form).get('csrf')), form: 'challenge', wallet });
  const response = await fetch(form.action, { method: 'POST', body }).catch(() => null);
  if (!response?.ok) throw new Error('no-challenge');
  return response.json();
}

/** @typedef {{ wallet: string, token: string, hash: Uint8Array<ArrayBuffer>, requestedAt: number }} PasskeyChallenge */

/** Half of a challenge's lifetime on the server. */
const REUSE_MILLISECONDS = 5 * 60_000;

/** @type {PasskeyChallenge | undefined} */
let unanswered;

/**
 * Has a passkey sign a challenge. After a failed prompt, the next call prompts at once with the same challenge, because Safari
 * before 17.4 refuses a second prompt that comes after a request to the server.
 * @template T
 * @param {string} wallet Empty for an existing passkey.
 * @param {(hash: Uint8Array<ArrayBuffer>) => Promise<T>} prompt
 * @returns {Promise<{ token: string, hash: Uint8Array<ArrayBuffer>, answer: T }>}
 */
export async function answerChallenge(wallet, prompt) {
  if (unanswered?.wallet !== wallet || Date.now() - unanswered.requestedAt > REUSE_MILLISECONDS) {
    const { challenge, text } = await requestChallenge(wallet);
    unanswered = { wallet, token: challenge, hash: await hashOf(text), requestedAt: Date.now() };
  }
  const { token, hash } = unanswered;
  const answer = await prompt(hash);
  unanswered = undefined;
  return { token, hash, answer };
}

/**
 * Returns the WebAuthn challenge with which a passkey signs a text.
 * @param {string} text
 */
const hashOf = async (text) => new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text)));
