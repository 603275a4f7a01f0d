// Improves the fields for choosing members. A long list gets a search box, and a large group's search shows its matches
// while the visitor types.

const MAX_WITHOUT_SEARCH = 6;
/** The pause in typing after which the matches are fetched, in milliseconds. */
const PAUSE = 200;

/**
 * Removes case and accents.
 * @param {string} text
 */
const folded = (text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/**
 * Adds a search box to a list that is too long to see at once.
 * @param {Element} picker
 */
function addFilter(picker) {
  const people = [...picker.querySelectorAll('label')];
  if (people.length <= MAX_WITHOUT_SEARCH) return;
  const label = picker.getAttribute('data-search') ?? '';
  const search = Object.assign(document.createElement('input'), { type: 'search', placeholder: label, ariaLabel: label });
  search.addEventListener('input', () => {
    const sought = folded(search.value.trim());
    for (const person of people) {
      // The chosen member stays visible, so that the form never sends a choice that can't be seen.
      person.hidden = !folded(person.textContent ?? '').includes(sought) && !person.querySelector(':checked');
    }
  });
  search.addEventListener('keydown', (event) => {
    if (event.key === 'Enter') event.preventDefault();
  });
  picker.prepend(search);
}

/**
 * Fetches this page with the matches of a search, and returns its copy of the picker. The page knows who can be chosen.
 * @param {HTMLInputElement} search
 * @param {string} text
 * @param {AbortSignal} [signal]
 */
async function fetchPicker(search, text, signal) {
  const url = new URL(location.href);
  // A step's address would show the form as it was sent, without searching.
  url.searchParams.delete('entered');
  url.searchParams.set('find-in', search.name);
  url.searchParams.set('find', text);
  const html = await (await fetch(url, { signal })).text();
  return new DOMParser().parseFromString(html, 'text/html').getElementById(search.id)?.parentElement;
}

/**
 * Shows the matches in another copy of a picker, after the checkboxes that are checked.
 * @param {Element} picker
 * @param {Element} copy
 */
function showMatches(picker, copy) {
  const kept = [...picker.querySelectorAll('label:has([type=checkbox]:checked)')];
  const numberOf = (/** @type {Element} */ row) => row.querySelector('input')?.value;
  const matches = [...copy.querySelectorAll('label')].filter((row) => !kept.map(numberOf).includes(numberOf(row)));
  picker.querySelector('div')?.replaceChildren(...kept, ...matches);
  picker.querySelector('[role=status]')?.replaceChildren(copy.querySelector('[role=status]')?.textContent ?? '');
}

/**
 * @param {Element} picker
 * @param {HTMLInputElement} search
 */
function addSuggestions(picker, search) {
  let timer = 0;
  let request = new AbortController();
  picker.querySelector('button')?.remove();
  search.addEventListener('input', () => {
    clearTimeout(timer);
    request.abort();
    request = new AbortController();
    timer = window.setTimeout(async () => {
      // If this fails, sending the form still searches.
      const copy = await fetchPicker(search, search.value, request.signal).catch(() => null);
      if (copy) showMatches(picker, copy);
    }, PAUSE);
  });
  search.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    const first = picker.querySelector('[type=radio]:checked') ?? picker.querySelector('[type=radio], [type=checkbox]:not(:checked)');
    if (first instanceof HTMLElement) first.focus();
  });
}

/**
 * Lists the members again who were ticked before the visitor left the page, and the matches of a restored search.
 * @param {Element} picker
 * @param {HTMLInputElement} search
 * @param {boolean} hasCheckboxes
 */
async function restoreChoices(picker, search, hasCheckboxes) {
  if (!search.form || document.getElementById('card-session')) return;
  const { keptTicks } = await import('./typed-text.js');
  for (const number of hasCheckboxes ? keptTicks(search.form, `${search.name}-`) : []) {
    if (picker.querySelector(`[type=checkbox][value="${number}"]`)) continue;
    const box = (await fetchPicker(search, number))?.querySelector('[type=checkbox]');
    if (!(box instanceof HTMLInputElement && box.parentElement)) continue;
    box.checked = true;
    picker.querySelector('div')?.append(box.parentElement);
  }
  if (search.value !== search.defaultValue) search.dispatchEvent(new Event('input'));
}

for (const picker of document.querySelectorAll('.picker')) {
  const search = picker.querySelector('[type=search]');
  if (search instanceof HTMLInputElement) {
    // Only a choice of several members has a button.
    restoreChoices(picker, search, picker.querySelector('button') !== null).catch(() => {});
    addSuggestions(picker, search);
  } else addFilter(picker);
}
