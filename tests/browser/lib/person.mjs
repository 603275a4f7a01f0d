// Somebody with a browser, a wallet and a keyboard, and no mouse.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { chromium } from 'playwright-core';
import { onScreen } from './screen.mjs';

/** How long to wait for anything, in milliseconds. Lower it to see failures sooner. */
export const PATIENCE = Number(process.env.PATIENCE ?? 90_000);
export const VOTE = /^\s*Vote\s*$/;
/**
 * Returns the words with which a page confirms a vote.
 * @param {string} choice
 */
export const confirmationOf = (choice) => ({ abstain: 'You abstained', stand_aside: 'You stood aside', block: 'You voted to block' })[choice] ?? `You voted ${choice}`;
export const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ['--disable-gpu', '--disable-quic'] });

/** What no page may ever do: ask another origin, break its own policy, throw, or open a dialog. */
const offences = [];
after(async () => {
  await browser.close();
  assert.deepEqual(offences, []);
});

export async function watched(context, site, otherSites = []) {
  context.setDefaultTimeout(PATIENCE);
  const page = await context.newPage();
  const isOwn = (request) => [site, ...otherSites].some((one) => request.url().startsWith(`${one}/`));
  page.on('request', (request) => /^http/.test(request.url()) && !isOwn(request) && offences.push(request.url()));
  page.on('console', (message) => /Content Security Policy/.test(message.text()) && offences.push(message.text()));
  page.on('pageerror', (error) => offences.push(String(error)));
  page.on('dialog', (dialog) => offences.push(dialog.message()));
  return page;
}

export class Person {
  /** Links followed, fields filled in and buttons pressed. */
  steps = 0;

  /** Somebody who hasn't opened the site yet. `otherSites` are further origins that they will visit. */
  static async new(wallet, site, { otherSites, ...device } = {}) {
    const context = await browser.newContext({ baseURL: site, timezoneId: 'Europe/Madrid', reducedMotion: 'reduce', ...device });
    const person = Object.assign(new Person(), { wallet, site, context, page: await watched(context, site, otherSites) });
    await wallet.install(context, person.page);
    return person;
  }

  /** Somebody who has signed in. */
  static async with(wallet, site, device = {}) {
    const person = await Person.new(wallet, site, device);
    await person.open('/wallet');
    await person.press(wallet.address ? `Use ${wallet.label}` : 'Create a passkey');
    wallet.address ??= await person.key();
    return person;
  }

  get path() {
    return this.page.url().slice(this.site.length);
  }

  /** The key or address that the site has signed in. */
  async key() {
    return (await this.context.cookies()).find(({ name }) => name.endsWith('folkmoot-wallet'))?.value;
  }

  /** The path of the group whose page is open. */
  get group() {
    return this.path.match(/^\/groups\/\w+/)[0];
  }

  async open(path) {
    this.steps += 1;
    return this.load(path);
  }

  /**
   * Goes to an address. An invitation's page loads a second time, once its script has checked the link's secret.
   * @param {string} path
   */
  async load(path) {
    const response = await this.page.goto(path);
    if (path.includes('/join/')) {
      await this.page.waitForFunction(
        () => document.readyState === 'complete' && !(document.querySelector('#join[hidden]') && document.querySelector('#join-problem[hidden]')),
      );
    }
    return response;
  }

  /** Moves the focus to the first visible match. If there is none, opens the folds around the first match. */
  async reach(locator) {
    await locator.first().waitFor({ state: 'attached' }).catch(async (error) => assert.fail(`${error.message}\n${await this.text()}`));
    const visible = locator.filter({ visible: true });
    while ((await visible.count()) === 0) {
      const folded = locator.first().locator('xpath=ancestor::details[not(@open)]/summary');
      assert.ok(await folded.count(), `${locator} is hidden`);
      await this.tabTo(folded);
      await this.page.keyboard.press('Enter');
    }
    return this.tabTo(visible);
  }

  /** Presses Tab until the focus is there. Further presses are swallowed, so that they can be sent in bursts. */
  async tabTo(locator) {
    this.steps += 1;
    const target = await locator.first().elementHandle();
    await target.evaluate((it) => void (it.onkeydown = (event) => event.key !== 'Tab'));
    for (let burst = 0; burst < 60; burst += 1) {
      if (await target.evaluate((it) => it === document.activeElement && !(it.onkeydown = null))) return target;
      await Promise.all(Array.from({ length: burst === 0 ? 2 : 10 }, () => this.page.keyboard.press('Tab')));
    }
    assert.fail(`the keyboard does not reach ${locator}`);
  }

  /** A link or a button that leads to another page. */
  async press(...names) {
    for (const name of names) {
      await this.reach(this.control(name));
      await Promise.all([this.page.waitForEvent('load'), this.page.keyboard.press('Enter')]).catch(async () => assert.fail(`${name} leads nowhere:\n${await this.text()}`));
    }
  }

  /** One that does not. */
  async push(name) {
    await this.reach(this.control(name));
    await this.page.keyboard.press('Enter');
  }

  async clicks(locator) {
    this.steps += 1;
    await locator.click();
  }

  /** Touches something on a phone's screen, without scrolling. */
  async taps(locator) {
    this.steps += 1;
    const { x, y } = await onScreen(locator);
    await this.page.touchscreen.tap(x, y);
  }

  control(name) {
    return this.page.locator('a, button, summary').filter({ hasText: name });
  }

  /** By the names of the fields; of a choice by its value or its label. */
  async fill(values) {
    const { keyboard } = this.page;
    for (const [name, value] of Object.entries(values)) {
      const fields = this.page.locator(`[name="${name}"]:not([type=hidden])`);
      const { type, at, wanted } = await fields.evaluateAll((all, value) => {
        const options = [...(all[0].options ?? all)];
        const wanted = options.findIndex((one) => one.value === value || (one.label ?? one.labels[0]?.textContent ?? '').trim().startsWith(value));
        return { type: all[0].type, wanted, at: Math.max(0, options.findIndex((one) => one.checked || one.selected)) };
      }, value);
      await this.reach(fields.nth(type === 'radio' ? at : 0));
      if (type === 'radio' || type === 'select-one') {
        assert.notEqual(wanted, -1, `${name} has no ${value}`);
        for (let moved = 0; moved < Math.abs(wanted - at); moved += 1) await keyboard.press(wanted > at ? 'ArrowDown' : 'ArrowUp');
        if (type === 'radio') await keyboard.press('Space');
      } else if (type === 'datetime-local') {
        const [year, month, day, hour, minute] = value.split(/\D/);
        await keyboard.type(month + day + year);
        await keyboard.press('ArrowRight');
        await keyboard.type(`${String(hour % 12 || 12).padStart(2, '0')}${minute}${hour < 12 ? 'A' : 'P'}`);
      } else if (type === 'date') {
        await keyboard.type(value.replace(/(\d+)-(\d+)-(\d+)/, '$2$3$1'));
      } else {
        await keyboard.press('Control+A');
        await keyboard.insertText(value);
      }
    }
  }

  text() {
    return this.page.locator('main').innerText();
  }

  /** Now or soon, without doing anything. */
  async sees(...texts) {
    for (const hasText of texts) {
      await this.page.locator('main').filter({ hasText }).waitFor().catch(async () => assert.fail(`no ${hasText} at ${this.path}:\n${await this.text()}`));
    }
  }

  /** Opens a page once it has a text: what a relayer does takes some blocks. */
  async finds(path, text) {
    const until = Date.now() + PATIENCE;
    while (Date.now() < until && !(await (await this.context.request.get(path)).text()).includes(text)) await pause(300);
    await this.open(path);
    assert.ok((await this.page.content()).includes(text), `no ${text} at ${path}:\n${await this.text()}`);
  }

  async signs(button = `Sign with ${this.wallet.label}`) {
    await this.press(button);
    const receipt = this.page.locator('#live[data-state]:not([data-state=received])');
    const state = await receipt.getAttribute('data-state').catch(() => 'missing');
    assert.equal(state, 'counted', await this.text());
  }

  async signsOut() {
    await this.open('/account');
    await this.press('Sign out');
  }

  /** Fills in the form that is open, and signs it. */
  async sends(values = {}) {
    await this.fill(values);
    await this.press('Review and sign');
    await this.signs();
  }

  async proposes(values) {
    await this.sends(values);
    await this.press('View proposal');
    return this.path;
  }

  /** On the proposal that is open. */
  async votes(choice, more = {}) {
    await this.fill({ choice, ...more });
    await this.press(VOTE);
    // A passkey signs in place. A wallet signs on a page of its own.
    if (this.wallet.sign) await this.signs();
    else await this.sees(`${confirmationOf(choice)}.`, 'See my receipt');
  }

  /** On the proposal that their home page asks them about. */
  async answers(title, choice) {
    await this.finds('/', title);
    await this.press(title);
    const { path } = this;
    await this.votes(choice);
    return path;
  }

  async forward(days) {
    await this.open('/playground');
    await this.fill({ days: String(days) });
    await this.press('Skip ahead');
  }

  /** Fills in the first two steps of creating a group of people. */
  async describes(name, preset, members, more = {}) {
    for (const step of [{ name, preset }, { members: members.map((one) => `${one.name}\t${one.address}`).join('\n'), ...more }]) {
      await this.fill(step);
      await this.press('Continue');
    }
  }

  /** A new group, to be founded together with a joint venture. It is open to `othersVote`, which doesn't sign in. */
  async plans(name, preset, members) {
    await this.describes(name, preset, members, { privacy: 'names' });
    await this.press('Add group');
  }

  /** Creates a group of members who have wallets. `othersVote` doesn't sign in, so it needs a public group. */
  async founds(name, preset, members, privacy = 'public') {
    await this.describes(name, preset, members, { privacy });
    await this.press('Continue');
    await this.sees('pays the fees', members.at(-1).address);
    await this.press('Create group');
  }
}

/** The members whom a test does not follow vote by the same forms, without a browser. */
export function othersVote(site, path, wallets, choice = 'yes', version = 1) {
  const vote = async (wallet) => {
    const headers = { cookie: `folkmoot-csrf=token; folkmoot-wallet=${wallet.address}` };
    const post = (url, fields) => fetch(url, { method: 'POST', headers, body: new URLSearchParams({ csrf: 'token', ...fields }) });
    const paper = await post(site + path, { form: `vote${version}`, choice });
    const html = await paper.text();
    const [, shown] = html.match(/<pre[^>]*>([^<]*)/) ?? assert.fail(html.split('<main')[1]);
    let receipt = await post(paper.url, { form: 'sign', signature: await wallet.sign(shown.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))) });
    let said;
    while ((said = await receipt.text()).includes('data-state="received"')) receipt = await pause(300).then(() => fetch(receipt.url));
    assert.match(said, /data-state="counted"/);
  };
  return Promise.all(wallets.map(vote));
}
