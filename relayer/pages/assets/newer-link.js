// A newer link to the same invitation differs only in its fragment, so the browser wouldn't load the page again.
addEventListener('hashchange', () => location.reload());
