// Ethereum wallets: EIP-1193, found by EIP-6963. What is signed names no Ethereum network, so the wallet may be on any.
import { requestChallenge } from './challenge.js';

const TROUBLES = { 4001: 'refused', 4100: 'locked', 4200: 'unsupported', 4900: 'locked', '-32002': 'waiting', '-32601': 'unsupported' };

const hex = (text) => `0x${Array.from(new TextEncoder().encode(text), (byte) => byte.toString(16).padStart(2, '0')).join('')}`;

export default function ({ task, wallets, text, typed_data: typed, say }, offer) {
  const seen = new Set();
  addEventListener('eip6963:announceProvider', ({ detail: { info, provider } }) => {
    if (seen.has(info.uuid)) return;
    seen.add(info.uuid);
    const name = info.name === 'Keplr' ? say['ethereum-account'].replace('%', info.name) : info.name;

    const ask = (method, params) =>
      provider.request({ method, params }).catch((error) => {
        throw new Error(TROUBLES[error.code] ?? error.message);
      });
    async function account() {
      const accounts = (await ask('eth_requestAccounts')).map((one) => one.toLowerCase());
      if (accounts.length === 0) throw new Error('locked');
      const wallet = accounts.find((one) => task === 'connect' || wallets.includes(one));
      if (!wallet) throw new Error('account', { cause: wallets.join(', ') });
      return wallet;
    }
    const signs = (method, params) => async () => {
      const wallet = await account();
      return { signature: await ask(method, params(wallet)) };
    };

    async function connect() {
      const wallet = await account();
      const { challenge, text } = await requestChallenge(wallet);
      return { form: 'connect', challenge, signature: await ask('personal_sign', [hex(text), wallet]) };
    }

    if (task === 'connect') return offer('connect', name, connect);
    if (typed) offer('sign', name, signs('eth_signTypedData_v4', (wallet) => [wallet, JSON.stringify(typed)]));
    // as hexadecimal, or a text that looks like it would be signed as those bytes
    offer(typed ? 'sign-text' : 'sign', name, signs('personal_sign', (wallet) => [hex(text), wallet]));
  });
  dispatchEvent(new Event('eip6963:requestProvider'));
}
