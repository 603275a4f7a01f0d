// Measures how much a screen asks a member to read.
import { photograph } from './audit.mjs';
import { PHONE } from './screen.mjs';

/**
 * @typedef {object} Measures
 * @property {'en' | 'es'} language
 * @property {string} text The visible text of the page's content, without the navigation and the footer.
 * @property {number} words The number of words in `text`. An amount or a date's number counts as a word.
 * @property {number} height The whole page's height, in pixels.
 * @property {boolean} scrollsSideways
 * @property {string[]} mainButtons The labels of the visible buttons in the brand's colour.
 * @property {string[]} folds The labels of the visible folds.
 */

/** Runs in the page. */
function read() {
  const main = document.querySelector('main');
  const visible = (selector) => [...main.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const label = (element) => element.innerText.trim();
  // Several selectors make a button the main one, so this goes by its colour.
  const sample = document.body.appendChild(document.createElement('div'));
  sample.style.background = 'var(--brand)';
  const brand = getComputedStyle(sample).backgroundColor;
  sample.remove();
  const isMain = (button) => getComputedStyle(button).backgroundColor === brand;
  const { scrollHeight, scrollWidth } = document.documentElement;
  return {
    text: main.innerText,
    words: main.innerText.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length,
    height: scrollHeight,
    scrollsSideways: scrollWidth > innerWidth,
    mainButtons: visible('button, .button').filter(isMain).map(label),
    folds: visible('summary').map(label),
  };
}

/**
 * Reloads the open page on a phone, in Spanish and then in English, and passes its measures to `inspect`. Folds are as the
 * site sends them. Saves screenshots under `name`, unless `SCREENSHOTS` is `off`. The page ends in English, at its former size.
 * @param {import('./visitor.mjs').Visitor} visitor
 * @param {string} name
 * @param {(measures: Measures) => unknown} inspect
 */
export async function onPhone({ page, person }, name, inspect) {
  const formerSize = page.viewportSize();
  try {
    for (const language of /** @type {const} */ (['es', 'en'])) {
      await person.context.addCookies([{ name: 'folkmoot-language', value: language, url: person.site }]);
      await page.reload();
      await page.evaluate(() => document.fonts.ready);
      if (process.env.SCREENSHOTS !== 'off') await photograph(page, name, language);
      await page.setViewportSize(PHONE.viewport);
      await inspect({ language, ...(await page.evaluate(read)) });
    }
  } finally {
    await person.context.clearCookies({ name: 'folkmoot-language' });
    await page.emulateMedia({ colorScheme: null });
    await page.setViewportSize(formerSize);
  }
}
