// Asks for a voting card, by camera or by keyboard. The code is only ever in this dialog, which is removed as soon as it closes.
// Its field has no name and no form, so no browser posts it, restores it or offers to save it.
import { isCanvasReadable } from './canvas.js';
import { QR_PREFIX, readCard } from './card-code.js';

const FRAME_MILLISECONDS = 150;

/** @typedef {import('./card-code.js').Card} Card */
/** @typedef {Record<string, string>} Sentences */
/**
 * @typedef {object} QrLibrary
 * @property {(text: string, output: 'raw', options: { border: number }) => boolean[][]} encodeQR
 * @property {(image: ImageData) => string} decodeQR Throws if the image has no code.
 */

/** @returns {Promise<QrLibrary>} */
export const loadQr = () => import(new URL('qr.js', import.meta.url).href);

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {...Node} children
 */
export function create(tag, properties, ...children) {
  const element = document.createElement(tag);
  Object.assign(element, properties);
  element.append(...children);
  return element;
}

/**
 * Shows the camera's picture, and reports each voting card in it until `signal` aborts.
 * @param {HTMLVideoElement} video
 * @param {AbortSignal} signal
 * @param {(text: string) => Promise<void>} report
 */
async function scan(video, signal, report) {
  const { decodeQR } = await loadQr();
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment' } });
  try {
    video.srcObject = stream;
    video.hidden = false;
    await video.play();
    const canvas = document.createElement('canvas');
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { willReadFrequently: true }));
    const read = () => {
      try {
        Object.assign(canvas, { width: video.videoWidth, height: video.videoHeight });
        context.drawImage(video, 0, 0);
        return decodeQR(context.getImageData(0, 0, canvas.width, canvas.height));
      } catch {
        return '';
      }
    };
    while (!signal.aborted) {
      const text = read();
      if (text.startsWith(QR_PREFIX)) await report(text);
      await new Promise((resolve) => setTimeout(resolve, FRAME_MILLISECONDS));
    }
  } finally {
    for (const track of stream.getTracks()) track.stop();
    video.hidden = true;
  }
}

/** @param {Sentences} say */
function build(say) {
  const camera = create('button', { type: 'button', className: 'primary full', textContent: say['card-scan'] });
  const video = create('video', { hidden: true, muted: true, playsInline: true });
  const field = create('textarea', { id: 'card-code', rows: 2, autocomplete: 'off', autocapitalize: 'characters', spellcheck: false });
  field.setAttribute('autocorrect', 'off');
  field.setAttribute('aria-describedby', 'card-code-hint');
  const label = create('label', { htmlFor: field.id, textContent: say['card-code'] });
  const hint = create('small', { id: 'card-code-hint', textContent: say['card-code-hint'] });
  const status = create('p', {});
  status.setAttribute('role', 'status');
  const confirm = create('button', { type: 'button', textContent: say['card-continue'] });
  const cancel = create('button', { type: 'button', textContent: say['card-cancel'] });
  const heading = create('h2', { id: 'card-heading', textContent: say['card-heading'] });
  const typing = create('div', { className: 'field' }, label, hint, field);
  const buttons = create('p', { className: 'buttons' }, confirm, cancel);
  const dialog = create('dialog', { className: 'card card-prompt stack' }, heading, camera, video, typing, status, buttons);
  dialog.setAttribute('aria-labelledby', heading.id);
  // This device won't remember a secret ballot's tracking code.
  const trackingCode = document.getElementById('form-ballot')?.dataset.trackingCode;
  if (trackingCode) heading.after(create('p', { className: 'well', textContent: `${say['card-tracking']} ${trackingCode}` }));
  return { dialog, camera, video, field, status, confirm, cancel };
}

/**
 * Returns the card that the member presents, or undefined if they cancel.
 * @param {Sentences} say
 * @param {(card: Card) => boolean} [isExpected]
 * @returns {Promise<Card | undefined>}
 */
export function askForCard(say, isExpected = () => true) {
  const { dialog, camera, video, field, status, confirm, cancel } = build(say);
  const closing = new AbortController();
  /** @type {(key: string, className: string) => void} */
  const show = (key, className) => void Object.assign(status, { className, textContent: say[key] });

  return new Promise((resolve) => {
    /** @param {Card} [card] */
    function close(card) {
      closing.abort();
      field.value = '';
      dialog.close();
      dialog.remove();
      resolve(card);
    }
    /** @param {string} text */
    async function check(text) {
      const card = await readCard(text);
      if (card && isExpected(card)) close(card);
      else show(card ? 'card-other' : 'card-mistyped', 'warning');
    }
    camera.addEventListener('click', async () => {
      if (!isCanvasReadable()) return show('card-scrambled', 'warning');
      camera.hidden = true;
      show('card-aim', 'muted');
      await scan(video, closing.signal, check).catch(() => show('card-no-camera', 'warning'));
      camera.hidden = false;
    });
    confirm.addEventListener('click', () => check(field.value));
    // A barcode scanner types the code, and presses Enter.
    field.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter') return;
      event.preventDefault();
      check(field.value);
    });
    cancel.addEventListener('click', () => close());
    dialog.addEventListener('close', () => close());
    addEventListener('pagehide', () => close(), { signal: closing.signal });
    document.body.append(dialog);
    dialog.showModal();
  });
}
