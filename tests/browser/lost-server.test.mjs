// A site with two private clubs loses its server. Its host has only an email and the code on a piece of paper.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './lib/audit.mjs';
import { found, founderLink, linkIn } from './lib/clubs.mjs';
import { mail, step } from './lib/cooperative.mjs';
import { folkmoot, home, hosted } from './lib/site.mjs';
import { Visitor } from './lib/visitor.mjs';

const server = await hosted();
const { site } = server;
const [hana, ada, ben, cy] = await Promise.all(['Hana Voss', 'Ada Quill', 'Ben Marsh', 'Cy Okoro'].map((name) => Visitor.new(name, site)));
const clubs = [
  { name: 'Swim Buddies', members: [ada, ben], path: '', proposal: 'Swim at dawn' },
  { name: 'Book Circle', members: [cy], path: '', proposal: 'Read Middlemarch' },
];
const TASK = 'Your site needs you: Off-site copy';
/** The code as the host has written it down: in lower case, in groups, on several lines. */
let paper = '';
let file = '';

/** @param {string} code */
const restore = (code) => spawnSync(process.env.FOLKMOOT, ['restore', file, '--home', server.folder], { env: {}, input: code, encoding: 'utf8' });

step('set-up checks that the host has saved her restore code', async () => {
  await hana.opens(server.setupLink);
  await hana.person.fill({ 'public-url': site, 'mail-server': mail.url, 'mail-from': 'vote@example.coop' });
  await hana.follows('Save', 'Continue to step 2', /^Sign in$/, 'Create a passkey');
  const groups = await hana.page.locator('.restore-code span').allTextContents();
  paper = groups.map((group, index) => group.toLowerCase() + (index % 4 === 0 ? '\n' : ' ')).join('');
  await hana.follows('I have saved it');
  assert.ok(!(await hana.page.content()).includes(groups.slice(1).join('')));
  await hana.types({ 'Restore code': paper.trim().slice(0, -1) });
  await hana.follows('Finish setup');
  await hana.sees('and this one has 57');
  await hana.types({ 'Restore code': paper });
  await hana.follows('Finish setup');
  assert.equal(hana.person.path, '/found/group');
});

step('two private clubs are founded, and the host is asked for a copy until one is mailed', async () => {
  for (const club of clubs) {
    const [{ person }] = club.members;
    await found(club.name, club.members, founderLink(server, club.name));
    await person.open('/');
    await person.press(club.name);
    club.path = person.group;
    await person.open(`${club.path}/propose/statement`);
    await person.proposes({ title: club.proposal });
  }
  await hana.takesUp(TASK);
  await hana.sees('No complete copy');
  await audit(hana.person, { 'host-offsite': '/host', 'restore-code': '/host/restore-code', 'check-restore-code': '/host/restore-code?check=yes' });
  await hana.opens(`${site}/host`);
  await hana.follows('Get an email when your site needs you');
  await hana.person.fill({ mail: hana.email, 'mail-details': 'on' });
  await Promise.all([hana.page.waitForEvent('load'), hana.page.locator('#form-subscribe button').click()]);
  await hana.opens(linkIn(await mail.mailTo(hana.email, /Confirm/), '/confirm'));
  await hana.follows('Confirm');

  // A running site would take up to a minute to notice the address.
  await server.stop();
  await server.start();
  const { text, attachments: [copy] } = await mail.mailTo(hana.email, /weekly copy/);
  assert.ok(text.includes(`folkmoot restore ${copy.filename}`), text);
  file = join(home, copy.filename);
  writeFileSync(file, Buffer.from(copy.content));
  await hana.opens(`${site}/host`);
  await hana.waitsFor('The last complete copy left this server');
});

step('the mailed file and the code bring both clubs back, still private', async () => {
  await server.kill();
  rmSync(server.folder, { recursive: true });
  const mistyped = restore(paper.replace(/\n(.)/, (_, first) => (first === 'q' ? '\np' : '\nq')));
  assert.match(mistyped.stderr, /nothing was restored.*typing error/s);
  assert.ok(!existsSync(server.folder));

  const restored = restore(paper);
  assert.match(restored.stdout, /The passphrase opens the keys/, restored.stderr);
  await server.start();
  for (const { members, path, proposal } of clubs) {
    const [founder] = members;
    await founder.signsIn();
    await founder.opens(`${site}${path}/seats`);
    await founder.sees(...members.map(({ name }) => name));
    await founder.follows(/^Home/);
    await founder.person.answers(proposal, 'yes');
    assert.equal((await fetch(site + path)).status, 403);
  }
  assert.equal((await cy.person.open(clubs[0].path)).status(), 403);

  await hana.signsIn();
  await hana.opens(JSON.parse(folkmoot('site', 'host-link', '--json', '--home', server.folder)).link);
  await hana.follows('Become the host');
  const [download] = await Promise.all([hana.page.waitForEvent('download'), hana.person.control('Download a complete copy').click()]);
  assert.equal(await download.failure(), null);
  assert.ok(download.suggestedFilename().endsWith(`-code-${paper.trim().slice(-4).toUpperCase()}.age`));
  await hana.opens(`${site}/host`);
  await hana.sees('The last complete copy left this server');
});
