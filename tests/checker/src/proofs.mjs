// A ballot's zero-knowledge proofs. Single-letter names follow the manual's formulas.
import { ensure, withContext } from './errors.mjs';
import { G, Reader, difference, encodeCiphertexts, encodePoints, multiply, sumCiphertexts } from './group.mjs';
import { rings, ringsText } from './rings.mjs';
import { Transcript } from './transcript.mjs';

/** @typedef {import('./group.mjs').Point} Point */
/** @typedef {import('./group.mjs').Ciphertext} Ciphertext */

/** @param {Transcript} T @param {Point} K @param {number} max @param {Ciphertext} E @param {Reader} proof */
function checkRange(T, K, max, E, proof) {
  const list = rings(max + 1);
  const terms = list.slice(1).map(() => proof.ciphertext());
  const others = sumCiphertexts(terms);
  terms.push({ A: E.A.subtract(others.A), B: E.B.subtract(others.B) });
  const c = proof.scalar();
  T.append('dom-sep', 'encryption_range_proof').append('range', ringsText(list));
  const base = T.append('dom-sep', 'multi_ring_enc').point('K', K).copy();
  list.forEach(({ size, step }, i) => {
    const { A, B } = terms[i];
    const ring = base.copy().append('dom-sep', 'ring_enc').append('enc', encodePoints([A, B])).number('i', i);
    let e = c;
    for (let j = 0; j < size; j++) {
      const s = proof.scalar();
      const U = difference(s, G, e, A);
      const V = difference(s, K, e, B.subtract(multiply(BigInt(j * step), G)));
      if (j < size - 1) e = ring.fork('j', j).point('R_G', U).point('R_K', V).challenge();
      else T.point('R_G', U).point('R_K', V);
    }
  });
  ensure(T.challenge() === c, 'the range proof is invalid');
}

/** @param {Transcript} T @param {Point} K @param {Ciphertext[]} marks @param {Ciphertext} count @param {Reader} proof */
function checkSquares(T, K, marks, count, proof) {
  const c = proof.scalar();
  const responses = marks.map((mark) => ({ ...mark, r: proof.scalar(), x: proof.scalar() }));
  const z = proof.scalar();
  T.append('dom-sep', 'sum_of_squares').point('K', K);
  let U = difference(z, G, c, count.A);
  let V = difference(z, K, c, count.B);
  for (const { A, B, r, x } of responses) {
    T.point('R_x', A).point('X', B).point('[e_r]G', difference(r, G, c, A));
    T.point('[e_x]G + [e_r]K', multiply(x, G).add(difference(r, K, c, B)));
    U = U.add(multiply(x, A));
    V = V.add(multiply(x, B));
  }
  T.point('R_z', count.A).point('Z', count.B).point('[e_x]R_x + [e_z]G', U).point('[e_x]X + [e_z]K', V);
  ensure(T.challenge() === c, 'the sum of squares proof is invalid');
}

/**
 * Checks a whole ballot, and returns its encrypted marks.
 * @param {{id: Buffer, key: Point, options: number, maxMarks: number}} question
 * @param {{seat: number, revision: number}} voter @param {Buffer} bytes
 */
export function checkProofs({ id, key, options, maxMarks }, { seat, revision }, bytes) {
  const reader = new Reader(bytes);
  const marks = Array.from({ length: options }, () => reader.ciphertext());
  const T = Transcript.named('folkmoot ballot v1').append('question', id).point('key', key);
  T.number('marks', options).number('max_marks', maxMarks).number('seat', seat).number('revision', revision);
  T.append('ciphertexts', encodeCiphertexts(marks));
  marks.forEach((mark, i) => withContext(`mark ${i}`, () => checkRange(T.fork('bit', i), key, 1, mark, reader)));
  if (maxMarks < options) {
    const count = reader.ciphertext();
    withContext('the number of marks', () => checkRange(T.fork('count', 0), key, maxMarks, count, reader));
    checkSquares(T.fork('sum', 0), key, marks, count, reader);
  }
  reader.finish();
  return marks;
}
