// Adds up the ballots, and decrypts the sum with the tellers' shares.
import { ensure, ensureBetween, ensureIncreasing, withContext } from './errors.mjs';
import { G, Reader, ZERO, difference, multiply, scalars, sumCiphertexts, sumPoints } from './group.mjs';
import { Transcript } from './transcript.mjs';

/** @typedef {import('./group.mjs').Ciphertext} Ciphertext */
/** @typedef {import('./ceremony.mjs').JointKey} JointKey */
/** @typedef {{teller: number, share: Buffer}} Share */

/** @param {Ciphertext[][]} ballots @param {number} options */
export const sumBallots = (ballots, options) =>
  Array.from({ length: options }, (_, j) => sumCiphertexts(ballots.map((marks) => marks[j])));

/** Returns the partial decryption of each mark. @param {JointKey} joint @param {Ciphertext[]} sum @param {Share} share */
function checkShare(joint, sum, { teller, share }) {
  ensureBetween("the teller's position", teller, 0, joint.tellerKeys.length - 1);
  const Y = joint.tellerKeys[teller];
  const reader = new Reader(share);
  const base = Transcript.named('folkmoot share v1').append('joint_key', joint.encoded).number('teller', teller);
  const points = sum.map(({ A }, j) => {
    const [D, c, s] = [reader.point(), reader.scalar(), reader.scalar()];
    const T = base.fork('mark', j).append('dom-sep', 'decryption_with_custom_key').append('dom-sep', 'log_eq');
    T.point('K', A).point('[r]G', Y).point('[r]K', D);
    T.point('[x]G', difference(s, G, c, Y)).point('[x]K', difference(s, A, c, D));
    ensure(T.challenge() === c, `the proof for mark ${j} is invalid for the sum of these ballots`);
    return D;
  });
  reader.finish();
  return points;
}

/** @param {number} i @param {number[]} tellers */
const lagrangeCoefficient = (i, tellers) =>
  tellers
    .filter((k) => k !== i)
    .reduce((product, k) => scalars.mul(product, scalars.div(BigInt(k + 1), scalars.create(BigInt(k - i)))), 1n);

/** @param {import('./group.mjs').Point} target @param {number} max */
function discreteLog(target, max) {
  for (let total = 0, point = ZERO; total <= max; total++, point = point.add(G)) {
    if (point.equals(target)) return total;
  }
  throw new Error(`the sum doesn't decrypt to a total from 0 to ${max}`);
}

/**
 * Checks every share and returns the totals, which are empty if there are fewer shares than the threshold.
 * @param {JointKey} joint @param {Ciphertext[]} sum @param {Share[]} shares @param {number} turnout
 */
export function decrypt(joint, sum, shares, turnout) {
  const tellers = shares.map(({ teller }) => teller);
  ensureIncreasing('vote.shares', tellers);
  const points = shares.map((share) => withContext(`teller ${share.teller}'s share`, () => checkShare(joint, sum, share)));
  if (shares.length < joint.threshold) return [];
  const chosen = tellers.slice(0, joint.threshold);
  const weights = chosen.map((teller) => lagrangeCoefficient(teller, chosen));
  return sum.map(({ B }, j) => {
    const mask = sumPoints(weights.map((weight, i) => multiply(weight, points[i][j])));
    return discreteLog(B.subtract(mask), turnout);
  });
}
