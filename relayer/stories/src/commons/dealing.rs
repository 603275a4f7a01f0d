//! What each cooperative that it binds decides on.

use folkmoot_commons::{
    AidAcceptance, AidOffer, AidRequest, ExchangeProposal, ExchangeTerms, Fact, InvestmentProposal,
    Labour, Nothing, Share, Status, StepDone, Uuid,
};
use folkmoot_rules::Choice;

use super::cast::{Coop, Network};
use crate::error::{Doing, StoryResult, expect};

pub(super) async fn exchanging(told: &Network<'_>, press: Uuid) -> StoryResult<()> {
    let ([.., bakery, workshop], host) = (&told.coops, told.group.host);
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
        told.records(bakery, Fact::ExchangeProposed(terms)).await?,
        [bakery, workshop],
    );
    let mut agreement = told.hub.proposal_for(&told.head(id)?, bakery.id)?;
    for party in both {
        agreement
            .parties
            .push(told.group.seat_id_of(&party.group.address).await?);
    }
    bakery
        .group
        .propose_upstream(bakery.steward().own_account()?, &told.group, agreement)
        .await
        .doing("proposing the exchange")?;
    host.settle().await.doing("asking both")?;
    let joint = told.group.newest().await?;
    let says_yes = async |party: &Coop<'_>| {
        let ballots: Vec<_> = party
            .people
            .iter()
            .map(|person| (person, Choice::Yes))
            .collect();
        party.group.mirror_of(&joint).await?.voted(&ballots).await?;
        host.settle().await.doing("rolling up")
    };
    says_yes(bakery).await?;
    told.expect(id, Status::Proposed).await?;
    told.tell("exchange_waits", "The Bakery would give 150.00 EUR and 40 loaves for the press. The network asks only the two that it binds. \
         The bakers agree, which is not enough.").await?;
    says_yes(workshop).await?;
    told.expect(id, Status::Approved).await?;
    told.tell("exchange_approved", "The Workshop consents. The receipt is read from the chain, its hash is that of the terms: approved.").await?;
    for step in 1..=2 {
        told.confirm(&both, id, Fact::ExchangeStepConfirmed(StepDone { step }))
            .await?;
    }
    told.expect(id, Status::Executed).await?;
    told.confirm(&both, id, Fact::ExchangeCompensated(Nothing {}))
        .await?;
    told.adopt(&[bakery], id).await?;
    told.expect(id, Status::Settled).await?;
    told.tell(
        "exchange_settled",
        "Both confirm delivery, return and the loaves, and the Bakery's treasury pays: settled.",
    )
    .await
}

pub(super) async fn helping(told: &Network<'_>) -> StoryResult<()> {
    let [_, _, couriers, bakery, _] = &told.coops;
    let id = told
        .records(
            bakery,
            Fact::AidRequested(AidRequest {
                need: "Our cellar is flooded".to_owned(),
                description: String::new(),
            }),
        )
        .await?;
    told.confirm(
        &[couriers],
        id,
        Fact::AidOffered(AidOffer {
            help: "Six pairs of hands, and new flour".to_owned(),
            amount: Some("80EUR".parse()?),
        }),
    )
    .await?;
    told.confirm(
        &[bakery],
        id,
        Fact::AidAccepted(AidAcceptance {
            cooperative: couriers.id,
        }),
    )
    .await?;
    told.adopt(&[bakery, couriers], id).await?;
    told.adopt(&[couriers], id).await?;
    for courier in &couriers.people {
        let labour = Labour {
            work: "Clearing the cellar".to_owned(),
            beneficiary: bakery.id,
            date: told.hub.now()?.date_naive(),
            minutes: 180,
        };
        let recorded = told
            .hub
            .submit(
                &told.caller(courier)?,
                "cellar",
                Fact::LabourRecorded(labour),
            )
            .await?;
        told.confirm(
            &[bakery],
            recorded.aggregate_id,
            Fact::LabourConfirmed(Nothing {}),
        )
        .await?;
    }
    told.confirm(&[bakery], id, Fact::AidFulfilled(Nothing {}))
        .await?;
    told.expect(id, Status::Fulfilled).await?;
    told.tell("aid_fulfilled", "The Bakery's cellar is flooded. The Couriers offer their hands and 80.00 EUR, both decide, and a baker confirms \
         each one's three hours.").await
}

pub(super) async fn investing(told: &Network<'_>) -> StoryResult<()> {
    let [grocery, _, couriers, bakery, workshop] = &told.coops;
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
    let id = told
        .records(workshop, Fact::InvestmentProposed(proposal))
        .await?;
    told.adopt(&[grocery, couriers, bakery, workshop], id)
        .await?;
    told.confirm(&[workshop], id, Fact::TrancheCalled(Nothing {}))
        .await?;
    let payment = told.hub.proposal_for(&told.head(id)?, grocery.id)?;
    expect(
        "the Grocery's procedure for 800.00 EUR",
        &grocery.carries(80, payment).await?.as_str(),
        &"budget",
    )?;
    told.adopt(&[bakery, couriers], id).await?;
    expect(
        "what was paid",
        &told.head(id)?.paid.iter().map(|one| one.amount.cents).sum(),
        &100_000_i64,
    )?;
    told.tell("invested", "Four decide on a cold store, and pay its first tranche. The Grocery's 800.00 EUR are above its threshold, so \
         they take a supermajority: 80 of 120.").await
}
