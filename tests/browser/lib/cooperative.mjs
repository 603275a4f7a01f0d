// The first steps of a story about a cooperative on `folkmoot serve`, with a real mail server.
import { after, test } from 'node:test';
import { mailServer } from './mail.mjs';
import { Person } from './person.mjs';
import { finishSetup } from './setup.mjs';
import { passkey } from './wallets.mjs';

export const GROUP = 'Corner Food Co-op';
export const SECRETARY = 'Evelyn Oakenshaw';
const INVITATION = /invites you to join/;

export const mail = await mailServer();
after(mail.close);

/** Sets a site up, and returns its founder on the home page. */
export async function setUp({ site, setupLink }) {
  const secretary = await Person.new(passkey(SECRETARY), site, { permissions: ['clipboard-read', 'clipboard-write'] });
  await secretary.open(setupLink);
  await secretary.fill({ 'public-url': site, 'mail-server': mail.url, 'mail-from': 'vote@example.coop' });
  await secretary.press('Save', 'Continue to step 2', 'Sign in', 'Create a passkey');
  await finishSetup(secretary);
  await secretary.open('/');
  return secretary;
}

/** Creates the group with a mouse, and mails its invitations. Returns the clicks, including those into fields, and the prompts. */
export async function invite(secretary, rows) {
  const { page, wallet } = secretary;
  const [steps, prompts] = [secretary.steps, wallet.prompts];
  const follow = (name) => Promise.all([page.waitForEvent('load'), secretary.clicks(secretary.control(name).filter({ visible: true }).first())]);
  const paste = async (name, text) => {
    await secretary.clicks(page.locator(`[name=${name}]`));
    await page.evaluate((text) => navigator.clipboard.writeText(text), text);
    await page.keyboard.press('ControlOrMeta+V');
  };
  await follow('Create a group');
  await follow('A group of people');
  await paste('name', GROUP);
  await secretary.clicks(page.getByText('Consumer cooperative'));
  await secretary.fill({ currency: 'EUR' });
  await follow('Continue');
  await paste('own-name', SECRETARY);
  await paste('members', ['Name\tEmail', ...rows.map(({ name, email }) => `${name}\t${email}`), ''].join('\r\n'));
  await follow('Continue');
  await follow('Continue');
  await secretary.sees(rows[0].name, 'Members only', 'EUR');
  await follow('Create group');
  await follow(/Email [\d,]+ invitation/);
  await follow('Sign with my passkey');
  await mail.mailTo(rows.map(({ email }) => email), INVITATION);
  return { clicks: secretary.steps - steps, prompts: wallet.prompts - prompts };
}

export const linkFor = async ({ email }) => (await mail.mailTo(email, INVITATION)).text.match(/http\S+\/join\/\S+/)[0];

/** The story's tests depend on each other, so the rest are skipped after one has failed. */
let hasFailed = false;
export function step(name, body) {
  test(name, async (t) => {
    if (hasFailed) return t.skip('an earlier step failed');
    hasFailed = true;
    await body(t);
    hasFailed = false;
  });
}

/** Returns the forms that a text can take in stored data: as it is, in hexadecimal, and in base64 at each of three offsets. */
export function encodings(text) {
  const bytes = Buffer.from(text);
  const base64 = [0, 1, 2].map((skip) => bytes.subarray(skip, bytes.length - ((bytes.length - skip) % 3)).toString('base64'));
  return [text, bytes.toString('hex'), bytes.toString('hex').toUpperCase(), ...base64];
}
