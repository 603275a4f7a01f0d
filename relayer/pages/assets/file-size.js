// Refuses a file that is too large as soon as it is chosen, so that the rest of the form isn't lost.

const megabytes = new Intl.NumberFormat(document.documentElement.lang, { style: 'unit', unit: 'megabyte' });

/**
 * Rounds up to a tenth, so that a file just above the limit doesn't seem to equal it.
 * @param {number} bytes
 */
function format(bytes) {
  return megabytes.format(Math.ceil(bytes / 100_000) / 10);
}

/** @param {HTMLInputElement} input */
function check(input) {
  const size = input.files?.[0]?.size ?? 0;
  const limit = Number(input.dataset.maxBytes);
  const message = (input.dataset.tooLarge ?? '').replace('{size}', format(size)).replace('{limit}', format(limit));
  input.setCustomValidity(size > limit ? message : '');
  if (size > limit) input.reportValidity();
}

document.addEventListener('change', ({ target }) => {
  if (target instanceof HTMLInputElement && target.dataset.maxBytes) check(target);
});
