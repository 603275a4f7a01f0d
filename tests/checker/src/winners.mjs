// The result of an election by `approval` or `up_to`.

/** @typedef {import('./schema.mjs').Vote} Vote */

/** @param {Vote} vote */
function minimumSupport({ turnout, formalities: { min_support } }) {
  if (!min_support) return 1;
  const denominator = BigInt(min_support.denominator);
  return Math.max(1, Number((BigInt(turnout) * BigInt(min_support.numerator) + denominator - 1n) / denominator));
}

/** @param {Vote} vote @param {number} places */
function fillPlaces(vote, places) {
  const minimum = minimumSupport(vote);
  const levels = [...new Set(vote.totals)].filter((total) => total >= minimum).sort((a, b) => b - a);
  /** @type {number[]} */
  const elected = [];
  for (const level of levels) {
    if (elected.length === places) break;
    const group = vote.candidates.filter((_, i) => vote.totals[i] === level).map(({ seat }) => seat);
    if (elected.length + group.length > places) return { elected, tied: group };
    elected.push(...group);
  }
  return { elected, tied: [] };
}

/** Returns null unless the vote is a counted election. The caller must check the totals. @param {Vote} vote */
export function winners(vote) {
  const { election } = vote.formalities;
  if (!election || vote.stage !== 'counted') return null;
  const { elected, tied } = fillPlaces(vote, election.places);
  const holders = election.outgoing.filter((seat) => !elected.includes(seat));
  const ranked = [...holders.filter((seat) => tied.includes(seat)), ...holders.filter((seat) => !tied.includes(seat))];
  const unfilled = election.places - elected.length;
  return { elected, tied, leaving: ranked.slice(unfilled), staying: ranked.slice(0, unfilled), support: vote.totals };
}
