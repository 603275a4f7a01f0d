// Hall: a co-op that elects in the room, and whose secretary keeps a list with people who never sign in.
import { found } from "./founding.mjs";
import { Group } from "./group.mjs";
import { Member, eventually } from "./member.mjs";

const [hedy, hugo, sue, sol, rob, roy, tom] = await Member.signedIn("Hedy", "Hugo", "Sue", "Sol", "Rob", "Roy", "Tom");
const hall = new Group("hall", [hedy, hugo, sue, sol, rob, roy, tom]);

/**
 * Returns a current or former member's entry on the member list.
 * @param {string} name
 */
async function entryOf(name) {
  const lists = await Promise.all(["people", "people?status=former"].map((route) => hall.call(route)));
  return lists.flatMap((list) => list.items).find((person) => person.name === name);
}

/** @param {string} name */
const numberOf = async (name) => (await entryOf(name)).number;

/**
 * Has the secretary ask for changes to the member list.
 * @param {Record<string, string | object>} changesByName
 */
async function requestChanges(changesByName) {
  const changes = [];
  for (const [name, change] of Object.entries(changesByName)) changes.push({ member: await numberOf(name), change });
  await hall.call("member-list/changes", { changes }, hugo);
}

async function confirmChanges() {
  const { id } = await hall.find("member-list/waiting", "requests");
  await hall.call("member-list/answer", { id, confirm: true });
}

/**
 * Enters a meeting that took place in the room, and returns its route.
 * @param {string} title
 * @param {string} start
 * @param {string[]} names The people who were present.
 */
async function enterMeeting(title, start, names) {
  const meeting = { title, at: Date.parse(start) / 1000, place: "Main hall", topics: ["Report"], in_room: true, already_held: true };
  const { id } = await hall.call("meetings", meeting, hugo);
  await hall.call(`meetings/${id}/attendance`, { present: await Promise.all(names.map(numberOf)) }, hugo);
  return `meetings/${id}`;
}

/**
 * Adds a question to a meeting's agenda, and returns its key.
 * @param {string} meeting
 * @param {string} title
 * @param {object} matter
 */
async function addQuestion(meeting, title, matter) {
  const { questions } = await hall.call(`${meeting}/questions`, { title, matter }, hugo);
  return questions.at(-1).decision.item.key;
}

/**
 * @param {string} meeting
 * @param {{ role: string, places: number }} election
 * @param {Record<string, number>} votesByName
 */
async function recordElection(meeting, election, votesByName) {
  const key = await addQuestion(meeting, `Election of the ${election.role}`, { election });
  const votes = [];
  for (const [name, count] of Object.entries(votesByName)) {
    const member = await numberOf(name);
    await hall.call(`${meeting}/nominations`, { key, member }, hugo);
    votes.push({ member, votes: count });
  }
  await hall.call(`${meeting}/record`, { items: [{ key, result: { votes } }] }, hugo);
}

/**
 * Draws up the minutes, with Sue as the chair and Hugo as the secretary.
 * @param {string} meeting
 * @param {string} notes
 * @param {Member[]} signers
 */
async function signMinutes(meeting, notes, signers) {
  const [chair, secretary] = await Promise.all(["Sue", "Hugo"].map(entryOf));
  await hall.call(`${meeting}/minutes`, { chair: { seat: chair.seat }, secretary: { seat: secretary.seat }, notes }, hugo);
  for (const signer of signers) {
    const { minutes } = await hall.call(meeting, undefined, signer);
    await hall.call(`${meeting}/signatures`, { signatures: [signer.assertion(minutes.message_to_sign)] }, signer);
  }
}

/**
 * Starts the confirmation of a result, and casts too few votes to finish it.
 * @param {string} meeting
 * @param {number} index The question's place among the meeting's questions.
 * @param {Member[]} voters
 */
async function startConfirmation(meeting, index, voters) {
  /** @param {string} kind */
  const step = (kind) =>
    eventually(async () => {
      const { questions } = await hall.call(`${meeting}/record`);
      return questions[index].steps.find((candidate) => candidate[kind])?.[kind];
    });
  await hedy.order(await hall.call("prepare", { act: { propose: { proposal: await step("ready") } } }));
  const proposal = await step("confirming");
  for (const voter of voters) await voter.voteYes(hall.address, proposal);
}

/**
 * @param {string} title
 * @param {string} name The member who gets the task.
 */
async function giveTask(title, name) {
  await hugo.send(`/groups/${hall.address}/threads/task`);
  const { seat } = await entryOf(name);
  await hugo.submit("task", { title, "task-member": String(seat), "task-due": "2025-09-01" });
}

export async function january() {
  await found(hall, {
    name: "Hall",
    preset: "consumer-cooperative",
    options: { "election-ballots": "room" },
    list: [
      "Name;Email;Office;Term ends;Joined",
      "Hedy;hedy@example.org;Treasurer;2026-05-31;2015-03-14",
      "Hugo;hugo@example.org;Secretary;2026-05-31;2016-04-02",
      "Sue;sue@example.org;Chair, board;2025-09-15;2017-06-20",
      "Sol;sol@example.org;Board;2025-09-15;2018-04-05",
      "Rob;rob@example.org;Board;2025-09-15;2019-11-17",
      "Roy;roy@example.org;;;2020-01-30",
      "Tom;tom@example.org;;;2020-09-05",
      "Vera Lind;vera@example.org;;;2021-02-08",
      "Walt Okafor;walt@example.org;;;2022-07-21",
      "Xena Marsh;xena@example.org;;;2023-05-09",
      "Yuri Falk;yuri@example.org;;;2023-09-12",
      "Zoe Adler;zoe@example.org;;;2024-10-03",
    ],
    money: { balance: "800", "bank-details": "Hall, 12123434", dues: "10", "dues-every": "month" },
  });
}

export async function march() {
  await requestChanges({
    "Vera Lind": { edit: { name: "Vera Holm", email: "vera.holm@example.org" } },
    "Walt Okafor": "end",
    "Xena Marsh": "end",
    "Yuri Falk": "end",
  });
  await confirmChanges();
  await hedy.addDevice(new Member("Tablet"));
}

export async function april() {
  await requestChanges({ "Xena Marsh": "restore", "Yuri Falk": "erase", Tom: "end" });
  await confirmChanges();
}

export async function august() {
  const assembly = await enterMeeting("Annual meeting", "2025-08-10T18:00Z", ["Hedy", "Hugo", "Sue", "Sol", "Roy", "Vera Holm"]);
  await hall.call(`${assembly}/record`, { proxies: [{ member: await numberOf("Rob"), holder: await numberOf("Sol") }] }, hugo);
  await recordElection(assembly, { role: "board", places: 3 }, { Roy: 7, Hedy: 6, Sue: 5, Sol: 2 });
  await recordElection(assembly, { role: "chair", places: 1 }, { Sol: 5, Sue: 2 });
  const key = await addQuestion(assembly, "Open on Sundays", { actions: [] });
  await hall.call(`${assembly}/record`, { items: [{ key, notes: "From September.", result: { yes: 4, no: 2, abstained: 1 } }] }, hugo);
  await signMinutes(assembly, "Sue thanked the café's volunteers.", [sue, hugo]);
  await startConfirmation(assembly, 0, [hugo, sue]);

  const workday = await enterMeeting("Work day", "2025-08-11T10:00Z", ["Hugo", "Sue", "Roy"]);
  await signMinutes(workday, "The roof needs new tiles.", [sue]);
  await giveTask("Paint the door", "Roy");
  await requestChanges({ "Zoe Adler": { edit: { name: "Zoe Brandt" } } });
}
