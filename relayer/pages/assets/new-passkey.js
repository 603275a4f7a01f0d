// Creates a passkey and has it sign once, so that no group admits a key that can't vote. As in wallets.js, an error's message is
// the key of a sentence.
import { answerChallenge } from './challenge.js';
import { ES256, contractAccepts, fieldsOf, hex, readAttestation } from './webauthn.js';

const random = () => crypto.getRandomValues(new Uint8Array(32));

/**
 * A passkey whose test was interrupted. Some browsers allow one prompt for each click, so the next click resumes the test.
 * @type {ReturnType<typeof readAttestation>}
 */
let untested;

/**
 * @typedef {object} Details
 * @property {string} [owner] The member's name, if the site knows it.
 * @property {number[]} [existingPasskey] The ID of a passkey whose device must not get this one too.
 */

/** @param {Details} details */
async function create({ owner = 'Folkmoot', existingPasskey }) {
  const name = `${owner} (${new Date().toLocaleString()})`;
  /** @type {PublicKeyCredentialCreationOptions} */
  const publicKey = {
    rp: { name: 'Folkmoot' },
    // A device replaces a passkey that has the same user ID.
    user: { id: random(), name, displayName: name },
    excludeCredentials: existingPasskey ? [{ type: 'public-key', id: new Uint8Array(existingPasskey) }] : [],
    challenge: random(),
    pubKeyCredParams: [{ type: 'public-key', alg: ES256 }],
    authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' },
  };
  const credential = await navigator.credentials.create({ publicKey }).catch((error) => {
    if (existingPasskey && error.name === 'InvalidStateError') throw new Error('same-device');
    // browsers report a device that has only RSA keys, such as an older Windows PC, as if the member had cancelled
    throw new Error(error.name === 'SecurityError' ? 'address' : 'not-created');
  });
  if (!credential) throw new Error('not-created');
  const { response } = /** @type {PublicKeyCredential} */ (credential);
  return readAttestation(/** @type {AuthenticatorAttestationResponse} */ (response).attestationObject);
}

/**
 * Has the new passkey sign once.
 * @param {Uint8Array<ArrayBuffer>} id
 * @param {Uint8Array<ArrayBuffer>} challenge
 */
async function test(id, challenge) {
  /** @type {PublicKeyCredentialRequestOptions} */
  const publicKey = { challenge, allowCredentials: [{ type: 'public-key', id }], userVerification: 'required' };
  const credential = await navigator.credentials.get({ publicKey }).catch(() => null);
  if (!credential) throw new Error('untested');
  return /** @type {AuthenticatorAssertionResponse} */ (/** @type {PublicKeyCredential} */ (credential).response);
}

/**
 * Returns the form's fields for a new passkey. Its wallet is its compressed public key.
 * @param {boolean} signsIn Whether the test signature also signs this browser in.
 * @param {Details} details
 * @returns {Promise<Record<string, string>>}
 */
export async function createPasskey(signsIn, details) {
  untested ??= await create(details);
  if (!untested) throw new Error('unusable');
  const { id, point } = untested;
  const wallet = hex([2 + (point[64] & 1), ...point.slice(1, 33)]);
  const challenge = random();
  const { token, hash, answer } = signsIn
    ? await answerChallenge(wallet, (issued) => test(id, issued))
    : { token: '', hash: challenge, answer: await test(id, challenge) };
  untested = undefined;

  if (!(await contractAccepts(answer, hash, point).catch(() => false))) throw new Error('unusable');
  const { signature, unsynced } = fieldsOf(answer);
  return signsIn ? { form: 'connect', challenge: token, 'passkey-id': hex([...id]), signature, unsynced } : { wallet, unsynced };
}
