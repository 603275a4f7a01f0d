//! The record of a new group's wait for its founding groups and delegates.

use cosmwasm_std::Storage;
use folkmoot_api::founding::AbsentVoters;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::msg::{Height, SeatId};
use crate::state::seats::registry;

/// The part of the wait that the seats don't show.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug)]
pub struct VotersWait {
    /// A later group seat is a delegate's offer, which replaces a voter instead of adding one.
    pub last_founding_seat: SeatId,
    /// How many invited voters haven't joined.
    pub invited: u32,
    /// Whether the invited voters are a federation's delegates. Other people are awaited only while a group is.
    pub has_delegates: bool,
    /// Whether the rules let only member groups vote, so that no person counts as a voter.
    pub has_only_groups: bool,
    /// When the year ends after which anybody can wind the group up, in Unix seconds.
    pub wind_up_from: u64,
    /// The block in which enough voters had joined. They can vote on proposals that open in a later block.
    pub ended_height: Option<Height>,
}

impl VotersWait {
    /// Returns the voters who haven't joined. A voter who has left counts neither as joined nor as absent.
    #[inline(never)]
    pub(crate) fn absent_voters(&self, storage: &dyn Storage) -> AbsentVoters {
        let mut groups = Vec::new();
        for (id, seat) in registry::group_seats(storage, None, usize::MAX) {
            if id <= self.last_founding_seat && seat.standing().is_core() && !seat.has_joined() {
                groups.push(id);
            }
        }
        let totals = registry::totals(storage);
        let awaits_people = !self.has_only_groups && (self.has_delegates || !groups.is_empty());
        AbsentVoters {
            joined: if self.has_only_groups {
                totals.groups.seats
            } else {
                u32::try_from(totals.core).unwrap_or(u32::MAX)
            },
            groups,
            invited: if awaits_people { self.invited } else { 0 },
            wind_up_from: self.wind_up_from,
        }
    }

    /// Whether somebody is absent, and no more than half of all voters have joined.
    pub(crate) fn lacks_majority(&self, storage: &dyn Storage) -> bool {
        let absent = self.absent_voters(storage);
        absent.joined < absent.voters() && absent.needed() > 0
    }
}
