// What a person sees without scrolling or unfolding anything.
import assert from 'node:assert/strict';

/** An iPhone 14 with the browser's toolbars showing. */
export const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

/**
 * Checks that an element is wholly on the screen, and that nothing covers it. Doesn't scroll. Returns its centre.
 * @param {import('playwright-core').Locator} locator
 */
export async function onScreen(locator) {
  const { x, y, problem } = await locator.evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const [x, y] = [(left + right) / 2, (top + bottom) / 2];
    if (left < 0 || top < 0 || right > innerWidth || bottom > innerHeight) return { problem: `it is outside the screen, at ${top} px` };
    const isCovered = [top + 2, y, bottom - 2].some((height) => !element.contains(document.elementFromPoint(x, height)));
    return { x, y, problem: isCovered ? 'it is covered' : undefined };
  });
  assert.equal(problem, undefined, `${locator}: ${problem}`);
  return { x, y };
}

/**
 * Returns the hashes, keys and addresses in the page's visible text, whole or shortened.
 * @param {import('playwright-core').Page} page
 */
export async function visibleCodes(page) {
  const text = await page.locator('body').innerText();
  return text.match(/wasm1\w+|0x[\da-f]+|\b(?=[a-f]*\d)(?=\d*[a-f])[\da-f]{8,}\b/gi) ?? [];
}
