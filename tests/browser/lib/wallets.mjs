// Wallets as a page meets them. Keys and libraries stay in Node; the page gets a thin shell. Their keys are those of the
// people of the stories. `trouble` is what a wallet answers the next request with.
import { createHash } from 'node:crypto';
import { Secp256k1Wallet } from '@cosmjs/amino';
import { Wallet, getBytes } from 'ethers';

const key = (name) => createHash('sha256').update(`folkmoot story , key of ${name}`).digest();

function bind(context, wallet, methods) {
  return context.exposeFunction('askWallet', async (method, params = []) => {
    const { trouble } = wallet;
    wallet.trouble = undefined;
    return trouble ?? { result: await methods[method](...params) };
  });
}

export function ethereum(name) {
  const signer = new Wallet(key(name).toString('hex'));
  const wallet = { name, label: 'Fox', address: signer.address.toLowerCase(), sign: (text) => signer.signMessage(text) };
  wallet.install = async (context) => {
    await bind(context, wallet, {
      eth_requestAccounts: () => [signer.address],
      personal_sign: (hex) => signer.signMessage(getBytes(hex)),
      eth_signTypedData_v4: (_, json) => {
        const { domain, message, types: { EIP712Domain, ...types } } = JSON.parse(json);
        return signer.signTypedData(EIP712Domain ? domain : {}, types, message);
      },
    });
    await context.addInitScript(() => {
      const request = ({ method, params }) => askWallet(method, params).then(({ error, result }) => (error ? Promise.reject(error) : result));
      const detail = { info: { uuid: '1', name: 'Fox' }, provider: { request } };
      addEventListener('eip6963:requestProvider', () => dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail })));
    });
  };
  return wallet;
}

export async function cosmos(name, label = 'Keplr') {
  const signer = await Secp256k1Wallet.fromKey(key(name), 'wasm');
  const [{ address }] = await signer.getAccounts();
  const arbitrary = async (text) => {
    const msgs = [{ type: 'sign/MsgSignData', value: { signer: address, data: Buffer.from(text).toString('base64') } }];
    return (await signer.signAmino(address, { chain_id: '', account_number: '0', sequence: '0', fee: { gas: '0', amount: [] }, memo: '', msgs })).signature;
  };
  const wallet = { name, label, address, sign: async (text) => JSON.stringify(await arbitrary(text)) };
  const methods = {
    experimentalSuggestChain: async ({ rest, chainId, feeCurrencies }) => {
      [wallet.feeCurrency] = feeCurrencies;
      const node = await (await fetch(`${rest}/cosmos/base/tendermint/v1beta1/node_info`)).json();
      if (node.default_node_info.network !== chainId) throw new Error('The REST endpoint has another chain id');
    },
    enable: () => {},
    getKey: () => ({ bech32Address: address }),
    signArbitrary: (_chain, _signer, text) => arbitrary(text),
    // Keplr lets its owner change the memo and the price of gas. Unless the page says otherwise, it sets a price itself.
    signAmino: (_chain, _signer, document, options) => {
      const { coinMinimalDenom: denom = 'ustake', gasPriceStep } = wallet.feeCurrency ?? {};
      const price = wallet.gasPrice ?? (options?.preferNoSetFee ? undefined : (gasPriceStep?.average ?? 0.025));
      const amount = price === undefined ? document.fee.amount : [{ denom, amount: String(Math.ceil(document.fee.gas * price)) }];
      return signer.signAmino(address, { ...document, fee: { ...document.fee, amount }, memo: 'mine' });
    },
  };
  wallet.install = async (context) => {
    await bind(context, wallet, methods);
    await context.addInitScript(([global, names]) => {
      const call = (method) => (...params) => askWallet(method, params).then(({ error, result }) => (error ? Promise.reject(error) : result));
      window[global] = Object.fromEntries(names.map((method) => [method, call(method)]));
    }, [label.toLowerCase(), Object.keys(methods)]);
  };
  return wallet;
}

/** Chromium's virtual authenticator. It has an address once a page has created the passkey. */
export function passkey(name) {
  const wallet = { name, label: 'my passkey', prompts: 0, created: 0 };
  wallet.install = async (context, page) => {
    const devtools = await context.newCDPSession(page);
    const options = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
    await devtools.send('WebAuthn.enable');
    const id = await devtools.send('WebAuthn.addVirtualAuthenticator', { options });
    devtools.on('WebAuthn.credentialAsserted', () => (wallet.prompts += 1));
    devtools.on('WebAuthn.credentialAdded', () => (wallet.created += 1));
    wallet.credentials = async () => (await devtools.send('WebAuthn.getCredentials', id)).credentials;
    wallet.switchToSecurityKey = async () => {
      await devtools.send('WebAuthn.removeVirtualAuthenticator', id);
      await devtools.send('WebAuthn.addVirtualAuthenticator', { options: { ...options, transport: 'usb' } });
    };
    // Browsers report a failed verification and a cancelled prompt with the same error.
    wallet.confirms = (isUserVerified) => devtools.send('WebAuthn.setUserVerified', { ...id, isUserVerified });
  };
  return wallet;
}
