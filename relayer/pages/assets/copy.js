// Adds a button that copies a link. Browsers offer the clipboard only on secure sites.

for (const link of navigator.clipboard ? document.querySelectorAll('[data-copy]') : []) {
  const button = Object.assign(document.createElement('button'), { type: 'button', className: 'primary', ariaLive: 'polite' });
  button.textContent = link.getAttribute('data-copy');
  button.addEventListener('click', async () => {
    await navigator.clipboard.writeText(link.textContent ?? '');
    button.textContent = link.getAttribute('data-copied');
  });
  link.after(button);
}
