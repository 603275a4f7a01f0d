// A group on the site, and the steps that every kind of group takes.
import { readFileSync, writeFileSync } from "node:fs";

import { eventually } from "./member.mjs";

/** @typedef {import("./member.mjs").Member} Member */

/** @returns {Record<string, string>} */
const addresses = () => JSON.parse(readFileSync("groups.json", "utf8"));

export class Group {
  /**
   * @param {string} key The group's name in `facts.json`.
   * @param {Member[]} members The first is the treasurer, and the second confirms the treasurer's entries.
   */
  constructor(key, members) {
    this.key = key;
    this.members = members;
    [this.treasurer, this.confirmer] = members;
  }

  get address() {
    return addresses()[this.key];
  }

  set address(address) {
    writeFileSync("groups.json", JSON.stringify({ ...addresses(), [this.key]: address }));
  }

  /**
   * @param {string} route
   * @param {object} [body]
   * @param {Member} [member]
   */
  call(route, body, member = this.treasurer) {
    return member.call(`groups/${this.address}/${route}`, body);
  }

  /**
   * Has a route prepare an action, and signs it. As in the web app, a proposal goes to the board if that can decide it.
   * @param {string} route
   * @param {object} body
   * @param {Member} [member]
   */
  async act(route, body, member = this.treasurer) {
    const { group, act, deciders } = await this.call(route, body, member);
    await member.order({ group, act: deciders?.[0]?.act ?? act });
  }

  /**
   * Waits for an item in one of a route's lists.
   * @param {string} route
   * @param {string} list
   * @param {(item: any) => boolean} [isWanted]
   */
  find(route, list, isWanted = () => true) {
    return eventually(async () => (await this.call(route))[list].find(isWanted));
  }

  /**
   * Votes for the open proposal, and returns its number.
   * @param {Member[]} [voters]
   */
  async vote(voters = this.members.slice(0, 2)) {
    const { proposal } = await this.find("proposals", "items", (item) => item.status === "open");
    for (const voter of voters) await voter.voteYes(this.address, proposal);
    return proposal;
  }

  /** @param {Member[]} [voters] */
  async pass(voters) {
    const proposal = await this.vote(voters);
    await this.find("proposals", "items", (item) => item.proposal === proposal && item.state === "passed");
  }

  /**
   * Proposes this group's part of a plan with other groups.
   * @param {string} plan
   */
  async proposePlan(plan) {
    const { group, message } = await this.call(`ventures/${plan}/proposal`, {});
    await this.treasurer.order({ group, act: message });
  }

  /** @param {{ links: { link: string }[] }} plan */
  acceptPlan(plan) {
    return this.call("partner-links", { secret: plan.links[0].link.split(/[/#]/).pop() });
  }

  /** @param {Member} [member] */
  async confirmEntry(member = this.confirmer) {
    const { id } = await this.find("books", "to_confirm");
    await this.act("books/confirm", { id }, member);
    await eventually(async () => (await this.call("books")).to_confirm.every((entry) => entry.id !== id));
  }

  /**
   * @param {"income" | "charges"} kind
   * @param {{ amount: number, description: string, date?: string, payer?: number }} entry
   */
  async record(kind, entry) {
    await this.act(`books/${kind}`, entry);
    await this.confirmEntry();
  }

  /**
   * @param {string} description
   * @param {number} amount In cents.
   * @param {string} supplier
   * @param {Member} [member]
   */
  requestPayment(description, amount, supplier, member) {
    const receipt = { name: "invoice.txt", content: btoa(`Invoice from ${supplier}`) };
    return this.act("books/payments", { description, amount, receipt, payee: { supplier: { name: supplier } } }, member);
  }

  /** @param {string} reference */
  async markPaid(reference) {
    const { id } = await this.find("books", "to_pay");
    await this.call("books/mark-paid", { id, reference });
  }

  /** @param {number} batch */
  async mailInvitations(batch) {
    const { prepared } = await this.call(`invitations/${batch}/links`, { action: "mail" });
    if (prepared) await this.treasurer.order(prepared);
  }
}
