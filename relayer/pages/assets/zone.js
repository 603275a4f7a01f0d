// Tells the server this browser's time zone, for all pages from the next one on.
const { cookie } = document.currentScript.dataset;
const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
document.cookie = `${cookie}=${timeZone}; Path=/; Max-Age=31536000; SameSite=Lax${cookie.startsWith('__Host-') ? '; Secure' : ''}`;
