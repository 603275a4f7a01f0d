//! Repeats a whole count.

use folkmoot_api::ballot_box::{SecretQuestion, VoteStage};
use folkmoot_api::bylaws::Method;
use folkmoot_api::limits::MIN_SECRET_BALLOTS;
use folkmoot_counting::election::Edition;
use folkmoot_encryption::{JointKey, Marks};
use serde::{Deserialize, Serialize};

use crate::ballots;
use crate::ceremony::CeremonyRecord;
use crate::election::{ElectionCount, candidates, max_marks, recount_election};
use crate::error::{BoothError, Result, compare, ensure};
use crate::record::{RECORD_VERSION, Record};
use crate::warning::{Warning, add_seat};

/// The figures of a record that has passed every check.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Verified {
    /// The turnout, including abstentions and blank ballots.
    pub ballots: u32,
    /// The votes for Yes and No, or for each candidate. `None` until the count is final.
    pub totals: Option<Vec<u64>>,
    /// Present once an election is counted.
    pub election: Option<ElectionCount>,
    /// The fingerprint of a secret vote's key ceremony.
    pub fingerprint: Option<String>,
    /// Findings that the record alone can't settle. Show them with the result.
    pub warnings: Vec<Warning>,
}

/// Checks a record at any stage: the ceremony, each ballot, the shares, the totals and the winners.
pub fn verify(record: &Record) -> Result<Verified> {
    let vote = &record.vote;
    let mut warnings = check_outline(record)?;
    let (mut totals, rankings) = match (&vote.question, &record.ceremony) {
        (Some(asked), Some(ceremony)) => (decrypt(record, asked, ceremony)?, Vec::new()),
        _ => ballots::add_open(record)?,
    };
    compare("the totals", &vote.totals, &totals)?;
    let is_counted = vote.stage == VoteStage::Counted;
    ensure(
        !vote.formalities.secret || is_counted != totals.is_empty(),
        "a secret vote is counted exactly when it has enough shares",
    )?;
    let has_enough = matches!(&vote.question, Some(asked) if vote.turnout >= asked.min_ballots)
        && check_people(record).is_ok();
    ensure(
        vote.stage != VoteStage::TooFewBallots || !has_enough,
        "a vote with enough ballots is reported as having too few",
    )?;
    let mut election = None;
    if is_counted && vote.formalities.election.is_some() {
        totals.resize(vote.candidates.len(), 0);
        let (count, edition) = recount_election(vote, &rankings, record.result.as_ref())?;
        if edition != Edition::Current {
            warnings.push(Warning::EarlierRules {});
        }
        election = Some(count);
    }
    compare(
        "the result",
        &record.result,
        &election.as_ref().map(|count| count.result.clone()),
    )?;
    Ok(Verified {
        ballots: vote.turnout,
        totals: is_counted.then_some(totals),
        election,
        fingerprint: record
            .ceremony
            .as_ref()
            .and_then(CeremonyRecord::fingerprint),
        warnings,
    })
}

/// Makes the checks that need no cryptography.
pub(crate) fn check_outline(record: &Record) -> Result<Vec<Warning>> {
    if record.version != RECORD_VERSION {
        return Err(BoothError::Version {
            supported: RECORD_VERSION,
            found: record.version,
        });
    }
    let vote = &record.vote;
    ensure(
        vote.formalities.uses_box(),
        "the vote is neither secret nor an election",
    )?;
    ensure(
        vote.candidates
            .is_sorted_by(|one, next| one.seat < next.seat),
        "the candidates must list each seat once, in order",
    )?;
    let mut warnings = ballots::check_voters(record)?;
    let (Some(asked), Some(ceremony)) = (&vote.question, &record.ceremony) else {
        let has_neither = vote.question.is_none() && record.ceremony.is_none();
        ensure(
            has_neither && vote.shares.is_empty(),
            "the question or its ceremony is missing",
        )?;
        return Ok(warnings);
    };
    check_settings(record, asked, ceremony)?;
    if asked.chain != record.chain {
        warnings.push(Warning::ChainChanged {
            before: asked.chain.clone(),
            now: record.chain.clone(),
        });
    }
    Ok(warnings)
}

/// The ballots' proofs cover the question, so it vouches for the settings that it repeats.
fn check_settings(
    record: &Record,
    asked: &SecretQuestion,
    ceremony: &CeremonyRecord,
) -> Result<()> {
    let (vote, formalities) = (&record.vote, &record.vote.formalities);
    let method = formalities
        .election
        .as_ref()
        .map(|election| election.method);
    ensure(
        formalities.secret && method != Some(Method::ScottishStv),
        "an open vote can't have a secret question",
    )?;
    ensure(
        asked.group == record.group && asked.proposal == record.proposal,
        "the question is about another proposal",
    )?;
    ensure(
        asked.candidates == candidates(vote) && asked.candidates.is_empty() == method.is_none(),
        "the question has other candidates",
    )?;
    ensure(
        usize::from(asked.max_marks) == max_marks(vote),
        "the question has another limit on marks",
    )?;
    ensure(
        asked.voters == vote.voters,
        "the question has another number of voters",
    )?;
    ensure(
        asked.closes_at == formalities.closes_at,
        "the question has another closing time",
    )?;
    ensure(
        ceremony.ballot_box == formalities.ballot_box
            && Some(ceremony.proposal) == formalities.tellers,
        "the ceremony belongs to other tellers",
    )
}

/// Checks that voting has ended with enough ballots to hide each of them.
///
/// The node reports the stage, so a teller also compares the closing time with their own clock.
pub(crate) fn check_countable(record: &Record, asked: &SecretQuestion) -> Result<()> {
    if matches!(record.vote.stage, VoteStage::Notice | VoteStage::Voting) {
        return Err(BoothError::StillOpen {
            seconds: asked.closes_at.saturating_sub(record.time),
        });
    }
    if record.vote.turnout < asked.min_ballots {
        return Err(BoothError::TooFewBallots {
            min: asked.min_ballots,
            found: record.vote.turnout,
        });
    }
    Ok(())
}

/// Checks that enough different people cast the ballots. A delegate knows the choice on every ballot that they cast.
pub(crate) fn check_people(record: &Record) -> Result<()> {
    let mut people = Vec::new();
    for ballot in &record.ballots {
        add_seat(&mut people, ballot.cast_by);
    }
    match u32::try_from(people.len()) {
        Ok(found @ ..MIN_SECRET_BALLOTS) => Err(BoothError::TooFewBallots {
            min: MIN_SECRET_BALLOTS,
            found,
        }),
        _ => Ok(()),
    }
}

/// Adds up the verified ballots, and checks that the shares so far are for this same sum.
pub(crate) fn checked_sum(
    record: &Record,
    asked: &SecretQuestion,
    ceremony: &CeremonyRecord,
) -> Result<(JointKey, Marks)> {
    let (key, question) = ceremony.check_question(asked)?;
    let sum = ballots::add_secret(record, asked, &question)?;
    let shares = &record.vote.shares;
    ensure(
        shares.is_sorted_by(|one, next| one.teller < next.teller),
        "the shares must list each teller once, in order",
    )?;
    for one in shares {
        key.check_share(one.teller, &sum, &one.share)?;
    }
    Ok((key, sum))
}

/// Returns no totals until there are enough shares.
fn decrypt(record: &Record, asked: &SecretQuestion, ceremony: &CeremonyRecord) -> Result<Vec<u64>> {
    let (key, sum) = checked_sum(record, asked, ceremony)?;
    let shares: Vec<_> = record
        .vote
        .shares
        .iter()
        .map(|one| (one.teller, one.share.as_slice()))
        .collect();
    if !shares.is_empty() {
        check_countable(record, asked)?;
    }
    if shares.len() < ceremony.view.tellers.threshold.into() {
        return Ok(Vec::new());
    }
    Ok(key.find_totals(&sum, &shares, record.vote.turnout.into())?)
}
