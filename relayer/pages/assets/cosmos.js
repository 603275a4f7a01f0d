// Keplr, by ADR-036 or by a transaction: each is an amino document, which a Ledger behind it signs as well.
import { requestChallenge } from './challenge.js';

// their errors have no codes
const TROUBLES = [[/reject|declin/i, 'refused'], [/chain/i, 'chain'], [/locked/i, 'locked']];

/** Describes a chain that the wallet may not know. */
function described(chainId, { rpc, rest, prefix, denom, isFree }) {
  const currencies = [{ coinDenom: denom, coinMinimalDenom: denom, coinDecimals: 0 }];
  const kinds = { AccAddr: '', AccPub: 'pub', ValAddr: 'valoper', ValPub: 'valoperpub', ConsAddr: 'valcons', ConsPub: 'valconspub' };
  const bech32Config = Object.fromEntries(Object.entries(kinds).map(([kind, end]) => [`bech32Prefix${kind}`, prefix + end]));
  const feeCurrencies = isFree ? [{ ...currencies[0], gasPriceStep: { low: 0, average: 0, high: 0 } }] : currencies;
  return { chainId, chainName: chainId, rpc, rest, bip44: { coinType: 118 }, bech32Config, currencies, feeCurrencies };
}

export default function ({ task, wallets, text, transaction, chain, suggest }, offer) {
  const trouble = ({ message }) => {
    const [, known] = TROUBLES.find(([pattern]) => pattern.test(message)) ?? [];
    throw known ? new Error(known, { cause: chain }) : new Error(message);
  };

  async function signIn(provider, wallet) {
    const { challenge, text } = await requestChallenge(wallet);
    try {
      return { form: 'connect', challenge, signature: JSON.stringify(await provider.signArbitrary(chain, wallet, text)) };
    } catch (error) {
      if (TROUBLES.some(([pattern]) => pattern.test(error.message))) trouble(error);
      // a wallet that can't sign plain messages can still send transactions, which need no session
      return { form: 'wallet', wallet };
    }
  }

  async function act(provider) {
    if (suggest) await provider.experimentalSuggestChain(described(chain, suggest)).catch(trouble);
    await provider.enable(chain).catch(trouble);
    const { bech32Address: wallet } = await provider.getKey(chain).catch(trouble);
    if (task === 'connect') return signIn(provider, wallet);
    if (task === 'pay') return { 'paying-account': wallet };
    if (!wallets.includes(wallet)) throw new Error('account', { cause: wallets.join(', ') });
    if (transaction) return { signed: JSON.stringify(await provider.signAmino(chain, wallet, transaction, { preferNoSetFee: true }).catch(trouble)) };
    return { signature: JSON.stringify(await provider.signArbitrary(chain, wallet, text).catch(trouble)) };
  }

  function look() {
    if (window.keplr) offer(task === 'pay' ? 'connect' : task, 'Keplr', () => act(window.keplr));
  }

  // an extension is sure to be there only once the page has loaded
  if (document.readyState === 'complete') look();
  else addEventListener('load', look);
}
