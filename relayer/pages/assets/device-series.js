// Sends a form once for each of the member's groups, so that one tap leads to all of its prompts.
import { Notice, showStatus, signAndWait } from './in-place.js';

let isRunning = false;

/**
 * @param {HTMLFormElement} form
 * @param {number} signatures
 */
async function signAll(form, signatures) {
  for (let signed = 0; signed < signatures; signed += 1) {
    if (!(await signAndWait(form))) return;
  }
  const next = new URL(form.action);
  next.searchParams.delete('link');
  location.assign(next);
}

// The form can arrive later, in a live region.
document.addEventListener('submit', async (event) => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  const series = form.parentElement;
  if (!series?.dataset.signatures) return;
  event.preventDefault();
  if (isRunning) return;
  isRunning = true;
  const { signatures, sending, failed } = series.dataset;
  showStatus(series, 'muted', sending);
  await signAll(form, Number(signatures)).catch((error) => showStatus(series, 'warning', (error instanceof Notice && error.message) || failed));
  isRunning = false;
});
