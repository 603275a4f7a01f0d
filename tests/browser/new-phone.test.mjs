// A member of three groups moves to a phone that shares no passkey with her old one, as docs/guides/lost-device.md says.
// The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { check } from './lib/audit.mjs';
import { createAndInvite, founderLink, linkIn } from './lib/clubs.mjs';
import { mail, setUp, step } from './lib/cooperative.mjs';
import { VOTE } from './lib/person.mjs';
import { PHONE } from './lib/screen.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log } from './lib/visitor.mjs';

const CODE = 'Code from your new device';
const YOU = /Rosa Marin\s*You/;
const ANDROID = 'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36';
const IPHONE = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_6 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.6 Mobile/15E148 Safari/604.1';

const host = await hosted();
after(host.stop);
const oldPhone = await Visitor.new('Rosa Marin', host.site, [], { ...PHONE, userAgent: ANDROID });
const newPhone = await Visitor.new('Rosa Marin', host.site, [], { ...PHONE, userAgent: IPHONE });
/** @type {{ name: string, founder: Visitor, path: string }[]} */
const clubs = [];

/**
 * The audit resizes the window, and taps must be counted on a phone.
 * @param {Visitor} phone
 * @param {string} name
 */
async function inspect({ page }, name) {
  await check(page, name, 'en');
  await page.setViewportSize(PHONE.viewport);
}

/** @param {string} title */
async function proposeEverywhere(title) {
  for (const { founder, path } of clubs) {
    await founder.opens(`${path}/propose/statement`);
    await founder.person.fill({ title, text: 'We talked about it in May.' });
    await founder.follows(/^Review/);
    await founder.signs();
  }
}

/** @type {(club: { name: string }, title: string) => Promise<{ text: string }>} */
const mailAbout = ({ name }, title) => mail.mailTo(oldPhone.email, new RegExp(`${name}: vote on .*${title}`));

step('Rosa joins three groups on her old phone', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  for (const [name, founderName] of [['Hill Garden', 'Ben Okafor'], ['Town Choir', 'Cleo Park'], ['River Rowers', 'Dan Weiss']]) {
    const founder = await Visitor.new(founderName, host.site);
    await createAndInvite(name, founder, [oldPhone], founderLink(host, name), 'Association');
    await oldPhone.opens(linkIn(await mail.mailTo(oldPhone.email, /invites you/, name), '/join/'));
    await oldPhone.presses(/^Join/, `You have joined ${name}`);
    clubs.push({ name, founder, path: oldPhone.person.group });
  }
});

step('signing in on the new phone leads to the steps, and warns of an empty account', async () => {
  await newPhone.opens(clubs[0].path);
  await newPhone.follows(/^Sign in$/);
  assert.equal(await newPhone.person.control('Create a passkey').isVisible(), false);
  await newPhone.presses('Sign in with a passkey', 'cancelled');
  assert.match(await newPhone.person.text(), /Add a device[^]*new, empty account[^]*Create a passkey/);
  await inspect(newPhone, 'sign-in-new-device');
});

step('she adds the new phone and removes the old one in at most 12 taps', async (t) => {
  const before = log.clicks.length;
  await oldPhone.follows(YOU);
  await inspect(oldPhone, 'account-add-device');
  await oldPhone.follows('Add a device');
  await inspect(oldPhone, 'add-device');
  await newPhone.opens(await oldPhone.page.locator('#device-link').innerText());
  await inspect(newPhone, 'new-device');
  await newPhone.follows('Create a passkey');
  await inspect(newPhone, 'new-device-code');
  await oldPhone.types({ [CODE]: await newPhone.page.locator('#short-code').innerText() });
  await oldPhone.follows('Approve the new device');
  await oldPhone.sees('Now finish on your new device');
  await newPhone.sees('Adding a device for Rosa Marin', /(Approved, but not finished[^]*){3}/);
  await inspect(newPhone, 'new-device-finish');
  await newPhone.follows('Finish adding this device');
  await newPhone.sees('The device has been added', 'Safari', 'Chrome on Android');
  await inspect(newPhone, 'own-devices');

  log.clicks.push('Remove');
  await newPhone.page.locator('#own-keys li', { hasText: 'Android' }).getByText('Remove').click();
  await newPhone.page.waitForURL(/remove=/);
  await newPhone.sees('Chrome on Android', 'Stops working after 7 days');
  await inspect(newPhone, 'remove-device');
  await newPhone.follows('Remove from my groups');
  await newPhone.sees(...clubs.map(({ name }) => `${name}: stops working`));
  const taps = log.clicks.slice(before).filter((tap) => !tap.endsWith(CODE));
  t.diagnostic(`${taps.length} taps`);
  assert.ok(taps.length <= 12, taps.join('\n'));
  await mail.mailTo(oldPhone.email, /A device was added/, '/account/devices');
});

step('once the old phone has stopped working, she gets each mail once and votes in every group', async () => {
  await host.pass(5);
  await proposeEverywhere('Buy a kettle');
  for (const club of clubs) await mailAbout(club, 'Buy a kettle');
  await host.pass(2.1);
  await proposeEverywhere('Meet on Fridays');
  await oldPhone.opens(clubs[0].path);
  await oldPhone.sees('Sign in');
  for (const club of clubs) {
    // One round of mail moves her subscription, and the next sends a minute later. That can outlast one wait.
    const letter = await mailAbout(club, 'Meet on Fridays').catch(() => mailAbout(club, 'Meet on Fridays'));
    assert.match(letter.text, new RegExp(`Proposed by ${club.founder.name}[^]*We talked about it in May`));
    await newPhone.opens(linkIn(letter, '/groups/'));
    await newPhone.ticks(/^\s*yes/i);
    await newPhone.presses(VOTE, 'You voted yes');
  }
  const subjects = mail.received.filter(({ to }) => to === oldPhone.email).map(({ subject }) => subject);
  assert.deepEqual(subjects, [...new Set(subjects)]);
  assert.doesNotMatch(subjects.join('\n'), /have stopped/);
  await newPhone.follows(YOU, 'Notifications');
  await newPhone.sees(oldPhone.email);
});

step("with two accounts' passkeys on the phone, signing asks for hers, and the other gets a plain sentence", async () => {
  const { page, person } = newPhone;
  const [hers] = await person.wallet.credentials();
  await newPhone.opens(`${clubs[0].path}/propose/statement`);
  await newPhone.types({ Title: 'Plant pears' });
  await newPhone.follows(/^Review/);
  await page.evaluate(async () => {
    const challenge = new Uint8Array(32);
    const user = { id: challenge, name: 'Other', displayName: 'Other' };
    const pubKeyCredParams = [{ type: 'public-key', alg: -7 }];
    const other = await navigator.credentials.create({ publicKey: { challenge, user, pubKeyCredParams, rp: { name: 'Folkmoot' }, authenticatorSelection: { residentKey: 'required' } } });
    const get = navigator.credentials.get.bind(navigator.credentials);
    navigator.credentials.get = ({ publicKey }) => {
      localStorage.asked = publicKey.allowCredentials.map(({ id }) => btoa(String.fromCharCode(...id)));
      return get({ publicKey: { ...publicKey, allowCredentials: [{ type: 'public-key', id: other.rawId }] } });
    };
  });
  await newPhone.confirms();
  assert.equal(await page.evaluate(() => localStorage.asked), hers.credentialId);
  assert.match(await page.getByRole('alert').innerText(), /^\s*That passkey belongs to another account[^\d]*$/);
  await newPhone.signs();
});
