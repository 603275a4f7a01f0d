// MetaMask's own validation and signing, behind a stand-in for its provider in the page. It approves every request.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { createWalletMiddleware } from '@metamask/eth-json-rpc-middleware';
import { personalSign, signTypedData } from '@metamask/eth-sig-util';
import { computeAddress, hexlify } from 'ethers';

const { detectSIWE, isValidSIWEOrigin } = createRequire(import.meta.url)('@metamask/controller-utils');

/** Runs in the page. */
function announce() {
  const info = { uuid: 'metamask', name: 'MetaMask', rdns: 'io.metamask' };
  const provider = { request: (request) => window.askMetaMask({ ...request, origin: location.origin }) };
  addEventListener('eip6963:requestProvider', () => dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail: { info, provider } })));
}

/** @param {Buffer} privateKey */
export function metamask(privateKey) {
  const accounts = [computeAddress(hexlify(privateKey))];
  const middleware = createWalletMiddleware({
    getAccounts: async () => accounts,
    async processPersonalMessage({ data }, { origin }) {
      const siwe = detectSIWE({ data });
      assert.ok(siwe.isSIWEMessage && isValidSIWEOrigin({ origin, siwe }), 'MetaMask must recognise a sign-in to this site');
      return personalSign({ privateKey, data });
    },
    processTypedMessageV4: async ({ data }) => signTypedData({ privateKey, data: JSON.parse(data), version: 'V4' }),
  });
  function ask(request) {
    if (request.method === 'eth_requestAccounts') return accounts;
    const origin = () => request.origin;
    return middleware({ request, context: { get: origin, assertGet: origin } });
  }
  return {
    async install(context) {
      await context.exposeFunction('askMetaMask', ask);
      await context.addInitScript(announce);
    },
  };
}
