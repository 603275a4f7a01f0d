// Connects Keplr's code in the page to its background service, as a browser does for the extension.
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { MessageChannel, Worker } from 'node:worker_threads';
import { build } from 'esbuild';

const entry = fileURLToPath(new URL('keplr-page.mjs', import.meta.url));
const bundle = await build({ entryPoints: [entry], bundle: true, minify: true, write: false, define: { global: 'window' } });

/** @param {Buffer} privateKey */
export async function keplr(privateKey) {
  // Keplr logs each of its failed attempts to reach the network.
  const worker = new Worker(new URL('keplr-background.mjs', import.meta.url), { workerData: { privateKey }, stdout: true, stderr: true });
  await once(worker, 'message');
  async function ask(request) {
    const { port1: replies, port2: replyTo } = new MessageChannel();
    worker.postMessage({ request, replyTo }, [replyTo]);
    const [reply] = await once(replies, 'message');
    replies.close();
    return reply;
  }
  return {
    async install(context) {
      context.on('close', () => worker.terminate());
      await context.exposeFunction('askKeplr', ask);
      await context.addInitScript({ content: bundle.outputFiles[0].text });
    },
  };
}
