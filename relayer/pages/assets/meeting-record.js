// Saves a meeting's notes and results while the secretary types. It sends only the items that have changed, so that two
// people can work on one meeting. The tab keeps each change until the site has it, in case the connection is lost.

export {};

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */

const PAUSE_MS = 1200;
const RETRY_MS = 10_000;

const form = /** @type {HTMLFormElement} */ (document.getElementById('form-minutes'));
const status = /** @type {HTMLElement} */ (document.getElementById('record-status'));
const closingNotes = /** @type {HTMLElement} */ (form.querySelector('.field:has([name=minutes-notes])'));
const items = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-item]'))];
const unsaved = new Set(items.filter((item) => 'unsaved' in item.dataset));
/** A voting card is used on other people's devices, so its tab keeps nothing. */
const tab = document.getElementById('card-session') ? undefined : sessionStorage;
/**
 * The states of each part that this page was given or has sent. If the site has another, somebody has saved it since.
 * @type {Map<HTMLElement, string[]>}
 */
const known = new Map();
let timer = 0;
/** Requests run one after another, so that an older one can't arrive last. */
let queue = Promise.resolve();
let isSubmitting = false;

/** @param {HTMLElement} part */
const fieldsOf = (part) => [.../** @type {NodeListOf<Field>} */ (part.querySelectorAll('[name]:not([type=hidden])'))];

/** @param {HTMLElement} part */
const storageKey = (part) => `changes ${location.pathname} ${part.dataset.item ?? ''}`;

/**
 * @param {Field} field
 * @returns {field is HTMLInputElement & { type: 'checkbox' }}
 */
const isCheckbox = (field) => field.type === 'checkbox';

/** @param {HTMLElement} part */
function encode(part) {
  const fields = fieldsOf(part).filter((field) => !isCheckbox(field) || field.checked);
  return new URLSearchParams(fields.map((field) => [field.name, field.value])).toString();
}

/** @param {'saved' | 'saving' | 'offline' | 'refused'} state */
function report(state) {
  status.textContent = status.dataset[state] ?? '';
  status.classList.toggle('fault', state === 'offline' || state === 'refused');
}

/** @param {number} delay In milliseconds. */
function saveAfter(delay) {
  clearTimeout(timer);
  timer = window.setTimeout(save, delay);
}

function save() {
  queue = queue.then(sendChanges).catch(() => {
    report('offline');
    saveAfter(RETRY_MS);
  });
  return queue;
}

async function sendChanges() {
  let isRefused = false;
  for (const part of [...unsaved]) {
    if (!(await send(part))) isRefused = true;
  }
  if (isRefused) report('refused');
  else if (unsaved.size === 0) report('saved');
}

/**
 * Returns false if the site refuses the values, and throws if it can't be reached.
 * @param {HTMLElement} part
 */
async function send(part) {
  const sent = encode(part);
  known.get(part)?.push(sent);
  keep(part);
  const body = new URLSearchParams(`${sent}&form=minutes&button=save-record`);
  body.set('csrf', String(new FormData(form).get('csrf')));
  const response = await fetch(location.pathname, { method: 'POST', body });
  if (response.status >= 500 || response.status === 429) throw new Error(`status ${response.status}`);
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  for (const old of part.closest('.meeting-item')?.querySelectorAll('[data-refresh]') ?? []) {
    const fresh = page.getElementById(old.id);
    if (fresh && !fresh.isEqualNode(old)) old.replaceChildren(...fresh.childNodes);
  }
  const isSaved = response.redirected && page.getElementById(status.id) !== null;
  if (isSaved) known.set(part, [sent]);
  if (isSaved && encode(part) === sent) {
    unsaved.delete(part);
    tab?.removeItem(storageKey(part));
  }
  return isSaved;
}

/** @param {HTMLElement} part */
function keep(part) {
  tab?.setItem(storageKey(part), JSON.stringify([encode(part), ...new Set(known.get(part))]));
}

/** @param {HTMLElement} part */
function markChanged(part) {
  unsaved.add(part);
  report('saving');
  saveAfter(PAUSE_MS);
  keep(part);
}

/**
 * Fills in the changes that the site hasn't got, except in a field that somebody else has saved since.
 * @param {HTMLElement} part
 */
function restore(part) {
  const shown = encode(part);
  known.set(part, [shown]);
  /** @type {string[]} */
  const kept = JSON.parse(tab?.getItem(storageKey(part)) ?? '[]');
  const [typed, ...earlier] = kept.map((state) => new URLSearchParams(state));
  const saved = new URLSearchParams(shown);
  for (const field of fieldsOf(part)) {
    if (earlier.every((state) => state.get(field.name) !== saved.get(field.name))) continue;
    if (isCheckbox(field)) field.checked = typed.has(field.name);
    else field.value = typed.get(field.name) ?? field.value;
  }
  if (encode(part) !== shown) markChanged(part);
  else if (!unsaved.has(part)) tab?.removeItem(storageKey(part));
}

report(unsaved.size === 0 ? 'saved' : 'refused');
closingNotes.dataset.item = 'closing';
for (const part of [...items, closingNotes]) {
  part.addEventListener('input', () => markChanged(part));
  part.addEventListener('focusout', () => saveAfter(0));
  restore(part);
  // After Back, the browser would itself put older values over those that the site has.
  for (const field of fieldsOf(part)) field.setAttribute('autocomplete', 'off');
}

form.addEventListener('formdata', ({ formData }) => {
  for (const item of items) {
    formData.delete(`${item.dataset.item}-seen`);
    if (unsaved.has(item)) continue;
    for (const field of fieldsOf(item)) formData.delete(field.name);
  }
});

// Every other form waits for the save. An adjournment, for example, depends on which items have a result.
document.addEventListener('submit', async (event) => {
  if (unsaved.size === 0 || isSubmitting) return;
  event.preventDefault();
  const target = /** @type {HTMLFormElement} */ (event.target);
  await save();
  isSubmitting = true;
  target.requestSubmit(event.submitter);
  isSubmitting = false;
});

addEventListener('online', () => saveAfter(0));
document.addEventListener('visibilitychange', () => saveAfter(0));
