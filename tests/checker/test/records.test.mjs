// The booth's tests make these records with the real contracts, and fail if they are out of date.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { checkRecord } from '../src/record.mjs';
import { flip, readJson } from './helpers.mjs';

const vote = () => readJson('../../../relayer/app/booth/tests/records/secret-vote.json');
const election = () => readJson('../../../relayer/app/booth/tests/records/secret-election.json');

/** @param {string} name @param {RegExp} reason @param {(record: any) => unknown} tamper */
function refuses(name, reason, tamper, record = vote()) {
  test(`refuses ${name}`, () => {
    tamper(record);
    assert.throws(() => checkRecord(record), reason);
  });
}

/** @param {any} owner @param {string | number} field @param {number} index */
const corrupt = (owner, field, index) => (owner[field] = flip(owner[field], index));

test("agrees with the secret vote and the manual's codes", () => {
  const outcome = checkRecord(vote());
  assert.deepEqual([outcome.totals, outcome.turnout, outcome.winners], [[4, 2], 7, null]);
  assert.deepEqual(outcome.warnings, { unlisted_wallets: [], unlisted_proxies: [], chain_changed: false });
  assert.equal(outcome.fingerprints?.ceremony, 'NQ4Z-771P-S9CJ-8F6P-YQ21-6T4Q-H4YD');
  assert.equal(outcome.tracking_codes[1], 'AWP3-B20V-7SQE-3BJC');
});

test('agrees with the secret election', () => {
  const { totals, winners } = checkRecord(election());
  assert.deepEqual(totals, [2, 5, 2, 1]);
  assert.deepEqual(winners, { elected: [4], tied: [2, 5], leaving: [], staying: [], support: totals });
});

test('accepts an unfinished count', () => {
  const record = vote();
  Object.assign(record.vote, { stage: 'counting', shares: record.vote.shares.slice(1), totals: [] });
  assert.deepEqual(checkRecord(record).totals, []);
});

test('accepts a vote in its notice period', () => {
  const record = { ...election(), ceremony: null, ballots: [], result: null };
  Object.assign(record.vote, { stage: 'notice', question: null, turnout: 0, shares: [], totals: [] });
  assert.equal(checkRecord(record).winners, null);
});

test('warns of changes to wallets, delegations and the chain ID', () => {
  const record = { ...vote(), chain: 'moved-1', delegations: [] };
  record.electorate[1].wallets.shift();
  record.electorate[2].signatures = 2;
  assert.deepEqual(checkRecord(record).warnings, { unlisted_wallets: [2, 3], unlisted_proxies: [8], chain_changed: true });
});

test('the command prints JSON, or fails with the reason', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'folkmoot-checker-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'record.json');
  /** @param {unknown} record */
  const run = (record) => {
    writeFileSync(file, JSON.stringify(record));
    return spawnSync(process.execPath, [join(import.meta.dirname, '../check.mjs'), file], { encoding: 'utf8' });
  };
  const valid = run(vote());
  assert.deepEqual([valid.status, JSON.parse(valid.stdout).totals], [0, [4, 2]]);
  const invalid = run({ ...vote(), version: 2 });
  assert.deepEqual([invalid.status, invalid.stdout, invalid.stderr], [1, '', `${file}: record.version is 2, but must be 1\n`]);
});

refuses('an open vote', /only secret votes/, (r) => (r.vote.formalities.secret = false));
refuses('missing evidence', /ballots\[0\].evidence is null/, (r) => (r.ballots[0].evidence = null));
refuses('malformed base64', /must be base64/, (r) => (r.vote.question.key += '!'));

refuses('a wrong commitment', /teller 1's dealing: the commitment/, (r) => corrupt(r.ceremony.view.steps[1], 0, 40));
refuses('a wrong dealing', /teller 1's dealing: the proof/, (r) => corrupt(r.ceremony.view.steps[1], 1, 128));
refuses('a wrong confirmation', /teller 2's confirmation: the proof/, (r) => corrupt(r.ceremony.view.steps[2], 2, 32));
refuses('an unfinished ceremony', /number of steps/, (r) => r.ceremony.view.steps[0].pop());
refuses('a minority threshold', /threshold is 1/, (r) => (r.ceremony.view.tellers.threshold = 1));
refuses('another key', /question.key/, (r) => corrupt(r.vote.question, 'key', 1));

refuses('a copied ballot', /seat 2's ballot: mark 0: the range proof/, (r) => (r.ballots[1] = { ...r.ballots[0], seat: 2 }));
refuses('a repeated ballot', /but 1 follows 1/, (r) => (r.ballots[1] = r.ballots[0]));
refuses('a replayed ballot', /seat 1's ballot: mark 0/, (r) => r.ballots[0].revision++);
refuses('a changed question', /seat 1's ballot: mark 0/, (r) => r.vote.question.min_ballots++);
refuses('a wrong bit proof', /mark 1: the range proof/, (r) => corrupt(r.ballots[0].evidence, 'proofs', 128));
refuses('a wrong count proof', /number of marks: the range proof/, (r) => corrupt(r.ballots[0].evidence, 'proofs', 288));
refuses('a wrong sum proof', /sum of squares/, (r) => corrupt(r.ballots[0].evidence, 'proofs', -32));
refuses("an outsider's ballot", /seat 9 voted/, (r) => (r.ballots[0].cast_by = 9));
refuses("a recused member's ballot", /is recused/, (r) => (r.vote.formalities.recused = 3));

['EIP-712', 'EIP-191', 'ADR-036', 'passkey'].forEach((format, i) => {
  refuses(`a wrong ${format} signature`, new RegExp(`seat ${i + 1}'s ballot: .*signature is invalid`), (r) => {
    r.ballots[i].evidence.signatures = election().ballots[i].evidence.signatures;
  });
});
refuses('an unsigned ballot', /number of signatures is 0/, (r) => (r.ballots[0].evidence.signatures = []));
refuses('a repeated signer', /different signers/, (r) => r.ballots[0].evidence.signatures.push(r.ballots[0].evidence.signatures[0]));
refuses("another account's key", /public key's address/, (r) => (r.ballots[2].evidence.signatures[0].wallet = r.electorate[2].wallets[1]));
refuses('a changed title', /signature is invalid/, (r) => (r.title = 'Sell the oven'));

refuses('an omitted ballot', /teller 0's share: the proof/, (r) => {
  r.ballots.pop();
  r.vote.turnout--;
});
refuses('a wrong share', /teller 2's share: the proof for mark 1/, (r) => corrupt(r.vote.shares[1], 'share', -32));
refuses('an unknown teller', /teller 3's share/, (r) => r.vote.shares.push({ ...r.vote.shares[0], teller: 3 }));
refuses('a repeated share', /vote.shares must be/, (r) => (r.vote.shares[1] = r.vote.shares[0]));
refuses('trailing bytes', /is 195, but must be 192/, (r) => (r.vote.shares[0].share += 'AAAA'));
refuses('shares during voting', /but the vote has shares/, (r) => Object.assign(r.vote, { stage: 'voting', totals: [] }));
refuses('shares of too few ballots', /shares need at least 8/, (r) => (r.vote.question.min_ballots = 8));
refuses('totals from too few shares', /vote.totals is \[4,2\], but must be \[\]/, (r) => r.vote.shares.pop());
refuses('a false claim of too few ballots', /the stage is too_few_ballots/, (r) => Object.assign(r.vote, { stage: 'too_few_ballots', shares: [], totals: [] }));
refuses('a wrong total', /vote.totals is \[2,4\], but must be \[4,2\]/, (r) => r.vote.totals.reverse());
refuses('a wrong winner', /result is \{"elected":\[7\].*must be \{"elected":\[4\]/, (r) => (r.result.elected = [7]), election());
