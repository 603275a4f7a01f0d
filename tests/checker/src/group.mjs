// Arithmetic and encodings in ristretto255.
import { ristretto255 } from '@noble/curves/ed25519.js';
import { bytesToNumberLE } from '@noble/curves/utils.js';
import { concat } from './bytes.mjs';
import { ensure, ensureEqual } from './errors.mjs';

/** @typedef {typeof ristretto255.Point.BASE} Point */
/** @typedef {{A: Point, B: Point}} Ciphertext */

export const { BASE: G, ZERO, Fn: scalars } = ristretto255.Point;

/** Takes variable time, which is safe because a checker has no secrets. @param {bigint} k @param {Point} P */
export const multiply = (k, P) => P.multiplyUnsafe(scalars.create(k));

/** Returns s·P − c·Q. @param {bigint} s @param {Point} P @param {bigint} c @param {Point} Q */
export const difference = (s, P, c, Q) => multiply(s, P).subtract(multiply(c, Q));

/** @param {Point[]} points */
export const sumPoints = (points) => points.reduce((sum, point) => sum.add(point), ZERO);

/** @param {Ciphertext[]} list @returns {Ciphertext} */
export const sumCiphertexts = (list) => ({ A: sumPoints(list.map(({ A }) => A)), B: sumPoints(list.map(({ B }) => B)) });

/** @param {Point[]} points */
export const encodePoints = (points) => concat(...points.map((point) => point.toBytes()));

/** @param {Ciphertext[]} list */
export const encodeCiphertexts = (list) => encodePoints(list.flatMap(({ A, B }) => [A, B]));

/** Reads a message's fields in order, and refuses non-canonical encodings. */
export class Reader {
  #bytes;
  #offset = 0;

  /** @param {Buffer} bytes */
  constructor(bytes) {
    this.#bytes = bytes;
  }

  /** @param {number} length */
  take(length) {
    this.#offset += length;
    ensure(this.#offset <= this.#bytes.length, `the length in bytes is ${this.#bytes.length}, but must be at least ${this.#offset}`);
    return this.#bytes.subarray(this.#offset - length, this.#offset);
  }

  scalar() {
    const value = bytesToNumberLE(this.take(32));
    ensure(value < scalars.ORDER, `the scalar at byte ${this.#offset - 32} isn't below the group's order`);
    return value;
  }

  point() {
    return ristretto255.Point.fromBytes(this.take(32));
  }

  key() {
    const point = this.point();
    ensure(!point.equals(ZERO), `the key at byte ${this.#offset - 32} is the identity`);
    return point;
  }

  ciphertext() {
    return { A: this.point(), B: this.point() };
  }

  x25519Key() {
    const bytes = this.take(32);
    const value = bytesToNumberLE(bytes);
    ensure(value > 0n && value < 2n ** 255n - 19n, `the X25519 key at byte ${this.#offset - 32} is zero or not canonical`);
    return bytes;
  }

  /** Refuses trailing bytes. */
  finish() {
    ensureEqual('the length in bytes', this.#bytes.length, this.#offset);
  }
}
