// The browsers inside mail and chat apps have no passkeys, or refuse them. This helps a visitor move to a real browser.

/**
 * Returns a hidden panel with this page's whole address, including any invitation's secret, and a button that copies it.
 * @param {Record<string, string>} say The page's sentences.
 */
export function otherBrowser(say) {
  const link = Object.assign(document.createElement('input'), { readOnly: true, value: location.href, ariaLabel: say['own-link'] });
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: say.copy, ariaLive: 'polite' });
  button.addEventListener('click', async () => {
    // Where the clipboard is refused too, the visitor can copy the selection by hand.
    link.select();
    const isCopied = await navigator.clipboard?.writeText(link.value).then(() => true, () => false);
    if (isCopied || document.execCommand('copy')) button.textContent = say.copied;
  });
  const panel = Object.assign(document.createElement('div'), { className: 'field stack tight', hidden: true });
  panel.append(link, button);
  return panel;
}
