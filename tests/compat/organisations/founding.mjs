// Takes a group through the wizard, and on until its books are open.
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";

import { eventually } from "./member.mjs";

/** @typedef {import("./group.mjs").Group} Group */
/** @typedef {import("../browser.mjs").Fields} Fields */
/**
 * @typedef {object} Answers Every other field keeps the value that the wizard preselects.
 * @property {string} name
 * @property {string} preset
 * @property {Fields} [options] The fields under "More options".
 * @property {string[]} list Its first person is the founder and treasurer.
 * @property {string[]} [officers] In a federation, the other rows with an office that are people.
 * @property {Fields} money
 * @property {Fields} [boardPowers]
 */

/**
 * @param {Group} group
 * @param {Answers} answers
 */
async function create(group, { name, preset, options, list, officers = [], money, boardPowers }) {
  const founder = group.treasurer;
  const members = list.join("\n");
  await founder.send(readFileSync(`${group.key}.link`, "utf8").trim());
  await founder.submit("new-group", { name, preset, currency: "USD", ...options, button: "next" });
  await founder.submit("new-group", { "own-name": list[1].split(";")[0], "own-email": founder.email, members, button: "next" });
  const people = officers.map((officer) => [`first-officer-row-${createHash("sha256").update(officer).digest("hex")}`, "person"]);
  await founder.submit("new-group", { ...Object.fromEntries(people), button: "next" });
  if (boardPowers) {
    await founder.submit("new-group", { "edit-rules": "table" });
    await founder.submit("edit-rules", { "edit-rules": "new-power" });
    await founder.submit("save-rule", { ...boardPowers, button: "save-rule" });
    await founder.submit("edit-rules", { button: "rules-done" });
  }
  await founder.submit("new-group", { ...money, button: "found" });
  group.address = /groups\/(\w+)/.exec(founder.path)[1];
}

/** @param {Group} group */
async function invite(group) {
  const invited = group.members.slice(1);
  for (const member of invited) writeFileSync(`mail/${member.email}`, "");
  await group.mailInvitations(1);
  for (const member of invited) {
    const [link] = await eventually(() => /http:\S*\/join\/\S*#[\w-]+/.exec(readFileSync(`mail/${member.email}`, "utf8")));
    await member.join(new URL(link), `${process.cwd()}/assets`);
  }
  await eventually(async () => (await group.call("members")).items.length === group.members.length);
}

/** @param {Group} group */
async function confirmOfficers(group) {
  for (const member of group.members) {
    const toConfirm = async () => {
      const { waiting } = await group.call("first-officers", undefined, member);
      return waiting.filter((officer) => officer.may_confirm).map((officer) => officer.member);
    };
    const members = await toConfirm();
    if (members.length > 0) await group.act("first-officers/confirm", { members }, member);
    await eventually(async () => (await toConfirm()).length === 0);
  }
}

/** @param {Group} group */
async function openBooks(group) {
  const { balance } = await group.call("books/opening", {});
  await group.treasurer.order(balance);
  await group.confirmEntry();
  for (const { id } of (await group.call("books/corrections")).items) {
    await group.call("books/corrections/answer", { id, confirm: true }, group.confirmer);
  }
  for (const member of [group.treasurer, group.confirmer]) {
    const { current, change } = await group.call("books/bank-account", undefined, member);
    const { id, steps } = change ?? current;
    if (!steps.includes("sign")) continue;
    const { request, text } = await group.call("books/bank-account/form", { id }, member);
    await group.call("books/bank-account/sign", { request, signature: member.assertion(text) }, member);
  }
}

/**
 * @param {Group} group
 * @param {Answers} answers
 */
export async function found(group, answers) {
  await create(group, answers);
  await invite(group);
  await confirmOfficers(group);
  await openBooks(group);
}
