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

/**
 * Has a passkey sign a challenge.
 * @template T
 * @param {string} wallet Empty for an existing passkey.
 * @param {(hash: Uint8Array<ArrayBuffer>) => Promise<T>} prompt
 * @returns {Promise<{ token: string, hash: Uint8Array<ArrayBuffer>, answer: T }>}
 */
export async function answerChallenge(wallet, prompt) {
  const { challenge, text } = await requestChallenge(wallet);
  const hash = await hashOf(text);
  return { token: challenge, hash, answer: await prompt(hash) };
}

/**
 * Returns the WebAuthn challenge with which a passkey signs a text.
 * @param {string} text
 */
const hashOf = async (text) => new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text)));
