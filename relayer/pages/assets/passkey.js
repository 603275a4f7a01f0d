// Passkeys: WebAuthn with ES256. A passkey's wallet is its compressed public key.

const ES256 = -7;
const TROUBLES = { NotAllowedError: 'refused', AbortError: 'refused', SecurityError: 'address' };

const hex = (bytes) => Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('');
const random = () => crypto.getRandomValues(new Uint8Array(32));
const trouble = (error) => {
  throw new Error(TROUBLES[error.name] ?? error.message);
};

async function create() {
  const name = `Folkmoot ${new Date().toLocaleString()}`;
  const publicKey = {
    rp: { name: 'Folkmoot' },
    user: { id: random(), name, displayName: name },
    challenge: random(),
    pubKeyCredParams: [{ type: 'public-key', alg: ES256 }],
    authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
  };
  const { response } = await navigator.credentials.create({ publicKey }).catch(trouble);
  const point = new Uint8Array(response.getPublicKey()).slice(-64);
  return { wallet: hex([2 + (point[63] & 1), ...point.slice(0, 32)]) };
}

async function assertion(challenge) {
  const { response } = await navigator.credentials.get({ publicKey: { challenge, userVerification: 'required' } }).catch(trouble);
  const parts = ['authenticatorData', 'clientDataJSON', 'signature'];
  return JSON.stringify(Object.fromEntries(parts.map((part) => [part, hex(response[part])])));
}

export default function ({ task, challenge, noPasskeys }, offer) {
  if (!window.PublicKeyCredential || noPasskeys) return;
  if (task === 'sign') return offer('passkey-sign', '', async () => ({ signature: await assertion(new Uint8Array(challenge)) }));
  offer('passkey-create', '', create);
  // a passkey tells its key only when it is made; later the server finds it from a signature
  if (task === 'connect') offer('passkey-use', '', async () => ({ assertion: await assertion(random()) }));
}
