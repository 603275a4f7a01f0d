// Passkeys: WebAuthn with ES256. A passkey's wallet is its compressed public key.
import { answerChallenge } from './challenge.js';
import { createPasskey } from './new-passkey.js';
import { fieldsOf, hex } from './webauthn.js';

const TROUBLES = { NotAllowedError: 'refused', AbortError: 'refused', SecurityError: 'address' };

const trouble = (error) => {
  throw new Error(TROUBLES[error.name] ?? error.message);
};

const prompt = (challenge, allowCredentials) => navigator.credentials.get({ publicKey: { challenge, allowCredentials, userVerification: 'required' } }).catch(trouble);

async function sign(challenge, expected) {
  const allowed = expected ? [{ type: 'public-key', id: new Uint8Array(expected) }] : [];
  return fieldsOf((await prompt(challenge, allowed)).response);
}

// a passkey reveals its key only when it is created; later the server finds it from a signature
async function signIn() {
  const { token, answer } = await answerChallenge('', prompt).catch((error) => {
    throw error.message === 'refused' ? new Error('not-signed-in') : error;
  });
  return { form: 'connect', challenge: token, 'passkey-id': hex(answer.rawId), ...fieldsOf(answer.response) };
}

export default function ({ task, challenge, noPasskeys, isNewcomer, owner, existingPasskey, expectedPasskey }, offer) {
  if (!window.PublicKeyCredential || noPasskeys) return;
  if (task === 'sign') return offer('passkey-sign', '', () => sign(new Uint8Array(challenge), expectedPasskey));
  if (task === 'create') return offer('passkey-create', '', () => createPasskey(false, { owner, existingPasskey }));
  const buttons = [['passkey-use', signIn], ['passkey-create', () => createPasskey(true, { owner, existingPasskey })]];
  for (const [key, act] of isNewcomer ? buttons.reverse() : buttons) offer(key, '', act);
}
