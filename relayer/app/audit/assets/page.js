// Starts booth.html. scripts/embed-booth joins these modules into one, so each import must fit on a line.
import { BoothError, loadBooth } from './booth.js';
import { button, element, note, problemNote, show } from './elements.js';
import { showBallot, showCeremony, showRecord } from './screens.js';
import { say } from './words.js';

const encoded = document.getElementById('wasm')?.textContent ?? '';
const gzipped = new Blob([Uint8Array.from(atob(encoded), (character) => character.charCodeAt(0))]);
const loading = new Response(gzipped.stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer().then(loadBooth);

/** @param {File} file */
async function openFile(file) {
  const booth = await loading;
  try {
    const content = JSON.parse(await file.text());
    const screen = (content.question && showBallot) || (content.view && showCeremony) || showRecord;
    await screen(booth, content);
  } catch (error) {
    throw error instanceof BoothError ? error : new BoothError('format', String(error));
  }
  document.querySelector('header button')?.replaceWith(button(say('again'), () => showStart()));
}

/** @param {unknown} [error] Why the last file couldn't be opened. */
function showStart(error) {
  const input = element('input', { type: 'file', accept: '.json,application/json' });
  input.addEventListener('change', () => input.files?.[0] && openFile(input.files[0]).catch(showStart));
  const switchLanguage = button(say('otherLanguage'), () => setLanguage(document.documentElement.lang === 'en' ? 'es' : 'en'));
  document.querySelector('header')?.replaceChildren(element('strong', { class: 'grow' }, 'Folkmoot'), switchLanguage);
  show(say('booth'), note(say('intro')), error ? problemNote(error) : '', element('label', { class: 'card' }, say('open'), input));
}

/** @param {'en' | 'es'} language */
function setLanguage(language) {
  document.documentElement.lang = language;
  document.title = `${say('booth')} · Folkmoot`;
  const source = location.protocol.startsWith('http') ? say('trustHost', { host: location.host }) : say('trustFile');
  const notes = [source, say('trustLimits'), say('experimental')].map((text) => note(text));
  document.querySelector('footer')?.replaceChildren(element('h2', {}, say('trust')), ...notes);
  showStart();
}

setLanguage(navigator.language.startsWith('es') ? 'es' : 'en');
