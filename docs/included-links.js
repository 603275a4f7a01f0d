// SECURITY.md and ARCHITECTURE.md link to `docs/…` from the top of the repository. In the built manual, that folder is the root.
for (const link of document.querySelectorAll('main a[href^="docs/"]')) {
  link.setAttribute('href', link.getAttribute('href').slice('docs/'.length));
}
