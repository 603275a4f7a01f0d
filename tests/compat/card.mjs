// Joins a group with a new voting card, using a release's own scripts as a browser would. Prints the card's code.
//
//   node card.mjs ASSETS INVITATION-LINK
import { createHash } from "node:crypto";

import { Browser } from "./browser.mjs";

const [assets, link] = process.argv.slice(2);
const { newCode, readCard } = await import(`${assets}/card-code.js`);
const invitation = new URL(link);
globalThis.location = invitation;

const code = await newCode();
const card = await readCard(code);
const browser = new Browser(invitation.origin);
/** @param {string} text */
const sign = (text) => card.sign(createHash("sha256").update(text).digest());
await browser.signIn(card.wallet, sign, invitation.pathname, { card: "yes" });
await browser.join(invitation, assets);
process.stdout.write(`${code}\n`);
