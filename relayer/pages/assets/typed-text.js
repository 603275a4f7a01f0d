// Keeps unsent text for as long as the tab is open. Voting, choosing a time or reloading would otherwise lose it.

const FIELDS = ['title', 'text', 'words', 'reason', 'what-for'].map((name) => `[name="${name}"]:not([type=hidden])`).join();

/** @param {HTMLFormElement} form */
function watch(form) {
  const fields = /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll(FIELDS));
  for (const field of fields) {
    const key = `${location.pathname} ${form.id} ${field.name}`;
    field.value ||= sessionStorage.getItem(key) ?? '';
    // A restored reason is sent with the vote, so it must be in view.
    if (field.value) field.closest('details')?.setAttribute('open', '');
    field.addEventListener('input', () => sessionStorage.setItem(key, field.value));
    form.addEventListener('submit', () => sessionStorage.removeItem(key));
  }
}

// The next person at this browser must not find the last one's text.
const visitor = document.querySelector('[data-visitor]')?.getAttribute('data-visitor') ?? '';
if (sessionStorage.getItem('visitor') !== visitor) sessionStorage.clear();
sessionStorage.setItem('visitor', visitor);

for (const form of document.forms) {
  if (form.method === 'post' && form.hasAttribute('id')) watch(form);
}
