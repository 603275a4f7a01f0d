// Applies the manual's list of checks to a record.
import { isDeepStrictEqual } from 'node:util';
import { concat } from './bytes.mjs';
import { checkCeremony } from './ceremony.mjs';
import { decrypt, sumBallots } from './count.mjs';
import { ensure, ensureBetween, ensureEqual, ensureIncreasing, withContext } from './errors.mjs';
import { encodeCiphertexts, encodePoints } from './group.mjs';
import { ceremonyFingerprint, ceremonyId, questionId, sumFingerprint, trackingCode } from './identifiers.mjs';
import { ballotOrder } from './order.mjs';
import { checkProofs } from './proofs.mjs';
import { parseRecord } from './schema.mjs';
import { checkSignatures } from './signatures.mjs';
import { markLimit, winners } from './winners.mjs';

/** @typedef {import('./schema.mjs').VoteRecord} VoteRecord */
/** @typedef {import('./schema.mjs').Question} Question */
/** @typedef {import('./schema.mjs').Ceremony} Ceremony */

/** @param {{seat: number}[]} items */
const seatsOf = (items) => items.map(({ seat }) => seat);

/** @param {VoteRecord} record */
function checkVoters({ vote, electorate, ballots }) {
  ensureIncreasing('electorate', seatsOf(electorate));
  ensureIncreasing('ballots', seatsOf(ballots));
  ensureIncreasing('vote.candidates', seatsOf(vote.candidates));
  ensureEqual('vote.voters', vote.voters, electorate.length);
  ensureEqual('vote.turnout', vote.turnout, ballots.length);
  const members = new Set(seatsOf(electorate));
  for (const seat of ballots.flatMap((ballot) => [ballot.seat, ballot.cast_by])) {
    ensure(members.has(seat), `seat ${seat} voted, but isn't in the electorate`);
    ensure(!vote.formalities.recused?.includes(seat), `seat ${seat} voted, but is recused`);
  }
}

/** @param {VoteRecord} record */
function checkStage({ vote: { question, stage, shares, totals, turnout }, ceremony }) {
  ensure(!question === !ceremony, 'the question and the ceremony must be both present or both absent');
  ensure((stage === 'counted') === (totals.length > 0), `the stage is ${stage}, but the vote has ${totals.length} totals`);
  if (!question) {
    ensure(turnout + shares.length + totals.length === 0, "a vote without a question can't have ballots, shares or totals");
  } else if (shares.length > 0) {
    ensure(stage !== 'notice' && stage !== 'voting', `the stage is ${stage}, but the vote has shares`);
    ensure(turnout >= question.min_ballots, `the turnout is ${turnout}, but shares need at least ${question.min_ballots}`);
  }
}

/** @param {VoteRecord} record @param {Question} question */
function checkQuestion({ group, proposal, vote, ballots }, question) {
  ensureEqual('question.group', question.group, group);
  ensureEqual('question.proposal', question.proposal, proposal);
  ensureEqual('question.voters', question.voters, vote.voters);
  ensureEqual('question.closes_at', question.closes_at, vote.formalities.closes_at);
  ensureEqual('question.candidates', question.candidates, seatsOf(vote.candidates));
  if (vote.formalities.election) ensureBetween('the number of candidates', vote.candidates.length, 1, 40);
  else ensureEqual('the number of candidates', vote.candidates.length, 0);
  ensureEqual('question.max_marks', question.max_marks, markLimit(vote));
  ensure(question.min_ballots >= 5, `question.min_ballots is ${question.min_ballots}, but must be at least 5`);
  const people = new Set(ballots.map((ballot) => ballot.cast_by)).size;
  ensure(vote.stage !== 'too_few_ballots' || people < 5 || vote.turnout < question.min_ballots, `the stage is too_few_ballots, but the turnout is ${vote.turnout}`);
}

/** Returns the tellers' joint key. @param {VoteRecord} record @param {Ceremony} ceremony */
function checkTellers({ group, vote }, ceremony) {
  ensureEqual('ceremony.group', ceremony.group, group);
  ensureEqual('ceremony.ballot_box', ceremony.ballot_box, vote.formalities.ballot_box);
  ensureEqual('ceremony.proposal', ceremony.proposal, vote.formalities.tellers);
  const { tellers, steps } = ceremony.view;
  const count = tellers.seats.length;
  ensureBetween('the number of tellers', count, 3, 9);
  ensureEqual('the number of different tellers', new Set(tellers.seats).size, count);
  ensureBetween('the threshold', tellers.threshold, Math.floor(count / 2) + 1, count - 1);
  ensureEqual("each teller's number of steps", steps.map(({ length }) => length), Array(count).fill(3));
  return checkCeremony(ceremonyId(ceremony), tellers.threshold, steps);
}

/** @param {VoteRecord} record @param {Question} question @param {import('./schema.mjs').Ballot} ballot */
function checkSignedForEitherChain(record, question, ballot) {
  const order = ballotOrder(record, question, ballot);
  try {
    checkSignatures(order, ballot.evidence.signatures);
  } catch (error) {
    if (record.chain === question.chain) throw error;
    checkSignatures({ ...order, chain: record.chain }, ballot.evidence.signatures);
  }
}

/** Repeats the count, and returns its fingerprints. @param {VoteRecord} record @param {Question} question @param {Ceremony} ceremony */
function checkCount(record, question, ceremony) {
  checkQuestion(record, question);
  const joint = checkTellers(record, ceremony);
  ensureEqual('question.key', question.key.toString('base64'), encodePoints([joint.key]).toString('base64'));
  const options = record.vote.formalities.election ? question.candidates.length : 2;
  const statement = { id: questionId(question), key: joint.key, options, maxMarks: question.max_marks };
  const ballots = record.ballots.map((ballot) =>
    withContext(`seat ${ballot.seat}'s ballot`, () => {
      ensureEqual('the length of content.secret', ballot.content.secret.length, 64 * options);
      const marks = checkProofs(statement, ballot, concat(ballot.content.secret, ballot.evidence.proofs));
      checkSignedForEitherChain(record, question, ballot);
      return marks;
    }),
  );
  const sum = sumBallots(ballots, options);
  ensureEqual('vote.totals', record.vote.totals, decrypt(joint, sum, record.vote.shares, ballots.length));
  return { ceremony: ceremonyFingerprint(ceremony), sum: sumFingerprint(statement.id, encodeCiphertexts(sum)) };
}

/** The lists hold the `seat` of each ballot concerned. @param {VoteRecord} record */
function warnings({ chain, vote, electorate, delegations, ballots }) {
  const members = new Map(electorate.map((member) => [member.seat, member]));
  const pairs = new Set(delegations.map(({ seat, to }) => `${seat} ${to}`));
  const unlisted = ballots.filter(({ cast_by, evidence: { signatures } }) => {
    const member = members.get(cast_by);
    if (!member || signatures.length < member.signatures) return true;
    return signatures.some(({ wallet }) => !member.wallets.some((listed) => isDeepStrictEqual(listed, wallet)));
  });
  return {
    unlisted_wallets: seatsOf(unlisted),
    unlisted_proxies: seatsOf(ballots.filter(({ seat, cast_by }) => seat !== cast_by && !pairs.has(`${seat} ${cast_by}`))),
    chain_changed: vote.question !== null && vote.question.chain !== chain,
  };
}

/**
 * Returns a secret vote's outcome, or throws the first reason why its record is invalid. Show the warnings with the
 * outcome, because a forged ballot can look like a change of wallet.
 * @param {unknown} json
 */
export function checkRecord(json) {
  const record = parseRecord(json);
  const { vote, ceremony } = record;
  checkVoters(record);
  checkStage(record);
  const fingerprints = vote.question && ceremony && checkCount(record, vote.question, ceremony);
  const earlier = [winners(vote, 'second'), winners(vote, 'first')];
  const isEarlier = !isDeepStrictEqual(record.result, winners(vote)) && earlier.some((result) => isDeepStrictEqual(record.result, result));
  if (!isEarlier) ensureEqual('result', record.result, winners(vote));
  return {
    stage: vote.stage,
    turnout: vote.turnout,
    totals: vote.totals,
    winners: record.result,
    warnings: { ...warnings(record), ...(isEarlier && { earlier_rules: true }) },
    fingerprints,
    tracking_codes: Object.fromEntries(record.ballots.map(({ seat, content }) => [seat, trackingCode(content.secret)])),
  };
}
