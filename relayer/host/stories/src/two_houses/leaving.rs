//! A stakeholder leaves. She gets her unpledged stake at once, and her share of the pool when the cycle ends.

use std::collections::BTreeMap;

use folkmoot_api::msg::{Claimant, ExecuteMsg, PayOutView, QueryMsg, SeatId, SeatView};

use super::participants::{Partnership, funds};
use crate::error::{Context, StoryError, StoryResult, expect, expect_refused};
use crate::host::advance_to;
use crate::narration::narrator::Narrator;
use crate::narration::step::{Step, signed_by_member};

/// Lea's share of the remaining pool: she pledged a fifth of it, and 10,000 is left.
const SHARE: u128 = 2_000;

pub(super) async fn leave(narrator: &Narrator<'_>, world: &Partnership<'_>) -> StoryResult<SeatId> {
    let tlc = &world.tlc;
    let lea = world
        .stakeholders
        .last()
        .ok_or_else(|| StoryError::Missing {
            what: "Lea".to_owned(),
        })?;
    let seat = tlc.seat_id_of(lea.wallet().key()).await?;
    let left = tlc.call(lea.own_account()?, ExecuteMsg::Leave {}).await;
    left.context("Lea leaves")?;
    let gone = tlc.seat_of(lea.wallet().key()).await?.is_none();
    expect("whether Lea has left", &gone, &true)?;
    tlc.have_claim_paid(Claimant::Seat(seat)).await?;
    tlc.expect_funds(funds(10_000, 16_000, 0)).await?;
    let denom = world.host.setting().denom.clone();
    let early = tlc
        .call(world.host.purse(), ExecuteMsg::Settle { seat, denom })
        .await;
    let reason = "has no share of an ended cycle";
    expect_refused("taking the share before the cycle ends", early, reason)?;
    let step = Step {
        step: "left",
        told: "Lea leaves the project, which needs nobody's permission. She gets back the 4,000 EUR that she didn't \
               pledge. Her pledge of 6,000 EUR stays committed until the budget period ends."
            .to_owned(),
        amount: Some(4_000),
        signed_by: signed_by_member(&lea.name),
        sums: BTreeMap::from([("free_stakes", 16_000), ("pool", 10_000)]),
        ..Step::default()
    };
    narrator.tell_in(tlc, step).await?;
    Ok(seat)
}

pub(super) async fn pay_share(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
    seat: SeatId,
    cycle_ends: u64,
) -> StoryResult<()> {
    let tlc = &world.tlc;
    let seats: Vec<SeatView> = tlc
        .query(&QueryMsg::Seats {
            start_after: None,
            limit: None,
        })
        .await?;
    let pay_out: PayOutView = tlc.query(&QueryMsg::PayOut { seat }).await?;
    let address = pay_out.address.unwrap_or_default();
    let before = world
        .host
        .balance(&address)
        .await
        .context("reading Lea's balance")?;
    advance_to(world.host, cycle_ends).await?;
    for member in seats {
        tlc.have_share_paid(member.seat).await?;
    }
    tlc.expect_funds(funds(0, 16_000, 0)).await?;
    let after = world
        .host
        .balance(&address)
        .await
        .context("reading Lea's balance")?;
    expect(
        "Lea's share of the pool",
        &after.saturating_sub(before),
        &SHARE,
    )?;
    let step = Step {
        step: "exit_completed",
        told: "The budget period ends with 10,000 EUR unspent, which returns to the stakeholders. Lea provided a fifth \
               of the pool, so she gets back 2,000 EUR."
            .to_owned(),
        amount: Some(2_000),
        sums: BTreeMap::from([("free_stakes", 16_000), ("pool", 0)]),
        ..Step::default()
    };
    narrator.tell_in(tlc, step).await
}
