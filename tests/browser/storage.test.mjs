// A group's storage fills up, and its secretary frees some of it.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { audit } from './lib/audit.mjs';
import { Person } from './lib/person.mjs';
import { folkmoot, hosted } from './lib/site.mjs';
import { cosmos, ethereum } from './lib/wallets.mjs';

const { site, folder, stop, start } = await hosted();
await stop();
writeFileSync(`${folder}/relay.toml`, 'founders = ["anybody"]');
await start();

test("a nearly full group is warned, downloads its archive and deletes a former member's file", async () => {
  const ann = await Person.with(await cosmos('Ann'), site);
  const ben = await Person.with(ethereum('Ben'), site);
  const { link } = JSON.parse(folkmoot('site', 'host-link', '--json', '--home', folder));
  await ann.open(link.slice(site.length));
  await ann.press('Become the host');
  await ann.open('/found/group');
  await ann.sees('Group name');
  await ann.page.selectOption('[name=currency]', 'USD');
  await ann.founds('Choir', 'worker-cooperative', [ann.wallet, ben.wallet], 'members');
  const { group } = ann;

  const buffer = Buffer.alloc(850_000, 'la ');
  await ben.open(`${group}/documents`);
  await ben.page.setInputFiles('[type=file]', { name: 'Songs.txt', mimeType: 'text/plain', buffer });
  await ben.press('Upload');
  await ben.open(`${group}/do/leave`);
  await ben.sends();

  await ann.open(`/host${group}`);
  await ann.fill({ 'quota-megabytes': '1' });
  await ann.press('Save quota');
  await ann.finds('/', 'storage is 85% full');
  await ann.sees('Your site needs you');
  await audit(ann, { storage: `${group}/storage`, 'host-quota': `/host${group}`, 'documents-nearly-full': `${group}/documents` });

  await ann.open(`${group}/move`);
  const [download] = await Promise.all([ann.page.waitForEvent('download'), ann.push('Download the archive')]);
  const archive = JSON.parse(readFileSync(await download.path(), 'utf8'));
  assert.deepEqual(Object.values(archive.discussion.files), [buffer.toString('base64')]);

  await ann.open(`${group}/storage`);
  await ann.page.getByText('Delete all files on this page').click();
  await ann.press('Delete these files permanently');
  await ann.sees('Files take 0 kB of 1 MB');
});
