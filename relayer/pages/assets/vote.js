// Casts a vote without leaving the proposal. It walks through the same pages as a browser without JavaScript: the vote form,
// the sign page and the receipt. Anything other than one passkey prompt continues on those pages.

const POLL_MILLISECONDS = 1_000;
/** After this many polls, the receipt page takes over the waiting. */
const MAX_POLLS = 20;

const form = /** @type {HTMLFormElement} */ (document.getElementById('form-vote'));
const statusLine = /** @type {HTMLElement} */ (form.querySelector('[role=status]'));

/** Most visits are for reading, so the passkey code is loaded only once the member has made a choice. */
const loadPasskey = () => import('./passkey.js').then((module) => module.default, () => undefined);
form.addEventListener('change', loadPasskey, { once: true });

/** @typedef {{ url: URL, ok: boolean, html: Document }} Page */

/** An error whose message is meant for the member. */
class Notice extends Error {}

/**
 * @param {string | URL} url
 * @param {Record<string, string>} [fields] Posted, if given.
 * @returns {Promise<Page>}
 */
async function load(url, fields) {
  const response = await fetch(url, fields && { method: 'POST', body: new URLSearchParams(fields) });
  const html = new DOMParser().parseFromString(await response.text(), 'text/html');
  return { url: new URL(response.url), ok: response.ok, html };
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
  if (setup?.wallets.every((/** @type {object} */ wallet) => 'passkey' in wallet)) {
    const passkey = await loadPasskey();
    passkey?.(setup, (/** @type {string} */ _key, /** @type {string} */ _name, /** @type {typeof prompts[0]} */ prompt) => prompts.push(prompt));
  }
  if (prompts.length === 0) return page;
  const signature = await prompts[0]().catch(({ message }) => {
    throw new Notice((setup.say[message] ?? setup.say.failed).replace('%', () => message));
  });
  const signForm = /** @type {HTMLFormElement} */ (page.html.getElementById('form-sign'));
  const next = await load(page.url, { ...fieldsOf(signForm), ...signature });
  if (!next.ok) throw new Notice(next.html.querySelector('[role=alert]')?.textContent ?? form.dataset.failed);
  return next;
}

/** @param {Page} page */
const stateOf = (page) => (page.url.pathname.startsWith('/receipts/') ? page.html.getElementById('live')?.dataset.state : undefined);

async function vote() {
  let page = await load(form.action, fieldsOf(form));
  // Nothing was stored, so the browser can send the form again and show the errors.
  if (!page.ok) return form.submit();
  if (page.url.pathname.startsWith('/sign/')) page = await sign(page);
  for (let polls = 0; stateOf(page) === 'received' && polls < MAX_POLLS; polls += 1) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLISECONDS));
    page = await load(page.url).catch(() => page);
  }
  if (stateOf(page) !== 'counted') return location.assign(page.url);
  location.replace(`${location.pathname}?receipt=${page.url.pathname.split('/').at(-1)}#vote`);
}

let isSending = false;
// The back button can restore this page as it was left.
addEventListener('pageshow', () => (statusLine.textContent = ''));
form.addEventListener('submit', async (event) => {
  if (event.submitter?.getAttribute('value') === 'transact') return;
  event.preventDefault();
  if (isSending) return;
  isSending = true;
  Object.assign(statusLine, { className: 'muted', textContent: form.dataset.sending });
  await vote().catch((error) => {
    Object.assign(statusLine, { className: 'warning', textContent: error instanceof Notice ? error.message : form.dataset.failed });
  });
  isSending = false;
});
