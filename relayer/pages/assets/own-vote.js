// Applies a change of "Also vote Yes" at once. Without JavaScript, the form has a button.

const form = /** @type {HTMLFormElement} */ (document.getElementById('form-own-vote'));

/** The buttons sign the text that this page was loaded with, so they are hidden until the new page arrives. */
function apply() {
  document.getElementById('wallets')?.setAttribute('hidden', '');
  form.submit();
}

form.addEventListener('change', apply);

// A browser can restore a checkbox that no longer matches the text to sign, or a whole page whose text has been replaced.
addEventListener('pageshow', (event) => {
  form.reset();
  if (event.persisted) location.reload();
});
