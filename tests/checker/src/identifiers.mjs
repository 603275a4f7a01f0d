// The IDs that proofs cover, and the short codes that people compare.
import { bigEndian, concat, sha256 } from './bytes.mjs';

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

/** @param {import('./bytes.mjs').Part[]} parts */
const hashParts = (...parts) => sha256(...parts.flatMap((part) => [bigEndian(Buffer.byteLength(part), 8), part]));

/** @param {number[]} seats */
const encodeSeats = (seats) => concat(...seats.map((seat) => bigEndian(seat, 4)));

/** @param {import('./schema.mjs').Question} question */
export const questionId = (question) =>
  hashParts(
    'folkmoot question 1',
    question.chain,
    question.group,
    bigEndian(question.proposal, 8),
    question.content_hash,
    question.key,
    encodeSeats(question.candidates),
    bigEndian(question.max_marks, 1),
    bigEndian(question.voters, 4),
    bigEndian(question.min_ballots, 4),
    bigEndian(question.closes_at, 8),
  );

/** @param {import('./schema.mjs').Ceremony} ceremony */
export const ceremonyId = ({ ballot_box, group, proposal, view: { tellers } }) =>
  hashParts('folkmoot ceremony 1', ballot_box, group, bigEndian(proposal, 8), encodeSeats(tellers.seats), bigEndian(tellers.threshold, 1));

/** @param {number} length @param {import('./bytes.mjs').Part[]} parts */
function shortCode(length, ...parts) {
  const characters = Array.from(sha256(...parts).subarray(0, length), (byte) => ALPHABET[byte % 32]);
  return characters.join('').replace(/.{4}(?=.)/g, '$&-');
}

/** @param {Buffer} marks */
export const trackingCode = (marks) => shortCode(16, 'folkmoot tracking code 1', marks);

/** @param {import('./schema.mjs').Ceremony} ceremony */
export const ceremonyFingerprint = (ceremony) =>
  shortCode(28, 'folkmoot ceremony fingerprint 1', ceremonyId(ceremony), ...ceremony.view.steps.map(([commitment]) => commitment));

/** @param {Buffer} id The question's ID. @param {Buffer} sum */
export const sumFingerprint = (id, sum) => shortCode(28, 'folkmoot sum fingerprint 1', id, sum);
