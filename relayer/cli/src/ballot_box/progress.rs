//! Reads and describes what a proposal's status leaves out: notice, secrecy, counting and winners.

use folkmoot_api::ballot_box::{ElectionResult, VoteStage, VoteView};
use folkmoot_api::bylaws::{Formalities, Seating};
use folkmoot_api::msg::{ProposalId, ProposalView};
use folkmoot_protocol::election::{as_seated, needs_confirmation};
use folkmoot_rules::{Outcome, Status};
use folkmoot_words::Words;
use serde::Serialize;

use super::results;
use crate::chain::reader::Reader;
use crate::names::NameCache;
use crate::{CliError, display};

/// The state of a vote under bylaws.
#[derive(Serialize)]
pub struct Progress {
    pub formalities: Formalities,
    /// `None` if the vote needs no box, or the box can't be read. A broken box mustn't hide the group's proposals.
    pub ballot_box: Option<VoteView>,
    pub election_result: Option<ElectionResult>,
    #[serde(skip_serializing_if = "Option::is_none")]
    seating: Option<Seating>,
    /// Knows the members' names in an election.
    #[serde(skip)]
    pub named: Words,
    #[serde(skip)]
    now: u64,
}

impl Progress {
    /// Returns `None` for a proposal that opened without bylaws.
    pub async fn read(reader: &Reader<'_>, proposal: ProposalId) -> Result<Option<Self>, CliError> {
        let Some(formalities) = reader.formalities(proposal).await? else {
            return Ok(None);
        };
        let (mut vote, mut election_result, mut named) = (None, None, display::locale().clone());
        let ballot_box = reader.ballot_box(&formalities.ballot_box);
        if !formalities.ballot_box.is_empty() {
            vote = ballot_box.vote(proposal).await.ok();
        }
        if formalities.election.is_some() {
            named = NameCache::seats_of(reader).await;
            if vote
                .as_ref()
                .is_some_and(|vote| vote.stage == VoteStage::Counted)
            {
                election_result = ballot_box.winners(proposal).await.ok();
            }
        }
        let seating = match election_result {
            Some(_) => reader.seating(proposal).await?,
            None => None,
        };
        Ok(Some(Self {
            formalities,
            ballot_box: vote,
            election_result,
            seating,
            named,
            now: reader.now().await?,
        }))
    }

    pub fn is_in_notice(&self) -> bool {
        self.now < self.formalities.opens_at
    }

    /// Whether the formalities allow voting now. Amendments can extend a vote outside the box beyond `closes_at`.
    pub fn takes_ballots(&self) -> bool {
        !self.is_in_notice()
            && (!self.formalities.uses_box() || self.now < self.formalities.closes_at)
    }

    /// Whether the proposal's own status and tally would mislead.
    pub fn replaces_tally(&self) -> bool {
        self.is_in_notice() || self.formalities.uses_box()
    }

    /// Like [`display::status`].
    pub fn status(&self, view: &ProposalView) -> String {
        let until = |end| display::until(end, self.now);
        let Formalities {
            opens_at,
            closes_at,
            ..
        } = self.formalities;
        match (view.status, self.ballot_box.as_ref().map(|vote| vote.stage)) {
            _ if !self.replaces_tally() => display::status(view, self.now),
            (Status::Open, _) if self.is_in_notice() => format!(
                "in its notice period until {}; voting then runs until {}",
                until(opens_at),
                display::instant(closes_at)
            ),
            (Status::Open, _) if self.takes_ballots() => format!("open until {}", until(closes_at)),
            (Status::Open | Status::NoQuorum, Some(VoteStage::TooFewBallots)) => {
                "not counted: too few members voted".to_owned()
            }
            (Status::NoQuorum, Some(VoteStage::NotCounted)) => {
                "not counted: too few tellers took part in time".to_owned()
            }
            (Status::Open, _) if self.formalities.secret => format!(
                "voting has ended; the tellers can count until {}",
                until(view.deadline)
            ),
            _ => display::status(view, self.now),
        }
    }

    /// Describes the status, the turnout and any result.
    pub fn lines(&self, view: &ProposalView) -> Vec<String> {
        let mut lines = vec![display::plain_reason(&self.status(view))];
        let found = &self.formalities;
        lines.extend(found.runoff_of.map(|tied| {
            format!("a run-off between the tied or unconfirmed candidates of #{tied}")
        }));
        lines.extend(
            found
                .secret
                .then(|| "a secret ballot (experimental)".to_owned()),
        );
        let Some(vote) = &self.ballot_box else {
            lines.extend(
                found
                    .uses_box()
                    .then(|| format!("the ballot box {} can't be read", found.ballot_box)),
            );
            return lines;
        };
        match vote.stage {
            VoteStage::Notice => {
                if let (Some(share), false) = (found.secret_on_demand, found.secret) {
                    let needed = u64::from(vote.voters)
                        .saturating_mul(share.numerator())
                        .div_ceil(share.denominator());
                    lines.push(format!(
                        "demands for a secret ballot: {} of the {} needed",
                        vote.demands.len(),
                        needed.max(1)
                    ));
                }
            }
            VoteStage::Counted if found.election.is_none() => {
                lines.push(display::tally(&view.rule, &view.electorate, &view.tally))
            }
            _ => lines.push(format!(
                "{} of {} voted",
                vote.turnout,
                display::count(vote.voters, "member")
            )),
        }
        if vote.stage == VoteStage::Counting {
            lines.push(format!(
                "counted by {} so far",
                display::count(vote.shares.len() as u64, "teller")
            ));
        }
        lines.extend(self.winners(view));
        lines
    }

    /// Names the winners, unless the election has failed, for example by missing its quorum.
    pub fn winners(&self, view: &ProposalView) -> Vec<String> {
        let stands = view.outcome == Outcome::Passed
            && (view.status == Status::Executed || !view.status.is_final());
        let (Some(count), Some(vote)) = (&self.election_result, &self.ballot_box) else {
            return Vec::new();
        };
        if !stands {
            if view.outcome != Outcome::Rejected {
                return Vec::new();
            }
            return vec!["Winners: nobody, because too many ballots were blank".to_owned()];
        }
        let result = as_seated(count, self.seating.as_ref());
        let mut lines = results::winners(&result, &|seat| self.named.seat(seat));
        if result.elected.len() < count.elected.len() {
            lines.push(self.named.term("winner", "not-seated"));
        }
        if needs_confirmation(vote, count) {
            lines.push("The leaders count as tied, because most of the secret ballots may have been blank.".to_owned());
        }
        lines
    }
}
