// Has the live part of a page asked for again whenever its group changes.
const { events } = document.currentScript.dataset;
let source, timer, last = -Infinity;

// at most every ten seconds: a whole meeting may share one address, and with it one rate limit
function tell() {
  timer ??= setTimeout(() => {
    [timer, last] = [undefined, performance.now()];
    document.body.dispatchEvent(new Event('news'));
  }, Math.max(0, last + 10_000 - performance.now()));
}

// a browser has few connections to a site, so only a page that is seen holds one
function listen() {
  source?.close();
  if (document.hidden) return;
  source = new EventSource(events);
  source.onmessage = tell;
}

addEventListener('pageshow', listen);
document.addEventListener('visibilitychange', listen);
