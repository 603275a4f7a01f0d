// A teller's key steps and counts. The code goes only to the booth: it is neither posted nor stored.
import { inBooth, preload, readInput, saved, setOutput } from './booth-client.js';
import { Notice, onSubmit, showStatus, signInPlace } from './in-place.js';

const CODE_LENGTH = 32;
/** The button stays disabled for this long after a warning, so that a tap meant for "Count" can't accept it. */
const WARNING_MILLISECONDS = 1_000;

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const code = /** @type {HTMLInputElement} */ (element('teller-code'));

/**
 * Shows a new code, and hides it while the teller types it back.
 * @param {HTMLFormElement} form
 */
async function offerCode(form) {
  /** @param {boolean} isShown */
  const show = (isShown) => {
    [element('code-sheet').hidden, form.hidden] = [!isShown, isShown];
    (isShown ? element('print-code') : code).focus({ preventScroll: true });
  };
  element('new-teller-code').textContent = await inBooth((booth) => booth.newCode());
  element('print-code').addEventListener('click', () => print());
  element('code-saved').addEventListener('click', () => show(false));
  element('show-code').addEventListener('click', () => show(true));
  show(true);
}

/**
 * Lists the members that the booth has read, because its warnings refer to them by number.
 * @param {{seat: number, name: string}[]} members
 */
function listMembers(members) {
  const items = members.map(({ seat, name }) => Object.assign(document.createElement('li'), { textContent: `${seat}. ${name}` }));
  element('teller-members').querySelector('ol')?.replaceChildren(...items);
  element('teller-members').hidden = false;
}

/** @param {HTMLFormElement} form */
async function prepare({ dataset }) {
  const [input, seat] = [await readInput(String(dataset.source)), Number(dataset.seat)];
  const prepared = await inBooth((booth) => (dataset.step ? booth.keyStep(input, seat, code.value) : booth.share(input, code.value)));
  if (prepared.seat !== seat) throw new Notice(dataset.otherCode);
  if (dataset.step) saved(`${input.group} ${input.proposal}`, prepared.fingerprint);
  if (prepared.warnings.length > 0) listMembers(input.members ?? input.electorate);
  return prepared;
}

/** @param {HTMLFormElement} form */
function handle(form) {
  const button = /** @type {HTMLButtonElement} */ (form.querySelector('button'));
  const label = button.textContent;
  /** @type {Awaited<ReturnType<typeof prepare>> | undefined} A request whose warnings, if any, are on the screen. */
  let checked;
  const reset = () => ([checked, button.textContent] = [undefined, label]);
  /** Throws the warnings, which the next tap accepts. */
  const check = async () => {
    const prepared = (checked = await prepare(form));
    if (prepared.warnings.length === 0) return prepared;
    button.textContent = String(form.dataset.confirm);
    throw new Notice(await inBooth((booth) => prepared.warnings.map(booth.explain).join('\n\n')));
  };
  code.addEventListener('input', reset);
  code.addEventListener('input', preload, { once: true });
  // A count is checked as soon as the code is complete, so that a warning costs no extra tap.
  code.addEventListener('input', async () => {
    if (form.dataset.step || code.value.replace(/[^a-z\d]/gi, '').length !== CODE_LENGTH) return;
    button.disabled = code.readOnly = true;
    showStatus(form, 'muted', form.dataset.sending);
    try {
      await check();
      showStatus(form, '');
    } catch (error) {
      showStatus(form, 'warning', error instanceof Notice ? error.message : form.dataset.failed);
      if (checked) await new Promise((resolve) => setTimeout(resolve, WARNING_MILLISECONDS));
    }
    button.disabled = code.readOnly = false;
  });
  addEventListener('pagehide', () => {
    code.value = '';
    document.getElementById('new-teller-code')?.replaceChildren();
  });
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
  onSubmit(form, async () => {
    const prepared = checked ?? (await check());
    reset();
    setOutput(form, await inBooth(prepared.confirm));
    await signInPlace(form);
  });
  if (form.dataset.step === '1') offerCode(form).catch(() => showStatus(form, 'warning', form.dataset.failed));
}

if (code?.form) handle(code.form);

for (const line of document.querySelectorAll('[data-fingerprint]')) {
  const fingerprint = saved(line.getAttribute('data-fingerprint') ?? '');
  line.append(fingerprint);
  line.toggleAttribute('hidden', !fingerprint);
}
