// Casts an open vote without leaving the proposal.
import { onSubmit, voteInPlace } from './in-place.js';

const form = /** @type {HTMLFormElement} */ (document.getElementById('form-vote'));
onSubmit(form, () => voteInPlace(form));
