// Runs the voting booth's WebAssembly. Choices and tellers' codes never leave the device.

/**
 * @typedef {'yes' | 'no' | 'abstain' | {candidates: number[]}} Selection
 * @typedef {Record<string, Record<string, string | number | number[]>>} Warning Its one key is the kind of warning.
 * @typedef {Awaited<ReturnType<typeof loadBooth>>} Booth
 *
 * @typedef {object} Prepared A teller's request that hasn't left the booth.
 * @property {number} seat The teller who must sign it.
 * @property {string} fingerprint Identifies the ceremony or the sum. Empty in the ceremony's first step.
 * @property {Warning[]} warnings The teller must accept these first.
 * @property {() => object} confirm Remembers what the teller has accepted, and returns the request.
 *
 * @typedef {object} Verified
 * @property {number} ballots
 * @property {number[] | null} totals Null until the count is final.
 * @property {{elected: number[], tied: number[]} | null} result
 * @property {string | null} fingerprint
 * @property {Warning[]} warnings
 * @property {number | null} tracked The seat whose ballot has the tracking code.
 */

const MEMORY_KEY = 'folkmoot-booth-memory';

/** A refusal, with a stable `code` and the details in English. */
export class BoothError extends Error {
  /** @param {string} code @param {string} message */
  constructor(code, message) {
    super(message);
    this.code = code;
  }
}

/** @param {string | URL | BufferSource} wasm The address or the bytes of booth.wasm, or of voter.wasm for the first two methods. */
export async function loadBooth(wasm) {
  const module = await WebAssembly.compile(typeof wasm === 'string' || wasm instanceof URL ? await download(wasm) : wasm);
  return {
    /** @type {(paper: object) => Promise<string>} Returns the fingerprint of the tellers' key. */
    checkPaper: (paper) => call(module, { check_paper: paper }, 'booth_voter'),
    /** @type {(paper: object, selection: Selection) => Promise<{request: object, tracking_code: string}>} */
    encrypt: (paper, selection) => call(module, { encrypt: { paper, selection, seed: random(32) } }, 'booth_voter'),
    /** @type {() => Promise<string>} */
    newCode: () => call(module, { new_code: random(16) }),
    /** @type {(typed: string) => Promise<string>} Returns the code as it was printed. */
    checkCode: (typed) => call(module, { check_code: typed }),
    /** @type {(ceremony: object, seat: number, code: string) => Promise<Prepared>} */
    keyStep: (ceremony, seat, code) => prepare(module, 'key_step', { ceremony, seat, code }),
    /** @type {(record: object, code: string) => Promise<Prepared>} */
    share: (record, code) => prepare(module, 'share', { record, code, now: Math.floor(Date.now() / 1000) }),
    /** @type {(record: object, trackingCode?: string) => Promise<Verified>} */
    verify: (record, trackingCode = '') => call(module, { verify: { record, tracking_code: trackingCode } }),
  };
}

/** @param {string | URL} url */
async function download(url) {
  const response = await fetch(url);
  if (!response.ok) throw new BoothError('failed', `${url} answered with status ${response.status}`);
  return response.arrayBuffer();
}

/** @param {number} length */
const random = (length) => [...crypto.getRandomValues(new Uint8Array(length))];

/**
 * Each call has its own instance, whose memory is wiped afterwards.
 * @param {WebAssembly.Module} module @param {object} message
 */
async function call(module, message, entry = 'booth_teller') {
  const { exports } = await WebAssembly.instantiate(module);
  const wasm = /** @type {{memory: WebAssembly.Memory} & Record<string, (length?: number) => number>} */ (exports);
  /** @param {number} length */
  const buffer = (length) => {
    // This can grow the memory, which replaces `memory.buffer`.
    const address = wasm.booth_buffer(length) >>> 0;
    return new Uint8Array(wasm.memory.buffer, address, length);
  };
  const input = new TextEncoder().encode(JSON.stringify(message));
  try {
    buffer(input.length).set(input);
    const { ok, error } = JSON.parse(new TextDecoder().decode(buffer(wasm[entry]())));
    if (error) throw new BoothError(error.code, error.message);
    return ok;
  } finally {
    input.fill(0);
    new Uint8Array(wasm.memory.buffer).fill(0);
  }
}

/** @param {WebAssembly.Module} module @param {string} name @param {object} fields @returns {Promise<Prepared>} */
async function prepare(module, name, fields) {
  const stored = () => withStorage(() => localStorage.getItem(MEMORY_KEY) ?? 'null');
  const before = stored();
  const { request, memory, ...shown } = await call(module, { [name]: { ...fields, memory: withStorage(() => JSON.parse(before)) } });
  const after = JSON.stringify(memory);
  const confirm = () => {
    // Otherwise two tabs could each open a different sum.
    if (![before, after].includes(stored())) throw new BoothError('stale', 'the booth was used in another tab');
    withStorage(() => localStorage.setItem(MEMORY_KEY, after));
    return request;
  };
  return { ...shown, confirm };
}

/** @template T @param {() => T} use */
function withStorage(use) {
  try {
    return use();
  } catch (error) {
    throw new BoothError('storage', String(error));
  }
}

/**
 * Returns a sentence for members about a warning or an error. Insert it as text, not as HTML.
 * @param {unknown} problem @param {string} language
 */
export function explain(problem, language) {
  if (problem instanceof Error) {
    const code = problem instanceof BoothError ? problem.code : 'failed';
    return translate(PROBLEMS[code] ?? PROBLEMS.failed, language, { details: problem.message });
  }
  const [[kind, values]] = Object.entries(/** @type {Warning} */ (problem));
  return translate(PROBLEMS[kind], language, values);
}

/** @param {string[]} texts English and Spanish. @param {string} language @param {Record<string, unknown>} values */
export function translate([english, spanish], language, values) {
  return (language.startsWith('es') ? spanish : english).replace(/\{(\w+)\}/g, (_, name) => [values[name]].flat().join(', '));
}

/** @type {Record<string, string[]>} */
const PROBLEMS = {
  compare_fingerprint: [
    'Check, in person or by phone, that every other teller sees this fingerprint: {fingerprint}',
    'Comprueba, en persona o por teléfono, que los demás escrutadores ven esta huella: {fingerprint}',
  ],
  first_use: [
    'This device hasn’t seen the group before. Check that it really has these {members} members.',
    'Este dispositivo no conoce el grupo. Comprueba que de verdad tiene estos {members} miembros.',
  ],
  new_voters: [
    'Some voters are new to this device. Check that they are real members. Member numbers: {seats}.',
    'Hay votantes nuevos para este dispositivo. Comprueba que son miembros reales. Números de miembro: {seats}.',
  ],
  changed_wallets: [
    'Some voters used a new passkey or wallet. Check that they changed it themselves. Member numbers: {seats}.',
    'Hay votantes con una llave de acceso o cartera nueva. Comprueba que la cambiaron ellos. Números de miembro: {seats}.',
  ],
  unlisted_wallets: [
    'Some ballots were signed with a passkey or wallet that the member doesn’t have now. Check that they replaced it or left after voting. Member numbers: {seats}.',
    'Hay papeletas firmadas con una llave de acceso o cartera que el miembro no tiene ahora. Comprueba que la cambió o se fue después de votar. Números de miembro: {seats}.',
  ],
  unlisted_proxies: [
    'Some ballots were cast by someone who isn’t the member’s delegate now. Check that they had delegated. Member numbers: {seats}.',
    'Hay papeletas emitidas por alguien que ahora no representa al miembro. Comprueba que había delegado su voto. Números de miembro: {seats}.',
  ],
  few_known_voters: [
    'This device recognises only {known} of the people who cast ballots, counting each delegate once. With so few, the result may reveal how they voted.',
    'Este dispositivo solo reconoce a {known} de las personas que emitieron papeletas, contando una vez a cada representante. Con tan pocas, el resultado puede revelar su voto.',
  ],
  clock_behind: [
    'By this device’s clock, voting is still open. Check that it has really ended.',
    'Según el reloj de este dispositivo, la votación sigue abierta. Comprueba que de verdad ha terminado.',
  ],
  chain_changed: [
    'The group’s network changed from {before} to {now} after voting began. Check that the group really moved.',
    'La red del grupo cambió de {before} a {now} tras empezar la votación. Comprueba que el grupo de verdad se trasladó.',
  ],
  earlier_rules: [
    'This result follows earlier counting rules, which asked less support of a winner. Check that the vote began before the ballot box was updated.',
    'Este resultado sigue reglas de recuento anteriores, que exigían menos apoyo para ganar. Comprueba que la votación empezó antes de actualizar la urna.',
  ],
  format: [
    'The booth can’t read this file. Save it from your group’s site again.',
    'La cabina no puede leer este archivo. Guárdalo de nuevo desde el sitio de tu grupo.',
  ],
  selection: ['That choice isn’t on this ballot.', 'Esa opción no está en esta papeleta.'],
  too_many_marks: ['You have chosen too many candidates.', 'Has elegido demasiadas candidaturas.'],
  code_typo: [
    'The code has a typing mistake. Compare its 32 letters and digits with your printed code.',
    'El código tiene un error. Compara sus 32 letras y cifras con tu código impreso.',
  ],
  not_a_teller: ['You aren’t one of the tellers.', 'No estás entre los escrutadores.'],
  wrong_code: ['This isn’t the code that you used to set up the key.', 'Este no es el código que usaste para crear la clave.'],
  waiting: ['Some tellers haven’t taken this step yet. Try again later.', 'Faltan escrutadores por dar este paso. Inténtalo más tarde.'],
  key_ready: ['The key is ready. There is nothing more to do.', 'La clave está lista. No hay nada más que hacer.'],
  ceremony_changed: [
    'The tellers’ keys have changed since you last saw them. Stop, and tell the other tellers.',
    'Las claves de los escrutadores han cambiado desde la última vez. No sigas y avisa a los demás escrutadores.',
  ],
  still_open: ['Voting is still open.', 'La votación sigue abierta.'],
  too_few_ballots: ['Too few members voted, so the ballots won’t be counted.', 'Votaron muy pocos miembros, así que no habrá recuento.'],
  no_share_needed: ['There is nothing left for you to count.', 'No te queda nada por contar.'],
  other_sum: [
    'You already counted this vote with different ballots. A second count could reveal a member’s vote. Stop, and tell the other tellers.',
    'Ya contaste esta votación con otras papeletas. Otro recuento podría revelar el voto de un miembro. No sigas y avisa a los demás escrutadores.',
  ],
  invalid: [
    'This vote failed a check. Stop, and tell your group. Details: {details}',
    'Esta votación no superó una comprobación. No sigas y avisa a tu grupo. Detalles en inglés: {details}',
  ],
  stale: ['You used the booth in another tab. Start again.', 'Has usado la cabina en otra pestaña. Empieza de nuevo.'],
  storage: [
    'The booth must remember what you have counted. Allow this page to store data, and try again.',
    'La cabina debe recordar lo que has contado. Permite que esta página guarde datos e inténtalo de nuevo.',
  ],
  failed: ['The booth couldn’t finish. Details: {details}', 'La cabina no pudo terminar. Detalles en inglés: {details}'],
};
