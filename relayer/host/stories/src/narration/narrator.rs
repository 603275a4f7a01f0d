//! Fills in the time, group and vote counts of each step, and reports it.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use std::cell::Cell;

use folkmoot_api::msg::ProposalView;
use folkmoot_rules::Seconds;

use super::step::{Percent, Reporter, Step};
use crate::client::group::Group;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryError, StoryResult};
use crate::host::Host;
use crate::time_scale::DAY;

/// Builds and reports the steps of one story.
pub struct Narrator<'t> {
    host: &'t dyn Host,
    reporter: &'t dyn Reporter,
    began: u64,
    /// The chain time from which the time scale applies.
    counted_from: Cell<Option<u64>>,
}

impl<'t> Narrator<'t> {
    /// Starts day 0 at the chain's current time.
    pub async fn begin(host: &'t dyn Host, reporter: &'t dyn Reporter) -> StoryResult<Self> {
        let began = host.now().await.context("reading the time")?;
        Ok(Self {
            host,
            reporter,
            began,
            counted_from: Cell::default(),
        })
    }

    /// Applies the time scale from this chain time on. Earlier time is not scaled, so that the setup does not appear to
    /// take days.
    pub fn count_from(&self, instant: u64) {
        self.counted_from.set(Some(instant));
    }

    /// Converts a chain time to story time.
    fn in_story(&self, at: u64) -> u64 {
        match self.counted_from.get() {
            Some(from) if at > from => {
                let since = self.host.setting().time.in_story(Seconds(at - from));
                since.after(from)
            }
            _ => at,
        }
    }

    /// Returns the host on which the story runs.
    pub fn host(&self) -> &'t dyn Host {
        self.host
    }

    /// Returns the name of the account that creates the groups.
    pub fn founder(&self) -> String {
        self.host.purse().name.clone()
    }

    /// Reports a step.
    pub fn tell(&self, step: Step) -> StoryResult<()> {
        self.reporter.tell(step)
    }

    /// Returns the chain's time in Unix seconds.
    pub async fn now(&self) -> StoryResult<u64> {
        self.host.now().await.context("reading the time")
    }

    /// Returns an empty step in this group at the current time.
    pub async fn step(&self, group: &Group<'_>) -> StoryResult<Step> {
        let now = self.now().await?;
        self.step_at(group, now)
    }

    /// Returns an empty step in this group at a given chain time.
    pub(crate) fn step_at(&self, group: &Group<'_>, at: u64) -> StoryResult<Step> {
        Ok(Step {
            day: self.in_story(at).saturating_sub(self.began) / DAY,
            at: self.format_time(at)?,
            group: Some(group.name.clone()),
            ..Step::default()
        })
    }

    /// Reports a step in this group at the current time, overwriting its `day`, `at` and `group`.
    pub(crate) async fn tell_in(&self, group: &Group<'_>, step: Step) -> StoryResult<()> {
        let Step { day, at, group, .. } = self.step(group).await?;
        self.tell(Step {
            day,
            at,
            group,
            ..step
        })
    }

    fn format_time(&self, at: u64) -> StoryResult<String> {
        rfc3339(self.in_story(at))
    }

    /// Returns a step for the opening of a proposal, with its deadline.
    pub async fn opened(&self, proposal: &Proposal<'_>, view: &ProposalView) -> StoryResult<Step> {
        Ok(Step {
            proposal: Some(proposal.id),
            electorate: Some(view.electorate.seats.into()),
            deadline: Some(self.format_time(view.deadline)?),
            ..self.step_at(&proposal.group, view.opened_at)?
        })
    }

    /// Returns a step with a proposal's tally at the current time.
    pub(crate) async fn tally_step(
        &self,
        proposal: &Proposal<'_>,
        view: &ProposalView,
    ) -> StoryResult<Step> {
        let now = self.now().await?;
        self.tally_step_at(proposal, view, now)
    }

    /// Returns a step with a proposal's tally, dated `at`.
    pub(crate) fn tally_step_at(
        &self,
        proposal: &Proposal<'_>,
        view: &ProposalView,
        at: u64,
    ) -> StoryResult<Step> {
        let (weight, seats) = (&view.tally.weight, &view.tally.seats);
        Ok(Step {
            proposal: Some(proposal.id),
            share_percent: Some(Percent::share(weight)),
            quorum_percent: Some(Percent::of(weight.present(), view.electorate.units())),
            yes: u64::try_from(seats.yes).ok(),
            no: u64::try_from(seats.no).ok(),
            electorate: Some(view.electorate.seats.into()),
            deadline: Some(self.format_time(view.deadline)?),
            ..self.step_at(&proposal.group, at)?
        })
    }
}

pub fn rfc3339(instant: u64) -> StoryResult<String> {
    let unreadable = |reason: String| StoryError::Answer {
        what: "the time".to_owned(),
        reason,
    };
    let seconds = i64::try_from(instant).map_err(|error| unreadable(error.to_string()))?;
    let time = tendermint::Time::from_unix_timestamp(seconds, 0);
    Ok(time
        .map_err(|error| unreadable(error.to_string()))?
        .to_rfc3339())
}
