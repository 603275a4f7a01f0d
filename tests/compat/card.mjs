// Joins a group with a new voting card, using a release's own scripts as a browser would. Prints the card's code.
//
//   node card.mjs ASSETS INVITATION-LINK
import assert from "node:assert/strict";
import { createHash } from "node:crypto";

const [assets, link] = process.argv.slice(2);
const { newCode, readCard } = await import(`${assets}/card-code.js`);
const { signWith } = await import(`${assets}/private-key.js`);
const invitation = new URL(link);
globalThis.location = invitation;
/** @type {Map<string, string>} */
const cookies = new Map();

/**
 * Opens a page or posts a form, and returns the response's body.
 * @param {string} path
 * @param {Record<string, string>} [fields]
 */
async function send(path, fields) {
  const response = await fetch(new URL(path, invitation), {
    method: fields ? "POST" : "GET",
    body: fields && new URLSearchParams({ csrf: cookies.get("folkmoot-csrf"), ...fields }),
    headers: { cookie: [...cookies].map((pair) => pair.join("=")).join("; ") },
    redirect: "manual",
  });
  for (const cookie of response.headers.getSetCookie()) {
    const [name, value] = cookie.split(/[=;]/);
    cookies.set(name, value);
  }
  const body = await response.text();
  assert.ok(response.status < 400, `${path}: ${body}`);
  return body;
}

const code = await newCode();
const card = await readCard(code);
await send("/wallet");
const { challenge, text } = JSON.parse(await send("/wallet", { form: "challenge", wallet: card.wallet }));
const answer = await card.sign(createHash("sha256").update(text).digest());
await send(`/wallet?back=${invitation.pathname}`, { form: "connect", challenge, signature: answer, card: "yes" });

const [, escaped] = /id="join"[^>]*data-setup="([^"]*)"/.exec(await send(invitation.pathname));
const setup = JSON.parse(escaped.replace(/&#(\d+);/g, (_, number) => String.fromCodePoint(number)));
const signature = await signWith(setup.key, invitation.hash.slice(1), new TextEncoder().encode(setup.text));
await send(invitation.pathname, { form: "claim", signature });
process.stdout.write(`${code}\n`);
