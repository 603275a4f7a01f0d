// Writes down what the officers' scripts read, in the format of `answers` in `linked.sh`.
import { appendFileSync } from "node:fs";

import { Group } from "./group.mjs";
import { Member } from "./member.mjs";

const EVERY_GROUP = ["members", "proposals", "books", "books/ledger", "books/report", "books/obligations"];
const OWN_BANK = [...EVERY_GROUP, "books/bank-account", "books/bank-ledger"];
const INVITATIONS = ["invitations", "invitations/1/people"];
const WITH_DUES = [...OWN_BANK, ...INVITATIONS, "rules", "books/dues", "books/member-payments", "books/accounts"];
const MEMBER_LIST = ["people", "people?status=former", "member-list/counts", "member-list/log", "member-list/waiting"];
const CONFIRMATION = ["proposals/1", "proposals/1/votes"];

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
  /** @param {string} route */
  async function readMeeting(route) {
    const { minutes } = await read(route);
    await read(`${route}/record`);
    if (minutes.is_final) await read(`${route}/minutes`);
  }
  for (const route of routes) {
    const { items } = await read(route);
    if (route === "books/accounts") {
      for (const { member } of items) await read(`${route}/${member}`);
    } else if (route === "meetings") {
      for (const { id } of items) await readMeeting(`${route}/${id}`);
    }
  }
}

export async function record() {
  await recordGroup("riverside", "Ada", [...WITH_DUES, "offices", "invitations/2/people", "books/statement"]);
  await recordGroup("riverside", "Bo", ["register"]);
  await recordGroup("valley", "Roy", [...WITH_DUES, "federation/members"]);
  const balances = `books/balances/${new Group("summer", []).address}`;
  await recordGroup("hikers", "Hana", [...OWN_BANK, balances]);
  await recordGroup("swimmers", "Sam", [...OWN_BANK, balances]);
  await recordGroup("paddlers", "Ria", [...OWN_BANK, balances]);
  await recordGroup("summer", "Hana", [...EVERY_GROUP, balances]);
  await recordGroup("hall", "Hedy", [...WITH_DUES, ...CONFIRMATION]);
  await recordGroup("hall", "Hugo", [...MEMBER_LIST, "register", "meetings"]);
}
