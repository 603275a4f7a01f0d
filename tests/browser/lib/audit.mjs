// What holds for every page.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { browser, watched } from './person.mjs';

/** Each audited page has to parse this, so it is the minified build. */
const AXE_SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
/** A theme changes only colours: all rules are run once in each theme and each language, and these in the other two pairs. */
const OF_COLOUR = ['color-contrast', 'link-in-text-block'];
const MAX_BYTES = { first: 150_000, later: 30_000 };
const SCREENSHOTS = fileURLToPath(new URL('../../../artifacts/screenshots', import.meta.url));

/** Between them, the two languages show a phone and a laptop in both themes. */
export async function photograph(page, name, language) {
  for (const [device, width, height] of [['phone', 390, 780], ['laptop', 1280, 800]]) {
    const colorScheme = (language === 'en') === (device === 'laptop') ? 'light' : 'dark';
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height });
    await page.screenshot({ path: `${SCREENSHOTS}/${name}-${device}-${colorScheme}-${language}.png`, fullPage: true });
  }
}

/** The page as it is open: axe in both themes, and a window of 1280 pixels at 400 %, which has 320. */
export async function check(page, name, language) {
  if (process.env.SCREENSHOTS !== 'off') await photograph(page, name, language);
  await page.evaluate(() => document.querySelectorAll('details').forEach((one) => Object.assign(one, { name: '', open: true })));
  await page.evaluate(AXE_SOURCE);
  for (const [colorScheme, width] of [['dark', 320], ['light', 1280]]) {
    const isWhole = (language === 'en') === (colorScheme === 'light');
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: width * 0.8 });
    const found = await page.evaluate(async (runOnly) => {
      const { violations } = await window.axe.run({ runOnly, preload: false, resultTypes: ['violations'] });
      const sideways = document.documentElement.scrollWidth > innerWidth ? ['it scrolls sideways'] : [];
      const rows = new Set([...document.querySelectorAll('.section .tabs a')].map((tab) => tab.offsetTop));
      const tabs = document.querySelector('.section .tabs > div');
      if (rows.size > 1 || tabs?.scrollWidth > tabs?.clientWidth) sideways.push("the tabs don't fit in one row");
      return [...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`), ...sideways];
    }, isWhole ? RULES : OF_COLOUR);
    assert.deepEqual(found, [], `${name}, ${language}, ${colorScheme}`);
  }
}

/**
 * Checks the compressed size of the open page, and returns it in bytes: `first` with everything that it uses, and `later`
 * without what came from the browser's cache. `isLater` says that this browser has seen another page of the site.
 * A debug build serves an edited asset uncompressed and uncached, so rebuild after editing one.
 */
export async function weigh(page, name, isLater) {
  const bytes = await page.evaluate(async () => {
    await document.fonts.ready;
    const loaded = performance.getEntries().filter((one) => one.encodedBodySize && one.initiatorType !== 'xmlhttprequest');
    const sum = (entries) => entries.reduce((total, one) => total + one.encodedBodySize, 0);
    const hasFont = loaded.some((one) => one.name.endsWith('.woff2'));
    return { hasFont, first: sum(loaded), later: sum(loaded.filter((one) => one.deliveryType !== 'cache')) };
  });
  assert.ok(bytes.hasFont, `${name} has no font`);
  assert.ok(bytes.first <= MAX_BYTES.first, `${name}: ${bytes.first} bytes on a first visit`);
  assert.ok(!isLater || bytes.later <= MAX_BYTES.later, `${name}: ${bytes.later} bytes as a later page`);
  return bytes;
}

/** A page that answers a form, which is sent again for each language. Gives its Spanish text. */
export async function auditSent(person, name) {
  const texts = [];
  for (const language of ['es', 'en']) {
    await person.context.addCookies([{ name: 'folkmoot-language', value: language, url: person.site }]);
    await person.page.reload();
    assert.equal(await person.page.getAttribute('html', 'lang'), language);
    await check(person.page, name, language);
    texts.push(await person.text());
  }
  await person.context.clearCookies({ name: 'folkmoot-language' });
  return texts[0];
}

/** Pages by their names, as a person gets them: in both languages, by their weight, and without JavaScript. */
export async function audit(person, pages) {
  const storageState = { cookies: await person.context.cookies(), origins: [] };
  const open = async (options) => watched(await browser.newContext({ baseURL: person.site, storageState, ...options }), person.site);
  const views = { en: await open({ locale: 'en' }), es: await open({ locale: 'es' }), plain: await open({ javaScriptEnabled: false }) };
  const headings = (page) => page.locator('h1, h2, th, dt').allTextContents();
  for (const [name, path] of Object.entries(pages)) {
    for (const language of ['en', 'es']) {
      const page = views[language];
      assert.equal((await page.goto(path)).status(), name === 'missing' ? 404 : 200, path);
      assert.equal(await page.getAttribute('html', 'lang'), language, name);
      await weigh(page, name, path !== Object.values(pages)[0]);
      await check(page, name, language);
    }
    await views.plain.goto(path);
    assert.deepEqual(await headings(views.plain), await headings(views.en), `${name} without JavaScript`);
  }
  for (const page of Object.values(views)) await page.context().close();
}

/** Forms by their addresses, in both languages and themes. */
export async function auditForms(person, urls) {
  const storageState = { cookies: await person.context.cookies(), origins: [] };
  const inLanguage = async (locale) => {
    const page = await watched(await browser.newContext({ storageState, locale }), person.site);
    for (const url of urls) {
      await page.goto(url);
      assert.ok(await page.locator(`html[lang=${locale}] main [name=form]:is([value=review], [value=call])`).count(), `${url} has no form`);
      await check(page, new URL(url).pathname.split('/').slice(-2).join('-'), locale);
    }
    await page.context().close();
  };
  await Promise.all(['en', 'es'].map(inLanguage));
}
