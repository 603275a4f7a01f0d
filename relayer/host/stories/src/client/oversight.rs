//! Oversight: appointing a house (an oversight group), and its notices, concerns and vetoes.

use folkmoot_api::action::{Action, Ground};
use folkmoot_api::msg::{ConcernView, ExecuteMsg, NoticeView, QueryMsg};
use folkmoot_rules::{HouseWord, Seconds};

use super::group::{Group, spec};
use super::proposal::Proposal;
use crate::error::{Context, StoryError, StoryResult};
use crate::people::Person;

impl<'h> Group<'h> {
    /// Returns an action that asks `house` to oversee this group. The response time is in story time.
    pub(crate) fn appoint_house_action(&self, house: &Group<'_>, response_time: Seconds) -> Action {
        Action::AppointHouse {
            group: house.address.clone(),
            response_time: self.host.setting().time.on_chain(response_time),
        }
    }

    /// Returns an action that agrees to oversee `reviewed`. The response time is in story time.
    pub(crate) fn become_house_action(
        &self,
        reviewed: &Group<'_>,
        response_time: Seconds,
    ) -> Action {
        Action::BecomeHouse {
            group: reviewed.address.clone(),
            response_time: self.host.setting().time.on_chain(response_time),
        }
    }

    /// Returns the notice that this house received about a decision.
    pub async fn notice_of(&self, reviewed: &Proposal<'_>) -> StoryResult<NoticeView> {
        let query = QueryMsg::Notice {
            group: reviewed.group.address.clone(),
            proposal: reviewed.id,
        };
        let notice: Option<NoticeView> = self.query(&query).await?;
        notice.ok_or_else(|| StoryError::Missing {
            what: format!(
                "notice of proposal {} of {} in {}",
                reviewed.id, reviewed.group.name, self.name
            ),
        })
    }

    /// Returns the mirror in which this house votes on ratifying a decision.
    pub async fn ratification_of(&self, reviewed: &Proposal<'_>) -> StoryResult<Proposal<'h>> {
        let mirror = self.notice_of(reviewed).await?.mirror;
        let mirror = mirror.ok_or_else(|| StoryError::Missing {
            what: format!("ratification of proposal {} in {}", reviewed.id, self.name),
        })?;
        Ok(self.proposal(mirror))
    }

    /// Returns the concerns that this house's members raised about a decision.
    pub(crate) async fn concerns_about(
        &self,
        reviewed: &Proposal<'_>,
    ) -> StoryResult<Vec<ConcernView>> {
        self.query(&QueryMsg::Concerns {
            group: reviewed.group.address.clone(),
            proposal: reviewed.id,
            start_after: None,
            limit: None,
        })
        .await
    }

    /// Has a member of this house raise a concern about a decision.
    pub async fn raise_concern(
        &self,
        of: &Person,
        reviewed: &Proposal<'_>,
        text: &str,
    ) -> StoryResult<()> {
        let msg = ExecuteMsg::RaiseConcern {
            group: reviewed.group.address.clone(),
            proposal: reviewed.id,
            text: text.to_owned(),
        };
        let raised = self.call(of.own_account()?, msg).await;
        raised.context(format!("{} raises a concern", of.name))?;
        Ok(())
    }

    /// Has a member of this house propose a veto, which immediately puts the decision on hold.
    pub(crate) async fn propose_veto(
        &self,
        by: &Person,
        reviewed: &Proposal<'_>,
        ground: Ground,
    ) -> StoryResult<Proposal<'h>> {
        let veto = Action::Veto {
            group: reviewed.group.address.clone(),
            proposal: reviewed.id,
            ground,
        };
        let title = reviewed.view().await?.title;
        let stop = spec(&format!("Stop \"{title}\""), vec![veto]);
        self.propose(by.own_account()?, stop).await
    }
}

impl Proposal<'_> {
    /// Returns the Unix time until which a veto holds this proposal, or `None` if no veto was proposed.
    pub async fn held_until(&self) -> StoryResult<Option<u64>> {
        let stages = self.view().await?.stages;
        let reviews = stages.into_iter().filter_map(|stage| stage.review);
        Ok(reviews.filter_map(|review| review.held_until).max())
    }

    /// Returns the house's verdict, if it has given one.
    pub(crate) async fn house_verdict(&self) -> StoryResult<Option<HouseWord>> {
        let stages = self.view().await?.stages;
        let mut reviews = stages.into_iter().filter_map(|stage| stage.review);
        Ok(reviews.find_map(|review| review.word))
    }
}
