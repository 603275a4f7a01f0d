//! Every case of whether a seat can be counted as absent.

use folkmoot_rules::{
    Choice, Counted, Electorate, Heard, NotAbsent, Outcome, Place, Rule, Tally, Voter,
    early_outcome,
};

#[test]
fn a_seat_is_absent_only_if_it_left_and_is_still_waited_for() {
    for weight in [0, 3] {
        for has_left in [false, true] {
            for is_unasked in [false, true] {
                for heard in [Heard::Nothing, Heard::Carried, Heard::Counted] {
                    let place = Place {
                        weight,
                        has_left,
                        heard,
                        is_unasked,
                    };
                    let waited = weight > 0 && heard != Heard::Counted && !is_unasked;
                    assert_eq!(place.absence().is_ok(), has_left && waited, "{place:?}");
                }
            }
        }
    }
    let seat = Place {
        weight: 1,
        has_left: false,
        heard: Heard::Nothing,
        is_unasked: false,
    };
    assert_eq!(seat.absence(), Err(NotAbsent::StillASeat));
    assert_eq!(NotAbsent::StillASeat.to_string(), "it is still a seat");
}

/// A delegate's vote for a departed seat becomes final, and the seat is no longer waited for.
#[test]
fn a_departed_seats_delegated_vote_becomes_final() {
    let electorate = Electorate {
        weight: 3,
        seats: 3,
    };
    let mut tally = Tally::default();
    tally.add_ballot(Choice::Yes, 1).unwrap();
    tally.add_ballot(Choice::Yes, 1).unwrap();
    let carried = Counted::carried(Choice::Yes, 1);
    tally.cast(Voter::default(), None, carried).unwrap();
    let early = |tally: &Tally| early_outcome(&Rule::consensus(), &electorate, tally);
    assert_eq!(early(&tally), Outcome::Undecided);
    let before = tally.weight;
    let mut settle = |carried, said| {
        let own = Counted::own(said, 1);
        tally.cast(Voter::default(), Some(carried), own)
    };
    assert!(settle(Counted::carried(Choice::No, 1), Choice::No).is_err());
    settle(carried, Choice::Yes).unwrap();
    assert_eq!(tally.weight, before);
    assert_eq!(early(&tally), Outcome::Passed);
}
