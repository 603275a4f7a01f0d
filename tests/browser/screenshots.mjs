// Takes the manual's pictures from the demo, and saves them in the folder that the argument names. Run scripts/screenshots.
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { demo } from './lib/site.mjs';

const LAPTOP = { width: 1180, height: 790 };
const PHONE = { width: 390, height: 844 };

const folder = process.argv[2];
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ['--disable-gpu'] });

/** Starts a story, and returns the home page of a visitor who has joined it. */
async function enter(story) {
  const baseURL = await demo(story);
  const page = await browser.newPage({ baseURL, viewport: LAPTOP, locale: 'en', timezoneId: 'Europe/London', reducedMotion: 'reduce' });
  await page.goto('/');
  await page.getByRole('button', { name: 'Try the demo' }).click();
  await page.getByRole('heading', { name: 'Hello,' }).waitFor();
  return page;
}

async function follow(scope, name) {
  const link = scope.getByRole('link', { name }).first();
  await Promise.all([link.page().waitForEvent('load'), link.click()]);
}

async function save(page, name, viewport = LAPTOP) {
  await page.setViewportSize(viewport);
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.fonts.ready.then(() => scrollTo(0, 0)));
  const path = join(folder, `${name}.png`);
  await page.screenshot({ path });
  await page.setViewportSize(LAPTOP);
  console.log(path);
}

try {
  const member = await enter('joint-venture');
  await save(member, 'home');
  await follow(member, 'Buy a shared electric van');
  const groups = await member.locator('main .tree').first().boundingBox();
  await save(member, 'joint-decision', { ...LAPTOP, height: Math.ceil(groups.y + groups.height) + 16 });
  await save(member, 'vote-on-a-phone', PHONE);
  await follow(member.getByRole('banner'), /Food Co-op/);
  await follow(member, /^Rules$/);
  await follow(member, /^Change: /);
  await save(member, 'change-a-rule');

  const borrower = await enter('commons');
  await follow(borrower, 'Shared resources');
  await follow(borrower, 'Electric van');
  await follow(borrower.locator('.week'), /, 10(:00)? am$/);
  await follow(borrower, '2 hours');
  await save(borrower, 'booking');
} finally {
  await browser.close();
}
// The demos keep running until this process exits.
process.exit();
