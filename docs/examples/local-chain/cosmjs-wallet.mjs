import { Secp256k1Wallet, makeSignDoc } from '@cosmjs/amino';

/**
 * @param {string} privateKey In hexadecimal.
 * @returns {Promise<import('./relayer.mjs').Wallet>}
 */
export async function cosmjsWallet(privateKey) {
  const signer = await Secp256k1Wallet.fromKey(Buffer.from(privateKey, 'hex'), 'wasm');
  const [{ address }] = await signer.getAccounts();
  return {
    address,
    async sign(form) {
      const data = Buffer.from(form.text).toString('base64');
      const message = { type: 'sign/MsgSignData', value: { signer: address, data } };
      const document = makeSignDoc([message], { gas: '0', amount: [] }, '', '', 0, 0);
      return (await signer.signAmino(address, document)).signature;
    },
  };
}
