// Creates and uses recovery codes. A code is 5 bytes of a P-256 public key, by which the server finds its seat, followed by
// the 32 bytes of the private key. It is written in Crockford's base 32, and never leaves the browser.

import { CURVE, signWith } from './private-key.js';
import { hex } from './webauthn.js';

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const PREFIX_BYTES = 5;
const CODE_BYTES = PREFIX_BYTES + 32;
const CODE_LENGTH = 60;

/** @param {string | undefined} text */
const fromBase64Url = (text = '') => [...atob(text.replaceAll('-', '+').replaceAll('_', '/'))].map((byte) => byte.charCodeAt(0));

/** @param {number[]} bytes */
const toBase64Url = (bytes) => btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** @param {number[]} bytes */
function encode(bytes) {
  const digits = BigInt(`0x${hex(bytes)}`).toString(32).padStart(CODE_LENGTH, '0');
  return [...digits].map((digit) => ALPHABET[parseInt(digit, 32)]).join('').replace(/.{5}(?=.)/g, '$& ');
}

/**
 * @param {string} typed
 * @returns {number[] | undefined}
 */
function decode(typed) {
  const characters = typed.toUpperCase().replaceAll('O', '0').replace(/[IL]/g, '1').replace(/[^0-9A-Z]/g, '');
  const digits = [...characters].map((character) => ALPHABET.indexOf(character));
  if (digits.length !== CODE_LENGTH || digits.includes(-1)) return undefined;
  const number = digits.reduce((sum, digit) => sum * 32n + BigInt(digit), 0n);
  return Array.from({ length: CODE_BYTES }, (_, place) => Number((number >> BigInt(8 * (CODE_BYTES - 1 - place))) & 0xffn));
}

/**
 * @param {HTMLFormElement} form
 * @param {string} name
 */
const field = (form, name) => /** @type {HTMLInputElement} */ (form.elements.namedItem(name));

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {HTMLFormElement} form */
async function create(form) {
  const { privateKey } = await crypto.subtle.generateKey(CURVE, true, ['sign']);
  const jwk = await crypto.subtle.exportKey('jwk', privateKey);
  const [x, y, secret] = [jwk.x, jwk.y, jwk.d].map(fromBase64Url);
  field(form, 'code').value = hex([2 + (y[31] & 1), ...x]);
  element('new-code').textContent = encode([...x.slice(0, PREFIX_BYTES), ...secret]);
  element('create-code').hidden = true;
  element('code-sheet').hidden = false;
}

/**
 * Signs and submits the form, or returns the reason why it can't.
 * @param {HTMLFormElement} form
 * @returns {Promise<string | undefined>}
 */
async function use(form) {
  const bytes = decode(field(form, 'recovery-code').value);
  if (!bytes) return form.dataset.malformed;
  const [prefix, picker] = [hex(bytes.slice(0, PREFIX_BYTES)), field(form, 'recovery-seat')];
  const body = new URLSearchParams({ csrf: field(form, 'csrf').value, form: 'find-code', prefix, seat: picker.value });
  const { order, seats, problem } = await (await fetch(form.action, { method: 'POST', body })).json();
  if (seats) {
    picker.replaceChildren(new Option());
    for (const { id, label } of seats) picker.append(new Option(label, id));
    element('seat-choice').hidden = false;
  }
  const signature = order && (await signWith(order.key, toBase64Url(bytes.slice(PREFIX_BYTES)), new Uint8Array(order.message)));
  if (!signature) return problem;
  field(form, 'token').value = order.token;
  field(form, 'signature').value = signature;
  form.submit();
  return undefined;
}

const saving = document.forms.namedItem('form-save-code');
if (saving) {
  element('create-code').hidden = false;
  element('create-code').addEventListener('click', () => create(saving));
  element('print-code').addEventListener('click', () => print());
}

const using = document.forms.namedItem('form-use-code');
using?.addEventListener('submit', async (event) => {
  event.preventDefault();
  const problem = await use(using).catch(() => using.dataset.failed);
  /** @type {HTMLElement} */ (using.querySelector('[role=alert]')).textContent = problem ?? '';
});
