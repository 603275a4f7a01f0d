// Reads what an authenticator returns. Password managers often omit or break helpers such as getPublicKey(), so this uses only
// the binary fields that WebAuthn has always required.

/** @typedef {Uint8Array<ArrayBuffer>} Bytes */
/** @typedef {number | string | Bytes | CborList | CborMap} Cbor */
/** @typedef {Array<Cbor>} CborList */
/** @typedef {Map<Cbor, Cbor>} CborMap */

const FLAGS_OFFSET = 32;
const PRESENT_AND_VERIFIED = 0x05;
const BACKED_UP = 0x10;
/** The host's hash, the flags, a counter and the authenticator's model come before it. */
const ID_LENGTH_OFFSET = 53;
const COSE = { algorithm: 3, x: -2, y: -3 };
export const ES256 = -7;

/**
 * Decodes the first CBOR item. Authenticators use only definite lengths.
 * @param {Bytes} bytes
 * @returns {Cbor}
 */
function decodeCbor(bytes) {
  let offset = 0;
  /** @param {number} length */
  function take(length) {
    if (offset + length > bytes.length) throw new RangeError('truncated CBOR');
    return bytes.slice(offset, (offset += length));
  }
  /** @returns {Cbor} */
  function item() {
    const [head] = take(1);
    const short = head & 31;
    const number = short < 24 ? short : take(2 ** (short - 24)).reduce((sum, byte) => sum * 256 + byte, 0);
    switch (head >> 5) {
      case 1: return -1 - number;
      case 2: return take(number);
      case 3: return new TextDecoder().decode(take(number));
      case 4: return Array.from({ length: number }, item);
      case 5: return new Map(Array.from({ length: number }, () => [item(), item()]));
      default: return number;
    }
  }
  return item();
}

/**
 * Returns a new passkey's ID and uncompressed public key, or undefined if it isn't an ES256 key.
 * @param {ArrayBuffer} attestationObject
 * @returns {{ id: Bytes, point: Bytes } | undefined}
 */
export function readAttestation(attestationObject) {
  const attestation = /** @type {CborMap} */ (decodeCbor(new Uint8Array(attestationObject)));
  const data = /** @type {Bytes} */ (attestation.get('authData'));
  const idOffset = ID_LENGTH_OFFSET + 2;
  const keyOffset = idOffset + new DataView(data.buffer).getUint16(ID_LENGTH_OFFSET);
  const key = /** @type {CborMap} */ (decodeCbor(data.slice(keyOffset)));
  const [x, y] = [key.get(COSE.x), key.get(COSE.y)];
  if (key.get(COSE.algorithm) !== ES256 || !(x instanceof Uint8Array && y instanceof Uint8Array)) return undefined;
  return { id: data.slice(idOffset, keyOffset), point: Uint8Array.of(4, ...toLength32(x), ...toLength32(y)) };
}

/**
 * Adds or removes leading zeros of a big-endian number.
 * @param {Bytes} number
 */
const toLength32 = (number) => [...new Uint8Array(32), ...number].slice(-32);

/** @param {AuthenticatorAssertionResponse} assertion */
const flagsOf = (assertion) => new Uint8Array(assertion.authenticatorData)[FLAGS_OFFSET];

/** @param {AuthenticatorAssertionResponse} assertion */
const isBackedUp = (assertion) => (flagsOf(assertion) & BACKED_UP) !== 0;

/** @param {ArrayBuffer | number[]} bytes */
export const hex = (bytes) => [...new Uint8Array(/** @type {ArrayBuffer} */ (bytes))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/**
 * Returns the form's fields for an assertion.
 * @param {AuthenticatorAssertionResponse} assertion
 */
export function fieldsOf(assertion) {
  const { authenticatorData, clientDataJSON, signature } = assertion;
  const parts = { authenticatorData: hex(authenticatorData), clientDataJSON: hex(clientDataJSON), signature: hex(signature) };
  return { signature: JSON.stringify(parts), unsynced: isBackedUp(assertion) ? '' : 'yes' };
}

/**
 * Checks an assertion as the contract does, which requires the client data's fields in the standard order.
 * @param {AuthenticatorAssertionResponse} assertion
 * @param {Bytes} challenge
 * @param {Bytes} point The uncompressed public key.
 * @returns {Promise<boolean>}
 */
export async function contractAccepts(assertion, challenge, point) {
  const encoded = btoa(String.fromCharCode(...challenge)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  const clientData = new Uint8Array(assertion.clientDataJSON);
  if (!new TextDecoder().decode(clientData).startsWith(`{"type":"webauthn.get","challenge":"${encoded}","origin":"`)) return false;
  if ((flagsOf(assertion) & PRESENT_AND_VERIFIED) !== PRESENT_AND_VERIFIED) return false;

  // DER: a sequence of the integers r and s, each after a tag and a length
  const der = new Uint8Array(assertion.signature);
  const endOfR = 4 + der[3];
  const signature = Uint8Array.from([der.slice(4, endOfR), der.slice(endOfR + 2)].flatMap(toLength32));
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', clientData));
  const signed = Uint8Array.of(...new Uint8Array(assertion.authenticatorData), ...hash);
  const key = await crypto.subtle.importKey('raw', point, { name: 'ECDSA', namedCurve: 'P-256' }, false, ['verify']);
  return crypto.subtle.verify({ name: 'ECDSA', hash: 'SHA-256' }, key, signature, signed);
}
