//! Both co-ops decide a purchase by secret ballots, which roll up as one vote each.

use cosmwasm_std::coins;
use folkmoot_api::action::Action;
use folkmoot_booth::Selection::{Abstain, No, Yes};
use folkmoot_rules::{Rule, SeatId, Status};

use super::coop::{Coop, LEAD_TIME};
use crate::charters::{BUFFER, joint};
use crate::client::group::{Group, spec};
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect};
use crate::host::Account;
use crate::narration::narrator::Narrator;
use crate::narration::step::Step;

/// The price of the cargo bike.
pub const PRICE: u128 = 900;

/// Founds the joint group, and takes one proposal from its opening to its payment.
pub async fn decide<'h>(
    narrator: &Narrator<'h>,
    grocery: &mut Coop<'h>,
    bakery: &mut Coop<'h>,
) -> StoryResult<()> {
    let host = narrator.host();
    let shop = Account::named("the bike shop", host.setting()).context("creating keys")?;
    let proposal = propose(narrator, [grocery, bakery], &shop).await?;
    let in_grocery = grocery.group.mirror_of(&proposal).await?;
    let in_bakery = bakery.group.mirror_of(&proposal).await?;
    grocery
        .vote(
            in_grocery.id,
            &[Yes, No, Yes, Yes, Abstain, Yes, No, Yes, Yes, Yes],
        )
        .await?;
    bakery
        .vote(in_bakery.id, &[Yes, No, Yes, Yes, No, Yes])
        .await?;
    proposal.expect_weights([0; 4]).await?;

    let counts = [
        (grocery, in_grocery, [7, 2, 1, 0]),
        (bakery, in_bakery, [4, 2, 0, 0]),
    ];
    for (groups, (coop, mirror, votes)) in (1..).zip(counts) {
        coop.count(mirror.id).await?;
        mirror.expect_weights(votes).await?;
        proposal.expect_weights([groups, 0, 0, 0]).await?;
        let [yes, no, abstain, _] = votes;
        narrator.tell(Step {
            step: "rolled_up",
            told: format!("The tellers of {} count {yes} yes, {no} no and {abstain} abstaining. The co-op casts its one vote: yes.", coop.group.name),
            signal: Some("yes".to_owned()),
            ..narrator.tally_step(&mirror, &mirror.view().await?).await?
        })?;
    }

    proposal.expect_status(Status::Executed).await?;
    let paid = host
        .balance(&shop.address)
        .await
        .context("reading a balance")?;
    expect("the bike shop's balance", &paid, &PRICE)?;
    narrator.tell(Step {
        step: "done",
        told: format!("Both co-ops agree, so the bike shop is paid {paid} EUR. No single member's ballot was ever decrypted."),
        amount: u64::try_from(paid).ok(),
        ..narrator.tally_step(&proposal, &proposal.view().await?).await?
    })
}

async fn propose<'h>(
    narrator: &Narrator<'h>,
    coops: [&Coop<'h>; 2],
    shop: &Account,
) -> StoryResult<Proposal<'h>> {
    let host = narrator.host();
    let charter = joint(Rule::majority_of_all(), LEAD_TIME.saturating_add(BUFFER));
    let seats = coops.map(|coop| coop.group.seat(LEAD_TIME)).to_vec();
    let above = Group::create(host, "Valley Deliveries", charter, seats).await?;
    above.fund(host.purse(), PRICE).await?;
    for coop in coops {
        let actions = vec![
            coop.group.join_action(&above, LEAD_TIME),
            Action::appoint(SeatId(1)),
        ];
        coop.pass("Join Valley Deliveries", actions).await?;
    }
    let pay = Action::Spend {
        to: shop.address.clone(),
        amount: coins(PRICE, &host.setting().denom),
        cycle: None,
    };
    let ([grocery, _], purchase) = (coops, spec("Buy a cargo bike", vec![pay]));
    grocery
        .group
        .propose_upstream(grocery.proposer()?, &above, purchase)
        .await
        .context("proposing the purchase")?;
    host.settle().await.context("asking both co-ops")?;
    let proposal = above.latest_proposal().await?;
    narrator.tell(Step {
        step: "proposed",
        told: format!("The two co-ops form {}. Ada proposes that it buys a cargo bike for {PRICE} EUR, and each co-op holds its own secret ballot.", above.name),
        ..narrator.opened(&proposal, &proposal.view().await?).await?
    })?;
    Ok(proposal)
}
