// Refuses a file that is too large as soon as it is chosen, so that the rest of the form isn't lost.
// Where the input has `data-shrinking`, a large photo is shrunk first.

import { isCanvasReadable } from './canvas.js';

/** A smaller photo is sent as it is, and the server removes its location. */
const SMALL_BYTES = 1_000_000;
/** The longer side of a shrunk photo, in pixels. Small print stays legible. */
const LONGER_SIDE = 2400;

const megabytes = new Intl.NumberFormat(document.documentElement.lang, { style: 'unit', unit: 'megabyte' });

/**
 * Rounds up to a tenth, so that a file just above the limit doesn't seem to equal it.
 * @param {number} bytes
 */
function format(bytes) {
  return megabytes.format(Math.ceil(bytes / 100_000) / 10);
}

/** @param {HTMLInputElement} input */
function check(input) {
  const size = input.files?.[0]?.size ?? 0;
  const limit = Number(input.dataset.maxBytes);
  const message = (input.dataset.tooLarge ?? '').replace('{size}', format(size)).replace('{limit}', format(limit));
  const isLargePhoto = size > limit && input.dataset.scrambled && input.files?.[0]?.type.startsWith('image/');
  const reason = isLargePhoto && !isCanvasReadable() ? ` ${input.dataset.scrambled}` : '';
  input.setCustomValidity(size > limit ? message + reason : '');
  if (size > limit) input.reportValidity();
}

/**
 * Redraws a photo upright and smaller, which also drops its metadata.
 * @param {File} file
 * @param {number} limit In bytes.
 * @returns {Promise<File>}
 */
async function shrink(file, limit) {
  const picture = await createImageBitmap(file);
  const canvas = document.createElement('canvas');
  for (let side = LONGER_SIDE; side > LONGER_SIDE / 4; side *= 0.75) {
    const scale = Math.min(1, side / Math.max(picture.width, picture.height));
    canvas.width = Math.ceil(picture.width * scale);
    canvas.height = Math.ceil(picture.height * scale);
    const context = canvas.getContext('2d');
    if (!context) break;
    // JPEG has no transparency, which would otherwise turn black.
    context.fillStyle = 'white';
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(picture, 0, 0, canvas.width, canvas.height);
    /** @type {Blob | null} */
    const jpeg = await new Promise((resolve) => canvas.toBlob(resolve, 'image/jpeg', 0.8));
    if (jpeg && jpeg.size <= limit) return new File([jpeg], `${file.name.replace(/\.[^.]*$/, '')}.jpg`, { type: jpeg.type });
  }
  return file;
}

/** @param {HTMLInputElement} input */
async function replacePhoto(input) {
  const file = input.files?.[0];
  if (!file?.type.startsWith('image/')) return;
  if (file.size <= SMALL_BYTES && /^image\/(jpeg|png|webp)$/.test(file.type)) return;
  if (!isCanvasReadable()) return;
  input.setCustomValidity(input.dataset.shrinking ?? '');
  // A browser that can't decode the format sends the file, and the server explains.
  const shrunk = await shrink(file, Number(input.dataset.maxBytes)).catch(() => file);
  if (input.files?.[0] !== file) return;
  const files = new DataTransfer();
  files.items.add(shrunk);
  input.files = files.files;
}

document.addEventListener('change', async ({ target }) => {
  if (!(target instanceof HTMLInputElement) || !target.dataset.maxBytes) return;
  if (target.dataset.shrinking) await replacePhoto(target);
  check(target);
});
