// A browser without JavaScript, for the scripts that `record` runs.
import assert from "node:assert/strict";

/** @typedef {Record<string, string>} Fields */

/** @param {string} html */
const unescaped = (html) => html.replace(/&#(\d+);/g, (_, number) => String.fromCodePoint(number));

/**
 * @param {string} tag
 * @param {string} name
 */
function attribute(tag, name) {
  const found = new RegExp(`\\s${name}="([^"]*)"`).exec(tag);
  return found ? unescaped(found[1]) : undefined;
}

/**
 * Returns what a form would send if nobody changed it.
 * @param {string} form
 */
function defaultsOf(form) {
  /** @type {Fields} */
  const fields = {};
  for (const [tag] of form.matchAll(/<input[^>]*\sname=[^>]*>/g)) {
    const isChoice = /type="(checkbox|radio)"/.test(tag);
    if (isChoice && !/\schecked/.test(tag)) continue;
    fields[attribute(tag, "name")] = attribute(tag, "value") ?? (isChoice ? "on" : "");
  }
  for (const [, tag, text] of form.matchAll(/<textarea([^>]*)>\n?([^<]*)/g)) {
    fields[attribute(tag, "name")] = unescaped(text);
  }
  for (const [, tag, options] of form.matchAll(/<select([^>]*)>(.*?)<\/select>/gs)) {
    const selected = /<option[^>]*\sselected[^>]*>/.exec(options)?.[0];
    fields[attribute(tag, "name")] = attribute(selected ?? options, "value");
  }
  return fields;
}

export class Browser {
  /** @type {Map<string, string>} */
  cookies = new Map();
  path = "/";
  body = "";

  /** @param {string} origin */
  constructor(origin) {
    this.origin = origin;
  }

  /**
   * Opens a page or posts a form, follows redirects, and returns the last response's body.
   * @param {string} path
   * @param {Fields} [fields]
   * @returns {Promise<string>}
   */
  async send(path, fields) {
    const response = await fetch(new URL(path, this.origin), {
      method: fields ? "POST" : "GET",
      body: fields && new URLSearchParams({ csrf: this.cookies.get("folkmoot-csrf"), ...fields }),
      headers: { cookie: [...this.cookies].map((pair) => pair.join("=")).join("; ") },
      redirect: "manual",
    });
    for (const cookie of response.headers.getSetCookie()) {
      const [name, value] = cookie.split(/[=;]/);
      this.cookies.set(name, value);
    }
    this.path = path;
    this.body = await response.text();
    assert.ok(response.status < 400, `${path}: ${this.body}`);
    const next = response.headers.get("location");
    return next ? this.send(next) : this.body;
  }

  /**
   * Sends a form of the current page with its preselected values, apart from the answers.
   * @param {string} id
   * @param {Fields} answers
   */
  submit(id, answers) {
    const form = new RegExp(`id="form-${id}".*?</form>`, "s").exec(this.body);
    assert.ok(form, `${this.path} has no form ${id}: ${this.body}`);
    return this.send(this.path, { ...defaultsOf(form[0]), ...answers });
  }

  /** Returns the exact text that the current page asks to sign. */
  textToSign() {
    return unescaped(/<pre lang="en">([^<]*)<\/pre>/.exec(this.body)[1]);
  }

  /**
   * @param {string} wallet
   * @param {(text: string) => string | Promise<string>} sign
   * @param {string} [back] The page to open afterwards.
   * @param {Fields} [fields]
   */
  async signIn(wallet, sign, back = "/", fields = {}) {
    await this.send("/wallet");
    const { challenge, text } = JSON.parse(await this.send("/wallet", { form: "challenge", wallet }));
    await this.send(`/wallet?back=${back}`, { form: "connect", challenge, signature: await sign(text), ...fields });
  }

  /**
   * Accepts an invitation with the release's own script.
   * @param {URL} invitation
   * @param {string} assets The folder of the release's scripts.
   */
  async join(invitation, assets) {
    const { signWith } = await import(`${assets}/private-key.js`);
    const [tag] = /id="join"[^>]*/.exec(await this.send(invitation.pathname));
    const setup = JSON.parse(attribute(tag, "data-setup"));
    const signature = await signWith(setup.key, invitation.hash.slice(1), new TextEncoder().encode(setup.text));
    await this.send(invitation.pathname, { form: "claim", signature });
  }
}
