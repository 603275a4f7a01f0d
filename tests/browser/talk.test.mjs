// Files, polls, elections and budgets, in the first demo.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { audit, auditForms } from './lib/audit.mjs';
import { Person, othersVote } from './lib/person.mjs';
import { demo } from './lib/site.mjs';
import { cosmos, ethereum } from './lib/wallets.mjs';

const site = await demo('joint-venture');

test("the story's amounts have the name of their currency", async () => {
  const read = async (path) => (await fetch(site + path)).text();
  const groups = new Set((await read('/groups')).match(/\/groups\/\w+/g));
  const pages = await Promise.all([...groups].flatMap((group) => ['', '/treasury', '/proposals/1'].map((page) => read(group + page))));
  assert.doesNotMatch(pages.join(), /ustake/);
  assert.match(pages.join(), /€2,600\b/);
});

test('a file is attached, a poll and an election lead to proposals, and a budget is shown', async () => {
  const [ann, ben] = [await Person.with(await cosmos('Ann'), site), ethereum('Ben')];
  await ann.open('/found/group');
  await ann.founds('Choir', 'worker-cooperative', [ann.wallet, ben]);
  const { group } = ann;
  await ann.open(`${group}/propose/role`);
  await ann.fill({ 'rule-role-name': 'librarian', filling: 'decision', term: '90', allowance: '40' });
  await ann.press('Keep this change');
  const path = await ann.proposes();
  // A change to the rules needs a week's notice.
  await ann.forward(7);
  await ann.finds(path, 'form-vote');
  await othersVote(site, path, [ben]);
  await ann.votes('yes');

  const buffer = Buffer.from('<script>alert(1)</script>');
  await ann.open(`${path}/talk`);
  const [chooser] = await Promise.all([ann.page.waitForEvent('filechooser'), ann.reach(ann.page.locator('[type=file]')).then(() => ann.page.keyboard.press('Space'))]);
  await chooser.setFiles({ name: 'año 1.html', mimeType: 'text/html', buffer });
  await ann.press('Upload');
  await ann.sees(createHash('sha256').update(buffer).digest('hex'));
  const [download] = await Promise.all([ann.page.waitForEvent('download'), ann.push('año 1.html')]);
  assert.deepEqual([download.suggestedFilename(), readFileSync(await download.path())], ['año 1.html', buffer]);
  await ann.page.setInputFiles('[type=file]', { name: 'film.mp4', mimeType: 'video/mp4', buffer: Buffer.alloc(9_000_000) });
  assert.match(await ann.page.locator('[type=file]').evaluate((input) => input.validationMessage), /is 9 MB, and the limit is 2 MB/);

  await ann.open(group);
  await ann.press(/^New$/, /^Poll /);
  await ann.fill({ 'poll-question': 'When do we rehearse?', choices: `Monday\nFriday <img src=x>\n${'W'.repeat(100)}` });
  await ann.press('Start poll');
  await ann.fill({ 'poll-answer': 'Friday' });
  await ann.press('Submit answer');
  const poll = ann.path;
  await audit(ann, { attached: `${path}/talk`, poll });
  await ann.forward(15);
  await ann.finds(`${group}/roles`, 'librarian');
  await ann.open(`${group}/polls`);
  await ann.fill({ role: 'librarian', candidates: 'Ann\nBen' });
  await ann.press('Start the poll about this role');
  await ann.fill({ 'poll-answer': 'Ben' });
  await ann.press('Submit answer');
  const election = ann.path;
  await ann.forward(8);
  await audit(ann, { polls: `${group}/polls`, election, budgets: `${group}/treasury` });
  await auditForms(ann, [`${site}${group}/propose/spend-several`]);
  await audit(ann, {
    'new-role': `${group}/propose/role`,
    'election-rules': `${group}/propose/bylaws`,
    'meeting-rules': `${group}/propose/meeting-rules`,
    'add-wallet': `${group}/do/add-wallet`,
  });

  await ann.open(poll);
  await ann.press('Turn this result into a proposal');
  await ann.proposes();
  await ann.sees('When do we rehearse?', 'Friday <img src=x>: 1');
  await ann.open(election);
  await ann.press('appointing the winner');
  await ann.proposes();
  await ann.sees('Give Ben the role “librarian”', 'Appoint member 2 (Ben) as librarian', 'Ben: 1');
});
