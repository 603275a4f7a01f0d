// The tellers' key ceremony.
import { concat } from './bytes.mjs';
import { ensure, withContext } from './errors.mjs';
import { G, Reader, ZERO, difference, encodePoints, multiply, sumPoints } from './group.mjs';
import { Transcript } from './transcript.mjs';

/** @typedef {import('./group.mjs').Point} Point */
/** @typedef {{key: Point, tellerKeys: Point[], threshold: number, encoded: Buffer}} JointKey */

/** @param {Transcript} T @param {Point[]} keys @param {Reader} proof */
function checkPossession(T, keys, proof) {
  const c = proof.scalar();
  T.append('dom-sep', 'multi_pop');
  for (const key of keys) T.point('K', key);
  for (const key of keys) T.point('R', difference(proof.scalar(), G, c, key));
  ensure(T.challenge() === c, 'the proof of possession is invalid');
}

/** Returns the teller's public polynomial. @param {Buffer} header @param {number} teller @param {Buffer[]} steps */
function checkDealing(header, teller, [commitment, dealing]) {
  const [n, t] = header.subarray(32);
  const reader = new Reader(dealing);
  const transport = reader.x25519Key();
  const polynomial = Array.from({ length: t }, () => reader.key());
  const T = Transcript.named('folkmoot commitment v1').append('ceremony', header).number('teller', teller);
  T.append('transport', transport).append('polynomial', encodePoints(polynomial));
  ensure(commitment.equals(concat(transport, T.extract('digest', 32))), "the commitment doesn't match");
  checkPossession(Transcript.named('elgamal_share_poly').number('n', n).number('t', t), polynomial, reader);
  for (let part = 0; part < n; part++) {
    reader.x25519Key();
    reader.take(48);
  }
  reader.finish();
  return polynomial;
}

/** @param {JointKey} joint @param {number} teller @param {Buffer} confirmation */
function checkConfirmation(joint, teller, confirmation) {
  const reader = new Reader(confirmation);
  const T = Transcript.named('folkmoot confirmation v1').append('joint_key', joint.encoded).number('teller', teller);
  checkPossession(T, [joint.tellerKeys[teller]], reader);
  reader.finish();
}

/**
 * @param {Buffer} id @param {number} threshold
 * @param {Buffer[][]} steps Each teller's commitment, dealing and confirmation.
 * @returns {JointKey}
 */
export function checkCeremony(id, threshold, steps) {
  const header = concat(id, Uint8Array.of(steps.length, threshold));
  const polynomials = steps.map((own, i) => withContext(`teller ${i}'s dealing`, () => checkDealing(header, i, own)));
  const S = Array.from({ length: threshold }, (_, k) => sumPoints(polynomials.map((C) => C[k])));
  const tellerKeys = steps.map((_, i) => sumPoints(S.map((point, k) => multiply(BigInt(i + 1) ** BigInt(k), point))));
  const keys = [S[0], ...tellerKeys];
  ensure(!keys.some((key) => key.equals(ZERO)), 'the joint key contains the identity');
  const joint = { key: S[0], tellerKeys, threshold, encoded: concat(header, encodePoints(keys)) };
  steps.forEach((own, i) => withContext(`teller ${i}'s confirmation`, () => checkConfirmation(joint, i, own[2])));
  return joint;
}
