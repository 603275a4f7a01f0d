// Claims an invitation with the secret in this page's fragment.

import { signWith } from './private-key.js';

/** The length of 32 bytes in base64url. */
const SECRET_LENGTH = 43;

const card = /** @type {HTMLElement} */ (document.getElementById('join'));
const setup = JSON.parse(card.dataset.setup ?? '{}');
// A mail program may add punctuation to the link.
const secret = location.hash.slice(1, 1 + SECRET_LENGTH);

// A browser keeps the fragment across redirects, so the secret survives signing in without being stored or sent.
for (const form of card.querySelectorAll('form')) form.action += `#${secret}`;

const signature = await signWith(setup.key, secret, new TextEncoder().encode(setup.proof?.text ?? setup.text ?? ''));
const claim = /** @type {HTMLFormElement | null} */ (document.getElementById('form-claim'));
if (!signature) {
  const problem = /** @type {HTMLElement} */ (document.getElementById('join-problem'));
  problem.textContent = secret.length < SECRET_LENGTH ? setup.incomplete : setup.replaced;
  problem.hidden = false;
  card.hidden = true;
  // The notes about joining follow the card.
  card.nextElementSibling?.remove();
  askForCode();
} else if (setup.proof) {
  showInvitation(setup.proof.cookie, signature);
} else if (claim) {
  /** @type {HTMLInputElement} */ (claim.elements.namedItem('signature')).value = signature;
  if (setup.isAutomatic) claim.requestSubmit();
}

/**
 * Loads the page again with the proof that this browser has the secret, so that it names the group and its people.
 * @param {string} cookie The cookie's name.
 * @param {string} proof
 */
function showInvitation(cookie, proof) {
  document.cookie = `${cookie}=${proof}; Path=/; SameSite=Lax${cookie.startsWith('__Host-') ? '; Secure' : ''}`;
  if (document.cookie.includes(proof)) location.reload();
  else card.hidden = false;
}

/** Takes the secret as a code from the same mail, or a whole link. The field has no name, so the secret is never sent. */
function askForCode() {
  const form = /** @type {HTMLFormElement} */ (document.getElementById('form-code'));
  const field = /** @type {HTMLInputElement} */ (document.getElementById('invitation-code'));
  form.hidden = false;
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    location.hash = field.value.replace(/\s/g, '').split(/#|%23/).pop() ?? '';
  });
}
