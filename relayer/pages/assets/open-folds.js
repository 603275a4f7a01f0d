// Keeps the folds that a reader has opened or closed as they are, when the live part of a page is replaced.
{
  /** @type {Map<string, boolean>} */
  const isOpenById = new Map();
  const folds = () => /** @type {NodeListOf<HTMLDetailsElement>} */ (document.querySelectorAll('#live details[id]'));

  document.addEventListener('htmx:beforeSwap', () => {
    for (const fold of folds()) isOpenById.set(fold.id, fold.open);
  });
  document.addEventListener('htmx:afterSwap', () => {
    for (const fold of folds()) fold.open = isOpenById.get(fold.id) ?? fold.open;
  });
}
