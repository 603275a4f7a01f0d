//! The tellers' public keys, and the checks of their shares and of the totals.

use elastic_elgamal::group::{ElementOps, Group};
use elastic_elgamal::sharing::Params;
use elastic_elgamal::{CandidateDecryption, LogEqualityProof, PublicKey};
use merlin::Transcript;

use crate::encoding::{Element, Reader, WORD};
use crate::error::{Error, Result, check_count};
use crate::marks::Marks;
use crate::ristretto::Ristretto;
use crate::transcript::fork;

/// The ceremony's id, the number of tellers and the threshold.
const HEADER_LEN: usize = 34;

type Share = Vec<(CandidateDecryption<Ristretto>, LogEqualityProof<Ristretto>)>;

/// The result of a ceremony: the key that encrypts ballots, and a key to check each teller.
#[derive(Clone, Debug, PartialEq)]
pub struct JointKey {
    bytes: Vec<u8>,
    tellers: u8,
    threshold: u8,
    public_key: [u8; 32],
    teller_keys: Vec<PublicKey<Ristretto>>,
}

impl JointKey {
    /// Decodes a key from trusted storage, and checks only its encoding.
    ///
    /// To verify somebody else's key, compute it from the ceremony's dealings.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self> {
        let what = "joint key";
        let &[.., tellers, threshold] = bytes
            .first_chunk::<HEADER_LEN>()
            .ok_or(Error::Malformed { what })?;
        check_threshold(tellers, threshold)?;
        let len = HEADER_LEN + (1 + usize::from(tellers)) * WORD;
        let mut reader = Reader::new(what, len, bytes)?;
        reader.take(HEADER_LEN)?;
        let public_key = reader.key()?.as_bytes().try_into();
        Ok(Self {
            bytes: bytes.to_vec(),
            tellers,
            threshold,
            public_key: public_key.map_err(|_| reader.malformed())?,
            teller_keys: reader.repeat(tellers.into(), Reader::key)?,
        })
    }

    /// Encodes the key in 66 bytes, plus 32 for each teller.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.bytes.clone()
    }

    /// Returns the key that ballots are encrypted to.
    pub fn public_key(&self) -> [u8; 32] {
        self.public_key
    }

    /// Checks that a share is this teller's partial decryption of `sum`.
    pub fn check_share(&self, teller: u8, sum: &Marks, share: &[u8]) -> Result<()> {
        let key = self.teller_key(teller)?;
        let share = read_share(sum, share)?;
        let context = self.share_context(teller);
        for (index, (mark, (decryption, proof))) in sum.0.iter().zip(share).enumerate() {
            decryption
                .verify(*mark, key, &proof, &mut fork(&context, b"mark", index))
                .map_err(|_| Error::ShareProof { teller })?;
        }
        Ok(())
    }

    /// Checks that `sum` decrypts to `totals`. Shares are paired with their tellers, in any order.
    ///
    /// Every share must have passed [`Self::check_share`]. An unchecked share can fake any total.
    pub fn check_totals(
        &self,
        sum: &Marks,
        shares: &[(u8, impl AsRef<[u8]>)],
        totals: &[u64],
    ) -> Result<()> {
        check_count("totals", sum.0.len(), totals.len())?;
        for (mark, (point, &total)) in self.decrypt(sum, shares)?.iter().zip(totals).enumerate() {
            if *point != Ristretto::vartime_mul_generator(&total.into()) {
                return Err(Error::WrongTotal { mark, total });
            }
        }
        Ok(())
    }

    /// Finds each total by trying 0 to `max` in turn, so pass the number of ballots as `max`.
    ///
    /// Every share must have passed [`Self::check_share`].
    pub fn find_totals(
        &self,
        sum: &Marks,
        shares: &[(u8, impl AsRef<[u8]>)],
        max: u64,
    ) -> Result<Vec<u64>> {
        self.decrypt(sum, shares)?
            .into_iter()
            .enumerate()
            .map(|(mark, point)| find_total(point, max).ok_or(Error::TotalNotFound { mark, max }))
            .collect()
    }

    pub(crate) fn teller_key(&self, teller: u8) -> Result<&PublicKey<Ristretto>> {
        let tellers = self.tellers;
        self.teller_keys
            .get(usize::from(teller))
            .ok_or(Error::UnknownTeller { teller, tellers })
    }

    pub(crate) fn confirmation_context(&self, teller: u8) -> Transcript {
        self.context(b"folkmoot confirmation v1", teller)
    }

    pub(crate) fn share_context(&self, teller: u8) -> Transcript {
        self.context(b"folkmoot share v1", teller)
    }

    fn context(&self, purpose: &'static [u8], teller: u8) -> Transcript {
        let mut context = Transcript::new(purpose);
        context.append_message(b"joint_key", &self.bytes);
        context.append_u64(b"teller", teller.into());
        context
    }

    /// Returns each total multiplied by the generator.
    fn decrypt(&self, sum: &Marks, shares: &[(u8, impl AsRef<[u8]>)]) -> Result<Vec<Element>> {
        let shares = self.read_shares(sum, shares)?;
        let params = Params::new(self.tellers.into(), self.threshold.into());
        let mut points = Vec::with_capacity(sum.0.len());
        for (index, mark) in sum.0.iter().enumerate() {
            let column = shares
                .iter()
                .map(|(teller, share)| (usize::from(*teller), share[index].0.into_unchecked()));
            let combined = params.combine_shares(column).ok_or(Error::TooFewShares {
                threshold: self.threshold,
                actual: shares.len(),
            })?;
            points.push(combined.decrypt_to_element(*mark));
        }
        Ok(points)
    }

    fn read_shares(
        &self,
        sum: &Marks,
        shares: &[(u8, impl AsRef<[u8]>)],
    ) -> Result<Vec<(u8, Share)>> {
        let mut decoded = Vec::new();
        for &(teller, ref share) in shares {
            self.teller_key(teller)?;
            if decoded.iter().any(|&(other, _)| other == teller) {
                return Err(Error::DuplicateShare { teller });
            }
            decoded.push((teller, read_share(sum, share.as_ref())?));
        }
        Ok(decoded)
    }
}

/// Checks the condition that the library's `Params::new` asserts.
pub(crate) fn check_threshold(tellers: u8, threshold: u8) -> Result<()> {
    if !(1..=tellers).contains(&threshold) {
        return Err(Error::Threshold { tellers, threshold });
    }
    Ok(())
}

fn read_share(sum: &Marks, share: &[u8]) -> Result<Share> {
    let marks = sum.0.len();
    Reader::new("share", marks * 3 * WORD, share)?.repeat(marks, Reader::decryption)
}

fn find_total(mut point: Element, max: u64) -> Option<u64> {
    for total in 0..=max {
        if Ristretto::is_identity(&point) {
            return Some(total);
        }
        point -= Ristretto::generator();
    }
    None
}
