// Drives Debian's Firefox and WebKitGTK over WebDriver. Playwright can drive only its own patched builds of them.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { PATIENCE } from '../lib/person.mjs';

/** Starts a server that hangs up on everybody. */
async function listen() {
  const server = createServer((socket) => socket.destroy()).unref();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

/** Runs in the page. */
function findUsable(selector, text) {
  if (document.readyState !== 'complete') return null;
  const found = [...document.querySelectorAll(selector)].find((element) => element.checkVisibility() && !element.disabled && element.textContent.includes(text));
  found?.scrollIntoView({ block: 'center' });
  return found;
}

export class Driver {
  static async firefox() {
    // Firefox's own background requests end here. It never sends localhost through a proxy.
    const proxy = `127.0.0.1:${(await listen()).address().port}`;
    const prefs = {
      'security.webauth.webauthn_enable_softtoken': true,
      'security.webauth.webauthn_enable_usbtoken': false,
      'network.dns.disabled': true,
      'network.trr.mode': 5,
      'network.proxy.allow_bypass': false,
      'network.proxy.failover_direct': false,
    };
    const driver = await Driver.#start('geckodriver', ['--websocket-port=0'], {
      proxy: { proxyType: 'manual', httpProxy: proxy, sslProxy: proxy },
      'moz:firefoxOptions': { binary: process.env.FIREFOX, args: ['-headless'], prefs },
    });
    await driver.post('/webauthn/authenticator', { protocol: 'ctap2_1', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true, isUserConsenting: true });
    return driver;
  }

  static webkit() {
    return Driver.#start('WebKitWebDriver', [], { 'webkitgtk:browserOptions': { binary: process.env.MINIBROWSER, args: ['--automation'] } });
  }

  static async #start(program, options, alwaysMatch) {
    const spare = await listen();
    const { port } = spare.address();
    await once(spare.close(), 'close');
    const driver = new Driver();
    driver.child = spawn(program, [`--port=${port}`, ...options], { stdio: 'ignore' });
    process.on('exit', () => driver.child.kill());
    driver.url = `http://127.0.0.1:${port}`;
    await driver.until(program, () => driver.get('/status'));
    const { sessionId, capabilities } = await driver.post('/session', { capabilities: { alwaysMatch } });
    driver.url += `/session/${sessionId}`;
    driver.version = capabilities.browserVersion;
    await driver.post('/window/rect', { width: 500, height: 900 });
    return driver;
  }

  async send(method, path, body) {
    const response = await fetch(this.url + path, { method, body: JSON.stringify(body), headers: { 'content-type': 'application/json' } });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  }

  get = (path) => this.send('GET', path);
  post = (path, body = {}) => this.send('POST', path, body);
  open = (url) => this.post('/url', { url });
  evaluate = (inPage, ...args) => this.post('/execute/sync', { script: `return (${inPage})(...arguments)`, args });
  text = () => this.evaluate(() => document.body.innerText.replace(/\s+/g, ' '));
  sees = (text) => this.until(text, async () => (await this.text()).includes(text));

  /** Repeats an attempt until it returns something. It may fail while a page is loading. */
  async until(wanted, attempt) {
    for (const end = Date.now() + PATIENCE; Date.now() < end; await pause(400)) {
      const result = await attempt().catch(() => undefined);
      if (result) return result;
    }
    throw new Error(`no ${wanted} in: ${await this.text()}`);
  }

  /** Returns the path of an element's commands. */
  async find(selector, text = '') {
    const element = await this.until(`${selector} ${text}`, () => this.evaluate(findUsable, selector, text));
    return `/element/${Object.values(element)[0]}`;
  }

  async click(text, selector = 'main :is(a, button, label), dialog button') {
    await this.post(`${await this.find(selector, text)}/click`);
  }

  async type(selector, text) {
    await this.post(`${await this.find(selector)}/value`, { text });
  }

  async quit() {
    await this.send('DELETE', '');
    this.child.kill();
  }
}
