// WebKit shows today's date in an empty date field. This marks such a field, so that the style sheet can hide the date.

for (const field of /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('[type=date], [type=datetime-local]'))) {
  const mark = () => field.toggleAttribute('data-empty', field.value === '' && !field.validity.badInput);
  for (const type of ['input', 'blur']) field.addEventListener(type, mark);
  addEventListener('pageshow', mark);
  mark();
}
