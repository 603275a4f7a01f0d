//! The clubs pay in their shares, and decide on the barbecue.

use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::QueryMsg;
use folkmoot_rules::{Signal, Status, UpstreamBallot};
use folkmoot_services::books::{self, Payee, PaymentRequest};

use super::club::Club;
use super::pairing::Venture;
use crate::client::group::Group;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect};
use crate::food_coop::script::TREASURER;
use crate::food_coop::site::{attempt, cents};
use crate::narration::step::{Step, euros};

const BARBECUE: &str = "Barbecue by the lake";
const CATERER: &str = "Smokehouse Catering";
/// In euros.
const PRICE: u64 = 500;

/// Each club records its share in the joint books, and the other confirms it.
pub(super) async fn pay_in(venture: &Venture<'_, '_>) -> StoryResult<()> {
    let here = (venture.outdoors, &venture.committee);
    let there = (venture.swimmers, &venture.committee_proxy);
    for due in venture.books().await?.due {
        let [(payer, payers_joint), (other, others_joint)] =
            if due.group == venture.outdoors.group().address {
                [here, there]
            } else {
                [there, here]
            };
        let entry = due.entry;
        let recording = (payer.coop).enter_in(payers_joint, EntryStep::Record, entry.clone());
        recording.await?;
        wait_for_pending(venture, 1).await?;
        let confirming = other.coop.enter_in(others_joint, EntryStep::Confirm, entry);
        confirming.await?;
        wait_for_pending(venture, 0).await?;
        let told = format!(
            "{} records its {} in the joint books, and {} confirms it from the other site.",
            payer.script.name,
            euros(payer.script.share.into()),
            other.script.name
        );
        payer.tell("paid_in", told).await?;
    }
    Ok(())
}

async fn wait_for_pending(venture: &Venture<'_, '_>, count: usize) -> StoryResult<()> {
    let find = async || {
        let query = QueryMsg::PendingEntries {};
        let pending: Vec<serde_json::Value> = venture.committee.query(&query).await?;
        Ok((pending.len() == count).then_some(()))
    };
    venture.outdoors.wait_for("step in the books", find).await
}

pub(super) async fn hold_barbecue(venture: &Venture<'_, '_>) -> StoryResult<()> {
    let Venture {
        outdoors, swimmers, ..
    } = venture;
    let joint = propose(venture).await?;
    let as_known_there = venture.committee_proxy.proposal(joint.id);
    let find = async || swimmers.group().mirror(&as_known_there).await;
    let mirror = swimmers.wait_for("joint decision", find).await?;
    let told = format!(
        "The question reaches the site of {}, whose members need no account on the other one.",
        swimmers.script.name
    );
    swimmers.tell("fanned_out", told).await?;
    vote(swimmers, &mirror).await?;
    count(venture, &joint, &venture.swimmers_proxy).await?;
    vote(outdoors, &outdoors.group().mirror_of(&joint).await?).await?;
    count(venture, &joint, outdoors.group()).await?;
    joint.expect_status(Status::Executed).await?;
    pay(venture).await
}

async fn propose<'h>(venture: &Venture<'_, 'h>) -> StoryResult<Proposal<'h>> {
    let club = venture.outdoors;
    let next_block = club.group().host.next_block().await;
    next_block.context("waiting for a block")?;
    let request = PaymentRequest {
        payee: Payee::Supplier {
            name: CATERER.to_owned(),
            bank_details: String::new(),
        },
        amount: cents(PRICE),
        description: BARBECUE.to_owned(),
        text: Some("The price includes the grill.".to_owned()),
        receipt: None,
        role: None,
        from_round: false,
    };
    let (site, leader) = (&club.coop.site, club.coop.member(0)?);
    let requesting = site.request_payment(leader, &venture.committee, request);
    site.send(leader, club.group(), requesting.await?).await?;
    let joint = venture.committee.latest_proposal().await?;
    club.narrator.tell(Step {
        step: "proposed",
        told: format!(
            "{} asks both clubs to pay {} to {CATERER} for the barbecue.",
            club.leader_name(),
            euros(PRICE.into())
        ),
        amount: Some(PRICE),
        ..club.narrator.opened(&joint, &joint.view().await?).await?
    })?;
    Ok(joint)
}

async fn vote<'h>(club: &Club<'h>, mirror: &Proposal<'h>) -> StoryResult<()> {
    club.coop.vote(mirror, club.script.on_barbecue).await?;
    let settled = club.group().host.settle().await;
    settled.context("waiting for the server")?;
    let view = mirror.view().await?;
    let seats = &view.tally.seats;
    club.narrator.tell(Step {
        step: "decided",
        told: format!(
            "On its own site, {} votes yes, by {} to {}.",
            club.script.name, seats.yes, seats.no
        ),
        ..club.narrator.tally_step(mirror, &view).await?
    })
}

/// Waits until the joint group has counted a partner's vote.
async fn count<'h>(
    venture: &Venture<'_, 'h>,
    joint: &Proposal<'h>,
    partner: &Group<'h>,
) -> StoryResult<()> {
    let club = venture.outdoors;
    let find = async || joint.vote_of(partner).await;
    let (ballot, _) = club.wait_for("partner's vote", find).await?;
    let what = format!("the vote of {}", partner.name);
    expect(what, &ballot, &UpstreamBallot::Signal(Signal::Yes))?;
    let step = Step {
        step: "rolled_up",
        told: format!(
            "The server of {} signs the result, and the committee counts a yes.",
            partner.name
        ),
        proposal: Some(joint.id),
        signal: Some("yes".to_owned()),
        ..Step::default()
    };
    club.narrator.tell_in(&venture.committee, step).await
}

async fn pay(venture: &Venture<'_, '_>) -> StoryResult<()> {
    let club = venture.outdoors;
    let treasurer = club.coop.member(TREASURER)?;
    let committee = &venture.committee;
    club.coop.site.pay_all(treasurer, committee).await?;
    let paid = Step {
        step: "paid",
        told: format!(
            "The bank account of {} holds the money, so its treasurer pays {} to {CATERER}.",
            club.script.name,
            euros(PRICE.into())
        ),
        amount: Some(PRICE),
        ..Step::default()
    };
    club.narrator.tell_in(committee, paid).await?;
    let leader = club.leader().await?;
    let cx = leader.context();
    let reading = async { books::status(cx, cx.group(&committee.address)?).await };
    let status = attempt("reading the joint books", reading.await)?;
    let left = club.script.share + venture.swimmers.script.share - PRICE;
    let found = (status.balance, status.to_pay.len());
    expect("the joint books", &found, &(cents(left).into(), 0))?;
    let done = Step {
        step: "done",
        told: format!("The committee has {} left.", euros(left.into())),
        sums: [("committee", left)].into(),
        ..Step::default()
    };
    club.narrator.tell_in(committee, done).await
}
