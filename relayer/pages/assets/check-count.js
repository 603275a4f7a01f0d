// Repeats a count in the browser, and looks for the member's ballot by its tracking code.
import { inBooth, readInput, saved } from './booth-client.js';
import { Notice, onSubmit, showStatus } from './in-place.js';

const form = /** @type {HTMLFormElement} */ (document.getElementById('form-check'));
const field = form.querySelector('input');
const { dataset } = form;

if (field) field.value ||= saved(`${dataset.proposal} ${dataset.ballot}`);

onSubmit(form, async () => {
  const [record, code] = [await readInput(`${dataset.proposal}/ballots.json`), field?.value.trim()];
  const { ballots, totals, tracked, warnings } = await inBooth((booth) => booth.verify(record, code));
  if (code && !tracked) throw new Notice(dataset.missing);
  const lines = [
    tracked && (totals ? dataset.counted : dataset.found),
    dataset.valid?.replace('%', String(ballots)),
    totals && dataset.correct,
    ...(await inBooth((booth) => warnings.map(booth.explain))),
  ];
  showStatus(form, warnings.length > 0 ? 'warning' : 'success', lines.filter(Boolean).join('\n'));
});
