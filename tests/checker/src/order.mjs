// The order that casts a secret ballot, as text and as EIP-712 typed data.
import { bigEndian, concat, keccak, sha256 } from './bytes.mjs';

/** @typedef {ReturnType<typeof ballotOrder>} Order */

const MAX_DETAILS_BYTES = 600;
const DOMAIN_TYPE = 'EIP712Domain(string name,string version,bytes32 salt)';
const ORDER_TYPE =
  'Order(string chain,string group,string groupName,uint32 seat,string act,string details,string subject,' +
  'bytes32 contentHash,bytes32 actHash,uint64 number,uint64 expires)';

/**
 * @param {import('./schema.mjs').VoteRecord} record @param {import('./schema.mjs').Question} question
 * @param {import('./schema.mjs').Ballot} ballot
 */
export function ballotOrder(record, question, { seat, cast_by, revision, content, evidence }) {
  const ballot = concat(content.secret, evidence.proofs).toString('base64');
  const action = JSON.stringify({ ballot_box: { proposal: record.proposal, request: { secret_vote: { ballot, revision, seat } } } });
  return {
    chain: question.chain,
    group: record.group,
    groupName: record.group_name,
    seat: cast_by,
    act: 'cast a secret ballot',
    details: action.length > MAX_DETAILS_BYTES ? '' : action,
    subject: record.title,
    contentHash: question.content_hash,
    actHash: sha256(action),
    number: evidence.number,
    expires: evidence.expires,
  };
}

/** @param {string} line */
const escapeLine = (line) => line.replace(/\\|[^ -~]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);

/** Returns ASCII, so its length is also its size in bytes. @param {Order} order */
export function orderText(order) {
  const date = new Date(order.expires * 1000).toISOString().replace('T', ' ').replace('.000Z', ' UTC');
  const lines = [
    'Folkmoot order',
    `Do: ${order.act}`,
    order.subject && `On: ${order.subject}`,
    order.contentHash.some(Boolean) ? `Content: ${order.contentHash.toString('hex')}` : '',
    order.details && `Details: ${order.details}`,
    `Act: ${order.actHash.toString('hex')}`,
    `Group: ${order.groupName}`,
    `Address: ${order.group}`,
    `Chain: ${order.chain}`,
    `Seat: ${order.seat}`,
    `Number: ${order.number}`,
    `Good until: ${date} (${order.expires})`,
  ];
  return lines.filter(Boolean).map(escapeLine).join('\n');
}

/** @param {Order} order */
export function typedDataDigest(order) {
  const domain = keccak(keccak(DOMAIN_TYPE), keccak('Folkmoot'), keccak('1'), sha256(order.chain, order.group));
  const message = keccak(
    ...[ORDER_TYPE, order.chain, order.group, order.groupName].map((text) => keccak(text)),
    bigEndian(order.seat, 32),
    ...[order.act, order.details, order.subject].map((text) => keccak(text)),
    order.contentHash,
    order.actHash,
    bigEndian(order.number, 32),
    bigEndian(order.expires, 32),
  );
  return keccak('\x19\x01', domain, message);
}
