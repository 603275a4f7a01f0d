// A member makes ordinary mistakes while she follows "Add a device" in docs/guides/lost-device.md. The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { createAndInvite, founderLink } from './lib/clubs.mjs';
import { linkFor, mail, setUp, step } from './lib/cooperative.mjs';
import { PHONE, onScreen } from './lib/screen.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor } from './lib/visitor.mjs';

const CODE = 'Code from your new device';

const host = await hosted();
after(host.stop);
const [oldPhone, newPhone] = await Promise.all([0, 1].map(() => Visitor.new('Rosa Marin', host.site, [], PHONE)));
const ben = await Visitor.new('Ben Okafor', host.site);

async function newLink() {
  await oldPhone.follows(/Rosa Marin\s*You/);
  await oldPhone.follows('Add a device');
  return oldPhone.page.locator('#device-link').innerText();
}

/** @param {string} code */
async function approve(code) {
  await oldPhone.types({ [CODE]: code });
  await oldPhone.follows('Approve the new device');
}

const shownCode = () => newPhone.page.locator('#short-code').innerText();

step('a code that is too early or wrong, and a mistyped link, are explained', async () => {
  await (await setUp(host)).context.close();
  await createAndInvite('Hill Garden', ben, [oldPhone], founderLink(host, 'Hill Garden'), 'Association');
  await oldPhone.joins(await linkFor(oldPhone));
  const link = await newLink();
  await approve(link.split('/').at(-1));
  await oldPhone.sees('No device has used this link yet');
  await newPhone.opens(link.slice(0, -1));
  await newPhone.sees('typing mistake');
  await newPhone.opens(link.toLowerCase());
  await newPhone.follows('Create a passkey');
  await approve('7KQ2-M9XD-04TB');
  await oldPhone.sees("This isn't the code");
  // The error is just above its field. It wraps, so its own box has gaps that would count as covered.
  await onScreen(oldPhone.page.getByLabel(CODE));
});

step('both phones say when the link has expired, and the second attempt reuses the passkey', async () => {
  const code = await shownCode();
  await host.pass(0.01);
  await newPhone.sees('this code no longer works');
  await approve(code);
  await oldPhone.sees('This link has expired');
  await newPhone.opens(host.site);
  await newPhone.sees("You aren't a member", 'Add a device');
  await newPhone.opens(await newLink());
  const mainButton = newPhone.page.locator('#wallets button').first();
  // The site asks twice for a passkey that is in no group.
  while ((await newPhone.page.locator('#short-code').count()) === 0) await newPhone.follows(await mainButton.innerText());
  assert.equal(await shownCode(), code);
  assert.equal((await newPhone.person.wallet.credentials()).length, 1);
});

step('she cancels the prompt, and finishes on both phones two days later', async () => {
  await oldPhone.person.wallet.confirms(false);
  await oldPhone.types({ [CODE]: (await shownCode()).toLowerCase().replaceAll('-', ' ') });
  await oldPhone.presses('Approve the new device', 'The request was cancelled');
  await oldPhone.person.wallet.confirms(true);
  await newPhone.sees('Continue on your usual device');
  await host.pass(2);
  await oldPhone.follows(/^Home/);
  await oldPhone.follows('Continue adding it', 'Approve the new device');
  await oldPhone.sees('Now finish on your new device');
  await newPhone.opens(host.site);
  await newPhone.follows('Continue adding it');
  await newPhone.follows('Finish adding this device');
  await newPhone.sees('The device has been added');
});

step('the old phone removes itself, and her mail continues', async () => {
  await oldPhone.follows(/Rosa Marin\s*You/, 'Your devices', /^Remove$/);
  await oldPhone.sees('Stops working at once');
  await oldPhone.follows('Remove from my groups');
  await oldPhone.sees('This device has been removed');
  await ben.follows('Hill Garden');
  await ben.opens(`${ben.person.group}/propose/statement`);
  await ben.types({ Title: 'Plant pears' });
  await ben.follows(/^Review/);
  await ben.signs();
  // One round of mail moves her subscription, and the next sends a minute later. That can outlast one wait.
  const letter = () => mail.mailTo(oldPhone.email, /Plant pears/);
  await letter().catch(letter);
  await newPhone.takesUp('Plant pears');
});
