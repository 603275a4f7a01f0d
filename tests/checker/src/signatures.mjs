// The four signature formats: EIP-712, EIP-191, ADR-036 and WebAuthn.
import { p256 } from '@noble/curves/nist.js';
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { ripemd160 } from '@noble/hashes/legacy.js';
import { bech32Address } from './bech32.mjs';
import { concat, fromHex, keccak, sha256 } from './bytes.mjs';
import { ensure, ensureBetween, ensureEqual, withContext } from './errors.mjs';
import { orderText, typedDataDigest } from './order.mjs';

/** @typedef {import('./order.mjs').Order} Order */
/** @typedef {(order: Order, address: string, bytes: Buffer) => boolean} Verifier */

const ECDSA_OPTIONS = { prehash: false, lowS: true };
const MIN_AUTHENTICATOR_BYTES = 37;
const USER_PRESENT_AND_VERIFIED = 0x05;

/** @param {string} text */
const personalDigest = (text) => keccak(`\x19Ethereum Signed Message:\n${text.length}`, text);

/** @type {Verifier} */
function ethereum(order, address, bytes) {
  ensureBetween('the length in bytes', bytes.length, 65, 66);
  const signsText = bytes.length === 66;
  if (signsText) ensureEqual('the first byte', bytes[0], 0x19);
  const v = bytes[bytes.length - 1];
  ensure([0, 1, 27, 28].includes(v), `v is ${v}, but must be 0, 1, 27 or 28`);
  const signature = secp256k1.Signature.fromBytes(bytes.subarray(-65, -1)).addRecoveryBit(v % 27);
  const key = signature.recoverPublicKey(signsText ? personalDigest(orderText(order)) : typedDataDigest(order));
  return !signature.hasHighS() && address === `0x${keccak(key.toBytes(false).subarray(1)).toString('hex', 12)}`;
}

/** @type {Verifier} */
function cosmos(order, address, bytes) {
  ensureEqual('the length in bytes', bytes.length, 97);
  const key = bytes.subarray(0, 33);
  const prefix = address.slice(0, address.lastIndexOf('1'));
  ensureEqual("the public key's address", bech32Address(prefix, ripemd160(sha256(key))), address);
  const document = JSON.stringify({
    account_number: '0',
    chain_id: '',
    fee: { amount: [], gas: '0' },
    memo: '',
    msgs: [{ type: 'sign/MsgSignData', value: { data: btoa(orderText(order)), signer: address } }],
    sequence: '0',
  });
  return secp256k1.verify(bytes.subarray(33), sha256(document), key, ECDSA_OPTIONS);
}

/** @type {Verifier} */
function passkey(order, address, bytes) {
  ensure(/^0[23][0-9a-f]{64}$/.test(address), "the address isn't a compressed public key");
  ensureBetween('the length in bytes', bytes.length, 66 + MIN_AUTHENTICATOR_BYTES, 2048);
  const length = bytes.readUInt16BE(64);
  ensureBetween("the authenticator data's length", length, MIN_AUTHENTICATOR_BYTES, bytes.length - 66);
  const authenticator = bytes.subarray(66, 66 + length);
  const flags = authenticator[32];
  ensure((flags & USER_PRESENT_AND_VERIFIED) === USER_PRESENT_AND_VERIFIED, `the flags are ${flags}, but must include 1 and 4`);
  const challenge = sha256(orderText(order)).toString('base64url');
  const client = concat(`{"type":"webauthn.get","challenge":"${challenge}","origin":"`, bytes.subarray(66 + length));
  ensure(!client.includes('"crossOrigin":true'), 'the request was cross-origin');
  return p256.verify(bytes.subarray(0, 64), sha256(authenticator, sha256(client)), fromHex(address), ECDSA_OPTIONS);
}

/** @type {Record<string, Verifier>} */
const VERIFIERS = { ethereum, cosmos, passkey };

/**
 * Requires 1 to 10 signatures from different wallets, all valid.
 * @param {Order} order @param {import('./schema.mjs').Ballot['evidence']['signatures']} signatures
 */
export function checkSignatures(order, signatures) {
  ensureBetween('the number of signatures', signatures.length, 1, 10);
  ensureEqual('the number of different signers', new Set(signatures.map(({ wallet }) => wallet.address)).size, signatures.length);
  for (const { wallet, signature } of signatures) {
    withContext(`wallet ${JSON.stringify(wallet.address)}`, () =>
      ensure(VERIFIERS[wallet.kind](order, wallet.address, signature), 'the signature is invalid'),
    );
  }
}
