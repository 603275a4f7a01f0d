// Keeps what was entered in a form until the site has saved it, for as long as the tab is open.

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */
/**
 * A value is restored only over one of the `defaults` that it was typed over. Any other is newer saved data.
 * @typedef {Record<string, { value: string, defaults: string[] }>} Draft
 */

const { visitor = '', outcome, step, secretFields = '' } = /** @type {HTMLElement} */ (document.querySelector('[data-visitor]')).dataset;
const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
const isNewVisit = visit?.type === 'navigate';

/** @param {string} key */
const read = (key) => JSON.parse(sessionStorage.getItem(key) ?? 'null');

/** @type {(key: string, value: unknown) => void} */
const write = (key, value) => sessionStorage.setItem(key, JSON.stringify(value));

/** @type {() => string[]} The keys of the forms that were sent, and may still need a review or a signature. */
const sent = () => read('sent') ?? [];

/** @param {HTMLFormElement} form */
function keyOf(form) {
  // On these pages, the query says what the form is about.
  const query = new URLSearchParams(/\/(propose|do|books|funding)\//.test(location.pathname) ? location.search : '');
  query.delete('unsent');
  query.delete('entered');
  const hidden = /** @type {NodeListOf<Field>} */ (form.querySelectorAll(form.id ? '[type=hidden][name=edit-rules]' : '[type=hidden]:not([name=csrf], [name=key])'));
  return [location.pathname, query, form.id, ...Array.from(hidden, ({ value }) => value)].join(' ');
}

/** @param {HTMLFormElement} form */
function fieldsOf(form) {
  const fields = /** @type {Field[]} */ ([...form.elements].filter((field) => field.matches('input[name], textarea[name], select[name]')));
  return fields.filter((field) => {
    const isSecret = field.closest('[data-secret]') || secretFields.split(' ').some((end) => field.name.endsWith(end));
    // A meeting's items save themselves.
    return !isSecret && !(field.closest('[data-item]') && field.form?.id === 'form-minutes') && !/^(hidden|password|file|submit)$/.test(field.type) && field.name !== 'kept-file';
  });
}

/**
 * @param {Field} field
 * @returns {field is HTMLInputElement & { type: 'radio' | 'checkbox' }}
 */
const isTickable = (field) => field.type === 'radio' || field.type === 'checkbox';

/**
 * A field that the site has derived from a list is kept only for that list, which `data-list` identifies.
 * @param {Field} field
 */
function nameOf(field) {
  const name = isTickable(field) ? `${field.name}=${field.value}` : field.name;
  const source = field.closest('[data-list]')?.getAttribute('data-list');
  return source ? `${source} ${name}` : name;
}

/** @param {Field} field */
function defaultOf(field) {
  if (field instanceof HTMLSelectElement) return [...field.options].find((option) => option.defaultSelected)?.value ?? field.options[0]?.value;
  if (!isTickable(field)) return field.defaultValue;
  const ticked = field.form?.querySelector(`[name="${CSS.escape(field.name)}"][checked]`);
  return ticked ? (ticked.getAttribute('value') ?? 'on') : '';
}

/** @param {HTMLFormElement} form */
function keep(form) {
  /** @type {Draft} */
  const draft = read(keyOf(form)) ?? {};
  for (const field of fieldsOf(form)) {
    // A form that comes back unsaved has the member's own values as its defaults.
    const isReplacedByFile = field.name === 'members' && Boolean(form.file?.value);
    const earlier = outcome === 'done' || isReplacedByFile ? [] : (draft[nameOf(field)]?.defaults ?? []);
    const value = isTickable(field) ? String(field.checked) : field.value;
    draft[nameOf(field)] = { value, defaults: [...new Set([...earlier, defaultOf(field)])] };
  }
  write(keyOf(form), draft);
}

/** @param {HTMLFormElement} form */
function restore(form) {
  // The site's answer to a field is newer than what was typed there.
  const answered = isAnswer && outcome === 'unsaved' && sent().at(-1) === keyOf(form) ? read('sent fields') : [];
  /** @type {Draft} */
  const draft = read(keyOf(form)) ?? {};
  for (const field of fieldsOf(form)) {
    const kept = draft[nameOf(field)];
    if (!kept || answered.includes(field.name)) continue;
    if (!kept.defaults.includes(defaultOf(field))) {
      // After Back, the browser would itself put the older value back.
      field.setAttribute('autocomplete', 'off');
      continue;
    }
    if (field instanceof HTMLSelectElement && [...field.options].every(({ value }) => value !== kept.value)) continue;
    if (kept.value === (isTickable(field) ? String(field.checked) : field.value)) continue;
    if (isTickable(field)) field.checked = kept.value === 'true';
    else field.value = kept.value;
    // A restored value is sent with the form, so it must be in view.
    field.closest('details')?.setAttribute('open', '');
  }
  const box = /** @type {HTMLInputElement | null} */ (form.querySelector('[hidden] > [name=kept-file]'));
  const file = read(`${keyOf(form)} file`);
  if (!box?.parentElement || !file) return;
  Object.assign(box, { value: file.reference, checked: true });
  box.parentElement.querySelector('bdi')?.replaceChildren(file.name);
  box.parentElement.hidden = false;
}

/**
 * Returns the values of a form's ticked boxes, including those that the page no longer lists.
 * @param {HTMLFormElement} form
 * @param {string} start The start of their names.
 */
export function keptTicks(form, start) {
  /** @type {Draft} */
  const draft = read(keyOf(form)) ?? {};
  const names = Object.keys(draft).filter((name) => name.startsWith(start) && draft[name].value === 'true');
  return names.map((name) => name.split('=')[1]);
}

/** Keeps what was typed into the forms that were sent, although the next page reports no error. */
export const keepDrafts = () => sessionStorage.removeItem('sent');

/** Notes the file that the site has accepted with the last form, or that it has none. */
function noteFile() {
  const field = /** @type {HTMLInputElement | null} */ (document.querySelector('[name=kept-file]'));
  const name = field?.parentElement?.querySelector('bdi')?.textContent ?? field?.form?.file.value;
  if (field || isSigning) write(`${sent().at(-1)} file`, field?.value ? { reference: field.value, name } : null);
}

// The next person at this browser must not find the last one's text, in any tab.
const tabs = new BroadcastChannel('visitor');
/** @param {string} current */
function setVisitor(current) {
  if (sessionStorage.getItem('visitor') !== current) sessionStorage.clear();
  sessionStorage.setItem('visitor', current);
}
setVisitor(visitor);
tabs.postMessage(visitor);
tabs.addEventListener('message', ({ data }) => setVisitor(data));

/**
 * @param {HTMLFormElement | null | undefined} form
 * @returns {form is HTMLFormElement}
 */
const isKept = (form) => form?.getAttribute('method') === 'post' && fieldsOf(form).length > 0;
const forms = [...document.forms].filter(isKept);
const isSigning = location.pathname.startsWith('/sign/');
const isAnswer = isNewVisit && document.referrer !== '' && sent().length > 0;

if (isAnswer) noteFile();
if (isAnswer && outcome === 'done' && !isSigning && !document.querySelector('[data-state=refused]')) {
  for (const key of sent()) {
    sessionStorage.removeItem(key);
    sessionStorage.removeItem(`${key} file`);
  }
  sessionStorage.removeItem('sent');
}
const returned = forms.filter((form) => sent().includes(keyOf(form)));
if (!isSigning && outcome !== 'unsaved' && returned.length === 0) sessionStorage.removeItem('sent');
forms.forEach(restore);
// The site may have changed a value, such as by reading an uploaded list into its field.
if (isAnswer) returned.forEach(keep);

/** Back can't return to the answer to a POST. This makes it open the form instead, or the step without its secrets. */
function allowBack() {
  const address = new URL(location.href);
  if (step) address.searchParams.set('entered', step);
  history.replaceState(null, '', address);
}

document.addEventListener('input', ({ target }) => {
  const { form } = /** @type {Field} */ (target);
  if (isKept(form)) keep(form);
});

document.addEventListener('submit', ({ target }) => {
  const form = /** @type {HTMLFormElement} */ (target);
  const keys = sent().filter((key) => forms.every((shown) => keyOf(shown) !== key));
  if (isKept(form)) {
    keep(form);
    keys.push(keyOf(form));
  }
  write('sent', keys);
  write('sent fields', fieldsOf(form).map(({ name }) => name));
  allowBack();
}, true);

document.addEventListener('click', ({ target }) => {
  if (!(/** @type {Element} */ (target).closest('a:not([href^="#"], [target])'))) return;
  sessionStorage.removeItem('sent');
  allowBack();
});
