// Somebody without a passkey, who uses a printed voting card on any device.
import assert from 'node:assert/strict';
import { Person } from './person.mjs';
import { Visitor } from './visitor.mjs';

/** A browser that has no passkeys at all. */
const withoutPasskeys = { install: (context) => context.addInitScript(() => delete window.PublicKeyCredential) };

/** Runs in the page. Makes the camera show a picture, turned a little as if it were held up by hand. */
async function holdUp(base64) {
  const picture = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))]));
  const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 720 });
  const context = canvas.getContext('2d');
  context.rotate(0.1);
  setInterval(() => context.drawImage(picture, 90, 10), 100);
  navigator.mediaDevices.getUserMedia = async () => (window.camera = canvas.captureStream());
}

export class CardHolder extends Visitor {
  static async new(name, site) {
    const holder = Object.assign(new CardHolder(), { name, site, email: `${name.split(' ')[0].toLowerCase()}@example.org` });
    await holder.changesDevice();
    return holder;
  }

  /** Moves to a browser that has never seen the site. */
  async changesDevice(device = {}) {
    await this.person?.context.close();
    this.person = await Person.new(withoutPasskeys, this.site, device);
    this.page = this.person.page;
  }

  get prompt() {
    return this.page.getByRole('dialog');
  }

  /** Keeps the code of the new card on the screen, and a picture of what the printer would print. */
  async printsCard(button = 'Print a voting card instead') {
    await this.page.getByRole('button', { name: button }).click();
    this.code = await this.page.locator('#new-card-code').innerText();
    await this.page.emulateMedia({ media: 'print' });
    this.paper = await this.page.locator('.voting-card').screenshot();
    await this.page.emulateMedia({ media: null });
  }

  async typesCode(code = this.code) {
    await this.prompt.getByLabel('type the card').fill(code);
    await this.prompt.getByRole('button', { name: 'Use this card' }).click();
  }

  async scansCard() {
    await this.page.evaluate(holdUp, this.paper.toString('base64'));
    await this.prompt.getByRole('button', { name: 'Scan with the camera' }).click();
  }

  /** Presses a button that asks for the card, scans it, and arrives on the next page. */
  async showsCardFor(button) {
    await this.page.getByRole('button', { name: button }).click();
    await this.prompt.waitFor();
    await Promise.all([this.page.waitForEvent('load'), this.scansCard()]);
  }

  async joins(link) {
    await this.opens(link);
    await this.printsCard();
    await this.showsCardFor('I have it on paper');
    await this.sees('You have joined');
  }

  async signsIn() {
    await this.opens(`${this.site}/wallet`);
    await this.showsCardFor('Sign in with a voting card');
  }

  async confirms() {
    await this.showsCardFor('Sign with my voting card');
  }

  /** Like a visitor's, but shows the card if the button asks for it. */
  async presses(name, text) {
    await this.person.control(name).filter({ visible: true }).first().click();
    const answer = this.prompt.or(this.page.locator('main').filter({ hasText: text })).first();
    await answer.waitFor().catch(async () => assert.fail(`no prompt and no ${text} at ${this.person.path}:\n${await this.person.text()}`));
    if (await this.prompt.count()) await this.scansCard();
    await this.sees(text);
  }
}
