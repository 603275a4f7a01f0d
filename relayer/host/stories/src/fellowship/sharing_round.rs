//! A sharing round: a proposal without actions, on which each representative speaks once and nobody replies.

use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::{BallotView, ExecuteMsg, ProposalSpec, QueryMsg, Text, UplinkView};
use folkmoot_rules::{Choice, Outcome as Decided, ProposalId};
use futures::future::try_join_all;

use super::participants::{Fellowship, LocalGroup};
use crate::client::group::Group;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect, expect_refused};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Signed, Step, signed_by_member};

fn statement(proposal: ProposalId, words: String) -> ExecuteMsg {
    ExecuteMsg::Vote {
        proposal,
        choice: Choice::Yes,
        reason: Some(words),
    }
}

fn words_of(local: &LocalGroup<'_>) -> String {
    format!("All is well in the {}.", local.group.name)
}

pub(super) async fn hold_round(narrator: &Narrator<'_>, world: &Fellowship<'_>) -> StoryResult<()> {
    let circle = &world.circle;
    let bridge = world.bridge()?;
    let round = ProposalSpec {
        title: "How are we?".to_owned(),
        text: Text::Stored("Everyone speaks once, and nobody replies.".to_owned()),
        actions: vec![],
        parties: vec![],
    };
    let round = circle.propose(bridge.first.own_account()?, round).await?;
    let (first, others) = world.locals.split_at(1);
    speak(world, &round, first).await?;
    let twice = circle
        .call(
            bridge.first.own_account()?,
            statement(round.id, "And another thing".to_owned()),
        )
        .await;
    let reason = "where ballots can't change";
    expect_refused("speaking twice", twice, reason)?;
    let step = Step {
        step: "spoke_once",
        told: "The circle holds a sharing round, in which each representative speaks once and nobody replies. Ann \
               from the Bridge Group has spoken, and tries to add something. Folkmoot refuses."
            .to_owned(),
        proposal: Some(round.id),
        outcome: Some("refused".to_owned()),
        signed_by: signed_by_member(&bridge.first.name),
        ..Step::default()
    };
    narrator.tell_in(circle, step).await?;

    speak(world, &round, others).await?;
    world.host.settle().await.context("closing the round")?;
    let view = round.view().await?;
    expect("the round", &view.outcome, &Decided::Passed)?;
    let step = Step {
        step: "shared",
        told: "All twelve representatives have spoken, so the round closes.".to_owned(),
        outcome: Some(view.outcome.as_str().to_owned()),
        signed_by: Some(Signed::Members {
            by_transaction: 12,
            by_signed_ballot: 0,
        }),
        ..narrator.tally_step(&round, &view).await?
    };
    narrator.tell(step)?;
    read_round(narrator, world, &round).await
}

/// Has the representatives of these groups speak.
async fn speak(
    world: &Fellowship<'_>,
    round: &Proposal<'_>,
    locals: &[LocalGroup<'_>],
) -> StoryResult<()> {
    let said = locals.iter().map(|local| async move {
        let msg = statement(round.id, words_of(local));
        let said = world.circle.call(local.first.own_account()?, msg).await;
        said.context(format!("{} speaks", local.first.name))
    });
    try_join_all(said).await.map(|_| ())
}

/// Checks that anyone can follow a group's link to the circle and read the round, even without an account.
async fn read_round(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
    round: &Proposal<'_>,
) -> StoryResult<()> {
    for local in &world.locals {
        let query = QueryMsg::Uplinks {
            start_after: None,
            limit: None,
        };
        let above: Vec<UplinkView> = local.group.query(&query).await?;
        for link in above {
            let read = Proposal {
                group: Group {
                    address: link.group,
                    ..world.circle.clone()
                },
                id: round.id,
            };
            let query = QueryMsg::Ballots {
                proposal: read.id,
                start_after: None,
                limit: Some(MAX_PAGE),
            };
            let ballots: Vec<BallotView> = read.group.query(&query).await?;
            let said: Vec<_> = ballots.into_iter().map(|ballot| ballot.reason).collect();
            let words: Vec<_> = world.locals.iter().map(words_of).collect();
            let what = format!("the statements that {} can read", local.group.name);
            expect(what, &said, &words)?;
            let receipt = read.receipt().await?;
            expect("the receipt's outcome", &receipt.outcome, &Decided::Passed)?;
        }
    }
    let step = Step {
        step: "read",
        told: "Every member of every group can read what was said and decided in the circle. That includes Cleo from \
               the Bridge Group, who has no role there."
            .to_owned(),
        proposal: Some(round.id),
        ..Step::default()
    };
    narrator.tell_in(&world.bridge()?.group, step).await
}
