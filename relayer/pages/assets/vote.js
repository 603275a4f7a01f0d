// Casts an open vote without leaving the proposal.
import { onSubmit, signInPlace } from './in-place.js';

const form = /** @type {HTMLFormElement} */ (document.getElementById('form-vote'));
onSubmit(form, () => signInPlace(form));
