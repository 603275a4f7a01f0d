// The result of an election by `approval` or `up_to`.

/** @typedef {import('./schema.mjs').Vote} Vote */

/** @param {Vote} vote */
function minimumSupport({ turnout, formalities: { min_support } }) {
  if (!min_support) return 1;
  const denominator = BigInt(min_support.denominator);
  return Math.max(1, Number((BigInt(turnout) * BigInt(min_support.numerator) + denominator - 1n) / denominator));
}

/** @param {Vote} vote @param {number} places @param {number} minimum */
function fillPlaces(vote, places, minimum) {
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

/** @param {Vote} vote */
export function markLimit({ candidates, formalities: { election } }) {
  if (!election) return 1;
  return typeof election.method === 'object' ? Math.min(candidates.length, election.method.up_to) : candidates.length;
}

/** @param {Vote} vote @param {number} places @param {boolean} isCurrent @returns {{elected: number[], tied: number[]}} */
function fillUnlessRejected(vote, places, isCurrent) {
  const marks = vote.totals.reduce((sum, total) => sum + total, 0);
  if (2 * marks <= vote.turnout) return { elected: [], tied: [] };
  const usefulMarks = Math.min(places, markLimit(vote));
  const contenders = vote.totals.filter((total) => total > 0 || !isCurrent);
  const majority = Math.floor(vote.turnout / 2) + 1;
  if (contenders.length <= usefulMarks) return fillPlaces(vote, places, Math.max(minimumSupport(vote), majority));

  const leaders = fillPlaces(vote, places, minimumSupport(vote));
  const fewestMarked = Math.max(Math.ceil(marks / markLimit(vote)), ...vote.totals);
  const needed = isCurrent ? Math.floor((vote.turnout * usefulMarks) / (places + usefulMarks)) + 1 : 1;
  const supported = vote.candidates.filter((_, i) => vote.totals[i] >= needed).map(({ seat }) => seat);
  const elected = leaders.elected.filter((seat) => 2 * fewestMarked >= vote.turnout && supported.includes(seat));
  const tied = [...leaders.elected, ...leaders.tied].filter((seat) => !elected.includes(seat));
  return { elected, tied: tied.sort((a, b) => a - b) };
}

/**
 * Returns null unless the vote is a counted election. The caller must check the totals.
 * @param {Vote} vote @param {'first' | 'second' | 'current'} rules
 */
export function winners(vote, rules = 'current') {
  const { election } = vote.formalities;
  if (!election || vote.stage !== 'counted') return null;
  const { elected, tied } = rules === 'first' ? fillPlaces(vote, election.places, minimumSupport(vote)) : fillUnlessRejected(vote, election.places, rules === 'current');
  const holders = election.outgoing.filter((seat) => !elected.includes(seat));
  const ranked = [...holders.filter((seat) => tied.includes(seat)), ...holders.filter((seat) => !tied.includes(seat))];
  const unfilled = election.places - elected.length;
  return { elected, tied, leaving: ranked.slice(unfilled), staying: ranked.slice(0, unfilled), support: vote.totals };
}
