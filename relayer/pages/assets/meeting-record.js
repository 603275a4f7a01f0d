// Saves a meeting's notes and results while the secretary types. It sends only the fields that have changed, so that two
// people can work on one meeting. The tab keeps each change until the site has it, in case the connection is lost.

export {};

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */

const PAUSE_MS = 1200;
const RETRY_MS = 10_000;

const form = /** @type {HTMLFormElement} */ (document.getElementById('form-minutes'));
const status = /** @type {HTMLElement} */ (document.getElementById('record-status'));
const closingNotes = /** @type {HTMLElement} */ (form.querySelector('.field:has([name=minutes-notes])'));
const items = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-item]'))];
const parts = [...items, closingNotes];
/** The names of the fields whose changes the site hasn't got. */
const unsaved = new Set(items.flatMap((item) => item.dataset.unsaved?.match(/\S+/g) ?? []));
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
const fieldsOf = (part) =>
  [.../** @type {NodeListOf<Field>} */ (part.querySelectorAll('[name]:not([type=hidden])'))].filter((field) => field.form === form);

/** @param {HTMLElement} part */
const storageKey = (part) => `changes ${location.pathname} ${part.dataset.item ?? ''}`;

/**
 * @param {Field} field
 * @returns {field is HTMLInputElement & { type: 'checkbox' }}
 */
const isCheckbox = (field) => field.type === 'checkbox';

/** @param {Field} field */
const valueOf = (field) => (isCheckbox(field) && !field.checked ? '' : field.value);

/**
 * @param {Field} field
 * @param {string} value
 */
function fill(field, value) {
  if (isCheckbox(field)) field.checked = value !== '';
  else if (field.value !== value) field.value = value;
}

/** @param {HTMLElement} part */
const unsavedIn = (part) => fieldsOf(part).filter((field) => unsaved.has(field.name));

/** @param {HTMLElement} part */
const encode = (part) => new URLSearchParams(fieldsOf(part).map((field) => [field.name, valueOf(field)])).toString();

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
  for (const part of parts) {
    if (unsavedIn(part).length > 0 && !(await send(part))) isRefused = true;
  }
  if (isRefused) report('refused');
  else if (unsaved.size === 0) report('saved');
}

/**
 * Returns false if the site refuses the values, and throws if it can't be reached.
 * @param {HTMLElement} part
 */
async function send(part) {
  const sent = new Map(unsavedIn(part).map((field) => [field.name, valueOf(field)]));
  const state = encode(part);
  known.get(part)?.push(state);
  keep(part);
  const body = new URLSearchParams([...sent, ['form', 'minutes'], ['button', 'save-record']]);
  body.set('csrf', String(new FormData(form).get('csrf')));
  const response = await fetch(location.pathname, { method: 'POST', body });
  if (response.status >= 500 || response.status === 429) throw new Error(`status ${response.status}`);
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  for (const old of part.closest('.meeting-item')?.querySelectorAll('[data-refresh]') ?? []) {
    const fresh = page.getElementById(old.id);
    if (fresh && !fresh.isEqualNode(old)) old.replaceChildren(...fresh.childNodes);
  }
  if (!response.redirected || page.getElementById(status.id) === null) return false;
  const saved = new URLSearchParams(state);
  for (const field of fieldsOf(part)) {
    const fresh = /** @type {Field | undefined} */ (page.getElementsByName(field.name)[0]);
    if (sent.get(field.name) === valueOf(field)) unsaved.delete(field.name);
    else if (fresh && !unsaved.has(field.name) && field !== document.activeElement) {
      // Another editor may have saved this field.
      fill(field, valueOf(fresh));
      saved.set(field.name, valueOf(fresh));
    }
  }
  known.set(part, [saved.toString()]);
  if (unsavedIn(part).length === 0) tab?.removeItem(storageKey(part));
  else keep(part);
  return true;
}

/** @param {HTMLElement} part */
function keep(part) {
  tab?.setItem(storageKey(part), JSON.stringify([encode(part), ...new Set(known.get(part))]));
}

/**
 * @param {HTMLElement} part
 * @param {Field} field
 */
function markChanged(part, field) {
  unsaved.add(field.name);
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
    const value = typed.get(field.name) ?? valueOf(field);
    if (value === valueOf(field)) continue;
    fill(field, value);
    markChanged(part, field);
  }
  if (unsavedIn(part).length === 0) tab?.removeItem(storageKey(part));
}

report(unsaved.size === 0 ? 'saved' : 'refused');
closingNotes.dataset.item = 'closing';
for (const part of parts) {
  part.addEventListener('input', (event) => {
    const field = /** @type {Field} */ (event.target);
    if (field.form === form) markChanged(part, field);
  });
  part.addEventListener('focusout', () => saveAfter(0));
  restore(part);
  // After Back, the browser would itself put older values over those that the site has.
  for (const field of fieldsOf(part)) field.setAttribute('autocomplete', 'off');
}

form.addEventListener('formdata', ({ formData }) => {
  formData.delete('seen-notes');
  for (const item of items) formData.delete(`${item.dataset.item}-seen`);
  for (const field of parts.flatMap(fieldsOf)) {
    if (unsaved.has(field.name)) formData.set(field.name, valueOf(field));
    else formData.delete(field.name);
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

/** Older browsers don't unfold the item that the address names. */
function openNamedItem() {
  const fold = document.getElementById(location.hash.slice(1))?.closest('details');
  if (fold) fold.open = true;
}

openNamedItem();
addEventListener('hashchange', openNamedItem);
addEventListener('online', () => saveAfter(0));
document.addEventListener('visibilitychange', () => saveAfter(0));
