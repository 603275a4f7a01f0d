// The barbecue, with each club on its own `folkmoot serve`. The venture's site is killed while the swimmers vote.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { BARBECUE, MAX_CLICKS, MAX_MORE_CLICKS, OUTDOORS, SWIMMERS, answerOnOwnSite, holdBarbecue, leaveVenture, members } from './lib/barbecue.mjs';
import { foundWithMoney, founderLink, vote } from './lib/clubs.mjs';
import { setUp, step } from './lib/cooperative.mjs';
import { hosted } from './lib/site.mjs';
import { log } from './lib/visitor.mjs';

const FINGERPRINT = /([0-9A-F]{4} ){4}[0-9A-F]{4}/;

const [outdoorsHost, swimmersHost] = await Promise.all([hosted(), hosted()]);
after(() => Promise.all([outdoorsHost.stop(), swimmersHost.stop()]));
const clubs = await members(outdoorsHost.site, swimmersHost.site);
const { outdoors, swimmers } = clubs;
const [maya] = outdoors;
const [joe] = swimmers;

/** @param {import('./lib/visitor.mjs').Visitor} member */
const fingerprintFor = async (member) => (await member.person.text()).match(FINGERPRINT)[0];
let joesFingerprint;

step('each club is founded on its own site', async () => {
  for (const host of [outdoorsHost, swimmersHost]) await (await setUp(host)).context.close();
  await Promise.all([foundWithMoney(OUTDOORS, outdoors, founderLink(outdoorsHost, OUTDOORS)), foundWithMoney(SWIMMERS, swimmers, founderLink(swimmersHost, SWIMMERS))]);
  log.clicks.length = 0;
});

holdBarbecue(clubs, {
  maxClicks: MAX_CLICKS + MAX_MORE_CLICKS,

  async beforeAsking() {
    const before = log.clicks.length;
    await answerOnOwnSite(joe);
    joesFingerprint = await fingerprintFor(joe);
    assert.ok(log.clicks.length - before <= MAX_MORE_CLICKS, log.clicks.slice(before).join('\n'));
  },

  async beforeInviterAsks() {
    assert.equal(await fingerprintFor(maya), joesFingerprint);
  },

  async castYesVotes() {
    await outdoorsHost.kill();
    await vote(BARBECUE, 'yes', swimmers.slice(0, 3));
    await joe.waitsFor('and not counted yet');
    await joe.waitsFor("can't be reached right now");
    await outdoorsHost.start();
    await vote(BARBECUE, 'yes', outdoors.slice(0, 4));
  },
});

leaveVenture(clubs);

step('nobody met an address, a denomination or a block', () => {
  assert.deepEqual([...log.jargon], []);
});
