// Loads and alters test data.
import { readFileSync } from 'node:fs';

/** @param {string} path Relative to this folder. */
export const readJson = (path) => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));

/** Flips the lowest bit of one byte of base64 data. A negative index counts from the end. @param {string} text @param {number} index */
export function flip(text, index) {
  const bytes = Buffer.from(text, 'base64');
  bytes.subarray(index)[0] ^= 1;
  return bytes.toString('base64');
}
