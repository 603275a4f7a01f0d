// Suggests the address in the browser's address bar, which a proxy may hide from the site.

const field = document.querySelector('input[name="public-url"]');
// A passkey can't belong to an IP address.
const isName = !/^[\d.]+$|^\[/.test(location.hostname);
if (field instanceof HTMLInputElement && isName && field.value === field.defaultValue) field.value = location.origin;
