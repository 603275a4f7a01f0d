// Summer: a venture of three clubs, whose money is in the Hikers' bank account. Late entries follow each change of partners.
import { found } from "./founding.mjs";
import { Group } from "./group.mjs";
import { Member } from "./member.mjs";

const PEOPLE = { Hikers: ["Hana", "Hugo", "Hedy"], Swimmers: ["Sam", "Sue", "Sol"], Paddlers: ["Ria", "Rob", "Roy"] };
const OFFICES = ["Treasurer, secretary", "", "Chair"];

const hikers = new Group("hikers", await Member.signedIn(...PEOPLE.Hikers));
const swimmers = new Group("swimmers", await Member.signedIn(...PEOPLE.Swimmers));
const paddlers = new Group("paddlers", await Member.signedIn(...PEOPLE.Paddlers));
const summer = new Group("summer", [hikers.treasurer, paddlers.treasurer]);

/**
 * @param {Group} club
 * @param {keyof PEOPLE} name
 * @param {string} account
 */
function foundClub(club, name, account) {
  const rows = PEOPLE[name].map((person, place) => `${person};${club.members[place].email};${OFFICES[place]}`);
  const money = { balance: "1000", "bank-details": `${name}, ${account}` };
  return found(club, { name, preset: "association", list: ["Name;Email;Office", ...rows], money });
}

/**
 * Records the share that a club has paid, or the refund that it has received.
 * @param {Group} club
 */
async function recordDebt(club) {
  const { id } = await club.find("books", "debts", (debt) => debt.step);
  await club.act("books/record-debt", { id });
}

/**
 * Has both treasurers record a transfer towards the Swimmers' balance.
 * @param {number} amount In cents.
 */
async function payBalance(amount) {
  for (const [role, club] of Object.entries({ payer: hikers, payee: swimmers })) {
    const { id, sides } = await club.find("books/obligations", "items", (debt) => debt.is_balance);
    const { version } = sides.find((side) => side.role === role);
    await club.call("books/transfers", { id, role, version, step: { record: { amount, reference: "HK-BALANCE" } } });
  }
}

export async function clubs() {
  await foundClub(hikers, "Hikers", "55556666");
  await foundClub(swimmers, "Swimmers", "77778888");
  await foundClub(paddlers, "Paddlers", "99990000");
}

export async function start() {
  const plan = await hikers.call("ventures", { name: "Summer", share: "40000", partners: [{ name: "Swimmers", share: "20000" }] });
  summer.address = (await swimmers.acceptPlan(plan)).venture;
  for (const club of [hikers, swimmers]) {
    await club.proposePlan(plan.id);
    await club.pass();
  }
  await recordDebt(swimmers);
  await summer.confirmEntry(hikers.treasurer);
  await recordDebt(hikers);
  await summer.confirmEntry(swimmers.treasurer);
  await summer.requestPayment("Barbecue", 30000, "Smoky Catering");
  for (const club of [hikers, swimmers]) await club.pass();
  await hikers.markPaid("HK-1");
}

export async function admit() {
  const plan = await summer.call("partners", { name: "Paddlers", share: "30000" });
  await paddlers.acceptPlan(plan);
  await summer.proposePlan(plan.id);
  for (const club of [hikers, swimmers]) await club.pass();
  await summer.find("members", "items", (member) => member.link === "offered");
  await paddlers.proposePlan(plan.id);
  await paddlers.pass();
  await recordDebt(paddlers);
  await summer.confirmEntry(hikers.treasurer);
}

export async function lateGrant() {
  await summer.record("income", { amount: 90000, description: "Council grant", date: "2025-02-20" });
  await summer.record("charges", { amount: 900, description: "Bank fee", date: "2025-02-28" });
}

export async function leave() {
  await swimmers.act("books/decisions", { decision: { leave: { venture: summer.address } } });
  await swimmers.pass();
  await hikers.markPaid("HK-2");
  await recordDebt(swimmers);
  await swimmers.confirmEntry();
}

export async function lateTickets() {
  await summer.record("income", { amount: 63000, description: "Ticket sales", date: "2025-03-20" });
  await summer.record("income", { amount: 6300, description: "Raffle", date: "2025-03-22" });
  await payBalance(5000);
}
