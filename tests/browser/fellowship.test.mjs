// A fellowship without leaders on `folkmoot serve`: its members take turns in three roles for a year, hold a sharing round,
// and send a delegate to a federation. Everybody uses only what they see. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { found, founderLink, linkIn, vote } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log, noteJargon } from './lib/visitor.mjs';

const FELLOWSHIP = 'Tuesday Circle';
const NEIGHBOURS = 'Hill Circle';
const FEDERATION = 'Valley Fellowship';
const ROUND = 'How was your month?';
const QUESTION = 'Hold a gathering in June';
/** How long before a handover the story looks for its notices, which wait for a daily summary. */
const NOTICE_DAYS = 4;

const host = await hosted();
after(host.stop);
const names = ['Ada Quill', 'Ben Marsh', 'Cleo Diaz', 'Dev Rao', 'Eli Stone'];
const members = await Promise.all(names.map((name) => Visitor.new(name, host.site)));
const [ada, ben, cleo, dev, eli] = members;
const wren = await Visitor.new('Wren Adler', host.site);

/** The members in the order in which they joined, which is the order of their turns. */
const circle = [];
let today = 0;

/** @param {number} day Counted from the first turns. */
async function goToDay(day) {
  if (day > today) await host.skip(day - today);
  today = day;
}

/**
 * @param {Visitor} member
 * @param {string} role
 */
async function startTurn(member, role) {
  await member.takesUp(`Your turn as ${role} has come`);
  await member.follows('Start my turn', 'Confirm');
  await member.waitsFor(new RegExp(`^\\s*${role}[^]*${member.name}\\s*Until`), '.role-cards > li');
}

/**
 * Checks that each successor gets a mail before the term ends, and has them start their turn afterwards.
 * @param {number} day A day on which all these terms have just ended.
 * @param {Record<string, Visitor>} successors By role.
 */
async function handOver(day, successors) {
  await goToDay(day - NOTICE_DAYS);
  const turns = Object.entries(successors);
  const notices = await Promise.all(turns.map(([role, member]) => mail.mailTo(member.email, /./, `Your turn as ${role} begins on`)));
  await goToDay(day);
  for (const [index, [role, member]] of turns.entries()) {
    // A sign-in lasts 30 days.
    await member.opens(linkIn(notices[index], '/roles'));
    await member.follows(/^Sign in$/, 'Sign in with a passkey');
    await startTurn(member, role);
  }
}

step('the founder and two invited members each start in a different role', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  await Promise.all([found(FELLOWSHIP, members, founderLink(host, FELLOWSHIP), 'Association', ['Take turns']), found(NEIGHBOURS, [wren], founderLink(host, NEIGHBOURS))]);

  await ada.follows(FELLOWSHIP, /^People$/);
  const links = await ada.page.locator('main a[href*="/seats/"]').evaluateAll((all) => all.map((link) => [link.textContent, link.getAttribute('href')]));
  const numberOf = ({ name }) => Number(links.find(([text]) => text.includes(name))[1].split('/').pop());
  circle.push(...members.toSorted((one, other) => numberOf(one) - numberOf(other)));

  await startTurn(circle[2], 'treasurer');
  await startTurn(circle[1], 'secretary');
  await startTurn(ada, 'chair');
});

step('everybody hears of a sharing round, and speaks once', async () => {
  await ben.follows(/^Home/, FELLOWSHIP, /^New$/, /^Discussion /, /^Sharing round$/);
  await ben.types({ 'Question for a new round': ROUND });
  await ben.follows('Start a sharing round');
  for (const member of members) {
    if (member !== ben) await member.follows(/^Home/, 'New sharing round');
    await member.types({ Comment: `${member.name} is glad to be here.` });
    await member.follows(/^Post$/);
    assert.equal(await member.person.control(/^Post$/).count(), 0);
  }
  await eli.sees(...names.map((name) => `${name} is glad to be here.`));
});

step('the fellowship joins a federation, and sends a delegate', async () => {
  await wren.follows(NEIGHBOURS, /^About$/, 'Start a joint venture');
  await wren.types({ 'Name of the venture': FEDERATION, 'Name of partner 1': FELLOWSHIP, 'Email their link': ada.email });
  await wren.follows('Send invitation');
  await ada.opens(linkIn(await mail.mailTo(ada.email, /to work together/), '/partner/'));
  await ada.ticks(dev.name);
  await ada.follows(`Ask ${FELLOWSHIP} to vote`);
  await ada.signs();
  await wren.takesUp('Ask your group to vote');
  await wren.follows(`Ask ${NEIGHBOURS} to vote`);
  await wren.signs();
  await vote(`Join ${FEDERATION}`, 'yes', [wren, ada, ben, cleo]);

  await dev.follows(/^Home/);
  await dev.waitsFor('Your joint venture has started');
  await dev.follows(FEDERATION, /^New$/, /^Decision /);
  await dev.sees('as a representative of');
});

step("the delegate brings the federation's question home, and the members answer it", async () => {
  await wren.follows(/^Home/, FEDERATION, /^New$/, /^Decision /);
  await wren.types({ Title: QUESTION });
  await wren.follows('Review and sign');
  await wren.signs();

  await dev.takesUp(QUESTION);
  await dev.types({ 'Add a comment': `The federation asks us. @${cleo.name} can we afford it?` });
  await dev.follows(/^Post$/);
  await cleo.follows(/^Home/);
  await cleo.sees('can we afford it?');
  await vote(QUESTION, 'yes', [ada, ben, cleo]);

  await dev.follows('With all partners');
  await dev.types({ 'Add a comment': 'Our circle has talked it over, and agrees.' });
  await dev.follows(/^Post$/);
  await wren.takesUp(QUESTION);
  await wren.follows('With all partners');
  await wren.sees('Our circle has talked it over');
  assert.doesNotMatch(await wren.page.content(), /afford/);
  await vote(QUESTION, 'yes', [wren]);
  await eli.follows(/^Home/);
  await eli.waitsFor(new RegExp(`Result of .${QUESTION}.: passed`));
});

step('in spring, the chair passes to a member without a role', async () => {
  await goToDay(92 - NOTICE_DAYS);
  await mail.mailTo(circle[4].email, /./, `${circle[3].name} is next in turn`);
  await mail.mailTo(ada.email, /./, 'your term as');
  await handOver(92, { chair: circle[3] });
});

step('in summer, two roles change hands in the same week', () => handOver(184, { secretary: circle[3], chair: circle[4] }));

step('in autumn, the chair returns to the founder', () => handOver(276, { chair: circle[0] }));

step('after a year, all three roles change hands', () => handOver(368, { treasurer: circle[3], secretary: circle[4], chair: circle[1] }));

step('nobody was promised a turn that went to another, or met an address, a denomination or a block', (t) => {
  const notices = mail.received.flatMap(({ to, text }) => (text.match(/Your turn as \w+ begins on/g) ?? []).map((notice) => `${to}: ${notice}`));
  assert.equal(new Set(notices).size, 7, notices.join('\n'));
  for (const { subject, text } of mail.received) noteJargon('a mail', `${subject}\n${text.replace(/http\S+/g, '')}`);
  t.diagnostic(`${log.screens} screens and ${mail.received.length} mails`);
  assert.deepEqual([...log.jargon], []);
});
