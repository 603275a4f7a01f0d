// Riverside: a co-op with a board, dues and share capital, in which some members never sign in.
import { found } from "./founding.mjs";
import { Group } from "./group.mjs";
import { Member } from "./member.mjs";

const [ada, bo, cy, ria, rob] = await Member.signedIn("Ada", "Bo", "Cy", "Ria", "Rob");
export const riverside = new Group("riverside", [ada, bo, cy, ria, rob]);

/** @param {string} name */
const accountOf = (name) => riverside.find("books/accounts", "items", (account) => account.name === name);

/**
 * Imports a statement, and records its rows as one entry.
 * @param {string[]} rows
 */
async function recordStatement(rows) {
  await riverside.call("books/statement", { content: btoa(["Date,Description,Amount,Balance", ...rows].join("\n")) });
  await riverside.act("books/statement/record", {});
  await riverside.confirmEntry();
}

export async function january() {
  await found(riverside, {
    name: "Riverside",
    preset: "consumer-cooperative",
    list: [
      "Name;Email;Office;Term ends;Joined;Share;Owes",
      "Ada Quill;ada@example.org;Treasurer, board;2026-05-31;2015-03-14;100;",
      "Bo Lindqvist;bo@example.org;Secretary, board;2026-05-31;2018-09-02;100;",
      "Cy Moreau;cy@example.org;Chair, board;2027-05-31;2019-06-20;100;",
      "Ria Novak;ria@example.org;;;2021-04-05;100;60",
      "Rob Tanaka;rob@example.org;;;2022-11-17;100;",
      "Nora Weiss;nora@example.org;;;2016-01-30;100;40",
      "Otto Brandt;otto@example.org;;;2023-02-08;;",
      "Pia Santos;pia@example.org;;;2024-07-21;;",
    ],
    money: { balance: "2500", "bank-details": "Riverside, 11112222", dues: "20", "dues-every": "month" },
    boardPowers: { "rule-powers-pay": "on", "rule-pay-each": "500", "rule-pay-total": "2000" },
  });
}

export async function march() {
  const rows = [];
  let balance = 2500;
  for (const [name, dollars] of Object.entries({ "Ada Quill": 40, "Ria Novak": 80, "Pia Santos": 100 })) {
    balance += dollars;
    rows.push(`2025-03-03,${name} ${(await accountOf(name)).reference},${dollars}.00,${balance}.00`);
  }
  await recordStatement(rows);
  const rate = { amount: 1000, every: "month", first_day: "2025-04-01" };
  const { member: account } = await accountOf("Rob Tanaka");
  await riverside.call("books/corrections", { change: { rate: { account, rate } }, reason: "Student rate" });
}

export async function august() {
  await riverside.requestPayment("Front door", 18000, "Oak Joinery", ria);
  await riverside.pass([ada, bo]);
  await riverside.markPaid("RV-1");
  const { prepared } = await riverside.call("invitation-lists", { people: [{ name: "Una Petrov", email: "una@example.org" }] });
  await ada.order(prepared);
  await riverside.pass([ada, bo, cy]);
  await riverside.find("invitations", "items", (batch) => batch.batch === 2);
  await riverside.mailInvitations(2);
  await riverside.requestPayment("Shelves", 24000, "Oak Joinery", rob);
  await riverside.vote([ada]);
}
