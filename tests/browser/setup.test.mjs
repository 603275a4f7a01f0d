// The first start of a site, as somebody without a wallet meets it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { after, test } from 'node:test';
import { audit } from './lib/audit.mjs';
import { mailServer } from './lib/mail.mjs';
import { Person, browser, watched } from './lib/person.mjs';
import { finishSetup } from './lib/setup.mjs';
import { folkmoot, home } from './lib/site.mjs';
import { passkey } from './lib/wallets.mjs';

const mail = await mailServer();
after(mail.close);
const server = spawn(process.env.FOLKMOOT, ['serve', '--json', '--listen', '127.0.0.1:0', '--home', home], {
  env: { FOLKMOOT_LOG: 'warn' },
  stdio: ['ignore', 'pipe', 'inherit'],
});
after(() => server.kill('SIGKILL'));
const [line] = await once(createInterface(server.stdout), 'line');
const { url: site, setup_link_file: linkFile } = JSON.parse(line);

test('the first person fixes the address, makes a passkey, creates a group and votes', async () => {
  const link = readFileSync(linkFile, 'utf8').trim().slice(site.length);
  const wallet = passkey('Ann');
  const context = await browser.newContext({ baseURL: site, reducedMotion: 'reduce' });
  const ann = Object.assign(new Person(), { wallet, site, context, page: await watched(context, site) });
  await wallet.install(context, ann.page);

  await ann.open('/wallet');
  await ann.sees('Passkeys are available once this site is set up');
  assert.equal(await ann.control('Create a passkey').count(), 0);

  await audit(ann, { setup: link });
  await ann.open(link);
  await ann.fill({ 'public-url': 'example.coop/vote', 'mail-server': 'mail example' });
  await ann.press('Save');
  await ann.sees('Enter an address without a path', 'Enter a mail server');
  await ann.fill({ 'public-url': site, 'mail-server': mail.url });
  await ann.press('Save');
  await ann.sees('Enter an email address');
  await ann.fill({ 'mail-from': 'vote@example.coop' });
  await ann.press('Save', 'Continue to step 2');
  await audit(ann, { 'setup-founder': ann.path });
  await ann.press('Sign in', 'Create a passkey');
  await finishSetup(ann);

  for (const step of [{ name: 'Corner Food Co-op', preset: 'Worker cooperative', currency: 'EUR' }, { 'own-name': 'Ann' }, {}]) {
    await ann.fill(step);
    await ann.press('Continue');
  }
  await ann.sees('so nobody would');
  await ann.press('Create group');
  const { group } = ann;
  folkmoot('site', 'issue', group.split('/').at(-1), '5000ustake');
  await ann.finds(`${group}/treasury`, 's host');
  await ann.open(`${group}/propose/statement`);
  await ann.proposes({ title: 'Open on Sundays' });
  await ann.votes('yes');
  await ann.press('See my receipt');
  await ann.sees('Download signed receipt');
  await audit(ann, { 'signed-receipt': ann.path });

  await ann.open(link);
  await ann.sees('has expired or was already used');

  // The same passkey opens the host's page.
  await ann.signsOut();
  await ann.open('/host');
  await ann.press('Sign in', 'Sign in with a passkey');
  await ann.sees('Databases and disk', 'Corner Food Co-op');
  await ann.fill({ 'link-for': 'Swim Buddies' });
  await ann.press("Create a founder's link");
  await ann.sees('Send this link to the founder');
  await ann.press('Back up now');
  await ann.sees('was made and checked');
  await audit(ann, { host: '/host' });
  await ann.press('Manage', 'Suspend this group');
  await audit(ann, { 'host-group': ann.path, 'suspended-group': group });
  await ann.press('Lift the suspension');

  const { link: hostLink } = JSON.parse(folkmoot('site', 'host-link', '--json'));
  await ann.open('/host');
  await ann.sees("for the site's host");
  await ann.open(hostLink.slice(site.length));
  await audit(ann, { 'become-host': ann.path });
  await ann.press('Become the host');
  await ann.sees('Swim Buddies');
});
