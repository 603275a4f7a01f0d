// Writes down what the officers' scripts read, in the format of `answers` in `linked.sh`.
import { appendFileSync } from "node:fs";

import { Group } from "./group.mjs";
import { Member } from "./member.mjs";

const EVERY_GROUP = ["members", "proposals", "books", "books/ledger", "books/report", "books/obligations"];
const OWN_BANK = [...EVERY_GROUP, "books/bank-account", "books/bank-ledger"];
const INVITATIONS = ["invitations", "invitations/1/people"];
const WITH_DUES = [...OWN_BANK, ...INVITATIONS, "rules", "books/dues", "books/member-payments", "books/accounts"];

/**
 * @param {string} key
 * @param {string} officer
 * @param {string[]} routes
 */
async function recordGroup(key, officer, routes) {
  const group = new Group(key, await Member.signedIn(officer));
  const { secret: token } = await group.call("tokens", { name: "Records" });
  /** @param {string} route */
  async function read(route) {
    const path = `groups/${group.address}/${route}`;
    const answer = await group.treasurer.call(path, undefined, token);
    appendFileSync("answers.jsonl", `${JSON.stringify({ path: `/api/v1/${path}`, token, answer })}\n`);
    return answer;
  }
  for (const route of routes) {
    const { items } = await read(route);
    if (route !== "books/accounts") continue;
    for (const { member } of items) await read(`${route}/${member}`);
  }
}

export async function record() {
  await recordGroup("riverside", "Ada", [...WITH_DUES, "offices", "invitations/2/people", "books/statement"]);
  await recordGroup("riverside", "Bo", ["register"]);
  await recordGroup("valley", "Roy", [...WITH_DUES, "federation/members"]);
  await recordGroup("hikers", "Hana", OWN_BANK);
  await recordGroup("swimmers", "Sam", OWN_BANK);
  await recordGroup("paddlers", "Ria", OWN_BANK);
  await recordGroup("summer", "Hana", EVERY_GROUP);
}
