// The text of booth.html, in English and Spanish.
import { translate } from './booth.js';

const WORDS = {
  booth: ['Voting booth', 'Cabina de votación'],
  otherLanguage: ['Español', 'English'],
  intro: [
    'Vote in secret, do your part as a teller, or check a count. This page works offline and sends nothing.',
    'Vota en secreto, haz tu parte como escrutador o comprueba un recuento. Esta página funciona sin conexión y no envía nada.',
  ],
  open: ['Open the file that you saved from your group’s site', 'Abre el archivo que guardaste desde el sitio de tu grupo'],
  again: ['Open another file', 'Abrir otro archivo'],
  working: ['Checking. A large vote can take a few minutes.', 'Comprobando. Una votación grande puede tardar unos minutos.'],
  proposal: ['{group} · Proposal {number}', '{group} · Propuesta {number}'],
  member: ['{name} (member {seat})', '{name} (miembro {seat})'],
  ballotFor: ['Ballot of member {seat}. Voting ends: {date}.', 'Papeleta del miembro {seat}. Fin de la votación: {date}.'],
  yourVote: ['Your vote', 'Tu voto'],
  chooseUpTo: ['Choose up to {count}, or none to vote against all candidates', 'Elige hasta {count}, o ninguna opción para votar contra todas'],
  yes: ['Yes', 'Sí'],
  no: ['No', 'No'],
  abstain: ['Abstain', 'Abstención'],
  encrypt: ['Encrypt my vote', 'Cifrar mi voto'],
  keyFingerprint: ['Key fingerprint. It must match the one that the tellers gave you.', 'Huella de la clave. Debe coincidir con la que te dieron los escrutadores.'],
  publishFingerprint: [
    'Key fingerprint. Write it down, and give it to the members without using the site.',
    'Huella de la clave. Anótala y dásela a los miembros sin usar el sitio.',
  ],
  sumFingerprint: [
    'Fingerprint of the ballots. Before you send, check that the other tellers see the same one.',
    'Huella de las papeletas. Antes de enviar, comprueba que los demás escrutadores ven la misma.',
  ],
  keepTracking: [
    'Your tracking code. Keep it to check that your ballot was counted.',
    'Tu código de seguimiento. Guárdalo para comprobar que tu papeleta se contó.',
  ],
  finish: ['Finish on your group’s site', 'Termina en el sitio de tu grupo'],
  paste: ['Nothing has been sent yet. Paste this text into the site and sign it.', 'Aún no se ha enviado nada. Pega este texto en el sitio y fírmalo.'],
  copy: ['Copy', 'Copiar'],
  copied: ['Copied', 'Copiado'],
  copyYourself: ['The text is selected. Copy it with your keyboard or menu.', 'El texto está seleccionado. Cópialo con el teclado o el menú.'],
  setUp: ['Set up the tellers’ key', 'Crear la clave de los escrutadores'],
  step: ['{group} · Step {step} of 3', '{group} · Paso {step} de 3'],
  whoAreYou: ['Which teller are you?', '¿Qué escrutador eres?'],
  members: ['Members ({count})', 'Miembros ({count})'],
  keepCode: [
    'Your new teller code. Print it or write it down, and show it to nobody. It can’t be recovered.',
    'Tu nuevo código de escrutador. Imprímelo o anótalo y no se lo enseñes a nadie. No se puede recuperar.',
  ],
  print: ['Print', 'Imprimir'],
  kept: ['I have it on paper', 'Ya lo tengo en papel'],
  code: ['Type your teller code', 'Escribe tu código de escrutador'],
  next: ['Continue', 'Continuar'],
  checkFirst: ['Check before you continue', 'Comprueba antes de continuar'],
  checked: ['I have checked this', 'Lo he comprobado'],
  count: ['Count the ballots', 'Contar las papeletas'],
  turnout: ['{ballots} of {voters} members voted.', 'Votaron {ballots} de {voters} miembros.'],
  tracking: ['Your tracking code (optional)', 'Tu código de seguimiento (opcional)'],
  verify: ['Check this vote', 'Comprobar esta votación'],
  correct: ['The count matches the ballots', 'El recuento coincide con las papeletas'],
  uncounted: ['The ballots are valid, but haven’t been counted', 'Las papeletas son válidas, pero no se han contado'],
  inBox: ['Your ballot is in the box. Voter: {member}.', 'Tu papeleta está en la urna. Votante: {member}.'],
  counted: ['Your ballot was counted. Voter: {member}.', 'Tu papeleta se contó. Votante: {member}.'],
  missing: [
    'No ballot here has that tracking code. If you voted again, use your latest code. Otherwise, tell the tellers.',
    'Ninguna papeleta tiene ese código. Si volviste a votar, usa el último. Si no, avisa a los escrutadores.',
  ],
  elected: ['Wins a place', 'Obtiene un puesto'],
  tied: ['Tied', 'Empate'],
  ranked: ['The numbers show how many ballots rank each candidate.', 'Las cifras indican cuántas papeletas incluyen cada candidatura.'],
  trust: ['Who you are trusting', 'En quién confías'],
  trustFile: [
    'This booth runs from a file on your device. You trust your device and whoever gave you the file. Keep it, and use the same browser each time.',
    'Esta cabina funciona desde un archivo de tu dispositivo. Confías en tu dispositivo y en quien te dio el archivo. Consérvalo y usa siempre el mismo navegador.',
  ],
  trustHost: [
    'This booth comes from {host}. Whoever runs that site could change it to read your vote or code. Tellers should keep their own copy.',
    'Esta cabina viene de {host}. Quien gestiona ese sitio podría cambiarla para leer tu voto o tu código. Los escrutadores deberían guardar su propia copia.',
  ],
  trustLimits: [
    'Titles and names come from your group’s site. If enough tellers collude, they can read every ballot. Who voted is public, and a unanimous result shows how. Nothing prevents vote buying.',
    'Los títulos y nombres vienen del sitio de tu grupo. Si suficientes escrutadores se ponen de acuerdo, pueden leer todas las papeletas. Es público quién votó, y un resultado unánime revela cómo. Nada impide la compra de votos.',
  ],
  experimental: [
    'Secret ballots are experimental. No cryptographer has reviewed them.',
    'El voto secreto es experimental. Ningún especialista en criptografía lo ha revisado.',
  ],
};

/** @param {keyof typeof WORDS} key @param {Record<string, unknown>} values */
export const say = (key, values = {}) => translate(WORDS[key], document.documentElement.lang, values);
