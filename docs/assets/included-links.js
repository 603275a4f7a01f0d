// SECURITY.md and ARCHITECTURE.md link to `docs/…` from the top of the repository. In the built manual, that folder is the root.
const FOLDER = 'docs/';
for (const link of document.querySelectorAll(`main a[href^="${FOLDER}"]`)) {
  const target = link.getAttribute('href') ?? '';
  link.setAttribute('href', target.slice(FOLDER.length));
}

// The built manual doesn't contain the source code, so a link to it becomes plain text.
const SOURCE_LINKS = ['contracts/', 'relayer/', 'scripts/'].map((folder) => `main a[href^="${folder}"]`);
for (const link of document.querySelectorAll(SOURCE_LINKS.join(','))) {
  link.replaceWith(...link.childNodes);
}
