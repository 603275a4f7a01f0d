// Signs a form without leaving its page. A passkey's vote takes two posts of the vote form. Any other form walks through the
// same pages as a browser without JavaScript: the form, the sign page and the receipt. Anything other than one prompt for a
// passkey or a voting card continues on those pages.

const POLL_MILLISECONDS = 1_000;
/** After this many polls, the receipt page takes over the waiting. */
const MAX_POLLS = 20;
/** Enough attempts, at one for each poll, to outlast a restart of the site. */
const MAX_ATTEMPTS = 60;

const pause = () => new Promise((resolve) => setTimeout(resolve, POLL_MILLISECONDS));

/** Most visits are for reading, so the passkey code is loaded only once the member has made a choice. */
const loadPasskey = () => import('./passkey.js').then((module) => module.default, () => undefined);
document.addEventListener('change', loadPasskey, { once: true });

/** @typedef {{ url: URL, ok: boolean, status: number, html: Document, json?: string }} Page An answer in JSON has empty HTML. */
/** @typedef {Record<'noPasskeys' | 'isNewcomer' | 'owner' | 'existingPasskey' | 'expectedPasskey', unknown>} PasskeySetup */
/** @typedef {import('./card.js').Setup & PasskeySetup & { card: { isOnly?: boolean, say?: object } }} Setup */

/** An error whose message is meant for the member. */
export class Notice extends Error {}

/**
 * @param {string | URL} url
 * @param {Record<string, string>} [fields] Posted, if given.
 * @returns {Promise<Page>}
 */
async function load(url, fields) {
  const response = await fetch(url, fields && { method: 'POST', body: new URLSearchParams(fields) });
  const body = await response.text();
  const json = response.headers.get('content-type') === 'application/json' ? body : undefined;
  const html = new DOMParser().parseFromString(json ? '' : body, 'text/html');
  return { url: new URL(response.url), ok: response.ok, status: response.status, html, json };
}

/** @param {Page} page */
const alertOf = (page) => page.html.querySelector('[role=alert]')?.textContent ?? '';

/**
 * Like `load`, but tries again while the site can't be reached. A signature that is sent twice counts once, and leads to
 * the same receipt.
 * @param {string | URL} url
 * @param {Record<string, string>} [fields]
 * @returns {Promise<Page>}
 */
async function loadWithRetries(url, fields) {
  for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts += 1) {
    const page = await load(url, fields).catch(() => undefined);
    // A reverse proxy's error page has no alert. After a lost answer, the site's own error doesn't mean that nothing arrived.
    if (page && (page.status < 500 || (attempts === 0 && alertOf(page)))) return page;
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
 * Prompts for a passkey or a voting card, and returns the fields with its signature. Returns nothing if the browser has no
 * passkeys, or if the member also has a wallet and so must choose.
 * @param {Setup | null} setup
 * @returns {Promise<Record<string, string> | undefined>}
 */
async function askForSignature(setup) {
  if (!setup) return undefined;
  /** @type {Array<() => Promise<Record<string, string>>>} */
  const prompts = [];
  /** @type {(key: string, name: string, prompt: typeof prompts[0]) => void} */
  const offer = (_key, _name, prompt) => void prompts.push(prompt);
  if (setup.card?.isOnly) {
    Object.assign(setup.say, setup.card.say);
    const { default: card } = await import('./card.js');
    card(setup, offer);
  } else if (setup.wallets.every((wallet) => 'passkey' in wallet)) {
    const passkey = await loadPasskey();
    passkey?.(setup, offer);
  }
  return prompts[0]?.().catch(({ message }) => {
    throw new Notice((setup.say[message] ?? setup.say.failed).replace('%', () => message));
  });
}

/**
 * Signs the sign page's message, and returns the page that follows. Returns the sign page itself if the member must use it.
 * @param {Page} page
 * @returns {Promise<Page>}
 */
async function sign(page) {
  const signature = await askForSignature(JSON.parse(page.html.getElementById('wallets')?.dataset.setup ?? 'null'));
  if (!signature) return page;
  const signForm = /** @type {HTMLFormElement} */ (page.html.getElementById('form-sign'));
  const next = await loadWithRetries(page.url, { ...fieldsOf(signForm), ...signature });
  if (!next.ok) throw new Notice(alertOf(next));
  return next;
}

/** @param {Page} page */
const stateOf = (page) => (page.url.pathname.startsWith('/receipts/') ? page.html.getElementById('live')?.dataset.state : undefined);

/**
 * Reloads a pending receipt for a while.
 * @param {Page} first
 * @returns {Promise<Page>}
 */
async function waitForResult(first) {
  let page = first;
  for (let polls = 0; stateOf(page) === 'received' && polls < MAX_POLLS; polls += 1) {
    await pause();
    page = await loadWithRetries(page.url);
  }
  return page;
}

/**
 * Continues from the page that answered a form, as `signAndWait` describes.
 * @param {HTMLFormElement} form
 * @param {Page} answer
 * @returns {Promise<string | void>}
 */
async function followPages(form, answer) {
  // Nothing was stored, so the browser can send the form again and show the errors.
  if (!answer.ok) return form.submit();
  const page = await waitForResult(answer.url.pathname.startsWith('/sign/') ? await sign(answer) : answer);
  if (stateOf(page) !== 'counted') return location.assign(page.url);
  return page.url.pathname.split('/').at(-1);
}

/**
 * Returns the receipt's ID once the message has counted. In any other case, the browser leaves for the page that explains.
 * @param {HTMLFormElement} form
 * @returns {Promise<string | void>}
 */
export async function signAndWait(form) {
  return followPages(form, await load(form.action, fieldsOf(form)));
}

/**
 * Signs a prepared ballot, and posts the vote form again with it. Returns the receipt's ID once the ballot has counted.
 * @param {HTMLFormElement} form
 * @param {Record<string, string>} fields The fields of the first post.
 * @param {{ prepared: object, setup: Setup }} firstAnswer
 * @returns {Promise<string | void>}
 */
async function castBallot(form, fields, { prepared, setup }) {
  const signed = await askForSignature(setup);
  if (!signed) return form.submit();
  const answer = await loadWithRetries(form.action, { ...fields, 'prepared-ballot': JSON.stringify(prepared), signature: signed.signature });
  // The session has ended. The site keeps a form that the browser sends, until the member has signed in again.
  if (answer.html.querySelector('.prompt')) return form.submit();
  if (!answer.ok || !answer.json) throw new Notice(alertOf(answer));
  const { receipt, isCounted } = JSON.parse(answer.json);
  if (isCounted) return receipt;

  const page = await waitForResult(await loadWithRetries(`/receipts/${receipt}`));
  if (stateOf(page) === 'counted') return receipt;
  if (stateOf(page) === 'refused') throw new Notice(alertOf(page));
  // The ballot may yet be refused, and the receipt has no copy of the form.
  const { keepDrafts } = await import('./typed-text.js');
  keepDrafts();
  return location.assign(page.url);
}

/** @param {string | void} receipt */
function showVote(receipt) {
  if (receipt) location.replace(`${location.pathname}?receipt=${receipt}#vote`);
}

/** @param {HTMLFormElement} form */
export async function signInPlace(form) {
  showVote(await signAndWait(form));
}

/**
 * Like `signInPlace`, for the form of an open vote. The site answers with the ballot to sign if one passkey is enough.
 * @param {HTMLFormElement} form
 */
export async function voteInPlace(form) {
  const fields = fieldsOf(form);
  const answer = await load(form.action, { ...fields, button: 'prepare' });
  if (answer.ok && answer.json) showVote(await castBallot(form, fields, JSON.parse(answer.json)));
  else showVote(await followPages(form, answer));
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
