// Connects pages to the voting booth. It is large, so it is loaded on first use.
import { Notice } from './in-place.js';

/** @typedef {typeof import('../../app/audit/assets/booth.js')} Library */
/** @typedef {import('../../app/audit/assets/booth.js').Booth & { explain: (problem: unknown) => string }} Booth */

/** @type {Promise<Booth> | undefined} */
let loading;

async function load() {
  /** @type {Library} */
  const { loadBooth, explain } = await import(new URL('booth.js', import.meta.url).href);
  // A voter needs only the part that encrypts.
  const file = document.getElementById('form-ballot') ? 'booth.voter.wasm' : 'booth.wasm';
  const booth = await loadBooth(new URL(file, import.meta.url));
  return { ...booth, explain: (/** @type {unknown} */ problem) => explain(problem, document.documentElement.lang) };
}

/**
 * Runs a task in the booth, and turns its errors into sentences for the member.
 * @template T
 * @param {(booth: Booth) => Promise<T> | T} task
 */
export async function inBooth(task) {
  const booth = await (loading ??= load()).catch((error) => {
    loading = undefined;
    throw error;
  });
  try {
    return await task(booth);
  } catch (error) {
    throw new Notice(booth.explain(error));
  }
}

/** Starts the download while the member is still busy. A failure is reported when the booth is needed. */
export const preload = () => inBooth(() => {}).catch(() => {});

/**
 * Fetches a ballot paper, a key ceremony or a vote's ballots.
 * @param {string} path
 */
export async function readInput(path) {
  const response = await fetch(path);
  if (response.ok) return response.json();
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  const reason = page.querySelector('.notices p')?.textContent;
  throw reason ? new Notice(reason) : new Error(`${path} answered with status ${response.status}`);
}

/**
 * @param {HTMLFormElement} form
 * @param {object} request
 */
export function setOutput(form, request) {
  /** @type {HTMLInputElement} */ (form.elements.namedItem('booth-output')).value = JSON.stringify(request);
}

/**
 * Returns a saved tracking code or fingerprint, after saving `value` if it is given. Neither is secret, and a browser that
 * blocks storage can still vote. Nothing is saved for a voting card, which is used on other people's devices.
 * @param {string} key
 * @param {string} [value]
 */
export function saved(key, value) {
  if (document.getElementById('card-session')) return '';
  try {
    if (value) localStorage.setItem(`folkmoot ${key}`, value);
    return localStorage.getItem(`folkmoot ${key}`) ?? '';
  } catch {
    return '';
  }
}
