// Splits a range into the rings of a range proof.

/** @typedef {{size: number, step: number}} Ring */

/** @type {Map<number, Ring[]>} */
const cache = new Map();

/** @param {Ring[]} list */
const cost = (list) => list.reduce((sum, { size }) => sum + size + 2, 0);

/** Returns the cheapest rings for the numbers below `bound`. @param {number} bound @returns {Ring[]} */
export function rings(bound) {
  const cached = cache.get(bound);
  if (cached) return cached;
  let best = [{ size: bound, step: 1 }];
  for (let last = 2; last < bound; last++) {
    for (let factor = 2; factor <= last; factor++) {
      if ((bound - last) % factor !== 0) continue;
      const candidate = rings((bound - last) / factor + 1).map(({ size, step }) => ({ size, step: step * factor }));
      candidate.push({ size: last, step: 1 });
      if ((cost(candidate) - cost(best) || candidate.length - best.length) < 0) best = candidate;
    }
  }
  cache.set(bound, best);
  return best;
}

/** @param {Ring[]} list */
export const ringsText = (list) => list.map(({ size, step }) => (step === 1 ? `0..${size}` : `${step} * 0..${size}`)).join(' + ');
