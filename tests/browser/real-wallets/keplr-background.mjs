// Keplr's own vault, permissions, validation and signing, in a worker without a network. It approves every request.
import { createRequire } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';

const OFFLINE = 'the wallet has no network';
const NOWHERE = 'http://wallet.invalid';
const empty = async () => ({});

globalThis.fetch = () => Promise.reject(new Error(OFFLINE));
globalThis.browser = {
  runtime: { getURL: (path) => `chrome-extension://keplr${path}` },
  storage: { session: { get: empty, set: empty, remove: empty } },
  tabs: { get: empty },
  windows: { getCurrent: empty, onCreated: { addListener: empty }, onRemoved: { addListener: empty } },
};
process.on('unhandledRejection', (error) => {
  if (!String(error).includes(OFFLINE)) throw error;
});

const require = createRequire(import.meta.url);
const { init } = require('@keplr-wallet/background');
const { MemoryKVStore } = require('@keplr-wallet/common');
const { Bech32Address } = require('@keplr-wallet/cosmos');
const { JSONUint8Array, Router } = require('@keplr-wallet/router');

/** Returns what Keplr's window answers if its owner changes nothing. */
function approvalOf({ chainInfo, signDoc, message }) {
  if (signDoc) return { newSignDoc: signDoc };
  return message ? { signingData: message } : chainInfo;
}

async function requestInteraction(_path, { data: { id, data } }) {
  const msg = JSONUint8Array.wrap({ id, result: approvalOf(data) });
  await router.handleMessage({ type: 'approve-interaction-v2', msg }, { isInternal: true });
}

class DirectRouter extends Router {
  attachHandler() {}
}
const router = new DirectRouter((sender) => ({ isInternalMsg: Boolean(sender.isInternal), sender, requestInteraction }));

function chain(chainId, coinType, denom) {
  const currencies = [{ coinDenom: denom, coinMinimalDenom: denom, coinDecimals: 6 }];
  return { chainId, chainName: chainId, rpc: NOWHERE, rest: NOWHERE, bip44: { coinType }, currencies, feeCurrencies: currencies, features: [] };
}
const builtInChains = [
  { ...chain('cosmoshub-4', 118, 'uatom'), bech32Config: Bech32Address.defaultBech32Config('cosmos') },
  { ...chain('eip155:1', 60, 'ethereum-native'), evm: { chainId: 1, rpc: NOWHERE } },
];
const createStore = (prefix) => new MemoryKVStore(prefix);
const noPrivilegedOrigins = [[], [], [], {}, []];
const noChainRegistry = { organizationName: '', repoName: '', branchName: '' };
const noOlderVault = { commonCrypto: {}, getDisabledChainIdentifiers: async () => [] };
const { initFn, keyRingService } = init(
  router, createStore, { sendMessage: empty }, undefined, builtInChains, ...noPrivilegedOrigins, noChainRegistry,
  { create: empty }, empty, NOWHERE, noOlderVault, { platform: 'test', mobileOS: '' }, true, NOWHERE,
);
await router.listen('background', initFn);
await keyRingService.createPrivateKeyKeyRing(workerData.privateKey, {}, 'Member', 'a password for tests');

parentPort.on('message', async ({ request, replyTo }) => {
  try {
    replyTo.postMessage({ result: await router.handleMessage(request, { url: request.msg.origin }) });
  } catch ({ message, code, module }) {
    replyTo.postMessage({ error: { message, code, module } });
  }
});
parentPort.postMessage('ready');
