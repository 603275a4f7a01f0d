// Casts an open vote without leaving the proposal.
import { onSubmit, voteInPlace } from './in-place.js';

const form = /** @type {HTMLFormElement} */ (document.getElementById('form-vote'));
onSubmit(form, () => voteInPlace(form));

// Changing a vote signs again, so an outside payee's address is shown again.
const change = form.closest('details');
change?.addEventListener('toggle', () => {
  for (const payee of document.querySelectorAll('[data-payee]')) payee.toggleAttribute('open', change.open);
});
