// A treasurer's month on `folkmoot serve`: dues, a bank statement, a photo of a receipt, a cancelled payment and the report.
// The tests are one story.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { audit, auditSent } from './lib/audit.mjs';
import { confirmEntry, foundWithMoney, founderLink, vote } from './lib/clubs.mjs';
import { setUp, step } from './lib/cooperative.mjs';
import { duesReference, importStatement, recordIncome, setDues } from './lib/dues.mjs';
import { hosted } from './lib/site.mjs';
import { Visitor, log } from './lib/visitor.mjs';

const CLUB = 'Riverside Food Co-op';
/** An EXIF segment that says to turn the picture a quarter to the right. */
const LIES_ON_ITS_SIDE = Buffer.from('ffe100224578696600004d4d002a00000008000101120003000000010006000000000000', 'hex');

const host = await hosted();
after(host.stop);
const [maya, nils] = await Promise.all(['Maya Okafor', 'Nils Berg'].map((name) => Visitor.new(name, host.site)));

/**
 * @param {Visitor} member
 * @param {string} name
 */
const auditCurrentPage = (member, name) => audit(member.person, { [name]: member.person.path });

/** Runs in the page. Returns a grainy 12-megapixel JPEG in base64, as a phone's camera would make it. */
function takePhoto() {
  const canvas = Object.assign(document.createElement('canvas'), { width: 4000, height: 3000 });
  const context = canvas.getContext('2d');
  const grain = context.createImageData(4000, 3000);
  for (let place = 0; place < grain.data.length; place += 1) grain.data[place] = place % 4 === 3 ? 255 : 215 + ((Math.imul(place >> 2, place >> 5) >>> 9) % 40);
  context.putImageData(grain, 0, 0);
  context.rotate(-Math.PI / 2);
  context.font = '400px sans-serif';
  context.fillText('Flour $42.80', -2700, 900);
  return canvas.toDataURL('image/jpeg', 0.92).split(',')[1];
}

step('the treasurer sets the dues, and a member is told what to pay', async () => {
  const administrator = await setUp(host);
  await administrator.context.close();
  await foundWithMoney(CLUB, [maya, nils], founderLink(host, CLUB));
  await setDues(maya, CLUB, '30');
  await maya.sees('0 of 2 members are up to date');
  await auditCurrentPage(maya, 'standing-dues');
});

step('a statement credits the dues, asks about cash, and has a fee recorded', async () => {
  const reference = await duesReference(nils);
  await maya.follows(CLUB, /^Money$/, 'Bookkeeping');
  for (const [what, amount] of Object.entries({ Raffle: '25', 'Cake stall': '40' })) {
    await maya.presses('Record an entry', 'Record income');
    await maya.types({ Amount: amount, 'What is it for?': what });
    await maya.follows('Record income');
    await maya.signs();
    await maya.follows(CLUB, /^Money$/, 'Bookkeeping');
  }
  await importStatement(maya, CLUB, [{ text: 'Book sale', amount: '12.00' }]);
  await maya.sees('Did that money come in or go out?');
  await auditCurrentPage(maya, 'statement-question');
  await importStatement(maya, CLUB, [
    { text: `SEPA ${reference}`, amount: '30.00' },
    { text: 'Valley Trust grant', amount: '500.00' },
    { text: 'Cash paid in', amount: '65.00' },
    { text: 'Account fee', amount: '-4.50' },
  ]);
  await maya.sees('dues from Nils Berg', 'Needs your answer');
  await auditCurrentPage(maya, 'statement-rows');
  await maya.follows('Yes, it is the same');
  const statement = maya.page.url();
  await maya.page.locator('#missing a').first().click();
  await maya.sees('Who paid it?');
  await auditCurrentPage(maya, 'statement-row');
  await maya.follows('Back to the statement');
  await confirmEntry(nils);
  await confirmEntry(nils);
  await recordIncome(maya, nils);
  await maya.opens(statement);
  await maya.ticks('Account fee');
  await maya.follows('Record the ticked rows as charges');
  await maya.signs();
  await confirmEntry(nils);
  await nils.follows(/^Home/);
  await nils.waitsFor('$4.50 left the bank account without a vote');
});

step("a phone's photo is shrunk, turned upright and shown", async () => {
  await nils.follows(CLUB, /^Money$/, 'Request a payment');
  const jpeg = Buffer.from(await nils.page.evaluate(takePhoto), 'base64');
  const buffer = Buffer.concat([jpeg.subarray(0, 2), LIES_ON_ITS_SIDE, jpeg.subarray(2)]);
  assert.ok(buffer.length > 2_000_000, `the photo has only ${buffer.length} bytes`);
  // Protection against fingerprinting makes a canvas return other pixels. The photo must then stay as it is.
  await nils.page.evaluate(() => {
    CanvasRenderingContext2D.prototype.getImageData = () => new ImageData(2, 1);
  });
  await nils.page.setInputFiles('[type=file]', { name: 'IMG_0042.JPEG', mimeType: 'image/jpeg', buffer });
  const [kept, message] = await nils.page.locator('[type=file]:invalid').evaluate((input) => [input.files[0].size, input.validationMessage]);
  assert.equal(kept, buffer.length);
  assert.match(message, /fingerprinting/);
  await nils.page.reload();

  await nils.types({ 'What is it for?': 'Flour', Amount: '42.80' });
  await nils.page.setInputFiles('[type=file]', { name: 'IMG_0042.JPEG', mimeType: 'image/jpeg', buffer });
  await nils.page.locator('[type=file]:valid').waitFor();
  await nils.follows(/^Review/);
  await nils.signs();
  await vote('Flour', 'yes', [maya, nils]);
  await maya.takesUp('Make an approved payment');
  const photo = maya.page.locator('.receipt-photo');
  await photo.scrollIntoViewIfNeeded();
  const size = await photo.evaluate((image) => image.decode().then(() => [image.naturalWidth, image.naturalHeight]));
  assert.equal(size[0] / size[1], 3 / 4, String(size));
  // The photo alone is above the limit on a page's weight.
  await auditSent(maya.person, 'receipt-photo');
});

step('the report fits on one printed page, and the payee cancels the payment', async () => {
  await maya.follows('Income and spending');
  await maya.sees('$595', '$47.30', '$1,547.70');
  await auditCurrentPage(maya, 'year-report');
  const printed = await maya.page.pdf({ format: 'A4' });
  assert.equal(printed.toString('latin1').match(/\/Type \/Page\b/g).length, 1);

  await nils.follows(CLUB, /^Money$/, 'Bookkeeping', 'Cancel this payment');
  await auditCurrentPage(nils, 'cancel-payment');
  await nils.follows('Cancel the payment');
  await nils.sees('The payment is cancelled', "won't be transferred");
  assert.deepEqual([...log.jargon], []);
});
