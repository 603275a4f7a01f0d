import { Wallet } from 'ethers';

/**
 * @param {string} privateKey In hexadecimal.
 * @returns {import('./relayer.mjs').Wallet}
 */
export function ethersWallet(privateKey) {
  const signer = new Wallet(privateKey);
  return {
    address: signer.address,
    sign(form) {
      const { domain, types, message } = structuredClone(form.typed_data);
      delete types.EIP712Domain; // ethers derives this type from the domain.
      return signer.signTypedData(domain, types, message);
    },
  };
}
