//! Encrypts a part of the key from one teller to another, with HPKE (RFC 9180).

use elastic_elgamal::SecretKey;
use hpke::aead::ChaCha20Poly1305;
use hpke::kdf::HkdfSha256;
use hpke::kem::X25519HkdfSha256;
use hpke::{Deserializable, Kem, OpModeR, OpModeS, Serializable};
use rand_chacha::ChaCha20Rng;
use zeroize::Zeroizing;

use crate::encoding::{Reader, WORD};
use crate::error::Result;
use crate::ristretto::Ristretto;

/// An encapsulated key, an encrypted scalar and a 16-byte tag.
pub(crate) const PART_LEN: usize = 2 * WORD + 16;

pub(crate) struct TransportKeys {
    secret: <X25519HkdfSha256 as Kem>::PrivateKey,
    pub(crate) public: [u8; WORD],
}

impl TransportKeys {
    pub(crate) fn generate(rng: &mut ChaCha20Rng) -> Self {
        let (secret, public) = X25519HkdfSha256::gen_keypair(rng);
        Self {
            secret,
            public: public.to_bytes().into(),
        }
    }

    pub(crate) fn open(&self, info: &[u8], part: &[u8]) -> Option<SecretKey<Ristretto>> {
        let (encapsulated, ciphertext) = part.split_at_checked(WORD)?;
        let encapsulated = Deserializable::from_bytes(encapsulated).ok()?;
        let plaintext = hpke::single_shot_open::<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256>(
            &OpModeR::Base,
            &self.secret,
            &encapsulated,
            info,
            ciphertext,
            &[],
        );
        SecretKey::from_bytes(&Zeroizing::new(plaintext.ok()?))
    }
}

/// Returns `None` if the recipient's key has a low order, which would expose the part.
pub(crate) fn seal(
    recipient: &[u8],
    info: &[u8],
    part: &SecretKey<Ristretto>,
    rng: &mut ChaCha20Rng,
) -> Option<Vec<u8>> {
    let recipient = Deserializable::from_bytes(recipient).ok()?;
    let sealed = hpke::single_shot_seal::<ChaCha20Poly1305, HkdfSha256, X25519HkdfSha256, _>(
        &OpModeS::Base,
        &recipient,
        info,
        part.expose_scalar().as_bytes(),
        &[],
        rng,
    );
    let (encapsulated, ciphertext) = sealed.ok()?;
    Some(
        encapsulated
            .to_bytes()
            .into_iter()
            .chain(ciphertext)
            .collect(),
    )
}

/// Reads an X25519 key between 1 and 2^255 - 20. X25519 itself accepts non-canonical keys.
pub(crate) fn read_key<'a>(reader: &mut Reader<'a>) -> Result<&'a [u8]> {
    let mut modulus = [0xff; WORD];
    (modulus[0], modulus[31]) = (0xed, 0x7f);
    let key = reader.take(WORD)?;
    if key == [0; WORD] || key.iter().rev().ge(modulus.iter().rev()) {
        return Err(reader.malformed());
    }
    Ok(key)
}

pub(crate) fn read_part<'a>(reader: &mut Reader<'a>) -> Result<&'a [u8]> {
    let part = reader.peek(PART_LEN)?;
    read_key(reader)?;
    reader.take(PART_LEN - WORD)?;
    Ok(part)
}
