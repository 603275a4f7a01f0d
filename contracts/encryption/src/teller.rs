//! A teller's private work in the ceremony and the count.

use std::fmt;

use elastic_elgamal::sharing::Dealer;
use elastic_elgamal::{Keypair, ProofOfPossession, PublicKey, SecretKey, VerifiableDecryption};
use merlin::Transcript;

use crate::ceremony::{Ceremony, Dealing, transport_key};
use crate::code::TellerCode;
use crate::encoding::write;
use crate::error::{Error, Result, check_count};
use crate::joint_key::JointKey;
use crate::marks::Marks;
use crate::ristretto::Ristretto;
use crate::transcript::{derive_rng, digest, fork};
use crate::transport::{self, TransportKeys};

/// One teller's secrets in one ceremony. Nothing needs storing between steps except the code.
///
/// Lists of commitments and dealings are in teller order, and include this teller's own.
pub struct Teller {
    code: TellerCode,
    ceremony: Ceremony,
    index: u8,
    dealer: Dealer<Ristretto>,
    transport: TransportKeys,
}

impl Teller {
    /// Derives the secrets from the code, the ceremony and the teller's zero-based index.
    pub fn new(code: &TellerCode, ceremony: &Ceremony, index: u8) -> Result<Self> {
        ceremony.check_teller(index)?;
        let rng = |purpose| derive_rng(ceremony.context(purpose, index), code.secret());
        Ok(Self {
            code: code.clone(),
            ceremony: ceremony.clone(),
            index,
            dealer: Dealer::new(ceremony.params(), &mut rng(b"folkmoot polynomial v1")),
            transport: TransportKeys::generate(&mut rng(b"folkmoot transport v1")),
        })
    }

    /// Step 1: returns a transport key and the hash of this teller's polynomial.
    pub fn commitment(&self) -> Vec<u8> {
        self.ceremony
            .commit(self.index, &self.transport.public, &self.polynomial())
    }

    /// Step 2: returns the polynomial, its proof, and an encrypted part for each teller.
    ///
    /// The caller must verify that each commitment comes from its teller. A host that substitutes
    /// its own transport keys can read the parts, and a retry in this ceremony has the same parts.
    pub fn dealing(&self, commitments: &[impl AsRef<[u8]>]) -> Result<Vec<u8>> {
        check_count(
            "commitments",
            self.ceremony.params().shares,
            commitments.len(),
        )?;
        let commitments: Vec<_> = commitments.iter().map(AsRef::as_ref).collect();
        let keys = commitments.iter().copied().map(transport_key);
        let keys = keys.collect::<Result<Vec<_>>>()?;
        self.check_code(&commitments)?;
        let mut dealing = [&self.transport.public[..], &self.polynomial()].concat();
        write(&mut dealing, self.dealer.public_info().1)?;
        for (teller, key) in (0..=u8::MAX).zip(keys) {
            let part = self.dealer.secret_share_for_participant(teller.into());
            let context = self.part_context(self.index, teller, &commitments);
            let mut rng = derive_rng(context.clone(), self.code.secret());
            let sealed = transport::seal(key, &digest(context), &part, &mut rng);
            dealing.extend(sealed.ok_or(Error::TransportKey { teller })?);
        }
        Ok(dealing)
    }

    /// Step 3: checks the parts dealt to this teller, and proves possession of their sum.
    ///
    /// The caller must verify that each dealing comes from its teller and passes
    /// [`Ceremony::check_dealing`]. [`Error::BadPart`] then names the dealer of an invalid part.
    pub fn confirmation(&self, dealings: &[impl AsRef<[u8]>]) -> Result<Vec<u8>> {
        let decoded = self.ceremony.read_dealings(dealings)?;
        if self.dealing(&commitments_of(&decoded))? != dealings[usize::from(self.index)].as_ref() {
            return Err(Error::AlteredDealing { teller: self.index });
        }
        let (key, secret) = self.recover(&decoded)?;
        let mut context = key.confirmation_context(self.index);
        let mut rng = derive_rng(context.clone(), self.code.secret());
        let proof = ProofOfPossession::new(&[secret], &mut context, &mut rng);
        let mut confirmation = Vec::new();
        write(&mut confirmation, &proof)?;
        Ok(confirmation)
    }

    /// Returns this teller's partial decryption of `sum`, with its proofs.
    ///
    /// The caller must compute `sum` from verified ballots. A sum from anybody else could be one
    /// voter's ballot.
    pub fn share(&self, dealings: &[impl AsRef<[u8]>], sum: &Marks) -> Result<Vec<u8>> {
        let (key, secret) = self.recover(&self.ceremony.read_dealings(dealings)?)?;
        let context = key.share_context(self.index);
        let mut statement = context.clone();
        statement.append_message(b"sum", &sum.to_bytes());
        let mut rng = derive_rng(statement, self.code.secret());
        let mut share = Vec::new();
        for (index, mark) in sum.0.iter().enumerate() {
            let mut transcript = fork(&context, b"mark", index);
            let (point, proof) =
                VerifiableDecryption::new(*mark, &secret, &mut transcript, &mut rng);
            share.extend(point.to_bytes());
            share.extend(proof.to_bytes());
        }
        Ok(share)
    }

    /// Decrypts, checks and adds up the parts that were dealt to this teller.
    fn recover(&self, dealings: &[Dealing]) -> Result<(JointKey, Keypair<Ristretto>)> {
        let commitments = commitments_of(dealings);
        self.check_code(&commitments)?;
        let mut secret = self.dealer.secret_share_for_participant(self.index.into());
        for (dealer, dealing) in (0..=u8::MAX).zip(dealings) {
            if dealer != self.index {
                let info = digest(self.part_context(dealer, self.index, &commitments));
                secret += self.open(dealing, &info).ok_or(Error::BadPart { dealer })?;
            }
        }
        Ok((self.ceremony.combine(dealings)?, secret.into()))
    }

    fn open(&self, dealing: &Dealing, info: &[u8]) -> Option<SecretKey<Ristretto>> {
        let index = usize::from(self.index);
        let part = self.transport.open(info, dealing.parts.get(index)?)?;
        (PublicKey::from(&part) == *dealing.keys.participant_key(index)?).then_some(part)
    }

    /// Includes all commitments, so a part opens only if both tellers saw the same ones.
    fn part_context(&self, dealer: u8, recipient: u8, commitments: &[&[u8]]) -> Transcript {
        let mut context = self.ceremony.context(b"folkmoot part v1", dealer);
        context.append_u64(b"recipient", recipient.into());
        context.append_message(b"commitments", &commitments.concat());
        context
    }

    fn check_code(&self, commitments: &[&[u8]]) -> Result<()> {
        if commitments.get(usize::from(self.index)) != Some(&self.commitment().as_slice()) {
            return Err(Error::WrongCode { teller: self.index });
        }
        Ok(())
    }

    fn polynomial(&self) -> Vec<u8> {
        let (points, _) = self.dealer.public_info();
        points
            .iter()
            .flat_map(|point| point.compress().to_bytes())
            .collect()
    }
}

impl fmt::Debug for Teller {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("Teller")
            .field("index", &self.index)
            .finish_non_exhaustive()
    }
}

fn commitments_of<'a>(dealings: &'a [Dealing]) -> Vec<&'a [u8]> {
    dealings
        .iter()
        .map(|dealing| dealing.commitment.as_slice())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::PART_LEN;

    #[test]
    fn a_part_that_decrypts_but_is_not_on_the_polynomial_names_its_dealer() {
        let ceremony = Ceremony::new([1; 32], 2, 2).unwrap();
        let tellers = [0, 1].map(|index| {
            Teller::new(&TellerCode::from_entropy([index; 16]), &ceremony, index).unwrap()
        });
        let [cheat, honest] = &tellers;
        let commitments = [&cheat.commitment()[..], &honest.commitment()[..]];
        let deal_part = |index| {
            let mut dealings = [cheat, honest].map(|teller| teller.dealing(&commitments).unwrap());
            let context = cheat.part_context(0, 1, &commitments);
            let rng = &mut derive_rng(context.clone(), b"test");
            let part = cheat.dealer.secret_share_for_participant(index);
            let sealed = transport::seal(&honest.transport.public, &digest(context), &part, rng);
            let start = dealings[0].len() - PART_LEN;
            dealings[0][start..].copy_from_slice(&sealed.unwrap());
            honest.confirmation(&dealings).err()
        };
        assert_eq!(deal_part(1), None);
        assert_eq!(deal_part(0), Some(Error::BadPart { dealer: 0 }));
    }
}
