// The test vectors that the manual names. They cover cases that the records lack, such as a range with two rings.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { p256 } from '@noble/curves/nist.js';
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { fromHex, sha256 } from '../src/bytes.mjs';
import { checkCeremony } from '../src/ceremony.mjs';
import { decrypt, sumBallots } from '../src/count.mjs';
import { Reader, encodeCiphertexts } from '../src/group.mjs';
import { orderText } from '../src/order.mjs';
import { checkProofs } from '../src/proofs.mjs';
import { rings, ringsText } from '../src/rings.mjs';
import { parseWallet } from '../src/schema.mjs';
import { checkSignatures } from '../src/signatures.mjs';
import { Transcript } from '../src/transcript.mjs';
import { readJson } from './helpers.mjs';

const { ceremony, votes, ranges_sha256 } = readJson('../../../contracts/encryption/tests/vectors.json');
const { orders } = readJson('../../../schema/vectors/orders.json');

/** @param {any} vector */
const toOrder = ({ fields }) => ({
  ...fields,
  groupName: fields.group_name,
  contentHash: fromHex(fields.content_hash),
  actHash: fromHex(fields.act_hash),
  expires: Number(fields.expires),
});

/** @param {any} signed */
const toSignature = ({ wallet, carried }) => ({ wallet: parseWallet(wallet, 'wallet'), signature: Buffer.from(carried, 'base64') });

test("a transcript gives the manual's challenge", () => {
  const challenge = Transcript.named('test protocol').append('some label', 'some data').extract('challenge', 32);
  assert.equal(Buffer.from(challenge).toString('hex'), 'd5a21972d0d5fe320c0d263fac7fffb8145aa640af6e9bca177c03c7efcf0615');
});

test('the rings of every range match', () => {
  const lines = Array.from({ length: 254 }, (_, i) => `${ringsText(rings(i + 2))}\n`);
  assert.equal(sha256(...lines).toString('hex'), ranges_sha256);
});

test('the joint key, sums and totals of five tellers match', () => {
  const steps = ceremony.commitments.map((first, i) => [first, ceremony.dealings[i], ceremony.confirmations[i]].map(fromHex));
  const joint = checkCeremony(fromHex(ceremony.id), ceremony.threshold, steps);
  assert.equal(joint.encoded.toString('hex'), ceremony.joint_key);
  for (const vote of votes) {
    const question = { id: fromHex(vote.id), key: joint.key, options: vote.marks, maxMarks: vote.max_marks };
    const ballots = vote.ballots.map((cast) => checkProofs(question, cast, fromHex(cast.ballot)));
    const sum = sumBallots(ballots, vote.marks);
    assert.equal(encodeCiphertexts(sum).toString('hex'), vote.sum);
    const shares = vote.shares.map(({ teller, share }) => ({ teller, share: fromHex(share) }));
    assert.deepEqual(decrypt(joint, sum, shares, ballots.length), vote.totals);
  }
});

test('refuses non-canonical encodings and zero keys', () => {
  for (const type of ['scalar', 'point', 'x25519Key']) assert.throws(() => new Reader(Buffer.alloc(32, 255))[type]());
  for (const type of ['key', 'x25519Key']) assert.throws(() => new Reader(Buffer.alloc(32))[type](), /identity|zero/);
});

test('orders have the same text, and valid signatures in every format', () => {
  for (const vector of orders) {
    assert.equal(orderText(toOrder(vector)), vector.text);
    checkSignatures(toOrder(vector), vector.signed.map(toSignature));
  }
});

test('refuses a high s in every format', () => {
  for (const { wallet, signature } of orders[0].signed.map(toSignature)) {
    const { Fn } = (wallet.kind === 'passkey' ? p256 : secp256k1).Point;
    const offset = { ethereum: signature.length - 33, cosmos: 65, passkey: 32 }[wallet.kind];
    const s = signature.subarray(offset, offset + 32);
    s.set(Fn.toBytes(Fn.neg(Fn.fromBytes(s))));
    if (wallet.kind === 'ethereum') signature[offset + 32] = 1 - (signature[offset + 32] % 27);
    assert.throws(() => checkSignatures(toOrder(orders[0]), [{ wallet, signature }]), /signature is invalid/);
  }
});
