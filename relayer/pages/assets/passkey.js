// Passkeys: WebAuthn with ES256. A passkey's wallet is its compressed public key.
import { answerChallenge } from './challenge.js';
import { createPasskey } from './new-passkey.js';
import { fieldsOf, hex } from './webauthn.js';

const TROUBLES = { NotAllowedError: 'refused', AbortError: 'refused', SecurityError: 'address' };

const trouble = (error) => {
  throw new Error(TROUBLES[error.name] ?? error.message);
};

const prompt = (challenge) => navigator.credentials.get({ publicKey: { challenge, userVerification: 'required' } }).catch(trouble);

async function sign(challenge) {
  return fieldsOf((await prompt(challenge)).response);
}

// a passkey reveals its key only when it is created; later the server finds it from a signature
async function signIn() {
  const { token, answer } = await answerChallenge('', prompt).catch((error) => {
    throw error.message === 'refused' ? new Error('not-signed-in') : error;
  });
  return { form: 'connect', challenge: token, 'passkey-id': hex(answer.rawId), ...fieldsOf(answer.response) };
}

export default function ({ task, challenge, noPasskeys, isNewcomer, owner, existingPasskey }, offer) {
  if (!window.PublicKeyCredential || noPasskeys) return;
  if (task === 'sign') return offer('passkey-sign', '', () => sign(new Uint8Array(challenge)));
  if (task === 'create') return offer('passkey-create', '', () => createPasskey(false, { owner, existingPasskey }));
  const buttons = [['passkey-use', signIn], ['passkey-create', () => createPasskey(true, { owner })]];
  for (const [key, act] of isNewcomer ? buttons.reverse() : buttons) offer(key, '', act);
}
