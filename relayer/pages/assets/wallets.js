// Buttons that fill a form in by asking a wallet. The form works without them.
//
// The server says what is wanted (`task`: connect, create, pay or sign) and has all sentences. Each kind of wallet offers its
// buttons; a button's action gives the values of fields, or throws an error whose message is the key of a sentence.
import card from './card.js';
import cosmos from './cosmos.js';
import ethereum from './ethereum.js';
import { otherBrowser } from './other-browser.js';
import passkey from './passkey.js';

const island = document.getElementById('wallets');
const [buttons, status] = island.children;
const setup = JSON.parse(island.dataset.setup);
Object.assign(setup.say, setup.card?.say);
const form = document.getElementById(`form-${setup.form}`);
// A fragment, such as an invitation's secret, survives signing in.
if (setup.task === 'connect' && !form.action.includes('#')) form.action += location.hash;

const elsewhere = island.appendChild(otherBrowser(setup.say));

// a voting card comes last, after any advice on passkeys, unless the member signed in with one
const cards = setup.card && !setup.card.isOnly && island.appendChild(Object.assign(document.createElement('p'), { className: 'buttons cards' }));

// where a new passkey would be an empty account, its button follows the explanation
const newAccount = document.getElementById('new-account');

const sentence = (key, name = '') => (setup.say[key] ?? setup.say.failed).replace('%', () => name);

function tell(key, name) {
  status.textContent = key ? sentence(key, name) : '';
  status.className = key ? 'warning' : '';
  elsewhere.hidden = !['no-passkeys', 'not-created', 'not-signed-in'].includes(key);
  if (key === 'not-signed-in') newAccount?.closest('details').setAttribute('open', '');
}

function fill(values) {
  for (const [name, value] of Object.entries(values)) {
    const field = form.elements[name] ?? form.appendChild(Object.assign(document.createElement('input'), { type: 'hidden', name }));
    field.value = value;
  }
}

// a computer without a network still reaches its own site
const isLocal = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);

async function send() {
  if (navigator.onLine || (isLocal && (await fetch(import.meta.url, { cache: 'no-store' }).catch(() => false)))) return form.submit();
  tell('offline');
  addEventListener('online', send, { once: true });
}

function offer(key, name, act) {
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: sentence(key, name) });
  // it stays enabled: a wallet whose window was closed may never answer
  button.addEventListener('click', async () => {
    tell('waiting');
    try {
      fill(await act());
    } catch (error) {
      return tell(error.message in setup.say ? error.message : 'failed', error.cause ?? error.message);
    }
    if (setup.task === 'create') tell('created');
    else if (setup.task === 'pay') tell();
    else send();
  });
  if (cards && key.startsWith('card-')) return cards.append(button);
  if (newAccount && key === 'passkey-create') return newAccount.append(button);
  // the sign-in screen keeps crypto wallets in a fold, which opens if the browser has one
  const list = (key === 'connect' && document.getElementById('crypto-wallets')) || buttons;
  // Keplr's own account comes before the Ethereum account that it also offers
  if (key === 'connect' && name === 'Keplr') list.prepend(button);
  else list.append(button);
  list.closest('details')?.setAttribute('open', '');
  tell();
}

const wantsPasskey = ['connect', 'create'].includes(setup.task) || setup.wallets.some((wallet) => wallet.passkey);
tell(wantsPasskey && !window.PublicKeyCredential ? 'no-passkeys' : 'none');
for (const [kind, offers] of Object.entries({ ethereum, cosmos, passkey })) {
  const wallets = setup.wallets.flatMap((wallet) => wallet[kind] ?? []);
  const isWanted = { connect: true, create: kind === 'passkey', pay: kind === 'cosmos', sign: wallets.length > 0 };
  if (isWanted[setup.task] && !setup.card?.isOnly) offers({ ...setup, wallets }, offer);
}
if (setup.card) card(setup, offer);
