// Two private clubs hold a barbecue on one `folkmoot serve`, and their venture joins a federation.
// Once the host has handed out the founders' links, everybody uses only what they see. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { OUTDOORS, SWIMMERS, VENTURE, holdBarbecue, leaveVenture, members } from './lib/barbecue.mjs';
import { found, foundWithMoney, founderLink, linkIn, vote } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log, noteJargon } from './lib/visitor.mjs';

const ROWERS = 'Harbour Rowers';
const FEDERATION = 'Lakeside League';

const host = await hosted();
after(host.stop);
const clubs = await members(host.site, host.site);
const { outdoors, swimmers, majorities } = clubs;
const [maya] = outdoors;
const [, kim] = swimmers;
const wren = await Visitor.new('Wren Adler', host.site);

step('the clubs are founded from spreadsheets', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  const links = [OUTDOORS, SWIMMERS, ROWERS].map((club) => founderLink(host, club));
  await Promise.all([foundWithMoney(OUTDOORS, outdoors, links[0]), foundWithMoney(SWIMMERS, swimmers, links[1]), found(ROWERS, [wren], links[2])]);
  log.clicks.length = 0;
});

holdBarbecue(clubs);

step('the venture joins a federation, and votes there', async () => {
  await wren.follows(ROWERS, /^About$/, 'Start a joint venture');
  await wren.types({ 'Name of the venture': FEDERATION, 'Name of partner 1': VENTURE, 'Email their link': maya.email });
  await wren.follows('Send invitation');
  await maya.opens(linkIn(await mail.mailTo(maya.email, /Harbour Rowers invites/), '/partner/'));
  await maya.follows(`Ask ${VENTURE} to vote`);
  await maya.signs();
  await wren.takesUp('Ask your group to vote');
  await wren.follows(`Ask ${ROWERS} to vote`);
  await wren.signs();
  await vote(`Join ${FEDERATION}`, 'yes', [wren, ...majorities]);

  await wren.follows(/^Home/);
  await wren.waitsFor('Your joint venture has started');
  await wren.follows(FEDERATION, /^New$/, /^Decision /);
  await wren.types({ Title: 'Keep the lake open' });
  await wren.follows('Review and sign');
  await wren.signs();
  await vote('Keep the lake open', 'yes', [wren, ...majorities]);
  await kim.follows(FEDERATION, 'Keep the lake open');
  await kim.waitsFor('Passed', '.banner');
  await kim.waitsFor(/Summer Event Committee.*yes: 2, no: 0\s*Vote: yes/is, '.joint > .flow > .partners > li');
  await kim.sees(`The groups in ${VENTURE}`);
});

leaveVenture(clubs);

step('founders and members got the news, and nobody met an address, a denomination or a block', async (t) => {
  await host.skip(1);
  for (const member of [maya, kim]) await mail.mailTo(member.email, /^News/, `Your joint venture has started: ${VENTURE}`);
  for (const { subject, text } of mail.received) noteJargon('a mail', `${subject}\n${text.replace(/http\S+/g, '')}`);
  t.diagnostic(`${log.screens} screens and ${mail.received.length} mails`);
  assert.deepEqual([...log.jargon], []);

  // The same check does find the block number once somebody asks for it.
  await maya.presses(/^Verify/, 'Money');
  assert.match([...log.jargon].join(), /block \d+/);
});
