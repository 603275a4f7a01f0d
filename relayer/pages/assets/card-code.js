// A voting card's code, and the P-256 key that it stands for. The code is 26 random characters of Crockford's base 32, which
// are 130 bits, and 4 check characters. Printed cards depend on this format, so it never changes.
import { signWith } from './private-key.js';
import { hex } from './webauthn.js';

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const SECRET_LENGTH = 26;
const CHECK_LENGTH = 4;
/** Starts the text of the QR code. It isn't a link, which a camera app would open and a browser's history would keep. */
export const QR_PREFIX = 'FOLKMOOT-CARD:';

/** The curve's prime, order and base point. */
const PRIME = 0xffffffff00000001000000000000000000000000ffffffffffffffffffffffffn;
const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
const BASE = {
  x: 0x6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296n,
  y: 0x4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5n,
};
/** The flags "user present" and "user verified", and a counter of zero. */
const FLAGS_AND_COUNTER = [0x05, 0, 0, 0, 0];

/** @typedef {{ x: bigint, y: bigint }} Point */
/**
 * @typedef {object} Card
 * @property {string} wallet The compressed public key, in hexadecimal.
 * @property {(challenge: ArrayLike<number>) => Promise<string>} sign Answers a WebAuthn challenge as a passkey would.
 */

/** @param {string} text */
const utf8 = (text) => new TextEncoder().encode(text);

/** @param {string} text */
const sha256 = async (text) => new Uint8Array(await crypto.subtle.digest('SHA-256', utf8(text)));

/** @param {ArrayLike<number>} bytes */
const base64Url = (bytes) => btoa(String.fromCharCode(...Array.from(bytes))).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** @param {Uint8Array} bytes Each gives one character. */
const characters = (bytes) => Array.from(bytes, (byte) => ALPHABET[byte % ALPHABET.length]).join('');

/** @param {bigint} number */
const bytesOf = (number) => Array.from({ length: 32 }, (_, place) => Number((number >> BigInt(8 * (31 - place))) & 0xffn));

/** @param {string} secret */
const checkOf = async (secret) => characters((await sha256(`Folkmoot voting card check\n${secret}`)).slice(0, CHECK_LENGTH));

/** @param {bigint} number */
const reduce = (number) => ((number % PRIME) + PRIME) % PRIME;

/** @param {bigint} number */
function inverse(number) {
  let [remainder, nextRemainder] = [reduce(number), PRIME];
  let [factor, nextFactor] = [1n, 0n];
  while (nextRemainder !== 0n) {
    const quotient = remainder / nextRemainder;
    [remainder, nextRemainder] = [nextRemainder, remainder - quotient * nextRemainder];
    [factor, nextFactor] = [nextFactor, factor - quotient * nextFactor];
  }
  return factor;
}

/**
 * Adds two points that aren't each other's inverse.
 * @param {Point} one
 * @param {Point} other
 */
function add(one, other) {
  const isDoubling = one.x === other.x;
  const slope = reduce(isDoubling ? 3n * (one.x * one.x - 1n) * inverse(2n * one.y) : (other.y - one.y) * inverse(other.x - one.x));
  const x = reduce(slope * slope - one.x - other.x);
  return { x, y: reduce(slope * (one.x - x) - one.y) };
}

/**
 * Computes a public key, because not every browser imports a private key without it. The browser does the signing, and
 * `signWith` checks that the two match.
 * @param {bigint} scalar From 1 to the curve's order, exclusive.
 */
function publicKeyOf(scalar) {
  let point = BASE;
  for (const bit of scalar.toString(2).slice(1)) {
    point = add(point, point);
    if (bit === '1') point = add(point, BASE);
  }
  return point;
}

/**
 * Converts the two numbers of a signature to DER.
 * @param {string} signature 64 bytes, in hexadecimal.
 */
function toDer(signature) {
  /** @type {(tag: number, content: string) => string} */
  const element = (tag, content) => hex([tag, content.length / 2]) + content;
  const numbers = [signature.slice(0, 64), signature.slice(64)].map((number) => number.replace(/^(00)+/, '').replace(/^[89a-f]/, '00$&'));
  return element(0x30, numbers.map((number) => element(0x02, number)).join(''));
}

/** Returns a new code, in groups of five characters. */
export async function newCode() {
  const secret = characters(crypto.getRandomValues(new Uint8Array(SECRET_LENGTH)));
  return (secret + (await checkOf(secret))).replace(/.{5}(?=.)/g, '$& ');
}

/**
 * Reads a typed or scanned code. Returns undefined if it has a mistake.
 * @param {string} text
 * @returns {Promise<Card | undefined>}
 */
export async function readCard(text) {
  const plain = text.normalize('NFKC').toUpperCase().replace(/[^0-9A-Z]/g, '').replace(/^FOLKMOOTCARD/, '');
  const code = plain.replaceAll('O', '0').replace(/[IL]/g, '1');
  const secret = code.slice(0, SECRET_LENGTH);
  if (code.slice(SECRET_LENGTH) !== (await checkOf(secret))) return undefined;

  const seed = await sha256(`Folkmoot voting card key\n${secret}`);
  const scalar = (BigInt(`0x${hex([...seed])}`) % (ORDER - 1n)) + 1n;
  const { x, y } = publicKeyOf(scalar);
  const point = { x: base64Url(bytesOf(x)), y: base64Url(bytesOf(y)) };

  /** @param {ArrayLike<number>} challenge */
  async function sign(challenge) {
    const authenticatorData = [...(await sha256(location.hostname)), ...FLAGS_AND_COUNTER];
    const clientData = JSON.stringify({ type: 'webauthn.get', challenge: base64Url(challenge), origin: location.origin });
    const message = Uint8Array.of(...authenticatorData, ...(await sha256(clientData)));
    const signature = await signWith(point, base64Url(bytesOf(scalar)), message);
    if (!signature) throw new Error('unsupported');
    return JSON.stringify({ authenticatorData: hex(authenticatorData), clientDataJSON: hex([...utf8(clientData)]), signature: toDer(signature) });
  }
  return { wallet: hex([2 + Number(y & 1n), ...bytesOf(x)]), sign };
}
