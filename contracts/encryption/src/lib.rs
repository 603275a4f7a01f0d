//! Encrypted ballots, their proofs, and the key ceremony of Folkmoot's secret votes.
//!
//! **Experimental:** no cryptographer has reviewed this crate, and `elastic-elgamal`, which
//! supplies the proofs, is unaudited.
//!
//! Tellers create a [`JointKey`] in a [`Ceremony`]. Voters encrypt their answers to a
//! [`Question`] with that key. Anybody can verify the ballots and add up their [`Marks`], and a
//! threshold of [`Teller`]s decrypts only the sum.
//!
//! The crate reads no randomness and checks no signatures. The caller supplies seeds, and must
//! verify who sent each message. `docs/integrating/ballot-encryption.md` specifies the formats.
//!
//! ```
//! use folkmoot_encryption::{Ceremony, Marks, Question, Teller, TellerCode};
//!
//! // A real vote has several tellers, and random codes and seeds.
//! let ceremony = Ceremony::new([1; 32], 1, 1)?;
//! let teller = Teller::new(&TellerCode::from_entropy([2; 16]), &ceremony, 0)?;
//! let dealings = [teller.dealing(&[teller.commitment()])?];
//! let key = ceremony.joint_key(&dealings)?;
//! ceremony.check_confirmation(&key, 0, &teller.confirmation(&dealings)?)?;
//!
//! let question = Question::new([3; 32], &key.public_key(), 2, 1)?;
//! let ballot = question.encrypt(7, 1, &[true, false], [4; 32])?;
//! let mut sum = Marks::zero(2);
//! sum += &question.verify(7, 1, &ballot)?;
//!
//! let share = teller.share(&dealings, &sum)?;
//! key.check_share(0, &sum, &share)?;
//! assert_eq!(key.find_totals(&sum, &[(0, share)], 1)?, [1, 0]);
//! # Ok::<(), folkmoot_encryption::Error>(())
//! ```

mod ceremony;
mod code;
mod encoding;
mod error;
mod joint_key;
mod marks;
mod question;
mod ristretto;
mod teller;
mod transcript;
mod transport;

pub use ceremony::{COMMITMENT_LEN, Ceremony};
pub use code::TellerCode;
pub use error::{Error, Result};
pub use joint_key::JointKey;
pub use marks::{MARK_LEN, Marks};
pub use question::Question;
pub use teller::Teller;
