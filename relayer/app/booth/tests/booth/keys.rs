//! Deterministic wallets, and secret ballots that are made without a chain.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cosmwasm_std::testing::MockApi;
use cosmwasm_std::{Api, HexBinary};
use folkmoot_api::ballot_box::{BallotContent, BoxBallot, Forwarded, OrderSignatures, Request};
use folkmoot_api::msg::{Height, OrderPlace, SeatId, SignedOrder, WalletSignature};
use folkmoot_api::wallet::Wallet;
use folkmoot_booth::{Record, RecordedBallot, TellerCode};
use folkmoot_encryption::{MARK_LEN, Question};
use folkmoot_rules::wallet_formats::{adr036_proof, eip191_digest, passkey_proof, text_proof};
use folkmoot_rules::{adr036_sign_bytes, ethereum_address};
use k256::ecdsa::SigningKey;
use p256::ecdsa::signature::Signer;
use ripemd::Ripemd160;
use sha2::{Digest, Sha256};

pub fn code(seat: u32) -> TellerCode {
    TellerCode::from_entropy([seat as u8; 16])
}

/// By its number modulo 4, a key signs as a passkey, with EIP-712, with EIP-191 or as a Cosmos wallet.
#[derive(Clone, Copy)]
pub struct Key(pub u32);

impl Key {
    fn k256(self) -> SigningKey {
        SigningKey::from_bytes(&Sha256::digest(self.0.to_be_bytes())).unwrap()
    }

    fn p256(self) -> p256::ecdsa::SigningKey {
        p256::ecdsa::SigningKey::from_bytes(&Sha256::digest(self.0.to_be_bytes())).unwrap()
    }

    fn public(self, compress: bool) -> Vec<u8> {
        self.k256()
            .verifying_key()
            .to_encoded_point(compress)
            .as_bytes()
            .to_vec()
    }

    pub fn wallet(self) -> Wallet {
        let hex = |bytes: &[u8]| HexBinary::from(bytes).to_hex();
        match self.0 % 4 {
            0 => Wallet::Passkey(hex(self
                .p256()
                .verifying_key()
                .to_encoded_point(true)
                .as_bytes())),
            1 | 2 => Wallet::Ethereum(format!(
                "0x{}",
                hex(&ethereum_address(&self.public(false)).unwrap())
            )),
            _ => {
                let account = Ripemd160::digest(Sha256::digest(self.public(true))).to_vec();
                Wallet::Cosmos(
                    MockApi::default()
                        .addr_humanize(&account.into())
                        .unwrap()
                        .into(),
                )
            }
        }
    }

    pub fn sign(self, order: &SignedOrder, place: &OrderPlace) -> WalletSignature {
        let (act, wallet) = (order.act_json().unwrap(), self.wallet());
        let fields = order.fields(&act, place).unwrap();
        let signature = match self.0 % 4 {
            0 => self.sign_as_passkey(&fields.text()),
            1 => self.sign_hash(&fields.eip712_digest()),
            2 => text_proof(&self.sign_hash(&eip191_digest(&fields.text()))).unwrap(),
            _ => {
                let hash =
                    Sha256::digest(adr036_sign_bytes(wallet.key(), fields.text().as_bytes()));
                adr036_proof(&self.public(true), &self.sign_hash(&hash)[..64])
            }
        };
        WalletSignature {
            wallet,
            signature: signature.into(),
        }
    }

    fn sign_hash(self, hash: &[u8]) -> Vec<u8> {
        let (rs, recovery) = self.k256().sign_prehash_recoverable(hash).unwrap();
        [&rs.to_bytes()[..], &[27 + recovery.to_byte()]].concat()
    }

    fn sign_as_passkey(self, text: &str) -> Vec<u8> {
        let challenge = URL_SAFE_NO_PAD.encode(Sha256::digest(text));
        let client = format!(
            r#"{{"type":"webauthn.get","challenge":"{challenge}","origin":"https://vote.example"}}"#
        );
        let authenticator = [&Sha256::digest("vote.example")[..], &[5, 0, 0, 0, 0]].concat();
        let rs: p256::ecdsa::Signature = self
            .p256()
            .sign(&[&authenticator[..], &Sha256::digest(&client)].concat());
        passkey_proof(
            &rs.normalize_s().unwrap_or(rs).to_bytes(),
            &authenticator,
            client.as_bytes(),
        )
        .unwrap()
    }

    /// Makes a valid ballot with one mark, whether or not this key may vote for the seat.
    pub fn ballot(
        self,
        record: &Record,
        seat: SeatId,
        cast_by: SeatId,
        mark: u8,
    ) -> RecordedBallot {
        let asked = record.vote.question.as_ref().unwrap();
        let question =
            Question::new(asked.id(), &asked.key, asked.marks(), asked.max_marks).unwrap();
        let choice: Vec<_> = (0..asked.marks()).map(|index| index == mark).collect();
        let ballot = question.encrypt(seat.0, 1, &choice, [0; 32]).unwrap();
        let content = BallotContent::Secret(ballot[..choice.len() * MARK_LEN].into());
        let mut request = Forwarded {
            proposal: record.proposal,
            sender: cast_by,
            request: Request::SecretVote {
                seat,
                revision: 1,
                ballot: ballot.into(),
            },
            order: Some(OrderSignatures {
                number: 1,
                expires: asked.closes_at,
                signatures: Vec::new(),
            }),
        };
        let place = OrderPlace {
            chain: &record.chain,
            group: &record.group,
            group_name: &record.group_name,
            subject: &record.title,
        };
        let signature = self.sign(&request.signed_order(&asked.content_hash).unwrap(), &place);
        request.order.as_mut().unwrap().signatures.push(signature);
        RecordedBallot::new(
            BoxBallot {
                seat,
                cast_by,
                revision: 1,
                height: Height(1),
                content,
            },
            &[request],
        )
    }
}
