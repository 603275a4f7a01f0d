// The last step of a site's set-up.

/**
 * Saves the restore code that the page shows, enters it, and returns it.
 * @param {import('./person.mjs').Person} host
 * @returns {Promise<string>}
 */
export async function finishSetup(host) {
  const code = await host.page.locator('.restore-code').textContent();
  await host.press('I have saved it');
  await host.fill({ 'restore-code': code });
  await host.press('Finish setup');
  return code;
}
