//! Identifies the signers of a ballot or an order, and verifies their signatures.

use cosmwasm_std::{Api, StdResult, Storage};
use folkmoot_rules::{Curves, Proof, ProofError, Signer, check_proof};

use crate::error::{BallotError, ContractError};
use crate::msg::{SeatId, WalletSignature};
use crate::state::seats::registry::find_seat;
use crate::state::seats::seat::{Seat, no_wallets_error};
use crate::wallet::{compact, signer};

/// The distinct wallets that claim to have signed for one seat. They are enough to act for it, but their signatures are
/// unverified until [`Signers::verify`] succeeds.
pub(crate) struct Signers {
    /// The seat that the signers act for.
    pub seat: (SeatId, Box<Seat>),
    /// Each signer's key, in text form and in compact form.
    keys: Vec<(String, Vec<u8>)>,
}

impl Signers {
    /// Finds the seat that all signers act for, and checks that there are as many signers as the seat requires.
    pub(crate) fn resolve_seat_and_check_count(
        storage: &dyn Storage,
        signatures: &[WalletSignature],
        now: u64,
        what: &'static str,
    ) -> Result<Self, ContractError> {
        let mut found: Option<(SeatId, Box<Seat>)> = None;
        let mut keys: Vec<(String, Vec<u8>)> = Vec::new();
        for signature in signatures {
            let not_its_wallet = || BallotError::NotItsWallet {
                wallet: signature.wallet.to_string(),
                what,
            };
            let key = signature.wallet.key().to_ascii_lowercase();
            if keys.iter().any(|(other, _)| *other == key) {
                let wallet = signature.wallet.to_string();
                return Err(BallotError::SignedTwice { wallet, what }.into());
            }
            let (id, seat) = seat_of_active_key(storage, &key, now).ok_or_else(not_its_wallet)?;
            if found.as_ref().is_some_and(|(first, _)| *first != id) {
                return Err(not_its_wallet().into());
            }
            let compact_key = compact(&key);
            keys.push((key, compact_key));
            found = Some((id, seat));
        }
        let seat = found.ok_or(BallotError::Unsigned { what })?;
        let own = seat.1.wallets().ok_or_else(|| no_wallets_error(seat.0))?;
        let (needed, found) = (own.signatures(), keys.len());
        if found < usize::from(needed) {
            return Err(BallotError::Signatures {
                seat: seat.0,
                needed,
                found,
                what,
            }
            .into());
        }
        Ok(Self { seat, keys })
    }

    /// Accepts a single signer that is not a wallet of the seat. The message's handler must check that the key is
    /// authorised.
    pub(crate) fn for_outside_signer(
        id: SeatId,
        holder: Box<Seat>,
        signatures: &[WalletSignature],
    ) -> Result<Self, ContractError> {
        let [signature] = signatures else {
            return Err(BallotError::Signatures {
                seat: id,
                needed: 1,
                found: signatures.len(),
                what: "order",
            }
            .into());
        };
        let key = signature.wallet.key().to_ascii_lowercase();
        let compact_key = compact(&key);
        let keys = vec![(key, compact_key)];
        Ok(Self {
            seat: (id, holder),
            keys,
        })
    }

    /// Returns the first signer's key in text form.
    pub(crate) fn first_key(&self) -> &str {
        self.keys.first().map_or("", |(key, _)| key)
    }

    /// Looks up a signer by key, ignoring case, and returns the key in text form.
    pub(crate) fn find_key(&self, key: &str) -> Option<&str> {
        let mut keys = self.keys.iter().map(|(key, _)| key.as_str());
        keys.find(|own| own.eq_ignore_ascii_case(key))
    }

    /// Returns the seat and the signers' compact keys.
    pub(crate) fn into_keys(self) -> ((SeatId, Box<Seat>), Vec<Vec<u8>>) {
        let keys = self.keys.into_iter().map(|(_, key)| key).collect();
        (self.seat, keys)
    }

    /// Verifies every signature. The typed digest and the text are each computed only if some signature needs them.
    pub(crate) fn verify(
        &self,
        api: &dyn Api,
        signatures: &[WalletSignature],
        typed: impl FnOnce() -> [u8; 32],
        text: impl FnOnce() -> StdResult<String>,
    ) -> Result<(), ContractError> {
        let mut proofs = Vec::with_capacity(signatures.len());
        for (signature, (key, compact_key)) in signatures.iter().zip(&self.keys) {
            let signer = signer(&signature.wallet, key, compact_key)
                .ok_or_else(|| proof_error(key, ProofError::DoesNotFit))?;
            let proof =
                Proof::parse(&signer, &signature.signature).map_err(|why| proof_error(key, why))?;
            proofs.push((key, signer, proof));
        }
        let typed = if proofs.iter().any(|(_, _, proof)| proof.is_typed()) {
            typed()
        } else {
            [0; 32]
        };
        let text = if proofs.iter().all(|(_, _, proof)| proof.is_typed()) {
            String::new()
        } else {
            text()?
        };
        verify_proofs(api, &proofs, &typed, &text)
    }
}

fn verify_proofs(
    api: &dyn Api,
    proofs: &[(&String, Signer<'_>, Proof<'_>)],
    typed: &[u8; 32],
    text: &str,
) -> Result<(), ContractError> {
    for (key, signer, proof) in proofs {
        check_proof(&ChainCurves(api), signer, proof, typed, text)
            .map_err(|why| proof_error(key, why))?;
    }
    Ok(())
}

fn proof_error(wallet: &str, why: ProofError) -> BallotError {
    BallotError::Proof {
        wallet: wallet.into(),
        why,
    }
}

fn seat_of_active_key(storage: &dyn Storage, key: &str, now: u64) -> Option<(SeatId, Box<Seat>)> {
    find_seat(storage, key).filter(|(_, seat)| seat.acts(key, now))
}

/// Elliptic curve operations provided by the chain.
struct ChainCurves<'a>(&'a dyn Api);

impl Curves for ChainCurves<'_> {
    fn recover_secp256k1(&self, hash: &[u8; 32], rs: &[u8], recovery: u8) -> Option<Vec<u8>> {
        self.0.secp256k1_recover_pubkey(hash, rs, recovery).ok()
    }

    fn verify_secp256k1(&self, hash: &[u8; 32], rs: &[u8], key: &[u8]) -> bool {
        self.0.secp256k1_verify(hash, rs, key).unwrap_or(false)
    }

    fn verify_secp256r1(&self, hash: &[u8; 32], rs: &[u8], key: &[u8]) -> bool {
        self.0.secp256r1_verify(hash, rs, key).unwrap_or(false)
    }
}
