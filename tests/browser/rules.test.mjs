// A bakery enters its own rules while it is founded, and its members demand a meeting. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { audit, auditSent } from './lib/audit.mjs';
import { founderLink } from './lib/clubs.mjs';
import { setUp, step } from './lib/cooperative.mjs';
import { foundComplete } from './lib/founding.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor } from './lib/visitor.mjs';

const BAKERY = 'Daily Bread';
const KEEP = 'Keep this change';
const host = await hosted();
after(host.stop);
const members = await Promise.all(['Ann Reed', 'Ben Cho', 'Cleo Park'].map((name) => Visitor.new(name, host.site)));
const [ann, ben, cleo] = members;

/** @param {string} label */
const isAsked = (label) => ann.page.getByLabel(label).isVisible();

async function enterRules() {
  await ann.follows(/^Change (the|these) rules/, 'Let a board or an officer decide');
  assert.equal(await isAsked('Limit for one decision'), false);
  await ann.ticks('everyday payments');
  await ann.ticks('admitting members');
  await ann.types({ 'Limit for one decision': '500', 'Limit for all payments': '2000' });
  await ann.follows(KEEP, 'Add a rule');
  await ann.selects('What is the rule for?', 'expel');
  assert.equal(await isAsked('Name of the rule'), false);
  assert.equal(await isAsked('Days to resolve blocks'), false);
  await ann.types({ 'Majority needed': '2/3' });
  await ann.follows(KEEP);
  await ann.changesRule('Meetings');
  await ann.ticks('board');
  await ann.types({ 'who can demand a meeting': '60' });
  await ann.follows(KEEP);
  await auditSent(ann.person, 'rules-at-founding');
  await ann.follows('Use these rules');
}

step('the founder enters the rules, and members read them in one table', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  const rows = members.map((member) => `${member.name},${member.email},${member === ann ? 'Board' : ''}`);
  const list = ['Name,Email,Office', ...rows].join('\n');
  await foundComplete(members, { name: BAKERY, link: founderLink(host, BAKERY), list, atSummary: enterRules });
  await ben.follows(BAKERY, /^About$/, 'Read the rules');
  await ben.sees('Up to $500 at a time', /Expelling members[^]*Two thirds/, 'Recalling a director');
  const form = ben.person.path.replace('charter', 'propose/rule?edit-rules=');
  await audit(ben.person, { 'rules-table': ben.person.path, 'rules-powers': `${form}special:board`, 'rules-meetings': `${form}meetings` });
});

step('a member collects two changes in one proposal', async () => {
  await ben.changesRule('Everything else');
  await auditSent(ben.person, 'rules-vote');
  await ben.ticks('By consent, or by a vote');
  await ben.follows(KEEP);
  await ben.changesRule('Expelling members');
  await ben.follows('Remove from the rules');
  await auditSent(ben.person, 'rules-editor');
  await ben.follows('Review and sign');
  await ben.sees('nobody blocks', 'This rule is for expelling members');
  await ben.signs();
});

step('two members demand a meeting', async () => {
  await ben.follows(BAKERY, /^Meetings$/);
  await ben.presses('Demand a meeting', 'Start the demand');
  await ben.types({ Title: 'The night shift' });
  await ben.follows('Start the demand');
  await cleo.follows(BAKERY, /^Meetings$/);
  await auditSent(cleo.person, 'rules-demands');
  await cleo.follows('The night shift', 'Support this demand');
  await ben.takesUp('Call the meeting that members have demanded');
  await auditSent(ben.person, 'rules-demand');
});
