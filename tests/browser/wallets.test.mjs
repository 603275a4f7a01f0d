// Passkeys and wallets that differ from the ideal: password managers, older devices, smart accounts and phone apps.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createPrivateKey, createPublicKey } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { audit } from './lib/audit.mjs';
import { Person, browser, watched } from './lib/person.mjs';
import { home, relayer } from './lib/site.mjs';
import { cosmos, ethereum } from './lib/wallets.mjs';

const { site } = await relayer();
const SCREENSHOTS = fileURLToPath(new URL('../../artifacts/screenshots', import.meta.url));

/**
 * Opens the wallet page in a new browser.
 * @param {{ install: Function }} wallet
 * @param {string} origin
 */
async function visitor(wallet, origin = site) {
  const context = await browser.newContext({ baseURL: origin, viewport: { width: 390, height: 700 } });
  const person = Object.assign(new Person(), { wallet, site: origin, context, page: await watched(context, origin) });
  await wallet.install(context, person.page);
  await person.open('/wallet');
  return person;
}

/**
 * Chromium's virtual authenticator.
 * @param {{ isSynced?: boolean, quirk?: () => void }} device `quirk` runs in each page, as a password manager's extension does.
 */
function authenticator({ isSynced = true, quirk = () => {} } = {}) {
  const wallet = { name: 'Pat', label: 'my passkey' };
  wallet.install = async (context, page) => {
    const devtools = await context.newCDPSession(page);
    const options = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
    await devtools.send('WebAuthn.enable');
    const id = await devtools.send('WebAuthn.addVirtualAuthenticator', { options: { ...options, defaultBackupEligibility: isSynced, defaultBackupState: isSynced } });
    wallet.addresses = async () => (await devtools.send('WebAuthn.getCredentials', id)).credentials.map(addressOf);
    wallet.prompts = 0;
    devtools.on('WebAuthn.credentialAsserted', () => (wallet.prompts += 1));
    await context.addInitScript(quirk);
  };
  return wallet;
}

/** @param {{ privateKey: string }} credential */
function addressOf({ privateKey }) {
  const key = createPublicKey(createPrivateKey({ key: Buffer.from(privateKey, 'base64'), format: 'der', type: 'pkcs8' }));
  const point = key.export({ format: 'der', type: 'spki' }).subarray(-64);
  return Buffer.of(2 + (point[63] & 1), ...point.subarray(0, 32)).toString('hex');
}

/**
 * Presses a button, and checks the first thing that the page then says or does.
 * @param {Person} person
 * @param {string} button
 * @param {RegExp} expected
 * @param {string} screenshot
 */
async function isTold(person, button, expected, screenshot) {
  await person.push(button);
  await person.sees(/^(?![^]*Waiting for you to confirm)/);
  assert.match(await person.text(), expected);
  await person.page.screenshot({ path: `${SCREENSHOTS}/${screenshot}.png`, fullPage: true });
}

test('a member signs in with one prompt, and gets back what they typed after being signed out', async () => {
  const pat = await visitor(authenticator());
  await audit(pat, { 'sign-in': '/wallet' });
  await pat.press('Create a passkey');
  assert.equal(pat.wallet.prompts, 1, 'the test signature signs in');
  [pat.wallet.address] = await pat.wallet.addresses();
  await pat.open('/found/group');
  await pat.founds('Bike Kitchen', 'worker-cooperative', [pat.wallet]);
  await pat.open(`${pat.group}/threads/round`);
  await pat.fill({ question: 'Who has the spare key?' });
  await pat.context.clearCookies({ name: /session|wallet/ });
  await pat.press('Start a sharing round');
  await pat.sees('We have kept what you typed');
  await Promise.all([pat.page.waitForURL(/\/wallet/), pat.page.locator('main').getByRole('link', { name: 'Sign in' }).click()]);
  await pat.press('Sign in with a passkey');
  assert.equal(pat.wallet.prompts, 2);
  assert.equal(await pat.page.inputValue('[name=question]'), 'Who has the spare key?');
  await pat.press('Start a sharing round');
  await pat.sees('Who has the spare key?');
  await pat.open('/account');
  await pat.sees('Chrome on Linux', 'This device');
  await audit(pat, { account: '/account' });
});

test('a passkey that has no seat yet signs in again with a second prompt', async () => {
  const noor = await visitor(authenticator());
  await noor.press('Create a passkey');
  await noor.signsOut();
  await noor.open('/wallet?back=/account');
  await noor.press('Sign in with a passkey');
  await noor.sees('once more');
  await noor.press('Sign in with a passkey');
  await noor.sees('This device');
  assert.deepEqual([await noor.key()], await noor.wallet.addresses());
});

test('a Cosmos wallet signs in as it connects, and is only remembered if it cannot sign messages', async () => {
  const leo = await visitor(await cosmos('Leo'));
  for (const expected of ['This device', 'Sign in to confirm']) {
    await leo.open('/wallet?back=/account');
    if (expected !== 'This device') await leo.page.evaluate(() => void (window.keplr.signArbitrary = () => Promise.reject(new Error('Not supported'))));
    await leo.press('Use Keplr');
    await leo.sees(expected);
  }
});

test('a passkey is created whatever getPublicKey does', async () => {
  const quirks = [
    () => (AuthenticatorAttestationResponse.prototype.getPublicKey = () => null),
    () => (AuthenticatorAttestationResponse.prototype.getPublicKey = () => 'MFkwEwYHKoZIzj0CAQ'),
    () => (AuthenticatorAttestationResponse.prototype.getPublicKey = undefined),
  ];
  for (const quirk of quirks) {
    const pat = await visitor(authenticator({ quirk }));
    await pat.press('Create a passkey');
    assert.deepEqual([await pat.key()], await pat.wallet.addresses());
    assert.doesNotMatch(await pat.text(), /backed up/);
  }
});

test('a passkey whose signatures the contract would refuse gets no address', async () => {
  const sortsClientData = () => {
    const { get } = Object.getOwnPropertyDescriptor(AuthenticatorResponse.prototype, 'clientDataJSON');
    Object.defineProperty(AuthenticatorAssertionResponse.prototype, 'clientDataJSON', {
      get() {
        const data = JSON.parse(new TextDecoder().decode(get.call(this)));
        return new TextEncoder().encode(JSON.stringify(data, Object.keys(data).sort())).buffer;
      },
    });
  };
  const returnsRsa = () => {
    const create = navigator.credentials.create.bind(navigator.credentials);
    navigator.credentials.create = ({ publicKey }) => create({ publicKey: { ...publicKey, pubKeyCredParams: [{ type: 'public-key', alg: -257 }] } });
  };
  for (const quirk of [sortsClientData, returnsRsa]) {
    await isTold(await visitor(authenticator({ quirk })), 'Create a passkey', /can't sign votes/, 'passkey-unusable');
  }
});

test('a device that cannot create the passkey is told of other ways', async () => {
  const quirks = [
    () => (navigator.credentials.create = () => Promise.reject(new DOMException('', 'NotAllowedError'))),
    () => (navigator.credentials.create = () => Promise.reject(new DOMException('', 'NotSupportedError'))),
  ];
  for (const quirk of quirks) {
    await isTold(await visitor(authenticator({ quirk })), 'Create a passkey', /your phone or a password manager/, 'passkey-not-created');
  }
});

test('an interrupted test resumes with the same passkey', async () => {
  const refusesOnce = () => {
    navigator.credentials.get = () => {
      delete navigator.credentials.get;
      return Promise.reject(new DOMException('', 'NotAllowedError'));
    };
  };
  const pat = await visitor(authenticator({ quirk: refusesOnce }));
  await isTold(pat, 'Create a passkey', /still needs a test/, 'passkey-untested');
  await pat.press('Create a passkey');
  assert.deepEqual([await pat.key()], await pat.wallet.addresses());
});

test('a passkey without a backup leads to adding a second one', async () => {
  const pat = await visitor(authenticator({ isSynced: false }));
  await pat.press('Create a passkey');
  assert.match(await pat.text(), /Once you have joined a group, add a second passkey/);
  await audit(pat, { 'unsynced-newcomer': '/' });
  [pat.wallet.address] = await pat.wallet.addresses();
  await pat.open('/found/group');
  await pat.founds('Allotments', 'worker-cooperative', [pat.wallet]);
  const invitations = pat.path;
  await pat.signsOut();
  await pat.open('/wallet');
  await pat.press('Sign in with a passkey');
  await audit(pat, { 'unsynced-member': '/account', 'unsynced-invitations': invitations });
  await pat.open('/');
  await pat.press('Add a device');
  assert.match(pat.path, /\/account\/devices$/);
});

test('a smart account is not connected', async () => {
  const sam = await visitor(ethereum('Sam'));
  sam.wallet.trouble = { result: [ethereum('a contract that Sam owns').address] };
  await sam.press('Use Fox');
  assert.match(await sam.text(), /Smart accounts such as Safe aren't supported/);
  await sam.page.screenshot({ path: `${SCREENSHOTS}/smart-account.png`, fullPage: true });
  await sam.press('Use Fox');
  assert.equal(await sam.key(), sam.wallet.address);
});

test('a wallet that announces itself after the page has loaded gets a button', async () => {
  const fay = await visitor({ install() {} });
  await fay.page.evaluate(() => dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail: { info: { uuid: '1', name: 'Late Fox' } } })));
  await fay.sees('Use Late Fox');
});

test("a phone's browser links to the wallet apps", async (t) => {
  const args = ['serve', '--json', '--listen', '127.0.0.1:0', '--home', join(home, 'site'), '--public-url', 'https://vote.example.coop'];
  const server = spawn(process.env.FOLKMOOT, args, { env: { FOLKMOOT_LOG: 'error' }, stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => server.kill('SIGKILL'));
  const [line] = await once(createInterface(server.stdout), 'line');
  const phone = await visitor({ install() {} }, JSON.parse(line).rpc.replace(/\/rpc$/, ''));
  const links = () => phone.page.locator('main a[href^="https:"]').evaluateAll((all) => all.map((link) => link.href));
  const metamask = 'https://link.metamask.io/dapp/vote.example.coop/wallet?back=%2Fnotifications';
  const keplr = `https://deeplink.keplr.app/web-browser?url=${encodeURIComponent('https://vote.example.coop/wallet?back=%2Fnotifications')}`;

  await phone.open('/wallet?back=/setup/secret/founder');
  assert.deepEqual(await links(), []);
  for (const [wallet, link] of [[ethereum('Eve'), metamask], [await cosmos('Leo'), keplr]]) {
    await phone.open('/wallet?back=/notifications');
    assert.deepEqual(await links(), [metamask, keplr]);
    await phone.push('I have a crypto wallet');
    await phone.fill({ wallet: wallet.address });
    await phone.press('Use this address');
    await Promise.all([phone.page.waitForEvent('load'), phone.page.locator('#form-sign-in button').click()]);
    assert.deepEqual(await links(), [link]);
  }
  await isTold(phone, 'Sign another way', /find that wallet[^]*Open in Keplr/, 'sign-in-app');
  await audit(phone, { 'wallet-apps': '/wallet' });
});
