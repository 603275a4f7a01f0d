//! Variations on the joint venture's limits: its minimum voting period, and its liability.

use folkmoot_api::action::Action;
use folkmoot_rules::{Choice, Rule, Seconds, Status};

use super::common::PAID;
use crate::charters::{Terms, joint, simple};
use crate::client::group::{Group, spec};
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect_refused};
use crate::host::{Host, Setting};
use crate::joint_venture::participants::{COMMITTEE, Venture};

/// Variation e: a joint period of 6 days can't hold 3 days of voting and a 4-day relay buffer. A committee can neither
/// start with that period nor change to it, and a club can't take longer than it promised.
pub async fn a_period_too_short_is_refused(host: &dyn Host) -> StoryResult<()> {
    let Setting { denom, time, .. } = host.setting();
    let venture = Venture::joined(host, Terms::standard(denom)).await?;
    let days = |count| time.on_chain(Seconds::days(count));
    let too_short = format!(
        "{} < internal {} + relay buffer {}",
        days(6),
        days(3),
        days(4)
    );
    let six_days = || joint(Rule::majority_of_all(), Seconds::days(6));
    let lead = Seconds::days(3);
    let offers = vec![venture.oem.seat(lead), venture.buddies.seat(lead)];
    let name = format!("{COMMITTEE}, in a hurry");
    let (_, founding) = Group::try_create(host, &name, six_days(), offers).await?;
    expect_refused("e) founding with 6 days", founding, &too_short)?;

    let amend = |charter| Action::AmendCharter {
        version: 1,
        charter: Box::new(time.charter(charter)),
    };
    let amended = venture
        .try_propose("Six days", vec![amend(six_days())])
        .await?;
    expect_refused("e) a change to 6 days", amended, &too_short)?;

    let four_days = simple(Rule::majority(), Seconds::days(4));
    let longer = spec("Four days", vec![amend(four_days)]);
    let joe = venture.joes_account()?;
    let longer = venture.buddies.try_propose(joe, longer).await;
    let reason = format!(
        "lead time {} is longer than the {} promised",
        days(4),
        days(3)
    );
    expect_refused("e) taking longer than promised", longer, &reason)
}

/// Variation j: the event is a disaster, and the empty joint treasury can't pay the damages. The committee has no way
/// to reach the clubs' own treasuries.
pub async fn a_disaster_leaves_the_groups_own_treasuries_alone(host: &dyn Host) -> StoryResult<()> {
    let venture = Venture::joined(host, Terms::standard(&host.setting().denom)).await?;
    let all = vec![venture.spend(&venture.caterer, 500)];
    let bbq = approve_jointly(&venture, "All we have", all).await?;
    bbq.expect_status(Status::Executed).await?;
    venture.expect_treasuries(PAID).await?;

    let damages = vec![venture.spend(&venture.caterer, 100)];
    let damages = approve_jointly(&venture, "Damages", damages).await?;
    damages.expect_execution_failed("Damages").await?;
    venture.expect_treasuries(PAID).await?;

    let reach = Action::Call {
        contract: venture.oem.address.clone(),
        msg: br#"{"execute":{"proposal":1}}"#.into(),
        funds: vec![],
    };
    let reach = approve_jointly(&venture, "Reach for OEM", vec![reach]).await?;
    reach.expect_execution_failed("Reach for OEM").await?;
    venture.expect_treasuries(PAID).await
}

/// Both clubs approve a joint proposal, and the relayer tries to execute it.
async fn approve_jointly<'h>(
    venture: &Venture<'h>,
    title: &str,
    actions: Vec<Action>,
) -> StoryResult<Proposal<'h>> {
    let joint = venture.propose(title, actions).await?;
    let [in_oem, in_buddies] = venture.await_fan_out(&joint).await?;
    venture.buddies_vote(&in_buddies, &[Choice::Yes; 4]).await?;
    venture.oem_votes(&in_oem, 26, 0).await?;
    venture
        .host
        .settle()
        .await
        .context(format!("processing the votes on \"{title}\""))?;
    Ok(joint)
}
