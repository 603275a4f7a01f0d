// Passkeys: WebAuthn with ES256. A passkey's wallet is its compressed public key.
import { hashOf, requestChallenge } from './challenge.js';
import { createPasskey } from './new-passkey.js';
import { fieldsOf } from './webauthn.js';

const TROUBLES = { NotAllowedError: 'refused', AbortError: 'refused', SecurityError: 'address' };

const trouble = (error) => {
  throw new Error(TROUBLES[error.name] ?? error.message);
};

async function sign(challenge) {
  const { response } = await navigator.credentials.get({ publicKey: { challenge, userVerification: 'required' } }).catch(trouble);
  return fieldsOf(response);
}

// a passkey reveals its key only when it is created; later the server finds it from a signature
async function signIn() {
  const { challenge, text } = await requestChallenge();
  return { form: 'connect', challenge, ...(await sign(await hashOf(text))) };
}

export default function ({ task, challenge, noPasskeys, isNewcomer }, offer) {
  if (!window.PublicKeyCredential || noPasskeys) return;
  if (task === 'sign') return offer('passkey-sign', '', () => sign(new Uint8Array(challenge)));
  if (task === 'create') return offer('passkey-create', '', () => createPasskey(false));
  const buttons = [['passkey-use', signIn], ['passkey-create', () => createPasskey(true)]];
  for (const [key, act] of isNewcomer ? buttons.reverse() : buttons) offer(key, '', act);
}
