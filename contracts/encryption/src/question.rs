//! Encrypts and verifies ballots.

use elastic_elgamal::{
    CiphertextWithValue, PreparedRange, PublicKey, RangeDecomposition, RangeProof,
    SumOfSquaresProof,
};
use merlin::Transcript;
use rand_chacha::ChaCha20Rng;
use zeroize::Zeroizing;

use crate::encoding::{Reader, WORD, range_proof_len, write};
use crate::error::{Error, Result, check_count};
use crate::marks::{MARK_LEN, Marks};
use crate::ristretto::Ristretto;
use crate::transcript::{derive_rng, fork};

/// The public parameters of one secret vote. Create it once for a batch of ballots.
#[derive(Clone, Debug)]
pub struct Question {
    id: [u8; 32],
    key: PublicKey<Ristretto>,
    marks: u8,
    max_marks: u8,
    bit: PreparedRange<Ristretto>,
    /// Absent if a voter may set every mark.
    limit: Option<PreparedRange<Ristretto>>,
}

impl Question {
    /// Describes a ballot with `marks` options, of which a voter sets zero to `max_marks`.
    ///
    /// `key` is the tellers' public key. No two votes may share an `id`.
    pub fn new(id: [u8; 32], key: &[u8], marks: u8, max_marks: u8) -> Result<Self> {
        if !(1..=marks).contains(&max_marks) {
            return Err(Error::MarkLimit { marks, max_marks });
        }
        let key = Reader::new("public key", WORD, key)?.key()?;
        let bit = up_to(1);
        let limit = (max_marks < marks).then(|| match max_marks {
            1 => bit.clone(),
            _ => up_to(max_marks),
        });
        Ok(Self {
            id,
            key,
            marks,
            max_marks,
            bit,
            limit,
        })
    }

    /// Returns the length in bytes of every ballot for this question, whatever its choice.
    pub fn ballot_len(&self) -> usize {
        let marks = usize::from(self.marks);
        let limit = |range| MARK_LEN + range_proof_len(range) + (2 * marks + 2) * WORD;
        marks * (MARK_LEN + range_proof_len(&self.bit)) + self.limit.as_ref().map_or(0, limit)
    }

    /// Encrypts a choice and proves that it is allowed. The same arguments give the same bytes.
    ///
    /// The seed must be random and secret: anybody who has it can work out the choice.
    pub fn encrypt(
        &self,
        seat: u32,
        revision: u32,
        choice: &[bool],
        seed: [u8; 32],
    ) -> Result<Vec<u8>> {
        let seed = Zeroizing::new(seed);
        check_count("marks", self.marks.into(), choice.len())?;
        let count = choice.iter().copied().map(u64::from).sum();
        if count > u64::from(self.max_marks) {
            return Err(Error::TooManyMarks {
                max_marks: self.max_marks,
                actual: count,
            });
        }
        let context = self.context(seat, revision);
        let mut statement = context.clone();
        for &set in choice {
            statement.append_u64(b"choice", set.into());
        }
        self.prove(context, choice, count, &mut derive_rng(statement, &*seed))
    }

    /// Checks that a ballot is valid and was made for this question, seat and revision.
    ///
    /// The ballot begins with the returned marks, in the form of [`Marks::to_bytes`].
    pub fn verify(&self, seat: u32, revision: u32, ballot: &[u8]) -> Result<Marks> {
        let mut reader = Reader::new("ballot", self.ballot_len(), ballot)?;
        let len = usize::from(self.marks);
        let mut context = self.context(seat, revision);
        context.append_message(b"ciphertexts", reader.peek(len * MARK_LEN)?);
        let marks = reader.repeat(len, Reader::ciphertext)?;
        for (index, mark) in marks.iter().enumerate() {
            let mut transcript = fork(&context, b"bit", index);
            reader
                .range_proof(&self.bit)?
                .verify(&self.key, &self.bit, *mark, &mut transcript)
                .map_err(|_| Error::MarkProof { mark: index })?;
        }
        if let Some(limit) = &self.limit {
            let max_marks = self.max_marks;
            let count = reader.ciphertext()?;
            reader
                .range_proof(limit)?
                .verify(&self.key, limit, count, &mut fork(&context, b"count", 0))
                .map_err(|_| Error::LimitProof { max_marks })?;
            let mut transcript = fork(&context, b"sum", 0);
            reader
                .sum_proof(len)?
                .verify(marks.iter(), &count, &self.key, &mut transcript)
                .map_err(|_| Error::LimitProof { max_marks })?;
        }
        Ok(Marks(marks))
    }

    /// Builds a ballot that claims to have `count` marks set.
    fn prove(
        &self,
        mut context: Transcript,
        choice: &[bool],
        count: u64,
        rng: &mut ChaCha20Rng,
    ) -> Result<Vec<u8>> {
        let key = &self.key;
        let encrypt = |&set| CiphertextWithValue::new(u64::from(set), key, rng);
        let marks: Vec<_> = choice.iter().map(encrypt).collect();
        let mut ballot = Marks(marks.iter().map(|mark| *mark.inner()).collect()).to_bytes();
        context.append_message(b"ciphertexts", &ballot);
        for (index, mark) in marks.iter().enumerate() {
            let mut transcript = fork(&context, b"bit", index);
            let proof = RangeProof::from_ciphertext(key, &self.bit, mark, &mut transcript, rng);
            write(&mut ballot, &proof)?;
        }
        if let Some(limit) = &self.limit {
            let mut transcript = fork(&context, b"count", 0);
            let (count, proof) = RangeProof::new(key, limit, count, &mut transcript, rng);
            ballot.extend(count.inner().to_bytes());
            write(&mut ballot, &proof)?;

            // 0 and 1 are their own squares, so the sum of squares is the number of marks set.
            let marks: Vec<_> = marks.into_iter().map(|mark| mark.generalize()).collect();
            let count = count.generalize();
            let mut transcript = fork(&context, b"sum", 0);
            let proof = SumOfSquaresProof::new(marks.iter(), &count, key, &mut transcript, rng);
            write(&mut ballot, &proof)?;
        }
        Ok(ballot)
    }

    fn context(&self, seat: u32, revision: u32) -> Transcript {
        let mut context = Transcript::new(b"folkmoot ballot v1");
        context.append_message(b"question", &self.id);
        context.append_message(b"key", self.key.as_bytes());
        context.append_u64(b"marks", self.marks.into());
        context.append_u64(b"max_marks", self.max_marks.into());
        context.append_u64(b"seat", seat.into());
        context.append_u64(b"revision", revision.into());
        context
    }
}

/// The library asserts that `max` is at least 1.
fn up_to(max: u8) -> PreparedRange<Ristretto> {
    RangeDecomposition::optimal(u64::from(max) + 1).into()
}

#[cfg(test)]
mod tests {
    use elastic_elgamal::{Ciphertext, Keypair};
    use rand_chacha::rand_core::SeedableRng;

    use super::*;

    fn question(marks: u8, max_marks: u8) -> Question {
        let keys = Keypair::<Ristretto>::generate(&mut ChaCha20Rng::from_seed([1; 32]));
        Question::new([2; 32], keys.public().as_bytes(), marks, max_marks).unwrap()
    }

    #[test]
    fn an_overfull_ballot_that_understates_its_count_is_refused() {
        let question = question(4, 2);
        let forge = |choice: &[bool], count| {
            let rng = &mut ChaCha20Rng::from_seed([3; 32]);
            let ballot = question.prove(question.context(1, 1), choice, count, rng);
            question.verify(1, 1, &ballot.unwrap()).err()
        };
        assert_eq!(forge(&[true, true, false, false], 2), None);
        for count in 0..=2 {
            let error = forge(&[true, true, true, false], count);
            assert_eq!(error, Some(Error::LimitProof { max_marks: 2 }));
        }
    }

    #[test]
    fn an_overfull_ballot_that_states_its_true_count_is_refused() {
        let question = question(4, 2);
        let lax = Question {
            limit: Some(up_to(3)),
            ..question.clone()
        };
        let rng = &mut ChaCha20Rng::from_seed([3; 32]);
        let mut ballot = lax
            .prove(lax.context(1, 1), &[true, true, true, false], 3, rng)
            .unwrap();
        lax.verify(1, 1, &ballot).unwrap();
        // Only the range proof is wrong. Drop its extra response, so that the length fits.
        let sum_proof = ballot.len() - 10 * WORD;
        ballot.drain(sum_proof - WORD..sum_proof);
        assert_eq!(
            question.verify(1, 1, &ballot),
            Err(Error::LimitProof { max_marks: 2 })
        );
    }

    #[test]
    fn a_mark_worth_two_votes_is_refused() {
        let question = question(1, 1);
        let forge = |extra: u64| {
            let Question { key, bit, .. } = &question;
            let rng = &mut ChaCha20Rng::from_seed([3; 32]);
            let mark = CiphertextWithValue::new(1, key, rng);
            let mut ballot = (*mark.inner() + Ciphertext::non_blinded(extra)).to_bytes();
            let mut context = question.context(1, 1);
            context.append_message(b"ciphertexts", &ballot);
            let mut transcript = fork(&context, b"bit", 0);
            let proof = RangeProof::from_ciphertext(key, bit, &mark, &mut transcript, rng);
            write(&mut ballot, &proof).unwrap();
            question.verify(1, 1, &ballot).err()
        };
        assert_eq!(forge(0), None);
        assert_eq!(forge(1), Some(Error::MarkProof { mark: 0 }));
    }
}
