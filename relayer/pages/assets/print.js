// Reveals the Print button. Without JavaScript, the browser's own menu prints the page.

const button = /** @type {HTMLButtonElement} */ (document.getElementById('print-page'));
button.hidden = false;
button.addEventListener('click', () => print());

// The stylesheet prints a record's folded details, but older browsers lack the selector for that.
if (!CSS.supports('selector(::details-content)')) {
  addEventListener('beforeprint', () => {
    for (const fold of document.querySelectorAll('.record details')) fold.setAttribute('open', '');
  });
}
