// Valley: a federation with dues. Riverside votes as a group, two clubs have delegates, and the Mill never answers.
import { riverside } from "./cooperative.mjs";
import { found } from "./founding.mjs";
import { Group } from "./group.mjs";
import { Member } from "./member.mjs";

const [roy, sol, cy, hana, sam] = await Member.signedIn("Roy", "Sol", "Cy", "Hana", "Sam");
const valley = new Group("valley", [roy, sol, cy, hana, sam]);

export async function january() {
  await found(valley, {
    name: "Valley Federation",
    preset: "federation-with-dues",
    list: [
      "Name;Email;Office",
      "Roy;roy@example.org;Treasurer",
      "Sol;sol@example.org;Chair",
      "Riverside;cy@example.org;",
      "Hikers;hana@example.org;",
      "Swimmers;sam@example.org;",
      "Mill;milo@example.org;",
    ],
    officers: ["Sol"],
    money: { balance: "6000", "bank-details": "Valley, 33334444", dues: "120", "dues-every": "year", "dues-from": "2025-02-01" },
  });
}

export async function march() {
  for (const [name, amount] of Object.entries({ Riverside: 5000, Hikers: 12000 })) {
    const { account } = await valley.find("federation/members", "items", (coop) => coop.name === name);
    await valley.record("income", { amount, description: "Dues for 2025", payer: account });
  }
  const plan = await valley.call("federation/pass-vote", {}, cy);
  await riverside.acceptPlan(plan);
  await valley.act(`ventures/${plan.id}/offer`, {}, cy);
  await riverside.proposePlan(plan.id);
  await riverside.pass(riverside.members.slice(0, 3));
  await valley.find("federation/members", "items", (coop) => coop.state === "group");
}

export async function august() {
  await valley.requestPayment("Autumn fair", 70000, "Canvas Hire");
  await valley.vote([hana]);
  await riverside.find("proposals", "items", (item) => item.origin.mirror);
}
