// Encodes Cosmos addresses (BIP 173).

const ALPHABET = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';
const GENERATORS = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];

/** @param {number} state @param {number} word */
const updateChecksum = (state, word) =>
  GENERATORS.reduce((next, generator, i) => ((state >> (25 + i)) & 1 ? next ^ generator : next), ((state & 0x1ffffff) << 5) ^ word);

/** Splits a number into 5-bit words, most significant first. @param {bigint} value @param {number} count */
const toWords = (value, count) => Array.from(value.toString(32).padStart(count, '0'), (digit) => parseInt(digit, 32));

/** @param {string} prefix @param {Uint8Array} account Exactly 20 bytes. */
export function bech32Address(prefix, account) {
  const words = toWords(BigInt(`0x${Buffer.from(account).toString('hex')}`), 32);
  const codes = [...Buffer.from(prefix)];
  const input = [...codes.map((code) => code >> 5), 0, ...codes.map((code) => code & 31), ...words, ...toWords(0n, 6)];
  const checksum = toWords(BigInt(input.reduce(updateChecksum, 1) ^ 1), 6);
  return `${prefix}1${[...words, ...checksum].map((word) => ALPHABET[word]).join('')}`;
}
