//! Encodes and signs transactions.

use std::fmt;

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::base::v1beta1::Coin;
use cosmos_sdk_proto::cosmos::crypto::secp256k1::PubKey;
use cosmos_sdk_proto::cosmos::tx::signing::v1beta1::SignMode;
use cosmos_sdk_proto::cosmos::tx::v1beta1::{
    AuthInfo, Fee, ModeInfo, SignDoc, SignerInfo, TxBody, TxRaw, mode_info,
};
use prost::{Message, Name};

use crate::{Account, Signer, SignerError, TxHash};

/// An unsigned transaction.
#[derive(Debug, Clone, PartialEq)]
pub struct Draft {
    /// The messages, which succeed or fail together.
    pub messages: Vec<Any>,
    /// A public note.
    pub memo: String,
    /// The last height at which the transaction can be included, or 0 for no limit.
    pub timeout_height: u64,
    /// The most gas that the transaction may use.
    pub gas_limit: u64,
    /// The fee, which is charged in full however much gas is used.
    pub fee: Vec<Coin>,
    /// The account that pays through a fee grant, or `None` if the signer pays.
    pub granter: Option<String>,
    /// The chain id, which the signature covers.
    pub chain_id: String,
    /// The signer's account number and sequence.
    pub account: Account,
}

/// A signed transaction, ready to broadcast.
#[derive(Clone, PartialEq, Eq)]
pub struct Signed {
    /// The encoded `TxRaw`.
    pub bytes: Vec<u8>,
    /// The hash of `bytes`.
    pub hash: TxHash,
}

impl fmt::Debug for Signed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Signed")
            .field("hash", &self.hash)
            .finish_non_exhaustive()
    }
}

impl Draft {
    /// Encodes the transaction with a wallet's Amino JSON signature. For a simulation, pass no key and an empty
    /// signature.
    pub fn by_amino(&self, public_key: Option<[u8; 33]>, signature: Vec<u8>) -> Vec<u8> {
        TxRaw {
            body_bytes: self.body(),
            auth_info_bytes: self.auth_info(public_key, SignMode::LegacyAminoJson),
            signatures: vec![signature],
        }
        .encode_to_vec()
    }

    fn body(&self) -> Vec<u8> {
        TxBody {
            messages: self.messages.clone(),
            memo: self.memo.clone(),
            timeout_height: self.timeout_height,
            ..TxBody::default()
        }
        .encode_to_vec()
    }

    fn auth_info(&self, public_key: Option<[u8; 33]>, mode: SignMode) -> Vec<u8> {
        let key = |key: [u8; 33]| Any {
            type_url: PubKey::type_url(),
            value: PubKey { key: key.to_vec() }.encode_to_vec(),
        };
        let single = mode_info::Single { mode: mode.into() };
        let signer = SignerInfo {
            public_key: public_key.map(key),
            mode_info: Some(ModeInfo {
                sum: Some(mode_info::Sum::Single(single)),
            }),
            sequence: self.account.sequence,
        };
        let fee = Fee {
            amount: self.fee.clone(),
            gas_limit: self.gas_limit,
            granter: self.granter.clone().unwrap_or_default(),
            ..Fee::default()
        };
        AuthInfo {
            signer_infos: vec![signer],
            fee: Some(fee),
            ..AuthInfo::default()
        }
        .encode_to_vec()
    }

    /// Encodes the transaction with an empty signature, for a simulation.
    pub fn unsigned(&self, public_key: [u8; 33]) -> Vec<u8> {
        TxRaw {
            body_bytes: self.body(),
            auth_info_bytes: self.auth_info(Some(public_key), SignMode::Direct),
            signatures: vec![Vec::new()],
        }
        .encode_to_vec()
    }

    /// Signs the transaction in direct mode.
    pub async fn sign(&self, signer: &dyn Signer) -> Result<Signed, SignerError> {
        let (body_bytes, auth_info_bytes) = (
            self.body(),
            self.auth_info(Some(signer.public_key()), SignMode::Direct),
        );
        let document = SignDoc {
            body_bytes: body_bytes.clone(),
            auth_info_bytes: auth_info_bytes.clone(),
            chain_id: self.chain_id.clone(),
            account_number: self.account.number,
        };
        let signature = signer.sign(&document.encode_to_vec()).await?;
        let bytes = TxRaw {
            body_bytes,
            auth_info_bytes,
            signatures: vec![signature.to_vec()],
        }
        .encode_to_vec();
        let hash = TxHash::of(&bytes);
        Ok(Signed { bytes, hash })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{LocalSigner, coin, send};

    /// cosmrs, an independent implementation, produces the same bytes.
    #[tokio::test]
    async fn a_signed_transaction_is_what_cosmrs_makes_of_it() {
        use cosmrs::tx::{Body, Fee, SignDoc, SignerInfo};
        let hex = "4c0883a69102937d6231471b5dbb6204fe5129617082792ae468d01a3f362318";
        let signer = LocalSigner::from_hex(&hex.into()).unwrap();
        let from = signer.address("wasm").unwrap();
        let draft = Draft {
            messages: vec![send(&from, &from, vec![coin(7, "ustake")])],
            memo: "hello".to_owned(),
            timeout_height: 99,
            gas_limit: 120_000,
            fee: vec![coin(3_000, "ustake")],
            granter: None,
            chain_id: "folkmoot-local-1".to_owned(),
            account: Account {
                number: 4,
                sequence: 9,
            },
        };
        let ours = draft.sign(&signer).await.unwrap();
        let key =
            cosmrs::crypto::secp256k1::SigningKey::from_slice(&hex::decode(hex).unwrap()).unwrap();
        let body = Body::new(draft.messages.clone(), "hello", 99_u32);
        let fee = cosmrs::Coin::new(3_000, "ustake").unwrap();
        let auth = SignerInfo::single_direct(Some(key.public_key()), 9)
            .auth_info(Fee::from_amount_and_gas(fee, 120_000_u64));
        let chain = "folkmoot-local-1".parse().unwrap();
        let theirs = SignDoc::new(&body, &auth, &chain, 4)
            .unwrap()
            .sign(&key)
            .unwrap();
        assert_eq!(ours.bytes, theirs.to_bytes().unwrap());
        assert_eq!(ours.hash.to_string().len(), 64);
    }
}
