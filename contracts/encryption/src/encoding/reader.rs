//! Decodes points, scalars and proofs. The library refuses their non-canonical forms.

use elastic_elgamal::group::ElementOps;
use elastic_elgamal::{
    CandidateDecryption, Ciphertext, LogEqualityProof, PreparedRange, ProofOfPossession, PublicKey,
    RangeProof, SumOfSquaresProof,
};
use serde::Deserialize;

use super::node::Node;
use crate::error::{Error, Result, check_length};
use crate::ristretto::Ristretto;

/// The length of a point or a scalar, in bytes.
pub(crate) const WORD: usize = 32;

pub(crate) type Element = <Ristretto as ElementOps>::Element;

pub(crate) fn range_proof_len(range: &PreparedRange<Ristretto>) -> usize {
    range.decomposition().proof_size() as usize * WORD
}

/// A cursor over a message whose length has been checked.
pub(crate) struct Reader<'a> {
    what: &'static str,
    rest: &'a [u8],
}

impl<'a> Reader<'a> {
    pub(crate) fn new(what: &'static str, len: usize, bytes: &'a [u8]) -> Result<Self> {
        check_length(what, len, bytes)?;
        Ok(Self { what, rest: bytes })
    }

    /// Returns the next bytes without consuming them, so that hashing needn't compress points.
    pub(crate) fn peek(&self, len: usize) -> Result<&'a [u8]> {
        self.rest.get(..len).ok_or(self.malformed())
    }

    pub(crate) fn take(&mut self, len: usize) -> Result<&'a [u8]> {
        self.rest.split_off(..len).ok_or(self.malformed())
    }

    pub(crate) fn repeat<T>(
        &mut self,
        count: usize,
        read: impl Fn(&mut Self) -> Result<T>,
    ) -> Result<Vec<T>> {
        (0..count).map(|_| read(self)).collect()
    }

    /// Reads a point other than the identity.
    pub(crate) fn key(&mut self) -> Result<PublicKey<Ristretto>> {
        PublicKey::from_bytes(self.take(WORD)?).map_err(|_| self.malformed())
    }

    pub(crate) fn ciphertext(&mut self) -> Result<Ciphertext<Ristretto>> {
        let points = self.words(2)?;
        self.decode(points)
    }

    pub(crate) fn decryption(
        &mut self,
    ) -> Result<(CandidateDecryption<Ristretto>, LogEqualityProof<Ristretto>)> {
        let point = CandidateDecryption::from_bytes(self.take(WORD)?);
        let proof = LogEqualityProof::from_bytes(self.take(2 * WORD)?);
        point.zip(proof).ok_or(self.malformed())
    }

    pub(crate) fn range_proof(
        &mut self,
        range: &PreparedRange<Ristretto>,
    ) -> Result<RangeProof<Ristretto>> {
        // The library reveals the number of rings only in text such as `4 * 0..3 + 0..4`.
        let partials = range.decomposition().to_string().matches('+').count();
        let responses = range_proof_len(range) / WORD - 2 * partials - 1;
        let partials = self.repeat(partials, |reader| reader.words(2))?;
        let fields = vec![
            ("partial_ciphertexts", Node::List(partials)),
            ("common_challenge", self.word()?),
            ("ring_responses", self.words(responses)?),
        ];
        self.decode(Node::Fields(fields))
    }

    pub(crate) fn sum_proof(&mut self, marks: usize) -> Result<SumOfSquaresProof<Ristretto>> {
        let fields = vec![self.word()?, self.words(2 * marks)?, self.word()?];
        self.decode(Node::List(fields))
    }

    pub(crate) fn possession_proof(&mut self, keys: usize) -> Result<ProofOfPossession<Ristretto>> {
        let fields = vec![self.word()?, self.words(keys)?];
        self.decode(Node::List(fields))
    }

    pub(crate) fn malformed(&self) -> Error {
        Error::Malformed { what: self.what }
    }

    fn word(&mut self) -> Result<Node<'a>> {
        self.take(WORD).map(Node::Bytes)
    }

    fn words(&mut self, count: usize) -> Result<Node<'a>> {
        self.repeat(count, Self::word).map(Node::List)
    }

    fn decode<T: Deserialize<'a>>(&self, node: Node<'a>) -> Result<T> {
        T::deserialize(node).map_err(|_| self.malformed())
    }
}
