//! Makes a new joint group wait for its founding groups, so that the first to join can't decide alone.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use folkmoot_api::founding::SetUp;
use folkmoot_api::msg::SeatSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_rules::Seconds;
use folkmoot_words::{Words, say};

/// Proposals wait until more than half of the founding groups have joined, or the time is up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct GroupsWait {
    groups: u32,
    longest: Seconds,
}

impl GroupsWait {
    pub const USUAL: Seconds = Seconds::days(30);

    /// Returns `None` unless there are several voters, and all of them are groups.
    pub fn of(seats: &[SeatSpec], longest: Seconds) -> Option<Self> {
        let mut voters = seats.iter().filter(|seat| seat.standing.is_core());
        let groups = u32::try_from(voters.clone().count()).ok()?;
        let are_groups = voters.all(|seat| matches!(seat.holder, Holder::Group { .. }));
        (are_groups && groups > 1).then_some(Self { groups, longest })
    }

    /// Returns the founder's message. `now` is the block time, in Unix seconds.
    pub fn set_up(self, now: u64) -> SetUp {
        let mut set_up = SetUp::default();
        set_up.voters = Some(self.groups);
        set_up.wait_until = Some(self.longest.after(now));
        set_up
    }

    pub fn in_words(self, words: &Words) -> String {
        say!(
            words,
            "plan-waits-for-groups",
            needed = self.groups / 2 + 1,
            groups = self.groups,
            time = words.time(self.longest)
        )
    }

    /// The plan's warning for a contract that can't wait.
    pub fn warning(words: &Words) -> String {
        say!(words, "plan-cannot-wait")
    }
}
