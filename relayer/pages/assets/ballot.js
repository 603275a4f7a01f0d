// Casts a ballot in an election or a secret vote. A secret choice is outside the form, and only its encryption is posted.
import { inBooth, preload, readInput, saved, setOutput } from './booth-client.js';
import { Notice, onSubmit, signInPlace } from './in-place.js';

const form = /** @type {HTMLFormElement} */ (document.getElementById('form-ballot'));
const marks = /** @type {HTMLElement} */ (document.getElementById('marks'));
const blank = /** @type {HTMLInputElement | null} */ (document.getElementById('blank'));
const counter = document.getElementById('marked');
/** Only a secret ballot has these. */
const { proposal, seat } = form.dataset;

const chosen = () => [...marks.querySelectorAll('input')].filter((input) => input.checked && input !== blank);

function showCount() {
  if (!counter) return;
  const [count, { limit, some, excess }] = [chosen().length, counter.dataset];
  const isExcess = count > Number(limit);
  counter.textContent = (isExcess ? excess : some)?.replace('%', String(count)) ?? '';
  counter.className = isExcess ? 'fault' : '';
}

/** @returns {import('../../app/audit/assets/booth.js').Selection} */
function selection() {
  if (blank?.checked) return 'abstain';
  const values = chosen().map((input) => input.value);
  if (values.length === 0) throw new Notice(form.dataset.unmarked);
  return blank ? { candidates: values.map(Number) } : /** @type {'yes' | 'no' | 'abstain'} */ (values[0]);
}

async function encrypt() {
  const choice = selection();
  const paper = await readInput(`${proposal}/paper.json?for=${seat}`);
  const ballot = await inBooth((booth) => booth.encrypt(paper, choice));
  saved(`${proposal} ${seat} ${paper.revision}`, ballot.tracking_code);
  form.dataset.trackingCode = ballot.tracking_code;
  setOutput(form, ballot.request);
}

marks.addEventListener('change', ({ target }) => {
  const isExclusive = target === blank || counter?.dataset.limit === '1';
  for (const input of marks.querySelectorAll('input')) {
    if (input !== target && (isExclusive || input === blank)) input.checked = false;
  }
  showCount();
});
showCount();

if (proposal) {
  marks.addEventListener('change', preload, { once: true });
  // The back button must not show the choice to the next person at this device.
  addEventListener('pagehide', () => {
    for (const input of marks.querySelectorAll('input')) input.checked = false;
    showCount();
  });
}

onSubmit(form, async () => {
  if (proposal) await encrypt();
  await signInPlace(form);
});
