// Signs with a P-256 key whose secret is in a link or on paper, and never reaches the server.

import { hex } from './webauthn.js';

export const CURVE = { name: 'ECDSA', namedCurve: 'P-256' };
const ALGORITHM = { name: 'ECDSA', hash: 'SHA-256' };

/** @typedef {{ x: string, y: string }} Point A public key, in base64url. */

/**
 * Returns the signature in hexadecimal, or undefined if the secret doesn't belong to the public key.
 * @param {Point} point
 * @param {string} secret In base64url.
 * @param {Uint8Array<ArrayBuffer>} message
 * @returns {Promise<string | undefined>}
 */
export async function signWith(point, secret, message) {
  const jwk = { kty: 'EC', crv: 'P-256', ...point };
  try {
    const key = await crypto.subtle.importKey('jwk', { ...jwk, d: secret }, CURVE, false, ['sign']);
    const signature = await crypto.subtle.sign(ALGORITHM, key, message);
    // Not every browser checks on import that the two halves match.
    const publicKey = await crypto.subtle.importKey('jwk', jwk, CURVE, false, ['verify']);
    return (await crypto.subtle.verify(ALGORITHM, publicKey, signature, message)) ? hex(signature) : undefined;
  } catch {
    return undefined;
  }
}
