// Byte strings, integers and hashes. Text is always encoded as UTF-8.
import { numberToBytesBE } from '@noble/curves/utils.js';
import { sha256 as sha2 } from '@noble/hashes/sha2.js';
import { keccak_256 } from '@noble/hashes/sha3.js';

/** @typedef {Uint8Array | string} Part */

/** @param {Part[]} parts */
export const concat = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));

/** @param {Part[]} parts */
export const sha256 = (...parts) => Buffer.from(sha2(concat(...parts)));

/** @param {Part[]} parts */
export const keccak = (...parts) => Buffer.from(keccak_256(concat(...parts)));

/** @param {number | string} value @param {number} length */
export const bigEndian = (value, length) => numberToBytesBE(BigInt(value), length);

/** @param {number} value @param {number} length */
export const littleEndian = (value, length) => bigEndian(value, length).reverse();

/** @param {string} text */
export const fromHex = (text) => Buffer.from(text, 'hex');
