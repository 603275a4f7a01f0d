// Creates a voting card, and shows it in place of the page until the member has printed it.
import { QR_PREFIX, newCode, readCard } from './card-code.js';
import { askForCard, create, loadQr } from './card-prompt.js';

const SVG = 'http://www.w3.org/2000/svg';

/** @param {string} code */
async function drawQr(code) {
  const { encodeQR } = await loadQr();
  const rows = encodeQR(QR_PREFIX + code.replaceAll(' ', ''), 'raw', { border: 4 });
  const squares = rows.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
  const path = document.createElementNS(SVG, 'path');
  path.setAttribute('d', squares.join(''));
  const image = document.createElementNS(SVG, 'svg');
  image.setAttribute('viewBox', `0 0 ${rows.length} ${rows.length}`);
  image.setAttribute('aria-hidden', 'true');
  image.append(path);
  return image;
}

/**
 * @param {Record<string, string>} say
 * @param {string} holder
 * @param {string} code
 */
async function build(say, holder, code) {
  const paper = create(
    'div',
    { className: 'voting-card stack tight' },
    create('h1', { textContent: say['card-title'], tabIndex: -1 }),
    create('p', { className: 'lead', textContent: holder }),
    await drawQr(code),
    create('p', { id: 'new-card-code', className: 'secret', translate: false, textContent: code }),
    create('p', { textContent: say['card-how'] }),
    create('p', {}, create('strong', { textContent: say['card-guard'] })),
  );
  const printing = create('button', { type: 'button', className: 'primary', textContent: say['card-print'] });
  const confirm = create('button', { type: 'button', textContent: say['card-printed'] });
  const cancel = create('button', { type: 'button', textContent: say['card-cancel'] });
  const sheet = create('main', { className: 'card-sheet stack' }, paper, create('p', { className: 'buttons' }, printing, confirm, cancel));
  if (say['card-warning']) sheet.prepend(create('p', { className: 'warning unprinted', textContent: say['card-warning'] }));
  printing.addEventListener('click', () => print());
  return { sheet, confirm, cancel };
}

/**
 * Returns the new card once the member has read it back from paper, or undefined if they cancel.
 * @param {Record<string, string>} say
 * @param {string} holder
 * @returns {Promise<import('./card-code.js').Card | undefined>}
 */
export async function printCard(say, holder) {
  const code = await newCode();
  const printed = await readCard(code);
  const { sheet, confirm, cancel } = await build(say, holder, code);
  const page = /** @type {HTMLElement} */ (document.querySelector('.app'));
  const checking = { ...say, 'card-heading': say['card-check'], 'card-other': say['card-not-this'] };

  return new Promise((resolve) => {
    /** @param {import('./card-code.js').Card} [card] */
    function close(card) {
      sheet.replaceChildren();
      sheet.remove();
      page.hidden = false;
      resolve(card);
    }
    confirm.addEventListener('click', async () => {
      sheet.hidden = true;
      const card = await askForCard(checking, ({ wallet }) => wallet === printed?.wallet);
      sheet.hidden = false;
      if (card) close(card);
    });
    cancel.addEventListener('click', () => close());
    addEventListener('pagehide', () => close(), { once: true });
    page.hidden = true;
    document.body.append(sheet);
    sheet.querySelector('h1')?.focus();
  });
}
