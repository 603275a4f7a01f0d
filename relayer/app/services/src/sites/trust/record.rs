//! The record that travels with a group's vote, from which the receiver computes that vote again.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::Cast;
use folkmoot_rules::{
    Choice, Electorate, Measure, Outcome, ProposalId, Rule, SeatId, Signal, Tally, TallyError,
    Translation, UpstreamBallot, Voter, outcome, upstream_ballot,
};
use serde::{Deserialize, Serialize};

use crate::links::trust::signed::{Vote, VoteKind};

/// It has no names, reasons or texts. Unknown fields are ignored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VoteRecord {
    /// The number of the members' vote in their own group.
    pub mirror: ProposalId,
    pub content_hash: HexBinary,
    /// For a veto, the content hash of the proposal to veto. `content_hash` is that of the decision that it stops.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub veto: Option<HexBinary>,
    pub rule: Rule,
    /// `None` for an oversight group's ratification or veto.
    pub translation: Option<Translation>,
    pub electorate: Electorate,
    pub tally: Tally,
    pub ballots: Ballots,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ballots {
    /// Each seat with its vote and weight, in order of seat.
    Open(Vec<(SeatId, Cast, u64)>),
    /// The record of the count.
    Secret(Box<folkmoot_booth::Record>),
    /// The SHA-256 hash of the whole record's text.
    Withheld(HexBinary),
}

/// How much of a vote its record supports.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Support {
    Ballots,
    TotalsOnly,
}

/// Parses a record's text, and checks that it leads to the vote. `group` is the voter's address on its own chain.
///
/// This proves only consistency, because open ballots have no signatures here. A secret count takes seconds to check.
pub fn check(text: &str, group: &str, vote: &Vote) -> Result<Support, String> {
    let record = VoteRecord::parse(text)?;
    if record.content_hash != vote.content_hash {
        return Err("the record is about other content".to_owned());
    }
    if record.veto.is_some() != (vote.kind == VoteKind::Veto) {
        return Err("the record is about another kind of vote".to_owned());
    }
    let computed = record.ballot()?;
    if computed != vote.ballot {
        return Err(format!(
            "the vote is {}, but its record gives {}",
            describe(&vote.ballot),
            describe(&computed)
        ));
    }
    record.check_ballots(Some(group))
}

/// Words a vote for logs and commands.
pub fn describe(ballot: &UpstreamBallot) -> String {
    let word = match ballot.signal() {
        Signal::Yes => "yes",
        Signal::No => "no",
        Signal::Abstain => "abstain",
        Signal::NotCast => "not cast",
    };
    match ballot.shares() {
        Some(shares) => format!("{word}, split as {}", serde_json::json!(shares)),
        None => word.to_owned(),
    }
}

impl VoteRecord {
    /// The error quotes nothing from the text, which another site may have written.
    pub fn parse(text: &str) -> Result<Self, String> {
        serde_json::from_slice(text.as_bytes()).map_err(|error| {
            let (line, column) = (error.line(), error.column());
            format!("the record can't be read at line {line}, column {column}")
        })
    }

    /// Checks that the ballots add up to the totals. Call [`Self::ballot`] first, which checks the rule and the totals.
    ///
    /// A secret count must be of `group`, if the voter's address is known.
    pub fn check_ballots(&self, group: Option<&str>) -> Result<Support, String> {
        match &self.ballots {
            Ballots::Open(ballots) => self.check_open(ballots)?,
            Ballots::Secret(count) => self.check_secret(group.unwrap_or(&count.group), count)?,
            Ballots::Withheld(_) => return Ok(Support::TotalsOnly),
        }
        Ok(Support::Ballots)
    }

    /// Computes the group's vote from the totals, as its contract does.
    pub fn ballot(&self) -> Result<UpstreamBallot, String> {
        let (rule, electorate, tally) = (&self.rule, &self.electorate, &self.tally);
        let is_within = |measure: &Measure, all: u128| measure.answered() <= all;
        if !is_within(&tally.weight, electorate.units())
            || !is_within(&tally.seats, electorate.seats.into())
        {
            return Err("the record has more votes than voters".to_owned());
        }
        rule.check().map_err(|error| error.to_string())?;
        let outcome = outcome(rule, electorate, tally);
        if self.veto.is_some() {
            return match outcome {
                Outcome::Passed => Ok(UpstreamBallot::Signal(Signal::No)),
                _ => Err("the veto didn't pass, according to its record".to_owned()),
            };
        }
        let Some(translation) = &self.translation else {
            return Ok(UpstreamBallot::Signal(match outcome {
                Outcome::Passed => Signal::Yes,
                Outcome::NoQuorum => Signal::NotCast,
                _ => Signal::No,
            }));
        };
        upstream_ballot(rule, translation, electorate, tally, outcome)
            .map_err(|error| error.to_string())
    }

    fn check_open(&self, ballots: &[(SeatId, Cast, u64)]) -> Result<(), String> {
        if let Some(pair) = ballots.windows(2).find(|pair| pair[0].0 >= pair[1].0) {
            let seat = pair[1].0;
            return Err(format!(
                "the ballot of seat {seat} appears twice, or is out of order"
            ));
        }
        let mut tally = Tally::default();
        for (_, cast, weight) in ballots {
            add(&mut tally, &self.rule, cast, *weight).map_err(|error| error.to_string())?;
        }
        self.compare(&tally)
    }

    fn check_secret(&self, group: &str, count: &folkmoot_booth::Record) -> Result<(), String> {
        let question = count.vote.question.as_ref();
        let voted_on = self.veto.as_ref().unwrap_or(&self.content_hash);
        let is_about_this_vote = count.group == group
            && count.proposal == self.mirror
            && count.vote.formalities.election.is_none()
            && count.vote.voters == self.electorate.seats
            && question.is_none_or(|question| question.content_hash == *voted_on);
        if !is_about_this_vote {
            return Err("the count is about another vote".to_owned());
        }
        let verified = folkmoot_booth::verify(count).map_err(|error| error.to_string())?;
        let Some(&[yes, no]) = verified.totals.as_deref() else {
            return if self.tally.weight.yes == 0 && self.tally.seats.yes == 0 {
                Ok(())
            } else {
                Err("the totals have yes votes, but no ballots were counted".to_owned())
            };
        };
        let abstain = u64::from(verified.ballots).saturating_sub(yes.saturating_add(no));
        let mut tally = Tally::default();
        for (choice, ballots) in [
            (Choice::Yes, yes),
            (Choice::No, no),
            (Choice::Abstain, abstain),
        ] {
            for _ in 0..ballots {
                tally
                    .add_ballot(choice, 1)
                    .map_err(|error| error.to_string())?;
            }
        }
        self.compare(&tally)
    }

    /// Members who left and groups that weren't asked are in `not_cast` without a ballot, so this ignores that total.
    fn compare(&self, counted: &Tally) -> Result<(), String> {
        let cast = |tally: &Tally| {
            [tally.weight, tally.seats].map(|measure| Measure {
                not_cast: 0,
                ..measure
            })
        };
        if cast(counted) != cast(&self.tally) {
            return Err("the ballots don't add up to the record's totals".to_owned());
        }
        Ok(())
    }
}

/// Adds one seat's vote to a tally.
fn add(tally: &mut Tally, rule: &Rule, cast: &Cast, weight: u64) -> Result<(), TallyError> {
    match cast {
        Cast::Choice(choice) | Cast::Carried { choice, .. } => tally.add_ballot(*choice, weight),
        Cast::Upstream { ballot, .. } => {
            tally.add_upstream_on(rule.ballot_options(), Voter::default(), ballot, weight)
        }
        Cast::Absent {} => tally.add_absent(weight, 1),
    }
}
