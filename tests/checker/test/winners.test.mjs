// The manual's rules for winners, in cases that the records lack.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { winners } from '../src/winners.mjs';

/** Nine voters fill two places. The candidates' seats start at 1. @param {number[]} totals @param {any} settings */
function elect(totals, { outgoing = [], min_support = null, rules = 'current' } = {}) {
  const candidates = totals.map((_, i) => ({ seat: i + 1 }));
  return winners({ stage: 'counted', turnout: 9, totals, candidates, formalities: { min_support, election: { places: 2, outgoing } } }, rules);
}

test('winners are in order of support, and a tie below them is ignored', () => {
  const { elected, tied } = elect([5, 6, 2, 2]);
  assert.deepEqual([elected, tied], [[2, 1], []]);
});

test('the minimum support is rounded up, and is at least one', () => {
  assert.deepEqual(elect([2, 5, 0], { min_support: { numerator: 1, denominator: 4 } }).elected, [2]);
  assert.deepEqual(elect([0, 5, 0], { min_support: { numerator: 0, denominator: 1 } }).elected, [2]);
});

test('a tied holder is the first to stay in an unfilled place', () => {
  const support = [6, 3, 3, 1];
  assert.deepEqual(elect(support, { outgoing: [4, 1, 3] }), { elected: [1], tied: [2, 3], staying: [3], leaving: [4], support });
});

test('a blank majority rejects all candidates, except under the first rules', () => {
  assert.deepEqual(elect([2, 1, 0]).elected, []);
  assert.deepEqual(elect([2, 1, 0], { rules: 'first' }).elected, [1, 2]);
});

test('an unopposed candidate needs a majority', () => {
  assert.deepEqual(elect([4, 5]).elected, [2]);
});

test('the leaders go to a run-off if the totals could hide a blank majority', () => {
  const { elected, tied } = elect([3, 4, 2]);
  assert.deepEqual([elected, tied], [[], [1, 2]]);
});

test('a leader without a majority goes to a run-off, except under earlier rules', () => {
  const { elected, tied } = elect([6, 3, 1]);
  assert.deepEqual([elected, tied], [[1], [2]]);
  assert.deepEqual(elect([6, 3, 1], { rules: 'second' }).elected, [1, 2]);
});

test('a candidate without a vote changes nothing', () => {
  const { elected, tied } = elect([6, 3, 0]);
  assert.deepEqual([elected, tied], [[1], []]);
});
