//! Agreements that each party must approve: an exchange, mutual aid and a joint investment.

use folkmoot_commons::{
    AidAcceptance, AidOffer, AidRequest, ExchangeProposal, ExchangeTerms, Fact, InvestmentProposal,
    Labour, Nothing, Share, Status, StepDone, Uuid,
};
use folkmoot_rules::Choice;

use super::participants::{Coop, Network};
use crate::error::{Context, StoryResult, expect};

pub(super) async fn exchange(world: &Network<'_>, press: Uuid) -> StoryResult<()> {
    let ([.., bakery, workshop], host) = (&world.coops, world.group.host);
    let terms = ExchangeProposal {
        resource_id: press,
        requesting_cooperative: bakery.id,
        offering_cooperative: workshop.id,
        requested_period: None,
        exchange_terms: ExchangeTerms {
            cost_sharing_amount: 15_000,
            barter_offered: "40 loaves".to_owned(),
            labor_exchange_hours: 0,
        },
        purpose: "Apple juice for the autumn fair".to_owned(),
        insurance_arranged: true,
        steps: vec!["Delivery".to_owned(), "Return".to_owned()],
    };
    let (id, both) = (
        world.record(bakery, Fact::ExchangeProposed(terms)).await?,
        [bakery, workshop],
    );
    let mut agreement = world.hub.proposal_for(&world.head(id)?, bakery.id)?;
    for party in both {
        agreement
            .parties
            .push(world.group.seat_id_of(&party.group.address).await?);
    }
    bakery
        .group
        .propose_upstream(bakery.steward().own_account()?, &world.group, agreement)
        .await
        .context("proposing the exchange")?;
    host.settle()
        .await
        .context("sending the exchange to both cooperatives")?;
    let joint = world.group.latest_proposal().await?;
    let says_yes = async |party: &Coop<'_>| {
        let ballots: Vec<_> = party
            .people
            .iter()
            .map(|person| (person, Choice::Yes))
            .collect();
        party.group.mirror_of(&joint).await?.vote(&ballots).await?;
        host.settle().await.context("passing on a group's vote")
    };
    says_yes(bakery).await?;
    world.expect(id, Status::Proposed).await?;
    let told = "The Bakery offers 150.00 EUR and 40 loaves to borrow the fruit press. Only the two cooperatives \
                involved get a vote. The bakers agree, and wait for the Workshop.";
    world.tell("exchange_waits", told).await?;
    says_yes(workshop).await?;
    world.expect(id, Status::Approved).await?;
    let told = "The Workshop agrees too. Folkmoot checks that both voted on exactly these terms, and marks the \
                exchange as approved.";
    world.tell("exchange_approved", told).await?;
    for step in 1..=2 {
        world
            .confirm(&both, id, Fact::ExchangeStepConfirmed(StepDone { step }))
            .await?;
    }
    world.expect(id, Status::Executed).await?;
    world
        .confirm(&both, id, Fact::ExchangeCompensated(Nothing {}))
        .await?;
    world.adopt(&[bakery], id).await?;
    world.expect(id, Status::Settled).await?;
    let told = "Both sides confirm that the press was delivered and returned, and that the loaves arrived. The \
                Bakery pays, which completes the exchange.";
    world.tell("exchange_settled", told).await
}

pub(super) async fn give_aid(world: &Network<'_>) -> StoryResult<()> {
    let [_, _, couriers, bakery, _] = &world.coops;
    let id = world
        .record(
            bakery,
            Fact::AidRequested(AidRequest {
                need: "Our cellar is flooded".to_owned(),
                description: String::new(),
            }),
        )
        .await?;
    world
        .confirm(
            &[couriers],
            id,
            Fact::AidOffered(AidOffer {
                help: "Six pairs of hands, and new flour".to_owned(),
                amount: Some("80EUR".parse()?),
            }),
        )
        .await?;
    world
        .confirm(
            &[bakery],
            id,
            Fact::AidAccepted(AidAcceptance {
                cooperative: couriers.id,
            }),
        )
        .await?;
    world.adopt(&[bakery, couriers], id).await?;
    world.adopt(&[couriers], id).await?;
    for courier in &couriers.people {
        let labour = Labour {
            work: "Clearing the cellar".to_owned(),
            beneficiary: bakery.id,
            date: world.hub.now()?.date_naive(),
            minutes: 180,
        };
        let recorded = world
            .hub
            .submit(
                &world.caller(courier)?,
                "cellar",
                Fact::LabourRecorded(labour),
            )
            .await?;
        world
            .confirm(
                &[bakery],
                recorded.aggregate_id,
                Fact::LabourConfirmed(Nothing {}),
            )
            .await?;
    }
    world
        .confirm(&[bakery], id, Fact::AidFulfilled(Nothing {}))
        .await?;
    world.expect(id, Status::Fulfilled).await?;
    let told = "The Bakery's cellar floods. The Couriers offer their time and 80.00 EUR, and both cooperatives vote \
                to go ahead. Each courier works for three hours, and a baker confirms the hours.";
    world.tell("aid_fulfilled", told).await
}

pub(super) async fn invest(world: &Network<'_>) -> StoryResult<()> {
    let [grocery, _, couriers, bakery, workshop] = &world.coops;
    let proposal = InvestmentProposal {
        title: "A cold store".to_owned(),
        description: String::new(),
        recipient: workshop.id,
        shares: [(grocery, 8), (bakery, 1), (couriers, 1)]
            .map(|(coop, weight)| Share {
                cooperative: coop.id,
                weight,
            })
            .into(),
        tranches: vec!["1000EUR".parse()?, "1500EUR".parse()?],
    };
    let id = world
        .record(workshop, Fact::InvestmentProposed(proposal))
        .await?;
    world
        .adopt(&[grocery, couriers, bakery, workshop], id)
        .await?;
    world
        .confirm(&[workshop], id, Fact::TrancheCalled(Nothing {}))
        .await?;
    let payment = world.hub.proposal_for(&world.head(id)?, grocery.id)?;
    expect(
        "the Grocery's procedure for 800.00 EUR",
        &grocery.pass(80, payment).await?.as_str(),
        &"budget",
    )?;
    world.adopt(&[bakery, couriers], id).await?;
    expect(
        "what was paid",
        &world
            .head(id)?
            .paid
            .iter()
            .map(|one| one.amount.cents)
            .sum(),
        &100_000_i64,
    )?;
    let told = "Four of the cooperatives vote to invest in a cold store, and the first instalment is paid. The \
                Grocery's share of 800.00 EUR is large enough to need a two-thirds vote: 80 of its 120 members.";
    world.tell("invested", told).await
}
