// Adds a button that copies a link or a payment detail. Browsers offer the clipboard only on secure sites.

for (const source of navigator.clipboard ? document.querySelectorAll('[data-copy]') : []) {
  const value = source.getAttribute('data-value');
  const button = Object.assign(document.createElement('button'), { type: 'button', className: value ? 'button small' : 'primary', ariaLive: 'polite' });
  button.textContent = source.getAttribute('data-copy');
  // Several details have the same button, so a screen reader needs to hear which one it copies.
  if (value) button.title = value;
  button.addEventListener('click', async () => {
    await navigator.clipboard.writeText(value ?? source.textContent ?? '');
    button.textContent = source.getAttribute('data-copied');
  });
  source.after(button);
}
