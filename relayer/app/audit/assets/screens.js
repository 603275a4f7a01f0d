// The screens of booth.html for each kind of file. The booth validates a file in full before it acts on it.
import { BoothError } from './booth.js';
import { button, choices, codeBox, codeField, element, form, note, problemNote, show } from './elements.js';
import { say } from './words.js';

/**
 * @import { Booth, Prepared, Selection, Verified } from './booth.js'
 * @typedef {{seat: number, name: string}} Member
 * @typedef {{proposal: number, candidates: number[], max_marks: number, closes_at: number}} Question
 * @typedef {{group_name: string, title: string, names: string[], seat: number, question: Question}} Paper
 * @typedef {{group_name: string, members: Member[], view: {tellers: {seats: number[]}, steps: string[][]}}} Ceremony
 * @typedef {{stage: string, turnout: number, candidates: {seat: number}[], formalities: {election?: {method: unknown}}}} Vote
 * @typedef {{group_name: string, proposal: number, title: string, display_title?: string, electorate: Member[], vote: Vote}} VoteRecord
 */

const ANSWERS = /** @type {const} */ (['yes', 'no', 'abstain']);

/** @param {Member[]} members @param {number} seat */
const nameOf = (members, seat) => say('member', { seat, name: members.find((member) => member.seat === seat)?.name });

/** @param {VoteRecord} record */
const turnout = (record) => note(say('turnout', { ballots: record.vote.turnout, voters: record.electorate.length }));

/** @param {Booth} booth @param {Paper} paper */
export async function showBallot(booth, paper) {
  const fingerprint = await booth.checkPaper(paper);
  const { candidates, max_marks: count, closes_at: closesAt, proposal } = paper.question;
  const options = candidates.length
    ? choices(say('chooseUpTo', { count }), 'checkbox', candidates.map((seat, index) => [`${seat}`, say('member', { seat, name: paper.names[index] })]))
    : choices(say('yourVote'), 'radio', ANSWERS.map((answer) => [answer, say(answer)]));
  const date = new Date(closesAt * 1000).toLocaleString(document.documentElement.lang, { dateStyle: 'long', timeStyle: 'short' });
  show(
    paper.title,
    note(say('proposal', { group: paper.group_name, number: proposal })),
    codeBox(say('keyFingerprint'), fingerprint),
    form([options, note(say('ballotFor', { seat: paper.seat, date }))], say('encrypt'), async (data) => {
      const selection = candidates.length ? { candidates: data.getAll('choice').map(Number) } : data.get('choice');
      const ballot = await booth.encrypt(paper, /** @type {Selection} */ (selection));
      showRequest(ballot.request, codeBox(say('keepTracking'), ballot.tracking_code));
    }),
  );
}

/** @param {Booth} booth @param {Ceremony} ceremony */
export async function showCeremony(booth, ceremony) {
  const { members, view } = ceremony;
  const step = Math.min(...view.steps.map((taken) => taken.length)) + 1;
  if (step > 3) throw new BoothError('key_ready', 'the ceremony is complete');
  const progress = note(say('step', { group: ceremony.group_name, step }));
  const tellers = choices(say('whoAreYou'), 'radio', view.tellers.seats.map((seat) => [`${seat}`, nameOf(members, seat)]));
  const askForCode = () => show(say('setUp'), progress, form([tellers, codeField(say('code'))], say('next'), async (data) => {
    showPrepared(await booth.keyStep(ceremony, Number(data.get('choice')), `${data.get('code')}`), members, say('publishFingerprint'));
  }));
  if (step > 1) return askForCode();
  const buttons = element('div', { class: 'row' }, button(say('print'), () => print()), button(say('kept'), askForCode, 'primary'));
  show(say('setUp'), progress, codeBox(say('keepCode'), await booth.newCode()), buttons);
}

/** @param {Booth} booth @param {VoteRecord} record */
export function showRecord(booth, record) {
  const count = form([codeField(say('code'))], say('count'), async (data) => {
    showPrepared(await booth.share(record, `${data.get('code')}`), record.electorate, say('sumFingerprint'));
  });
  const check = form([codeField(say('tracking'))], say('verify'), async (data) => {
    const code = `${data.get('code')}`.trim();
    showVerified(record, await booth.verify(record, code), code);
  });
  const about = note(say('proposal', { group: record.group_name, number: record.proposal }));
  show(record.display_title ?? record.title, about, turnout(record), record.vote.stage === 'counting' ? count : '', check);
}

/** @param {Prepared} prepared @param {Member[]} members @param {string} label Explains the fingerprint. */
function showPrepared(prepared, members, label) {
  const finish = () => showRequest(prepared.confirm(), codeBox(label, prepared.fingerprint));
  if (!prepared.warnings.length) return finish();
  const names = element('ul', {}, ...members.map((member) => element('li', {}, say('member', member))));
  const list = element('details', {}, element('summary', {}, say('members', { count: members.length })), names);
  show(say('checkFirst'), form([...prepared.warnings.map(problemNote), list], say('checked'), finish));
}

/** @param {object} request @param {Node | string} code */
function showRequest(request, code) {
  const text = element('textarea', { readonly: '', rows: '4' }, JSON.stringify(request));
  const status = element('span', { role: 'status' });
  const copy = async () => {
    text.select();
    try {
      await navigator.clipboard.writeText(text.value);
      status.textContent = say('copied');
    } catch {
      status.textContent = say('copyYourself');
    }
  };
  const buttons = element('div', { class: 'row' }, button(say('copy'), copy, 'primary'), status);
  show(say('finish'), code, element('div', { class: 'card stack' }, element('label', {}, say('paste'), text), buttons));
}

/** @param {VoteRecord} record @param {Verified} verified @param {string} trackingCode */
function showVerified(record, verified, trackingCode) {
  const { totals, tracked } = verified;
  const tracking = tracked === null
    ? note(say('missing'), 'alert')
    : note(say(totals ? 'counted' : 'inBox', { member: nameOf(record.electorate, tracked) }), 'success');
  show(
    say(totals ? 'correct' : 'uncounted'),
    note(record.display_title ?? record.title),
    trackingCode && tracking,
    ...verified.warnings.map(problemNote),
    totals ? element('ul', { class: 'card totals' }, ...totalRows(record, verified, totals)) : '',
    totals && record.vote.formalities.election?.method === 'scottish_stv' ? note(say('ranked')) : '',
    turnout(record),
    codeBox(say('keyFingerprint'), verified.fingerprint),
  );
}

/** @param {VoteRecord} record @param {Verified} verified @param {number[]} totals */
function totalRows(record, { ballots, result }, totals) {
  /** @param {string} label @param {number} votes */
  const row = (label, votes, remark = '') =>
    element('li', { class: 'row' }, element('span', { class: 'grow' }, label, element('small', {}, remark)), element('strong', {}, `${votes}`));
  if (!result) return ANSWERS.map((answer, index) => row(say(answer), totals[index] ?? ballots - totals[0] - totals[1]));
  return record.vote.candidates.map(({ seat }, index) => {
    const outcome = /** @type {const} */ (['elected', 'tied']).find((list) => result[list].includes(seat));
    return row(nameOf(record.electorate, seat), totals[index], outcome && say(outcome));
  });
}
