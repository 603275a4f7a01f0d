// An SMTP server that keeps the mail that it receives.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { buffer } from 'node:stream/consumers';
import PostalMime from 'postal-mime';
import { SMTPServer } from 'smtp-server';
import { PATIENCE } from './person.mjs';

export async function mailServer() {
  const [received, arrivals] = [[], new EventEmitter().setMaxListeners(0)];
  /** Set `refusesSender` to make every mail fail. */
  const faults = { refusesSender: false };
  const server = new SMTPServer({
    disabledCommands: ['AUTH', 'STARTTLS'],
    disableReverseLookup: true,
    onMailFrom(_address, _session, done) {
      if (!faults.refusesSender) return done();
      done(new Error('Sender address rejected'));
      arrivals.emit('refusal');
    },
    async onData(stream, { envelope }, done) {
      const { messageId: id, subject, text, attachments } = await PostalMime.parse(await buffer(stream));
      const event = attachments.find(({ mimeType }) => mimeType === 'text/calendar');
      const calendar = event && Buffer.from(event.content).toString();
      received.push(...envelope.rcptTo.map(({ address }) => ({ to: address, id, subject, text, calendar, attachments })));
      arrivals.emit('mail');
      done();
    },
  });
  // A site that stops while it is sending resets its connection.
  server.on('error', (error) => assert.match(error.code, /ECONNRESET|EPIPE/));
  await once(server.listen(0, '127.0.0.1'), 'listening');

  /** Waits for the first mail to an address, or to one of several, whose subject matches, and whose body has `text`. */
  async function mailTo(address, subject, text = '') {
    const signal = AbortSignal.timeout(PATIENCE);
    for (;;) {
      const mail = received.find((one) => [address].flat().includes(one.to) && subject.test(one.subject) && one.text.includes(text));
      if (mail) return mail;
      await once(arrivals, 'mail', { signal }).catch(() => assert.fail(`no mail to ${address} about ${subject}`));
    }
  }
  const nextRefusal = () => once(arrivals, 'refusal', { signal: AbortSignal.timeout(2 * PATIENCE) });
  return { url: `smtp://127.0.0.1:${server.server.address().port}`, received, faults, mailTo, nextRefusal, close: () => server.close() };
}
