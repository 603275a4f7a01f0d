//! Encrypted marks, which can be added up without decrypting them.

use std::ops::{AddAssign, SubAssign};

use elastic_elgamal::Ciphertext;

use crate::encoding::Reader;
use crate::error::{Error, Result};
use crate::ristretto::Ristretto;

/// The length of one encrypted mark, in bytes.
pub const MARK_LEN: usize = 64;

/// One encrypted number for each option: a single ballot's marks, or the sum of many ballots.
///
/// If the operands of `+=` or `-=` differ in length, the shorter is padded with zeros.
#[derive(Clone, Debug)]
pub struct Marks(pub(crate) Vec<Ciphertext<Ristretto>>);

impl Marks {
    /// Returns the sum of no ballots for `n` options.
    pub fn zero(n: u8) -> Self {
        Self(vec![Ciphertext::zero(); n.into()])
    }

    /// Decodes up to 255 marks. This proves nothing about the numbers that they encrypt.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self> {
        let actual = bytes.len();
        let count = actual / MARK_LEN;
        if !actual.is_multiple_of(MARK_LEN) || count > u8::MAX.into() {
            return Err(Error::MarksLength { actual });
        }
        Reader::new("list of marks", actual, bytes)?
            .repeat(count, Reader::ciphertext)
            .map(Self)
    }

    /// Compresses two points for each mark. A ballot begins with the same bytes, and copying those
    /// is cheaper.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.0.iter().flat_map(|mark| mark.to_bytes()).collect()
    }

    fn pad_to(&mut self, other: &Self) {
        self.0
            .resize(self.0.len().max(other.0.len()), Ciphertext::zero());
    }
}

impl AddAssign<&Self> for Marks {
    fn add_assign(&mut self, other: &Self) {
        self.pad_to(other);
        for (sum, mark) in self.0.iter_mut().zip(&other.0) {
            *sum += *mark;
        }
    }
}

impl SubAssign<&Self> for Marks {
    fn sub_assign(&mut self, other: &Self) {
        self.pad_to(other);
        for (sum, mark) in self.0.iter_mut().zip(&other.0) {
            *sum -= *mark;
        }
    }
}

impl PartialEq for Marks {
    fn eq(&self, other: &Self) -> bool {
        let points =
            |mark: &Ciphertext<Ristretto>| (*mark.random_element(), *mark.blinded_element());
        self.0.iter().map(points).eq(other.0.iter().map(points))
    }
}

impl Eq for Marks {}
