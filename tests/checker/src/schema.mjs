// Parses the fields of a record that the checks use, and decodes their bytes. Other fields are dropped.
import { fromHex } from './bytes.mjs';

/** @template T @typedef {(value: any, path: string) => T} Parser */
/** @typedef {ReturnType<typeof record>} VoteRecord */
/** @typedef {VoteRecord['vote']} Vote */
/** @typedef {ReturnType<typeof question>} Question */
/** @typedef {ReturnType<typeof ceremony>} Ceremony */
/** @typedef {ReturnType<typeof ballot>} Ballot */
/** @typedef {{kind: string, address: string}} Wallet */

/** @param {string} expected @param {(value: any) => boolean} accepts @returns {Parser<any>} */
const matching = (expected, accepts) => (value, path) => {
  if (accepts(value)) return value;
  throw new Error(`${path} is ${JSON.stringify(value)?.slice(0, 80) ?? 'missing'}, but must be ${expected}`);
};

/** @param {string} expected @param {(value: string) => boolean} accepts @returns {Parser<string>} */
const string = (expected, accepts) => matching(expected, (value) => typeof value === 'string' && accepts(value));

/** @param {number} min @param {number} max @returns {Parser<number>} */
const integer = (min, max) => matching(`an integer from ${min} to ${max}`, (n) => Number.isInteger(n) && n >= min && n <= max);

/** @param {string[]} names */
const oneOf = (...names) => string(names.join(' or '), (value) => names.includes(value));

/** @template T @param {Parser<T>} parse @returns {Parser<T | null>} */
const nullable = (parse) => (value, path) => (value === null ? null : parse(value, path));

/** @type {Parser<unknown[]>} */
const anyList = matching('a list', Array.isArray);
const anyObject = matching('an object', (value) => typeof value === 'object' && value !== null && !Array.isArray(value));

/** @template T @param {Parser<T>} parse @returns {Parser<T[]>} */
const list = (parse) => (value, path) => anyList(value, path).map((item, i) => parse(item, `${path}[${i}]`));

/**
 * @template {Record<string, Parser<unknown>>} F
 * @param {F} fields @returns {Parser<{[K in keyof F]: ReturnType<F[K]>}>}
 */
const object = (fields) => (value, path) => {
  anyObject(value, path);
  const entries = Object.entries(fields).map(([name, parse]) => [name, parse(value[name], `${path}.${name}`)]);
  return Object.fromEntries(entries);
};

const u8 = integer(0, 255);
const u32 = integer(0, 2 ** 32 - 1);
const safeInteger = integer(0, Number.MAX_SAFE_INTEGER);
const seats = list(u32);
const text = string('Unicode text', (value) => !/\p{Surrogate}/u.test(value));
const nonce = string('a decimal string below 2^64', (value) => /^(0|[1-9]\d{0,19})$/.test(value) && BigInt(value) < 2n ** 64n);
const base64 = string('base64 with padding', (value) => Buffer.from(value, 'base64').toString('base64') === value);
const hex = string('32 bytes in hex', (value) => /^[0-9a-f]{64}$/i.test(value));

/** @type {Parser<Buffer>} */
const bytes = (value, path) => Buffer.from(base64(value, path), 'base64');

/** @type {Parser<Buffer>} */
const hash = (value, path) => fromHex(hex(value, path));

/** @type {Parser<Wallet>} */
export const parseWallet = (value, path) => {
  const kind = oneOf('ethereum', 'cosmos', 'passkey')(Object.keys(anyObject(value, path)).join(), `the kind of ${path}`);
  return { kind, address: text(value[kind], `${path}.${kind}`).toLowerCase() };
};

/** A secret election can't use STV. @type {Parser<string | {up_to: number}>} */
const method = (value, path) => (typeof value === 'string' ? oneOf('approval') : object({ up_to: u32 }))(value, path);

/** Accepts one seat or a list of seats. @type {Parser<number[]>} */
const recused = (value, path) => (Array.isArray(value) ? seats(value, path) : [u32(value, path)]);

const formalities = object({
  secret: matching('true, because this checker supports only secret votes', (value) => value === true),
  closes_at: safeInteger,
  recused: nullable(recused),
  ballot_box: nullable(text),
  tellers: nullable(safeInteger),
  min_support: nullable(object({ numerator: safeInteger, denominator: integer(1, Number.MAX_SAFE_INTEGER) })),
  election: nullable(object({ places: u32, method, outgoing: seats })),
});

const question = object({
  chain: text,
  group: text,
  proposal: safeInteger,
  content_hash: hash,
  key: bytes,
  candidates: seats,
  max_marks: integer(1, 255),
  voters: u32,
  min_ballots: u32,
  closes_at: safeInteger,
});

const ceremony = object({
  ballot_box: text,
  group: text,
  proposal: safeInteger,
  view: object({ tellers: object({ seats, threshold: u8 }), steps: list(list(bytes)) }),
});

const ballot = object({
  seat: u32,
  cast_by: u32,
  revision: u32,
  content: object({ secret: bytes }),
  evidence: object({
    proofs: bytes,
    number: nonce,
    expires: safeInteger,
    signatures: list(object({ wallet: parseWallet, signature: bytes })),
  }),
});

const record = object({
  version: matching('1', (value) => value === 1),
  chain: text,
  group: text,
  group_name: text,
  proposal: safeInteger,
  title: text,
  vote: object({
    formalities,
    stage: oneOf('notice', 'voting', 'counting', 'counted', 'too_few_ballots', 'not_counted'),
    voters: u32,
    turnout: u32,
    candidates: list(object({ seat: u32 })),
    question: nullable(question),
    shares: list(object({ teller: u8, share: bytes })),
    totals: list(safeInteger),
  }),
  ceremony: nullable(ceremony),
  electorate: list(object({ seat: u32, wallets: list(parseWallet), signatures: u32 })),
  delegations: list(object({ seat: u32, to: u32 })),
  ballots: list(ballot),
  result: nullable(object({ elected: seats, tied: seats, leaving: seats, staying: seats, support: list(safeInteger) })),
});

/** @param {unknown} json */
export const parseRecord = (json) => record(json, 'record');
