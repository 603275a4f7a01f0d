//! A teller's steps in the key ceremony and the count.

use folkmoot_api::ballot_box::{Request, VoteStage};
use folkmoot_encryption::{Teller, TellerCode};
use folkmoot_rules::SeatId;
use folkmoot_wire::Encode;
use serde::{Deserialize, Serialize};

use crate::ceremony::{COMMIT, CeremonyRecord, DEAL};
use crate::error::{BoothError, Result};
use crate::memory::Memory;
use crate::record::Record;
use crate::short_code::fingerprint;
use crate::verify::{check_countable, check_outline, check_people, checked_sum};
use crate::warning::Warning;

/// A teller's request that hasn't left their device.
///
/// Have the teller confirm the warnings, then save the memory, and only then show or send the request.
#[derive(Serialize, Encode, Deserialize, Clone, Debug, PartialEq, Eq)]
#[must_use]
pub struct Prepared {
    /// A [`Request::KeyStep`] or a [`Request::Share`].
    pub request: Request,
    /// The teller who must sign the request.
    pub seat: SeatId,
    /// Identifies the ceremony or the sum, for tellers to compare. Empty in the first step.
    pub fingerprint: String,
    /// Empty if there is nothing to confirm.
    pub warnings: Vec<Warning>,
    /// Replaces the memory that was passed in.
    pub memory: Memory,
}

/// Checks the ceremony so far, and prepares this teller's next step.
pub fn key_step(
    record: &CeremonyRecord,
    seat: SeatId,
    code: &TellerCode,
    memory: &Memory,
) -> Result<Prepared> {
    let (ceremony, view) = (record.checked()?, &record.view);
    let found = (0..)
        .zip(&view.tellers.seats)
        .find(|(_, teller)| **teller == seat);
    let (index, _) = found.ok_or(BoothError::NotATeller(seat))?;
    let teller = Teller::new(code, &ceremony, index)?;
    let taken = &view.steps[usize::from(index)];
    if taken
        .first()
        .is_some_and(|commitment| commitment.as_slice() != teller.commitment())
    {
        return Err(BoothError::WrongCode);
    }
    let step = view.next_step().ok_or(BoothError::KeyReady)?;
    if taken.len() >= step.into() {
        return Err(BoothError::Waiting { step });
    }
    let mut memory = memory.clone();
    let mut warnings = Vec::from_iter(memory.pin_ceremony(record)?);
    warnings.extend(memory.add_group(&record.group, &record.members));
    let data = match step {
        COMMIT => teller.commitment(),
        DEAL => teller.dealing(&view.data_of(COMMIT))?,
        _ => teller.confirmation(&view.data_of(DEAL))?,
    };
    Ok(Prepared {
        request: Request::KeyStep {
            step,
            data: data.into(),
        },
        seat,
        fingerprint: record.fingerprint().unwrap_or_default(),
        warnings,
        memory,
    })
}

/// Verifies and adds up a vote's ballots, and prepares this teller's share of their sum.
///
/// `now` is the time on the teller's own clock, in Unix seconds.
pub fn share(record: &Record, code: &TellerCode, memory: &Memory, now: u64) -> Result<Prepared> {
    let (vote, mut warnings) = (&record.vote, check_outline(record)?);
    let (Some(asked), Some(ceremony)) = (&vote.question, &record.ceremony) else {
        return Err(BoothError::NotSecret);
    };
    check_countable(record, asked)?;
    let (index, teller) = identify(ceremony, code)?;
    if vote.stage != VoteStage::Counting || vote.shares.iter().any(|one| one.teller == index) {
        return Err(BoothError::NoShareNeeded);
    }
    let mut memory = memory.clone();
    warnings.extend(memory.pin_ceremony(ceremony)?);
    let (_, sum) = checked_sum(record, asked, ceremony)?;
    check_people(record)?;
    let fingerprint = fingerprint(&[b"folkmoot sum fingerprint 1", &asked.id(), &sum.to_bytes()]);
    memory.pin_sum(ceremony, asked.proposal, &fingerprint)?;
    warnings.extend(memory.review_signers(record));
    if now < asked.closes_at {
        warnings.push(Warning::ClockBehind {
            seconds: asked.closes_at - now,
        });
    }
    Ok(Prepared {
        request: Request::Share(teller.share(&ceremony.view.data_of(DEAL), &sum)?.into()),
        seat: ceremony.view.tellers.seats[usize::from(index)],
        fingerprint,
        warnings,
        memory,
    })
}

/// Finds the teller whose commitment was made with this code.
fn identify(record: &CeremonyRecord, code: &TellerCode) -> Result<(u8, Teller)> {
    let ceremony = record.checked()?;
    for (index, commitment) in (0..).zip(record.view.data_of(COMMIT)) {
        let teller = Teller::new(code, &ceremony, index)?;
        if teller.commitment() == commitment {
            return Ok((index, teller));
        }
    }
    Err(BoothError::WrongCode)
}
