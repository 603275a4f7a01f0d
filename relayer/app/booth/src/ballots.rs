//! Checks a record's voters and ballots, and adds the ballots up.

use folkmoot_api::ballot_box::{BallotContent, SecretQuestion};
use folkmoot_encryption::{MARK_LEN, Marks, Question};
use folkmoot_rules::SeatId;

use crate::election::{candidates, max_marks};
use crate::error::{BoothError, Result, compare, ensure};
use crate::record::{Delegation, Record, RecordedBallot};
use crate::voter::mark;
use crate::warning::{Warning, add_seat};
use crate::{member, signatures};

/// Checks that each ballot belongs to a different member of the electorate.
///
/// Wallets and delegations can change after a ballot is cast, so a mismatch there is only a warning.
pub(crate) fn check_voters(record: &Record) -> Result<Vec<Warning>> {
    let Record {
        electorate,
        ballots,
        vote,
        ..
    } = record;
    ensure(
        electorate.is_sorted_by(|one, next| one.seat < next.seat),
        "the electorate must list each seat once, in order",
    )?;
    ensure(
        ballots.is_sorted_by(|one, next| one.seat < next.seat),
        "the ballots must list each seat once, in order",
    )?;
    compare(
        "the number of voters",
        &vote.voters.into(),
        &(electorate.len() as u64),
    )?;
    compare("the turnout", &vote.turnout.into(), &(ballots.len() as u64))?;
    let (mut wallets, mut proxies) = (Vec::new(), Vec::new());
    for ballot in ballots {
        let voter = |seat| {
            let found =
                member::find(electorate, seat).filter(|_| vote.formalities.recused != Some(seat));
            found.ok_or_else(|| invalid(ballot, format!("seat {seat} is not in the electorate")))
        };
        let (seat, sender) = (voter(ballot.seat)?.seat, voter(ballot.cast_by)?);
        if matches!(&ballot.evidence, Some(evidence) if !sender.authorises(&evidence.signatures)) {
            add_seat(&mut wallets, sender.seat);
        }
        if seat != sender.seat
            && !record.delegations.contains(&Delegation {
                seat,
                to: sender.seat,
            })
        {
            proxies.push(seat);
        }
    }
    let mut warnings = Vec::new();
    if !wallets.is_empty() {
        warnings.push(Warning::UnlistedWallets { seats: wallets });
    }
    if !proxies.is_empty() {
        warnings.push(Warning::UnlistedProxies { seats: proxies });
    }
    Ok(warnings)
}

/// Verifies every ballot's proofs and signatures, and returns their encrypted sum.
pub(crate) fn add_secret(
    record: &Record,
    asked: &SecretQuestion,
    question: &Question,
) -> Result<Marks> {
    let mut sum = Marks::zero(asked.marks());
    for ballot in &record.ballots {
        sum += &check_secret(record, asked, question, ballot)
            .map_err(|reason| invalid(ballot, reason))?;
    }
    Ok(sum)
}

fn check_secret(
    record: &Record,
    asked: &SecretQuestion,
    question: &Question,
    cast: &RecordedBallot,
) -> Result<Marks, String> {
    let (BallotContent::Secret(marks), Some(evidence)) = (&cast.content, &cast.evidence) else {
        return Err("it lacks its encrypted marks, proofs or signatures".into());
    };
    let length = usize::from(asked.marks()) * MARK_LEN;
    if marks.len() != length {
        return Err(format!(
            "its marks must have {length} bytes, but have {}",
            marks.len()
        ));
    }
    let ballot = [marks.as_slice(), &evidence.proofs].concat();
    let marks = question
        .verify(cast.seat.0, cast.revision, &ballot)
        .map_err(|error| error.to_string())?;
    signatures::check(record, asked, cast, evidence, ballot.into())?;
    Ok(marks)
}

/// Returns the totals of an open election, which are empty without ballots, and each ballot's candidates.
pub(crate) fn add_open(record: &Record) -> Result<(Vec<u64>, Vec<&[SeatId]>)> {
    let (candidates, limit) = (candidates(&record.vote), max_marks(&record.vote));
    let (mut totals, mut rankings) = (Vec::new(), Vec::new());
    for ballot in &record.ballots {
        let (BallotContent::Open(marked), false) =
            (&ballot.content, record.vote.formalities.secret)
        else {
            return Err(invalid(ballot, "a secret ballot needs a question".into()));
        };
        if marked.len() > limit {
            return Err(invalid(
                ballot,
                format!("it has {} marks, but the limit is {limit}", marked.len()),
            ));
        }
        let marks =
            mark(&candidates, marked).map_err(|error| invalid(ballot, error.to_string()))?;
        totals.resize(marks.len(), 0);
        for (total, is_set) in totals.iter_mut().zip(marks) {
            *total += u64::from(is_set);
        }
        rankings.push(marked.as_slice());
    }
    Ok((totals, rankings))
}

const fn invalid(ballot: &RecordedBallot, reason: String) -> BoothError {
    BoothError::Ballot {
        seat: ballot.seat,
        reason,
    }
}
