// Adds a search box to each person picker that is too long to see at once.

const MAX_WITHOUT_SEARCH = 6;

/**
 * Removes case and accents.
 * @param {string} text
 */
const folded = (text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

for (const picker of document.querySelectorAll('.picker')) {
  const people = [...picker.querySelectorAll('label')];
  if (people.length <= MAX_WITHOUT_SEARCH) continue;
  const label = picker.getAttribute('data-search') ?? '';
  const search = Object.assign(document.createElement('input'), { type: 'search', placeholder: label, ariaLabel: label });
  search.addEventListener('input', () => {
    const sought = folded(search.value.trim());
    for (const person of people) {
      // The chosen member stays visible, so that the form never sends a choice that can't be seen.
      person.hidden = !folded(person.textContent ?? '').includes(sought) && !person.querySelector(':checked');
    }
  });
  search.addEventListener('keydown', (event) => {
    if (event.key === 'Enter') event.preventDefault();
  });
  picker.prepend(search);
}
