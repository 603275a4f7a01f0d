//! The ante handler: the checks that run before a transaction's messages, in the same order as the SDK's.
//!
//! Once they pass, the fee is paid and the sequence incremented, even if a message then fails.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::auth::v1beta1::BaseAccount;
use cosmos_sdk_proto::cosmos::crypto::secp256k1::PubKey;
use cosmrs::tendermint::account::Id;
use cosmwasm_std::{Decimal256, Event, Storage, Uint256};
use k256::ecdsa::VerifyingKey;
use prost::Message;

use super::admission::Admission;
use super::decode::DecodedTx;
use super::message::Msg;
use super::verify::{self, PUBKEY_TYPE, SignatureCheck, SignerAccount, key_bytes};
use crate::chain::error::{AbciError, Kind};
use crate::chain::gas::{self, Meter};
use crate::chain::{address, auth, bank, coins, feegrant};

/// Why the ante handler is running.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// To include the transaction in a block or the mempool.
    Deliver,
    /// To estimate gas. Signatures and fees may be missing.
    Simulate,
}

/// The chain's settings for transactions and queries.
#[derive(Debug, Clone)]
pub struct ChainParams {
    pub chain_id: String,
    /// The Bech32 prefix of addresses.
    pub prefix: String,
    /// The denomination that fees are priced in.
    pub denom: String,
    /// The minimum fee per unit of gas.
    pub min_gas_price: Decimal256,
    /// The most gas that a query may use.
    pub query_gas: u64,
    /// The most gas that a simulation may use.
    pub max_gas: u64,
    /// Lowers both limits for the current caller. Every call sets it.
    pub gas_cap: u64,
    /// Who may send what, if the chain is hosted.
    pub admission: Option<Admission>,
    /// The account that receives fees.
    pub fee_collector: String,
    /// Whether to simulate in the next block. Other chains simulate in the latest block, but when blocks are produced
    /// on demand, the height would stay at that of the previous transaction.
    pub simulates_next_block: bool,
}

/// One run of the ante handler.
pub(crate) struct Ante<'a> {
    pub params: &'a ChainParams,
    pub meter: &'a Meter,
    /// The height of the block that would include the transaction.
    pub height: u64,
    /// The current block time, in Unix seconds.
    pub now: i64,
    pub mode: Mode,
}

impl Ante<'_> {
    /// Checks `tx`, deducts the fee and increments the sequences. A signature is verified again unless it has a check
    /// whose account is still current.
    pub fn run(
        &self,
        storage: &mut dyn Storage,
        tx: &DecodedTx,
        signature_checks: &[SignatureCheck],
    ) -> Result<Vec<Event>, AbciError> {
        let timeout = tx.body.timeout_height;
        if timeout > 0 && self.height > timeout {
            let detail = format!("block height: {}, timeout height: {timeout}", self.height);
            return Err(AbciError::new(Kind::TimeoutHeight, detail));
        }
        if let Some(admission) = &self.params.admission {
            admission.check(tx, self.now)?;
        }
        self.pay_for_size(tx);
        let mut events = self.take_fee(storage, tx)?;
        for (index, signer) in tx.signers.iter().enumerate() {
            let account = self.with_key(storage, tx, index, signer)?;
            self.check_signature(tx, index, &account, signature_checks.get(index))?;
            events.extend(signature_events(tx, index, signer));
            auth::save(
                storage,
                &BaseAccount {
                    sequence: account.sequence.saturating_add(1),
                    ..account
                },
            );
        }
        Ok(events)
    }

    fn pay_for_size(&self, tx: &DecodedTx) {
        // The bytes that a simulated transaction lacks: signature, fee and gas limit.
        const MISSING: usize = 66 + 60;
        let size = match self.mode {
            Mode::Deliver => tx.bytes.len(),
            Mode::Simulate => tx.bytes.len() + MISSING * tx.signers.len(),
        };
        let size = u64::try_from(size).unwrap_or(u64::MAX);
        let more = u64::try_from(tx.signers.len().saturating_sub(1)).unwrap_or(u64::MAX);
        self.meter.pay(gas::TX_BYTE.saturating_mul(size), "txSize");
        self.meter.pay(
            gas::TX_BASE + gas::EXTRA_SIGNATURE * more,
            "ante verify: secp256k1",
        );
    }

    fn take_fee(&self, storage: &mut dyn Storage, tx: &DecodedTx) -> Result<Vec<Event>, AbciError> {
        if self.mode == Mode::Deliver {
            self.check_price(tx)?;
        }
        let (payer, mut events) = self.payer(storage, tx)?;
        let payer = payer.as_str();
        if auth::load(storage, payer).is_none() {
            let detail = format!("fee payer address: {payer} does not exist");
            return Err(AbciError::new(Kind::UnknownAddress, detail));
        }
        if !tx.fee_coins.is_empty() || self.mode == Mode::Simulate {
            self.meter.pay(gas::FEE, "fee");
        }
        if !tx.fee_coins.is_empty() {
            let to = &self.params.fee_collector;
            // The SDK wraps the bank's error in a second one of the same kind.
            let paid = bank::transfer(storage, payer, to, &tx.fee_coins)
                .map_err(|error| AbciError::new(Kind::InsufficientFunds, error))?;
            events.extend(paid);
        }
        events.push(
            Event::new("tx")
                .add_attribute("fee", coins::text(&tx.fee_coins))
                .add_attribute("fee_payer", payer),
        );
        Ok(events)
    }

    /// Returns the account that pays the fee. If that is a granter, deducts the fee from its allowance.
    fn payer(
        &self,
        storage: &mut dyn Storage,
        tx: &DecodedTx,
    ) -> Result<(String, Vec<Event>), AbciError> {
        let prefix = &self.params.prefix;
        let normal = |text: &str| address::encode(prefix, &address::decode(prefix, text)?);
        let payer = normal(tx.payer())?;
        if tx.fee.granter.is_empty() {
            return Ok((payer, Vec::new()));
        }
        let granter = normal(&tx.fee.granter)?;
        if granter == payer {
            return Ok((payer, Vec::new()));
        }
        self.meter.pay(gas::FEE_GRANT, "fee grant");
        let messages: Vec<&str> = tx.messages.iter().map(Msg::type_url).collect();
        let between = (granter.as_str(), payer.as_str());
        let spent = feegrant::spend(storage, between, &tx.fee_coins, &messages, self.now);
        let events = spent.map_err(|error| {
            error.within(format!("{granter} does not allow to pay fees for {payer}"))
        })?;
        Ok((granter, events))
    }

    fn check_price(&self, tx: &DecodedTx) -> Result<(), AbciError> {
        if self.params.min_gas_price.is_zero() {
            return Ok(());
        }
        let gas = Decimal256::from_ratio(tx.fee.gas_limit, 1_u64);
        let required = self
            .params
            .min_gas_price
            .checked_mul(gas)
            .map_or(Uint256::MAX, |price| price.to_uint_ceil());
        let denom = &self.params.denom;
        let offered = tx.fee_coins.iter().find(|coin| coin.denom == *denom);
        if offered.is_some_and(|coin| coin.amount >= required) {
            return Ok(());
        }
        let got = coins::text(&tx.fee_coins);
        let detail = format!("insufficient fees; got: {got} required: {required}{denom}");
        Err(AbciError::new(Kind::InsufficientFee, detail))
    }

    /// Loads the signer's account, and sets its public key if this is the first transaction to include it.
    fn with_key(
        &self,
        storage: &dyn Storage,
        tx: &DecodedTx,
        index: usize,
        signer: &str,
    ) -> Result<BaseAccount, AbciError> {
        let Some(mut account) = auth::load(storage, signer) else {
            let detail = format!("account {signer} does not exist");
            return Err(AbciError::new(Kind::UnknownAddress, detail));
        };
        let shown = tx
            .signer_infos
            .get(index)
            .and_then(|info| info.public_key.as_ref());
        let (Some(shown), true) = (shown, account.pub_key.as_ref() != shown) else {
            return Ok(account);
        };
        let key = key_bytes(shown)?;
        if self.mode == Mode::Deliver && self.address_of(&key)? != signer {
            let detail =
                format!("pubKey does not match signer address {signer} with signer index: {index}");
            return Err(AbciError::new(Kind::InvalidPubKey, detail));
        }
        if account.pub_key.is_none() && self.mode == Mode::Deliver {
            account.pub_key = Some(Any {
                type_url: PUBKEY_TYPE.to_owned(),
                value: PubKey { key }.encode_to_vec(),
            });
        }
        Ok(account)
    }

    fn address_of(&self, key: &[u8]) -> Result<String, AbciError> {
        let key = VerifyingKey::from_sec1_bytes(key)
            .map_err(|error| AbciError::new(Kind::InvalidPubKey, error))?;
        address::encode(&self.params.prefix, Id::from(key).as_bytes())
    }

    fn check_signature(
        &self,
        tx: &DecodedTx,
        index: usize,
        account: &BaseAccount,
        signature_check: Option<&SignatureCheck>,
    ) -> Result<(), AbciError> {
        let got = tx.signer_infos.get(index).map_or(0, |info| info.sequence);
        let expected = account.sequence;
        if got != expected {
            let detail = format!("account sequence mismatch, expected {expected}, got {got}");
            return Err(AbciError::new(Kind::WrongSequence, detail));
        }
        if self.mode == Mode::Simulate {
            return Ok(());
        }
        let signer_account = signer_account(account);
        let info = tx.signer_infos.get(index);
        // The stored key does not matter if the transaction includes one.
        let shown = info.is_some_and(|info| info.public_key.is_some());
        let is_current = |signature_check: &&SignatureCheck| {
            let then = &signature_check.signer_account;
            then.account_number == signer_account.account_number
                && (shown || then.pub_key == signer_account.pub_key)
        };
        match signature_check.filter(is_current) {
            Some(signature_check) => signature_check.result.clone(),
            None => verify::verify(tx, index, &self.params.chain_id, signer_account).result,
        }
    }
}

/// Extracts the fields that signature verification needs.
pub(crate) fn signer_account(account: &BaseAccount) -> SignerAccount {
    SignerAccount {
        account_number: account.account_number,
        pub_key: account.pub_key.as_ref().and_then(|key| key_bytes(key).ok()),
    }
}

fn signature_events(tx: &DecodedTx, index: usize, signer: &str) -> [Event; 2] {
    let sequence = tx.signer_infos.get(index).map_or(0, |info| info.sequence);
    let signature = tx.raw.signatures.get(index).map(Vec::as_slice);
    [
        Event::new("tx").add_attribute("acc_seq", format!("{signer}/{sequence}")),
        Event::new("tx").add_attribute("signature", STANDARD.encode(signature.unwrap_or_default())),
    ]
}
