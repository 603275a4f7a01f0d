//! Signs in with a given key, such as one from a keystore, instead of the key that belongs to a name.

use folkmoot_chain::Signer;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_rules::wallet_formats::eip191_digest;
use folkmoot_wallets::sign_adr036;

use super::Browser;

impl Browser {
    pub async fn sign_in_with_cosmos(&mut self, path: &str, key: &dyn Signer) -> &mut Self {
        let challenge = self.challenge(path, &key.address("wasm").unwrap()).await;
        let signed = sign_adr036(key, "wasm", &challenge).await.unwrap();
        let signature = hex::encode(signed.signature);
        self.send("sign", &[("signature", &signature)]).await
    }

    pub async fn sign_in_with_ethereum(&mut self, path: &str, key: &EthereumSigner) -> &mut Self {
        let challenge = self.challenge(path, &key.address()).await;
        let signature = hex::encode(key.sign_digest(&eip191_digest(&challenge)).unwrap());
        self.send("sign", &[("signature", &signature)]).await
    }

    async fn challenge(&mut self, path: &str, wallet: &str) -> String {
        self.choose_wallet(wallet).await;
        self.send_to(path, "sign-in", &[]).await.text_to_sign()
    }
}
