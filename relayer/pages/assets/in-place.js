// Signs a form without leaving its page. It walks through the same pages as a browser without JavaScript: the form,
// the sign page and the receipt. Anything other than one prompt for a passkey or a voting card continues on those pages.

const POLL_MILLISECONDS = 1_000;
/** After this many polls, the receipt page takes over the waiting. */
const MAX_POLLS = 20;
/** Enough attempts, at one for each poll, to outlast a restart of the site. */
const MAX_ATTEMPTS = 60;

const pause = () => new Promise((resolve) => setTimeout(resolve, POLL_MILLISECONDS));

/** Most visits are for reading, so the passkey code is loaded only once the member has made a choice. */
const loadPasskey = () => import('./passkey.js').then((module) => module.default, () => undefined);
document.addEventListener('change', loadPasskey, { once: true });

/** @typedef {{ url: URL, ok: boolean, status: number, html: Document }} Page */

/** An error whose message is meant for the member. */
export class Notice extends Error {}

/**
 * @param {string | URL} url
 * @param {Record<string, string>} [fields] Posted, if given.
 * @returns {Promise<Page>}
 */
async function load(url, fields) {
  const response = await fetch(url, fields && { method: 'POST', body: new URLSearchParams(fields) });
  const html = new DOMParser().parseFromString(await response.text(), 'text/html');
  return { url: new URL(response.url), ok: response.ok, status: response.status, html };
}

/**
 * Like `load`, but tries again while the site can't be reached. A signature that is sent twice counts once, and leads to
 * the same receipt.
 * @param {URL} url
 * @param {Record<string, string>} [fields]
 * @returns {Promise<Page>}
 */
async function loadWithRetries(url, fields) {
  for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts += 1) {
    const page = await load(url, fields).catch(() => undefined);
    // A reverse proxy's error page has no alert.
    if (page && (page.status < 500 || page.html.querySelector('[role=alert]'))) return page;
    await pause();
  }
  throw new Error("the site can't be reached");
}

/**
 * @param {HTMLFormElement} source
 * @returns {Record<string, string>}
 */
const fieldsOf = (source) => Object.fromEntries([...new FormData(source)].map(([name, value]) => [name, String(value)]));

/**
 * Signs with a passkey, and returns the page that follows. Returns the sign page itself if the member also has a wallet, so
 * that they can choose.
 * @param {Page} page
 * @returns {Promise<Page>}
 */
async function sign(page) {
  const setup = JSON.parse(page.html.getElementById('wallets')?.dataset.setup ?? 'null');
  /** @type {Array<() => Promise<Record<string, string>>>} */
  const prompts = [];
  /** @type {(key: string, name: string, prompt: typeof prompts[0]) => void} */
  const offer = (_key, _name, prompt) => void prompts.push(prompt);
  if (setup?.card?.isOnly) {
    Object.assign(setup.say, setup.card.say);
    const { default: card } = await import('./card.js');
    card(setup, offer);
  } else if (setup?.wallets.every((/** @type {object} */ wallet) => 'passkey' in wallet)) {
    const passkey = await loadPasskey();
    passkey?.(setup, offer);
  }
  if (prompts.length === 0) return page;
  const signature = await prompts[0]().catch(({ message }) => {
    throw new Notice((setup.say[message] ?? setup.say.failed).replace('%', () => message));
  });
  const signForm = /** @type {HTMLFormElement} */ (page.html.getElementById('form-sign'));
  const next = await loadWithRetries(page.url, { ...fieldsOf(signForm), ...signature });
  if (!next.ok) throw new Notice(next.html.querySelector('[role=alert]')?.textContent ?? '');
  return next;
}

/** @param {Page} page */
const stateOf = (page) => (page.url.pathname.startsWith('/receipts/') ? page.html.getElementById('live')?.dataset.state : undefined);

/**
 * Returns the receipt's ID once the message has counted. In any other case, the browser leaves for the page that explains.
 * @param {HTMLFormElement} form
 * @returns {Promise<string | void>}
 */
export async function signAndWait(form) {
  let page = await load(form.action, fieldsOf(form));
  // Nothing was stored, so the browser can send the form again and show the errors.
  if (!page.ok) return form.submit();
  if (page.url.pathname.startsWith('/sign/')) page = await sign(page);
  for (let polls = 0; stateOf(page) === 'received' && polls < MAX_POLLS; polls += 1) {
    await pause();
    page = await loadWithRetries(page.url);
  }
  if (stateOf(page) !== 'counted') return location.assign(page.url);
  return page.url.pathname.split('/').at(-1);
}

/** @param {HTMLFormElement} form */
export async function signInPlace(form) {
  const receipt = await signAndWait(form);
  if (receipt) location.replace(`${location.pathname}?receipt=${receipt}#vote`);
}

/**
 * @param {HTMLElement} form
 * @param {string} className
 */
export function showStatus(form, className, textContent = '') {
  Object.assign(/** @type {HTMLElement} */ (form.querySelector('[role=status]')), { className, textContent });
}

/**
 * Runs a task in place of submitting the form, and shows its progress and errors. Enables a button that needs scripts.
 * @param {HTMLFormElement} form
 * @param {() => Promise<void>} task
 */
export function onSubmit(form, task) {
  let isRunning = false;
  // The back button can restore this page as it was left.
  addEventListener('pageshow', ({ persisted }) => persisted && showStatus(form, ''));
  form.addEventListener('submit', async (event) => {
    if (event.submitter?.getAttribute('value') === 'transact') return;
    event.preventDefault();
    if (isRunning) return;
    isRunning = true;
    showStatus(form, 'muted', form.dataset.sending);
    await task().catch((error) => showStatus(form, 'warning', (error instanceof Notice && error.message) || form.dataset.failed));
    isRunning = false;
  });
  form.querySelector('button')?.removeAttribute('disabled');
}
