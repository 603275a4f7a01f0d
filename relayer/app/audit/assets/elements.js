// The components of booth.html. Strings always become text, never markup.
import { explain } from './booth.js';
import { say } from './words.js';

/** @typedef {Node | string} Child */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {Record<string, string>} attributes @param {Child[]} children
 */
export function element(tag, attributes, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}

/** Replaces the screen, and with it any choice or code. @param {string} title @param {Child[]} children */
export function show(title, ...children) {
  const heading = element('h1', { tabindex: '-1' }, title);
  document.querySelector('main')?.replaceChildren(heading, ...children);
  heading.focus();
}

/** @param {string} text @param {'muted' | 'success' | 'warning' | 'alert'} kind */
export const note = (text, kind = 'muted') => element('p', { class: kind, ...(kind === 'alert' && { role: 'alert' }) }, text);

/** @param {unknown} found A warning or an error. */
export const problemNote = (found) => note(explain(found, document.documentElement.lang), found instanceof Error ? 'alert' : 'warning');

/** @param {string} label @param {string | null} code */
export const codeBox = (label, code) => (code ? element('p', { class: 'well' }, element('small', {}, label), element('code', {}, code)) : '');

/** @param {string} label @param {() => void} onClick */
export function button(label, onClick, kind = '') {
  const made = element('button', { type: 'button', class: kind }, label);
  made.addEventListener('click', onClick);
  return made;
}

/** Spell checking is off, because some browsers send the text to a server. @param {string} label */
export const codeField = (label) =>
  element('label', {}, label, element('input', { type: 'text', name: 'code', autocomplete: 'off', autocapitalize: 'characters', spellcheck: 'false' }));

/** @param {string} legend @param {'radio' | 'checkbox'} type @param {string[][]} options Each has a value and a label. */
export function choices(legend, type, options) {
  const shared = { type, name: 'choice', ...(type === 'radio' && { required: '' }) };
  const labels = options.map(([value, label]) => element('label', { class: 'choice' }, element('input', { ...shared, value }), label));
  return element('fieldset', {}, element('legend', {}, legend), ...labels);
}

/** A form that shows its progress and errors. @param {Child[]} fields @param {string} label @param {(data: FormData) => unknown} onSubmit */
export function form(fields, label, onSubmit) {
  const submit = element('button', { class: 'primary' }, label);
  const status = element('div', { role: 'status' });
  const made = element('form', { class: 'card stack', autocomplete: 'off' }, ...fields, submit, status);
  made.addEventListener('submit', async (event) => {
    event.preventDefault();
    submit.disabled = true;
    status.replaceChildren(note(say('working')));
    // Paint the note before the work blocks the page.
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    try {
      await onSubmit(new FormData(made));
    } catch (error) {
      status.replaceChildren(problemNote(error));
      submit.disabled = false;
    }
  });
  return made;
}
