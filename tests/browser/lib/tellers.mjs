// The tellers' steps on the default site. The site's clock has been put forward, so the booth warns that theirs disagrees.

/** @typedef {import('./visitor.mjs').Visitor} Visitor */

/**
 * Types the teller's code, and accepts any warning.
 * @param {Visitor} teller
 * @param {string} code
 */
async function enterCode({ page }, code) {
  await page.locator('#teller-code').fill(code);
  const button = page.locator('#form-teller button.primary');
  const isDone = page.waitForURL(/receipt=/).then(() => true);
  await button.click();
  const isWarned = button.filter({ hasText: 'I have checked' }).waitFor().then(() => false, () => true);
  if (!(await Promise.race([isDone, isWarned]))) await button.click();
  await isDone;
}

/**
 * Takes the three steps of the key ceremony, and returns each teller's printed code.
 * @param {Visitor[]} tellers
 */
export async function setUpKey(tellers) {
  const codes = new Map();
  for (const number of [1, 2, 3]) {
    for (const teller of tellers) {
      await teller.follows(/^Home/);
      await teller.waitsFor(`(${number}/3)`, '#needs');
      await teller.follows('Take your next step');
      if (number === 1) {
        codes.set(teller, await teller.page.locator('#new-teller-code:not(:empty)').innerText());
        await teller.page.getByRole('button', { name: 'I have it on paper' }).click();
      }
      await enterCode(teller, codes.get(teller));
    }
  }
  return codes;
}

/**
 * Has enough tellers count the one secret vote that has closed.
 * @param {Visitor[]} tellers
 * @param {Map<Visitor, string>} codes
 */
export async function countBallots(tellers, codes) {
  for (const teller of tellers) {
    await teller.takesUp('Count the secret ballots');
    await enterCode(teller, codes.get(teller));
  }
}
