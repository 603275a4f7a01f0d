//! The public checks of the key ceremony.

use elastic_elgamal::sharing::{Params, PublicKeySet};
use merlin::Transcript;

use crate::encoding::{Element, Reader, WORD};
use crate::error::{Error, Result, check_count};
use crate::joint_key::{JointKey, check_threshold};
use crate::ristretto::Ristretto;
use crate::transcript::digest;
use crate::transport::{self, PART_LEN};

/// The length of a teller's commitment, in bytes.
pub const COMMITMENT_LEN: usize = 2 * WORD;

/// One attempt to create a key that any `threshold` of the tellers can use together.
///
/// Each teller publishes a commitment, then a dealing, then a confirmation. The caller must let a
/// step begin only after all tellers have finished the previous step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ceremony {
    id: [u8; 32],
    tellers: u8,
    threshold: u8,
}

/// A dealing whose proof is valid.
pub(crate) struct Dealing<'a> {
    /// The only commitment that the dealing matches.
    pub(crate) commitment: Vec<u8>,
    pub(crate) keys: PublicKeySet<Ristretto>,
    pub(crate) parts: Vec<&'a [u8]>,
}

impl Ceremony {
    /// Every attempt needs a new `id`, because the tellers' secrets derive from it.
    pub fn new(id: [u8; 32], tellers: u8, threshold: u8) -> Result<Self> {
        check_threshold(tellers, threshold)?;
        Ok(Self {
            id,
            tellers,
            threshold,
        })
    }

    /// Checks the form of a commitment. Its hash can be checked only against the dealing.
    pub fn check_commitment(&self, commitment: &[u8]) -> Result<()> {
        transport_key(commitment).map(drop)
    }

    /// Checks a dealing's proof, and that it matches the teller's commitment.
    ///
    /// Only the recipients can check the encrypted parts, which they do before they confirm.
    pub fn check_dealing(&self, teller: u8, commitment: &[u8], dealing: &[u8]) -> Result<()> {
        self.check_teller(teller)?;
        self.check_commitment(commitment)?;
        if self.read_dealing(teller, dealing)?.commitment != commitment {
            return Err(Error::CommitmentMismatch { teller });
        }
        Ok(())
    }

    /// Adds up all dealings, in teller order. Each must have passed [`Self::check_dealing`].
    ///
    /// Don't use the key until every teller has confirmed it.
    pub fn joint_key(&self, dealings: &[impl AsRef<[u8]>]) -> Result<JointKey> {
        self.combine(&self.read_dealings(dealings)?)
    }

    /// Checks a teller's proof that they hold their part of the joint key.
    pub fn check_confirmation(
        &self,
        key: &JointKey,
        teller: u8,
        confirmation: &[u8],
    ) -> Result<()> {
        if !key.to_bytes().starts_with(&self.header()) {
            return Err(Error::OtherCeremony);
        }
        let keys = std::iter::once(key.teller_key(teller)?);
        Reader::new("confirmation", 2 * WORD, confirmation)?
            .possession_proof(1)?
            .verify(keys, &mut key.confirmation_context(teller))
            .map_err(|_| Error::ConfirmationProof { teller })
    }

    pub(crate) fn params(&self) -> Params {
        Params::new(self.tellers.into(), self.threshold.into())
    }

    pub(crate) fn check_teller(&self, teller: u8) -> Result<()> {
        let tellers = self.tellers;
        if teller >= tellers {
            return Err(Error::UnknownTeller { teller, tellers });
        }
        Ok(())
    }

    /// Starts a transcript that is bound to this ceremony and one teller.
    pub(crate) fn context(&self, purpose: &'static [u8], teller: u8) -> Transcript {
        let mut context = Transcript::new(purpose);
        context.append_message(b"ceremony", &self.header());
        context.append_u64(b"teller", teller.into());
        context
    }

    pub(crate) fn commit(&self, teller: u8, transport_key: &[u8], polynomial: &[u8]) -> Vec<u8> {
        let mut context = self.context(b"folkmoot commitment v1", teller);
        context.append_message(b"transport", transport_key);
        context.append_message(b"polynomial", polynomial);
        [transport_key, &digest(context)].concat()
    }

    pub(crate) fn read_dealings<'a>(
        &self,
        dealings: &'a [impl AsRef<[u8]>],
    ) -> Result<Vec<Dealing<'a>>> {
        check_count("dealings", self.tellers.into(), dealings.len())?;
        (0..self.tellers)
            .zip(dealings)
            .map(|(teller, dealing)| self.read_dealing(teller, dealing.as_ref()))
            .collect()
    }

    pub(crate) fn combine(&self, dealings: &[Dealing]) -> Result<JointKey> {
        let mut sums = vec![Element::default(); 1 + usize::from(self.tellers)];
        for Dealing { keys, .. } in dealings {
            let keys = std::iter::once(keys.shared_key()).chain(keys.participant_keys());
            for (sum, key) in sums.iter_mut().zip(keys) {
                *sum += key.as_element();
            }
        }
        let mut bytes = self.header();
        bytes.extend(sums.iter().flat_map(|sum| sum.compress().to_bytes()));
        JointKey::from_bytes(&bytes)
    }

    fn read_dealing<'a>(&self, teller: u8, dealing: &'a [u8]) -> Result<Dealing<'a>> {
        let Params { shares, threshold } = self.params();
        let len = (2 * threshold + 2) * WORD + shares * PART_LEN;
        let mut reader = Reader::new("dealing", len, dealing)?;
        let transport_key = transport::read_key(&mut reader)?;
        let commitment = self.commit(teller, transport_key, reader.peek(threshold * WORD)?);
        let polynomial = reader.repeat(threshold, |reader| Ok(reader.key()?.as_element()))?;
        let proof = reader.possession_proof(threshold)?;
        let parts = reader.repeat(shares, transport::read_part)?;
        let keys = PublicKeySet::new(self.params(), polynomial, &proof)
            .map_err(|_| Error::DealingProof { teller })?;
        Ok(Dealing {
            commitment,
            keys,
            parts,
        })
    }

    fn header(&self) -> Vec<u8> {
        [&self.id[..], &[self.tellers, self.threshold]].concat()
    }
}

pub(crate) fn transport_key(commitment: &[u8]) -> Result<&[u8]> {
    transport::read_key(&mut Reader::new("commitment", COMMITMENT_LEN, commitment)?)
}
