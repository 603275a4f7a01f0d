// Protection against fingerprinting, as in LibreWolf, makes a canvas return a pattern instead of its picture.

/** Whether a canvas returns what was drawn on it. Some browsers only add faint noise, which does no harm. */
export function isCanvasReadable() {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) return false;
  const drawn = new Uint8ClampedArray([200, 30, 90, 255, 20, 160, 240, 255]);
  context.putImageData(new ImageData(drawn, 2), 0, 0);
  const read = context.getImageData(0, 0, 2, 1).data;
  return drawn.every((value, index) => Math.abs(value - (read[index] ?? 0)) <= 4);
}
