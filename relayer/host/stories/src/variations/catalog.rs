//! The list of all variations.

use futures::future::LocalBoxFuture;

use super::table::{ROWS, play as play_row};
use super::{
    a_circle_of_groups_is_refused, a_disaster_leaves_the_groups_own_treasuries_alone,
    a_group_asked_too_late_stands_as_not_asked, a_group_that_leaves_mid_vote_counts_as_not_cast,
    a_late_roll_up_is_recorded_and_not_counted, a_period_too_short_is_refused,
    a_rejection_waits_until_its_signal_is_final, a_relayer_can_neither_forge_nor_double_a_vote,
    members_make_every_call_without_a_relayer, nobody_asked_is_no_quorum,
    signals_are_carried_through_three_levels, strangers_can_neither_ask_a_group_nor_seat_it,
};
use crate::error::StoryResult;
use crate::host::Host;

type Play = for<'h> fn(&'h dyn Host) -> LocalBoxFuture<'h, StoryResult<()>>;

/// A variation of the joint venture.
#[derive(Debug, Clone, Copy)]
pub struct Variation {
    /// A short label, such as `d1`. Related variations may share one.
    pub name: &'static str,
    /// A description of the difference and its result, for people to read.
    pub told: &'static str,
    kind: Kind,
}

#[derive(Debug, Clone, Copy)]
enum Kind {
    Row,
    Custom(Play),
}

impl Variation {
    /// Plays the variation. Fails at the first unexpected value.
    pub async fn play(&self, host: &dyn Host) -> StoryResult<()> {
        match self.kind {
            Kind::Row => play_row(host, self.name).await,
            Kind::Custom(play) => play(host).await,
        }
    }
}

/// Returns all variations. The first of [`ROWS`] is left out, because it is the main story.
pub fn all() -> impl Iterator<Item = Variation> {
    let rows = ROWS.iter().skip(1).map(|row| Variation {
        name: row.name,
        told: row.told,
        kind: Kind::Row,
    });
    rows.chain(CUSTOM.iter().map(|(name, told, play)| Variation {
        name,
        told,
        kind: Kind::Custom(*play),
    }))
}

/// The variations that need their own code.
const CUSTOM: &[(&str, &str, Play)] = &[
    (
        "a",
        "At 13 to 13, a club could still vote no or abstain, so Folkmoot waits.",
        |host| Box::pin(a_rejection_waits_until_its_signal_is_final(host)),
    ),
    (
        "e",
        "A committee vote of 6 days leaves the clubs too little time, and is refused.",
        |host| Box::pin(a_period_too_short_is_refused(host)),
    ),
    (
        "f",
        "The server is down until day 7. A club's vote arrives late and doesn't count.",
        |host| Box::pin(a_late_roll_up_is_recorded_and_not_counted(host)),
    ),
    (
        "g",
        "The committee joins a federation. Votes pass up through all three levels.",
        |host| Box::pin(signals_are_carried_through_three_levels(host)),
    ),
    (
        "g",
        "A club can't admit, as a member, the federation that it belongs to.",
        |host| Box::pin(a_circle_of_groups_is_refused(host)),
    ),
    (
        "h",
        "With no server, members send in the votes themselves. The result is the same.",
        |host| Box::pin(members_make_every_call_without_a_relayer(host)),
    ),
    (
        "i",
        "A dishonest server can't fake a vote or count one twice.",
        |host| Box::pin(a_relayer_can_neither_forge_nor_double_a_vote(host)),
    ),
    (
        "j",
        "The committee runs out of money. It can't touch the clubs' own money.",
        |host| Box::pin(a_disaster_leaves_the_groups_own_treasuries_alone(host)),
    ),
    (
        "k",
        "A club gets the proposal too late to vote, so nobody waits for it.",
        |host| Box::pin(a_group_asked_too_late_stands_as_not_asked(host)),
    ),
    (
        "k",
        "Neither club gets the proposal, so it fails for lack of votes.",
        |host| Box::pin(nobody_asked_is_no_quorum(host)),
    ),
    (
        "l",
        "A club leaves the committee during the vote, and counts as not voting.",
        |host| Box::pin(a_group_that_leaves_mid_vote_counts_as_not_cast(host)),
    ),
    (
        "m",
        "Outsiders can't make a club vote on their proposals or join their group.",
        |host| Box::pin(strangers_can_neither_ask_a_group_nor_seat_it(host)),
    ),
];
