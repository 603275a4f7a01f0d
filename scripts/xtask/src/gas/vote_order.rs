//! Chooses which members vote on a proposal, and which votes are measured.

use folkmoot_api::limits::MAX_BATCH;

use super::operation::VotePosition;

/// The number of members who vote: all of them if the last vote is measured, otherwise one more than a majority.
pub fn voters(members: usize) -> usize {
    if measures_last(members) {
        members
    } else {
        (deciding(members) + 2).min(members)
    }
}

/// The index of the vote that gives yes a majority.
fn deciding(members: usize) -> usize {
    members / 2
}

/// The last member's vote is measured only in large groups.
fn measures_last(members: usize) -> bool {
    members > MAX_BATCH
}

/// Classifies the vote at index `place`, or returns `None` if it is not measured. A measured voter needs an account.
pub fn turn(place: usize, members: usize) -> Option<VotePosition> {
    let deciding = deciding(members);
    Some(match place {
        0 => VotePosition::First,
        _ if place == deciding => VotePosition::Deciding,
        _ if place == deciding + 1 => VotePosition::Afterwards,
        1 => VotePosition::Second,
        _ if place + 1 == members && measures_last(members) => VotePosition::Last,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_vote_is_named_by_what_it_does() {
        let turns = |members| -> Vec<(usize, VotePosition)> {
            let turns = (0..members).map(|place| turn(place, members));
            turns
                .enumerate()
                .filter_map(|(place, turn)| Some((place, turn?)))
                .collect()
        };
        let (deciding, later) = (VotePosition::Deciding, VotePosition::Afterwards);
        assert_eq!(
            turns(3),
            [(0, VotePosition::First), (1, deciding), (2, later)]
        );
        let fifty = [
            (0, VotePosition::First),
            (1, VotePosition::Second),
            (25, deciding),
            (26, later),
        ];
        assert_eq!(turns(50), fifty);
        assert_eq!(turns(1_000).last(), Some(&(999, VotePosition::Last)));
        assert_eq!([3, 50, 1_000].map(voters), [3, 27, 1_000]);
    }
}
