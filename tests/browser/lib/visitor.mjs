// Somebody with a mouse and a passkey, who uses only what the screen shows. They never type a path or an address.
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { PATIENCE, Person } from './person.mjs';
import { passkey } from './wallets.mjs';

const JARGON = /wasm1\w*|ustake|books~|private:\w|\bblocks? #?\d|\d (more )?blocks?\b/i;
/** The folds that are meant to show addresses and blocks. */
const TECHNICAL_FOLDS = /^(Verify|Sign another way)/;

/** The links, buttons and fields that all visitors have used, and the jargon that they have met. */
export const log = { clicks: [], screens: 0, jargon: new Set() };

/** Runs in the page. Returns its title, its text with the other folds open, and the values of its fields. */
function wholeText(technical) {
  const folds = [...document.querySelectorAll('details:not([open])')].filter((fold) => !technical.test(fold.querySelector('summary').textContent.trim()));
  // Folds that share a name close each other.
  const names = folds.map((fold) => fold.name);
  for (const fold of folds) Object.assign(fold, { name: '', open: true });
  const fields = [...document.querySelectorAll('input:not([type=radio], [type=checkbox]), textarea')].filter((field) => field.checkVisibility());
  const text = [document.title, document.body.innerText, ...fields.flatMap((field) => [field.value, field.placeholder])].join('\n');
  folds.forEach((fold, index) => Object.assign(fold, { open: false, name: names[index] }));
  return text;
}

export function noteJargon(place, text) {
  for (const line of text.split('\n')) if (JARGON.test(line)) log.jargon.add(`${place}: ${line}`);
}

export class Visitor {
  /**
   * @param {string} name
   * @param {string} site
   * @param {string[]} [otherSites] Further origins that the visitor will open.
   * @param {import('playwright-core').BrowserContextOptions} [device]
   */
  static async new(name, site, otherSites = [], device = {}) {
    const person = await Person.new(passkey(name), site, { otherSites, ...device });
    return Object.assign(new Visitor(), { name, email: `${name.split(' ')[0].toLowerCase()}@example.org`, person, page: person.page });
  }

  async #read() {
    const text = await this.page.evaluate(wholeText, TECHNICAL_FOLDS);
    log.screens += 1;
    noteJargon(text.split('\n')[0], text);
  }

  async #use(name, action) {
    log.clicks.push(`${this.name}: ${name}`);
    await action().catch(async (error) => assert.fail(`${this.name} can't use ${name} at ${this.person.path}: ${error.message}\n${await this.person.text()}`));
  }

  #control(name) {
    return this.person.control(name).filter({ visible: true }).first();
  }

  #field(label) {
    return this.page.getByLabel(label).filter({ visible: true }).first();
  }

  /** Opens a link that somebody sent. */
  async opens(link) {
    await this.#use('a link that was sent', () => this.person.load(link));
    await this.#read();
  }

  /** Clicks links or buttons that each lead to another page. */
  async follows(...names) {
    for (const name of names) {
      await this.#use(name, () => Promise.all([this.page.waitForEvent('load'), this.#control(name).click()]));
      await this.#read();
    }
  }

  /**
   * Opens the form for one row of the rules. Only their labels tell the rows' buttons apart.
   * @param {string} row
   */
  async changesRule(row) {
    const button = this.page.getByLabel(`Change: ${row}`).first();
    await this.#use(row, () => Promise.all([this.page.waitForEvent('load'), button.click()]));
    await this.#read();
  }

  /**
   * Follows a link in the page's own content, where the navigation has one of the same name.
   * @param {string} name
   */
  async followsInContent(name) {
    const link = this.page.locator('main a').filter({ hasText: name }).first();
    await this.#use(name, () => Promise.all([this.page.waitForEvent('load'), link.click()]));
    await this.#read();
  }

  /** Clicks a button or a fold, and waits for a text. */
  async presses(name, text) {
    await this.#use(name, () => this.#control(name).click());
    await this.sees(text);
  }

  async types(values) {
    for (const [label, value] of Object.entries(values)) await this.#use(label, () => this.#field(label).fill(value));
  }

  async ticks(label) {
    await this.#use(label, () => this.#field(label).check());
  }

  async selects(label, option) {
    await this.#use(label, () => this.#field(label).selectOption(option));
  }

  async sees(...texts) {
    await this.person.sees(...texts);
    await this.#read();
  }

  /**
   * Reloads at growing intervals, because frequent reloads slow down the site that the visitor is waiting for.
   * @param {() => Promise<boolean>} isReady
   * @param {string} complaint
   */
  async #reloadUntil(isReady, complaint) {
    const until = Date.now() + PATIENCE;
    for (let interval = 500; !(await isReady()); interval = Math.min(2 * interval, 4000)) {
      if (Date.now() > until) assert.fail(`${this.name} ${complaint} at ${this.person.path}:\n${await this.person.text()}`);
      await pause(interval);
      await this.page.reload();
    }
  }

  /** Reloads until the page has a text. That stands for coming back later, so it counts as no click. */
  async waitsFor(hasText, within = 'main') {
    const wanted = this.page.locator(within).filter({ hasText });
    await this.#reloadUntil(async () => (await wanted.count()) > 0, `finds no ${hasText}`);
    await this.#read();
  }

  /**
   * Like `waitsFor`, until nothing on the page matches a selector.
   * @param {string} selector
   */
  async waitsUntilGone(selector) {
    await this.#reloadUntil(async () => (await this.page.locator(selector).count()) === 0, `still finds ${selector}`);
  }

  /** Opens an item under To do on the home page. */
  async takesUp(task) {
    await this.follows(/^Home/);
    await this.waitsFor(task, '#needs');
    await this.follows(task);
  }

  async joins(invitation) {
    await this.opens(invitation);
    await this.presses('Join with a passkey', 'You have joined');
  }

  /** A session ends after 30 days without a visit. */
  async signsIn() {
    await this.opens(`${this.person.site}/wallet`);
    await this.follows('Sign in with a passkey');
  }

  /** Signs what the page shows, and arrives on the next one. */
  async confirms() {
    await this.follows('Sign with my passkey');
  }

  /** Like `confirms`, for a message that gets a receipt. */
  async signs() {
    await this.confirms();
    const state = await this.page.locator('#live[data-state]:not([data-state=received])').getAttribute('data-state');
    assert.equal(state, 'counted', await this.person.text());
    await this.#read();
  }
}
