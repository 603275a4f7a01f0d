// Creates a passkey and has it sign once, so that no group admits a key that can't vote. As in wallets.js, an error's message is
// the key of a sentence.
import { hashOf, requestChallenge } from './challenge.js';
import { ES256, contractAccepts, fieldsOf, hex, readAttestation } from './webauthn.js';

const random = () => crypto.getRandomValues(new Uint8Array(32));

/**
 * A passkey whose test was interrupted. Some browsers allow one prompt for each click, so the next click resumes the test.
 * @type {ReturnType<typeof readAttestation>}
 */
let untested;

async function create() {
  const name = `Folkmoot ${new Date().toLocaleString()}`;
  /** @type {PublicKeyCredentialCreationOptions} */
  const publicKey = {
    rp: { name: 'Folkmoot' },
    user: { id: random(), name, displayName: name },
    challenge: random(),
    pubKeyCredParams: [{ type: 'public-key', alg: ES256 }],
    authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' },
  };
  const credential = await navigator.credentials.create({ publicKey }).catch((error) => {
    // browsers report a device that has only RSA keys, such as an older Windows PC, as if the member had cancelled
    throw new Error(error.name === 'SecurityError' ? 'address' : 'not-created');
  });
  if (!credential) throw new Error('not-created');
  const { response } = /** @type {PublicKeyCredential} */ (credential);
  return readAttestation(/** @type {AuthenticatorAttestationResponse} */ (response).attestationObject);
}

/**
 * Returns the form's fields for a new passkey. Its wallet is its compressed public key.
 * @param {boolean} signsIn Whether the test signature also signs this browser in.
 * @returns {Promise<Record<string, string>>}
 */
export async function createPasskey(signsIn) {
  untested ??= await create();
  if (!untested) throw new Error('unusable');
  const { id, point } = untested;
  const wallet = hex([2 + (point[64] & 1), ...point.slice(1, 33)]);
  const issued = signsIn ? await requestChallenge(wallet) : undefined;
  const challenge = issued ? await hashOf(issued.text) : random();
  /** @type {PublicKeyCredentialRequestOptions} */
  const publicKey = { challenge, allowCredentials: [{ type: 'public-key', id }], userVerification: 'required' };
  const credential = await navigator.credentials.get({ publicKey }).catch(() => null);
  if (!credential) throw new Error('untested');
  untested = undefined;

  const assertion = /** @type {AuthenticatorAssertionResponse} */ (/** @type {PublicKeyCredential} */ (credential).response);
  if (!(await contractAccepts(assertion, challenge, point).catch(() => false))) throw new Error('unusable');
  const { signature, unsynced } = fieldsOf(assertion);
  return issued ? { form: 'connect', challenge: issued.challenge, signature, unsynced } : { wallet, unsynced };
}
