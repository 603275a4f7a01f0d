//! The two clubs and their committee are created, and the clubs join the committee.

use folkmoot_api::msg::{LinkState, QueryMsg, SeatView};
use folkmoot_rules::Electorate;

use super::participants::{BUDDIES_CONTRIBUTION, OEM_CONTRIBUTION, Venture};
use super::summary::{describe_tally, signed_by_members, treasuries};
use crate::client::group::Group;
use crate::client::proposal::{Proposal, Turnout};
use crate::error::{StoryResult, expect};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Signed, Step, euros};
use crate::people::Person;

pub(super) async fn report_clubs(
    narrator: &Narrator<'_>,
    venture: &Venture<'_>,
) -> StoryResult<()> {
    for (group, seats) in [(&venture.oem, 50), (&venture.buddies, 4)] {
        let view = group.view().await?;
        let equal = Electorate {
            weight: u64::from(seats),
            seats,
        };
        expect(
            format!("the electorate of {}", group.name),
            &view.electorate,
            &equal,
        )?;
        expect(
            format!("whether {} controls itself", group.name),
            &view.sealed,
            &true,
        )?;
        let treasury = group.balance().await?;
        let step = Step {
            step: "group_founded",
            told: format!(
                "{} is a club of {seats} members, who have one vote each. It has {} in its treasury.",
                group.name,
                euros(treasury)
            ),
            electorate: Some(seats.into()),
            amount: u64::try_from(treasury).ok(),
            signed_by: Some(Signed::Founder(narrator.founder())),
            ..narrator.step(group).await?
        };
        narrator.tell(step)?;
    }
    venture
        .expect_treasuries(treasuries(0, 3_000, 400, 0))
        .await
}

/// Reports the new committee, which offers a seat to each club.
pub(super) async fn report_committee(
    narrator: &Narrator<'_>,
    venture: &Venture<'_>,
) -> StoryResult<()> {
    let committee = &venture.committee;
    for group in [&venture.oem, &venture.buddies] {
        expect_link(committee, group, LinkState::Offered).await?;
    }
    let step = Step {
        step: "joint_group_founded",
        told: format!(
            "The clubs want to hold a barbecue together, so they set up the {}. Both clubs are invited to join, and \
             each must decide for itself.",
            committee.name
        ),
        electorate: Some(committee.view().await?.electorate.seats.into()),
        signed_by: Some(Signed::Founder(narrator.founder())),
        ..narrator.step(committee).await?
    };
    narrator.tell(step)
}

pub(super) async fn join_committee(
    narrator: &Narrator<'_>,
    venture: &Venture<'_>,
) -> StoryResult<()> {
    let (proposal, turnout) = venture.oem_joins().await?;
    expect_link(&venture.committee, &venture.oem, LinkState::Linked).await?;
    expect_representative(&venture.oem, venture.members.first()).await?;
    let told = "The club joins the committee, and chooses a member to represent it.";
    narrator.tell(own_decision(narrator, &proposal, turnout, told).await?)?;

    let (proposal, turnout) = venture.oem_contributes().await?;
    let told = format!("The club pays {OEM_CONTRIBUTION} EUR to the committee.");
    let step = own_decision(narrator, &proposal, turnout, &told).await?;
    narrator.tell(with_amount(step, OEM_CONTRIBUTION))?;

    let (proposal, turnout) = venture.buddies_join().await?;
    expect_link(&venture.committee, &venture.buddies, LinkState::Linked).await?;
    expect_representative(&venture.buddies, Some(venture.joe())).await?;
    let told = format!(
        "The club joins and pays {BUDDIES_CONTRIBUTION} EUR. As its representative, Joe can make proposals in the \
         committee, but he can't cast the club's vote."
    );
    let step = own_decision(narrator, &proposal, turnout, &told).await?;
    narrator.tell(with_amount(step, BUDDIES_CONTRIBUTION))?;

    venture
        .expect_treasuries(treasuries(500, 2_600, 300, 0))
        .await?;
    let both = Electorate {
        weight: 2,
        seats: 2,
    };
    expect(
        "the committee's electorate",
        &venture.committee.view().await?.electorate,
        &both,
    )
}

/// Returns a step for a club's own proposal, after checking that the club's account executed it.
async fn own_decision(
    narrator: &Narrator<'_>,
    proposal: &Proposal<'_>,
    turnout: Turnout,
    consequence: &str,
) -> StoryResult<Step> {
    let view = proposal.view().await?;
    expect(
        format!("whether {}'s account executed", proposal.group.name),
        &view.by_group_account,
        &true,
    )?;
    let told = format!(
        "{} votes on \"{}\". {}. That is enough to pass it without waiting for the rest. {consequence}",
        proposal.group.name,
        view.title,
        describe_tally(&view),
    );
    Ok(Step {
        step: "decided_to_join",
        told,
        outcome: Some(view.outcome.as_str().to_owned()),
        signed_by: Some(signed_by_members(turnout)),
        before_deadline: Some(true),
        ..narrator.tally_step(proposal, &view).await?
    })
}

/// Checks that this person is the group's only representative.
async fn expect_representative(group: &Group<'_>, person: Option<&Person>) -> StoryResult<()> {
    let found: Vec<SeatView> = group.query(&QueryMsg::Representatives {}).await?;
    let found: Vec<_> = found.into_iter().map(|seat| seat.name).collect();
    let expected: Vec<_> = person.iter().map(|person| person.name.clone()).collect();
    let what = format!("the representatives of {}", group.name);
    expect(what, &found, &expected)
}

async fn expect_link(above: &Group<'_>, below: &Group<'_>, state: LinkState) -> StoryResult<()> {
    let link = above
        .seat_of(&below.address)
        .await?
        .and_then(|seat| seat.link);
    expect(
        format!("the membership of {} in {}", below.name, above.name),
        &link,
        &Some(state),
    )
}

fn with_amount(step: Step, amount: u128) -> Step {
    Step {
        amount: u64::try_from(amount).ok(),
        ..step
    }
}
