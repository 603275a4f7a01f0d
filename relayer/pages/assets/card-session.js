// Runs on every page of a session that began with a voting card, so that the next person at this device finds nothing.

const IDLE_MILLISECONDS = 5 * 60_000;
const CHECK_MILLISECONDS = 1_000;

const signOut = /** @type {HTMLFormElement} */ (document.getElementById('card-session'));
const endsAt = Date.now() + Number(signOut.dataset.secondsLeft) * 1_000;
let usedAt = Date.now();

for (const type of ['pointerdown', 'keydown', 'input', 'wheel']) addEventListener(type, () => (usedAt = Date.now()), { passive: true });

// A sleeping device stops its timers, so this compares times and doesn't count them.
const timer = setInterval(() => {
  if (Date.now() < Math.min(endsAt, usedAt + IDLE_MILLISECONDS)) return;
  clearInterval(timer);
  document.body.hidden = true;
  signOut.submit();
}, CHECK_MILLISECONDS);

// Some browsers keep even an uncacheable page for the back button.
addEventListener('pagehide', () => (document.body.hidden = true));
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

// htmx notes the page's address there, which can name a receipt.
addEventListener('pagehide', () => sessionStorage.clear());

for (const form of document.forms) form.setAttribute('autocomplete', 'off');
