//! Table-driven variations, which differ only in the charters and the votes.

use folkmoot_api::charter::Basis;
use folkmoot_rules::{Choice, Rule, Signal, Status, Translation, UpstreamBallot};

use super::common::{PAID, UNPAID};
use crate::charters::{Terms, deciding_by, translated, upstream, weighing};
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryError, StoryResult, expect};
use crate::host::Host;
use crate::joint_venture::participants::Venture;

/// The charters and votes of a variation, with the expected result.
#[derive(Debug, Clone, Copy)]
pub struct Row {
    /// A short label, such as `d1`.
    pub name: &'static str,
    /// A description of the difference and its result, for people to read.
    pub told: &'static str,
    /// Modifies the main story's charters.
    terms: fn(Terms) -> Terms,
    /// The numbers of yes and no votes in OEM.
    oem: (usize, usize),
    /// The choices of Joe, Bob, Sam and Tony.
    buddies: &'static [Choice],
    /// The expected votes of OEM and Swim Buddies, or `None` if their weights are split.
    signals: Option<[Signal; 2]>,
    /// The expected weights of yes, no, abstain and not cast in the committee.
    weights: [u128; 4],
    /// The expected final status of the joint proposal.
    status: Status,
}

const YES: Choice = Choice::Yes;
const NO: Choice = Choice::No;
const AS_IN_STORY: &[Choice] = &[YES, NO, YES, YES];
const AGAINST: &[Choice] = &[YES, NO, NO, NO];

/// The table of variations. The first row is the main story.
pub const ROWS: &[Row] = &[
    Row {
        name: "s1",
        told: "The main story: both clubs vote yes, and the caterer is paid.",
        terms: |terms| terms,
        oem: (24, 16),
        buddies: AS_IN_STORY,
        signals: Some([Signal::Yes, Signal::Yes]),
        weights: [2, 0, 0, 0],
        status: Status::Executed,
    },
    Row {
        name: "a",
        told: "The larger club needs 75% but gets 60%, so it abstains. The proposal fails.",
        terms: |terms| Terms {
            oem: upstream(terms.oem, Rule::three_quarters()),
            ..terms
        },
        oem: (24, 16),
        buddies: AS_IN_STORY,
        signals: Some([Signal::Abstain, Signal::Yes]),
        weights: [1, 0, 1, 0],
        status: Status::Rejected,
    },
    Row {
        name: "a2",
        told: "The larger club votes no, by 40 to 10. The proposal fails.",
        terms: |terms| terms,
        oem: (10, 40),
        buddies: AS_IN_STORY,
        signals: Some([Signal::No, Signal::Yes]),
        weights: [1, 1, 0, 0],
        status: Status::Rejected,
    },
    Row {
        name: "b",
        told: "Only Joe votes in Swim Buddies, so the club casts no vote. The proposal fails.",
        terms: |terms| terms,
        oem: (24, 16),
        buddies: &[YES],
        signals: Some([Signal::Yes, Signal::NotCast]),
        weights: [1, 0, 0, 1],
        status: Status::Rejected,
    },
    Row {
        name: "c",
        told: "One club votes yes and the other no. A tie is not enough, so it fails.",
        terms: |terms| terms,
        oem: (24, 16),
        buddies: AGAINST,
        signals: Some([Signal::Yes, Signal::No]),
        weights: [1, 1, 0, 0],
        status: Status::Rejected,
    },
    Row {
        name: "d1",
        told: "Each club has one vote per member. Swim Buddies says no, but loses 50 to 4.",
        terms: |terms| by_members(terms, Rule::majority()),
        oem: (24, 16),
        buddies: AGAINST,
        signals: Some([Signal::Yes, Signal::No]),
        weights: [50, 4, 0, 0],
        status: Status::Executed,
    },
    Row {
        name: "d2",
        told: "As in d1, but most of the clubs must also agree. One of two is not enough.",
        terms: |terms| by_members(terms, Rule::double_majority()),
        oem: (24, 16),
        buddies: AGAINST,
        signals: Some([Signal::Yes, Signal::No]),
        weights: [50, 4, 0, 0],
        status: Status::Rejected,
    },
    Row {
        name: "d3",
        told: "Each club's votes are split as its members voted. It passes with 27 of 44.",
        terms: |terms| split(by_members(terms, Rule::majority())),
        oem: (24, 16),
        buddies: AS_IN_STORY,
        signals: None,
        weights: [27, 17, 0, 10],
        status: Status::Executed,
    },
    Row {
        name: "d4",
        told: "As in d1, but it needs over half of all 54 votes. It passes with 50.",
        terms: |terms| by_members(terms, Rule::majority_of_all()),
        oem: (24, 16),
        buddies: AGAINST,
        signals: Some([Signal::Yes, Signal::No]),
        weights: [50, 4, 0, 0],
        status: Status::Executed,
    },
    Row {
        name: "d5",
        told: "As in d3, but it needs over half of all 54 votes. It fails with 27.",
        terms: |terms| split(by_members(terms, Rule::majority_of_all())),
        oem: (24, 16),
        buddies: AS_IN_STORY,
        signals: None,
        weights: [27, 17, 0, 10],
        status: Status::Rejected,
    },
];

fn split(terms: Terms) -> Terms {
    Terms {
        oem: translated(terms.oem, Translation::Split {}),
        buddies: translated(terms.buddies, Translation::Split {}),
        ..terms
    }
}

fn by_members(terms: Terms, rule: Rule) -> Terms {
    let committee = deciding_by(terms.committee, rule);
    Terms {
        committee: weighing(committee, Basis::ByMembers),
        ..terms
    }
}

/// Plays the row with this name.
pub async fn play(host: &dyn Host, name: &str) -> StoryResult<()> {
    let row = ROWS.iter().find(|row| row.name == name);
    let row = row.ok_or_else(|| StoryError::Missing {
        what: format!("variation {name}"),
    })?;
    let terms = (row.terms)(Terms::standard(&host.setting().denom));
    let venture = Venture::joined(host, terms).await?;
    let joint = venture.propose_bbq().await?;
    let [in_oem, in_buddies] = venture.await_fan_out(&joint).await?;
    venture.buddies_vote(&in_buddies, row.buddies).await?;
    venture.oem_votes(&in_oem, row.oem.0, row.oem.1).await?;
    let last = in_oem.deadline().await?.max(in_buddies.deadline().await?);
    venture.advance_to(last).await?;
    let settling = format!("processing the votes of variation {name}");
    host.settle().await.context(&settling)?;
    expect_votes(row, &venture, &joint).await?;
    venture.advance_to(joint.deadline().await?).await?;
    host.settle().await.context(settling)?;
    expect_result(row, &venture, &joint).await
}

async fn expect_votes(row: &Row, venture: &Venture<'_>, joint: &Proposal<'_>) -> StoryResult<()> {
    let groups = [&venture.oem, &venture.buddies];
    for (index, group) in groups.into_iter().enumerate() {
        let what = format!("{}) the vote of {}", row.name, group.name);
        let found = joint.vote_of(group).await?;
        match row.signals.and_then(|signals| signals.get(index).copied()) {
            Some(signal) => expect(what, &found, &Some((UpstreamBallot::Signal(signal), true)))?,
            None => {
                let split = found.is_some_and(|(ballot, own)| own && ballot.shares().is_some());
                expect(format!("{what} is split"), &split, &true)?;
            }
        }
    }
    let what = format!("{}) the votes in the committee", row.name);
    expect(what, &joint.weights().await?, &row.weights)
}

async fn expect_result(row: &Row, venture: &Venture<'_>, joint: &Proposal<'_>) -> StoryResult<()> {
    let what = format!("{}) the status of the barbecue proposal", row.name);
    expect(what, &joint.view().await?.status, &row.status)?;
    let paid = row.status == Status::Executed;
    let treasuries = if paid { PAID } else { UNPAID };
    venture.expect_treasuries(treasuries).await
}
