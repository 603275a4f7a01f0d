// SECURITY.md and ARCHITECTURE.md link to `docs/…` from the top of the repository. In the built manual, that folder is the root.
const FOLDER = 'docs/';
for (const link of document.querySelectorAll(`main a[href^="${FOLDER}"]`)) {
  const target = link.getAttribute('href') ?? '';
  link.setAttribute('href', target.slice(FOLDER.length));
}
