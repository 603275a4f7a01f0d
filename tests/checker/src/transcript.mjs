// Merlin transcripts, built on STROBE-128.
import { bytesToNumberLE } from '@noble/curves/utils.js';
import { keccakP } from '@noble/hashes/sha3.js';
import { swap32IfBE } from '@noble/hashes/utils.js';
import { concat, littleEndian } from './bytes.mjs';
import { scalars } from './group.mjs';

const RATE = 166;
const METADATA = 0x12;
const DATA = 0x02;
const OUTPUT = 0x07;

/** Create a transcript with `Transcript.named`. Methods that append change it in place, and return it for chaining. */
export class Transcript {
  #state = new Uint8Array(200);
  #position = 0;
  #begin = 0;

  /** @param {string} name */
  static named(name) {
    const transcript = new Transcript();
    transcript.#state.set(concat(Uint8Array.of(1, 168, 1, 0, 1, 96), 'STROBEv1.0.2'));
    transcript.#keccak();
    transcript.#operate(METADATA, 'Merlin v1.0');
    return transcript.append('dom-sep', name);
  }

  copy() {
    const copy = new Transcript();
    copy.#state.set(this.#state);
    copy.#position = this.#position;
    copy.#begin = this.#begin;
    return copy;
  }

  /** @param {string} label @param {import('./bytes.mjs').Part} value */
  append(label, value) {
    this.#operate(METADATA, label, littleEndian(Buffer.byteLength(value), 4));
    this.#operate(DATA, value);
    return this;
  }

  /** @param {string} label @param {import('./group.mjs').Point} value */
  point(label, value) {
    return this.append(label, value.toBytes());
  }

  /** @param {string} label @param {number} value */
  number(label, value) {
    return this.append(label, littleEndian(value, 8));
  }

  /** @param {string} label @param {number} value */
  fork(label, value) {
    return this.copy().number(label, value);
  }

  /** @param {string} label @param {32 | 64} length */
  extract(label, length) {
    this.#operate(METADATA, label, littleEndian(length, 4));
    this.#operate(OUTPUT);
    if (this.#position !== 0) this.#permute();
    const output = this.#state.slice(0, length);
    this.#state.fill(0, 0, length);
    this.#position = length;
    return output;
  }

  challenge() {
    return scalars.create(bytesToNumberLE(this.extract('c', 64)));
  }

  /** The manual's `start`, then `absorb`. @param {number} flags @param {import('./bytes.mjs').Part[]} parts */
  #operate(flags, ...parts) {
    const bytes = concat(Uint8Array.of(this.#begin, flags), ...parts);
    this.#begin = this.#position + 1;
    for (const byte of bytes) {
      this.#state[this.#position++] ^= byte;
      if (this.#position === RATE) this.#permute();
    }
  }

  #permute() {
    this.#state[this.#position] ^= this.#begin;
    this.#state[this.#position + 1] ^= 0x04;
    this.#state[RATE + 1] ^= 0x80;
    this.#keccak();
    this.#position = 0;
    this.#begin = 0;
  }

  #keccak() {
    const words = new Uint32Array(this.#state.buffer);
    keccakP(swap32IfBE(words));
    swap32IfBE(words);
  }
}
