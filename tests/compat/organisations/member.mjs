// A person with a passkey. As in `tests/harness`, its secret is the hash of the first name, so tests can sign in too.
import assert from "node:assert/strict";
import { createECDH, createHash, createPrivateKey, sign } from "node:crypto";
import { setTimeout } from "node:timers/promises";

import { Browser } from "../browser.mjs";

const FLAGS_AND_COUNTER = Buffer.of(5, 0, 0, 0, 1);
const DEVICES = "/account/devices";
const BLOCK_WAIT_MS = 3000;

/** @param {string | Buffer} content */
const sha256 = (content) => createHash("sha256").update(content).digest();

/**
 * Polls until `look` finds something, and returns that.
 * @template T
 * @param {() => T | Promise<T>} look
 * @returns {Promise<T>}
 */
export async function eventually(look) {
  for (let attempt = 0; attempt < 240; attempt++) {
    const found = await look();
    if (found) return found;
    await setTimeout(500);
  }
  throw new Error(`timed out: ${look}`);
}

export class Member extends Browser {
  /** @param {string} name */
  constructor(name) {
    super(process.env.SITE_URL);
    const pair = createECDH("prime256v1");
    pair.setPrivateKey(sha256(name));
    const point = pair.getPublicKey();
    const [x, y, d] = [point.subarray(1, 33), point.subarray(33), sha256(name)].map((part) => part.toString("base64url"));
    this.key = createPrivateKey({ format: "jwk", key: { kty: "EC", crv: "P-256", x, y, d } });
    this.wallet = pair.getPublicKey("hex", "compressed");
    this.email = `${name.toLowerCase()}@example.org`;
  }

  /** @param {string[]} names */
  static signedIn(...names) {
    return Promise.all(
      names.map(async (name) => {
        const member = new Member(name);
        await member.signIn(member.wallet, (text) => JSON.stringify(member.assertion(text)));
        return member;
      }),
    );
  }

  /** @param {string} text */
  assertion(text) {
    const client = JSON.stringify({ type: "webauthn.get", challenge: sha256(text).toString("base64url"), origin: this.origin });
    const authenticator = Buffer.concat([sha256("localhost"), FLAGS_AND_COUNTER]);
    return {
      authenticatorData: authenticator.toString("hex"),
      clientDataJSON: Buffer.from(client).toString("hex"),
      signature: sign("sha256", Buffer.concat([authenticator, sha256(client)]), this.key).toString("hex"),
    };
  }

  /**
   * Adds another passkey in all of this member's groups, as "Add a device" does.
   * @param {Member} device
   */
  async addDevice(device) {
    await this.send(DEVICES);
    const [link] = /\/device\/[^<"]+/.exec(await this.send(DEVICES, { form: "add-device" }));
    await device.send(link);
    const { challenge, text } = JSON.parse(await device.send(link, { form: "challenge", wallet: device.wallet }));
    await device.send(link, { form: "connect", challenge, signature: JSON.stringify(device.assertion(text)) });
    const [, code] = /secret center">([^<]+)/.exec(device.body);
    await this.send(this.path, { form: "approve-device", "short-code": code });
    await this.#signPage();
    await this.#signForEachGroup(`approve-device${device.wallet}`);
    await device.#signForEachGroup(`confirm-device${this.wallet}`);
  }

  /**
   * Sends a form of the page of devices for as long as the page offers it.
   * @param {string} form
   */
  async #signForEachGroup(form) {
    while ((await this.send(DEVICES)).includes(`value="${form}"`)) {
      await this.send(DEVICES, { form });
      await this.#signPage();
    }
  }

  async #signPage() {
    await this.send(this.path, { form: "sign", signature: JSON.stringify(this.assertion(this.textToSign())) });
    await setTimeout(BLOCK_WAIT_MS);
  }

  /**
   * Calls the REST API. The request is a POST if it has a body.
   * @param {string} path
   * @param {object} [body]
   * @param {string} [token]
   */
  async call(path, body, token = this.cookies.get("folkmoot-session")) {
    const response = await fetch(`${this.origin}/api/v1/${path}`, {
      method: body ? "POST" : "GET",
      body: JSON.stringify(body),
      headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
    });
    const answer = await response.text();
    assert.ok(response.ok, `${path}: ${answer}`);
    return JSON.parse(answer);
  }

  /**
   * Signs a prepared action, and waits for its block.
   * @param {{ group: string, act: object }} prepared
   */
  async order({ group, act }) {
    const { order, text } = await this.call(`groups/${group}/order-form`, { wallet: this.wallet, act });
    const signatures = [{ wallet: this.wallet, signature: this.assertion(text) }];
    await this.#deliver(`groups/${group}/orders`, { ...order, signatures });
  }

  /**
   * @param {string} group
   * @param {number} proposal
   */
  async voteYes(group, proposal) {
    const path = `groups/${group}/proposals/${proposal}`;
    const ballot = { wallet: this.wallet, choice: "yes" };
    const { revision, expires, text } = await this.call(`${path}/ballot-form`, ballot);
    await this.#deliver(`${path}/ballots`, { ...ballot, revision, expires, signature: this.assertion(text) });
  }

  /**
   * @param {string} path
   * @param {object} signed
   */
  async #deliver(path, signed) {
    const { receipt } = await this.call(path, signed);
    await eventually(async () => {
      const answer = await this.call(`receipts/${receipt}`);
      assert.match(answer.state, /received|carried/, JSON.stringify(answer));
      return answer.state === "carried";
    });
  }
}
