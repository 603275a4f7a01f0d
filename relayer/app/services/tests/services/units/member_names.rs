//! The index of members' names.

use std::sync::Arc;

use folkmoot_api::msg::{SeatView, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Seats;
use folkmoot_rules::SeatId;
use folkmoot_services::member_names::{Index, hash_of};
use folkmoot_services::query::Query;

fn seats(count: u32, edit: impl Fn(&mut SeatView)) -> Arc<Seats> {
    let seat = |number| {
        let mut seat = SeatView {
            seat: SeatId(number),
            name: format!("Anna Núñez {number}"),
            holder: Holder::person(Vec::new()),
            standing: Standing::Core,
            weight: 1,
            since: 0,
            revision: 0,
            link: None,
            announced_weight: None,
            dropping: Vec::new(),
            offered: Vec::new(),
            left_at: None,
        };
        edit(&mut seat);
        seat
    };
    Arc::new(Seats::from((1..=count).map(seat).collect::<Vec<_>>()))
}

#[test]
fn an_index_agrees_with_a_scan_and_rebuilds_only_the_parts_that_changed() {
    let before = Arc::new(Index::new(&seats(4_000, |_| ()), &[]));
    let changed = seats(4_001, |seat| match seat.seat.0 {
        5 => seat.name = "ANNA NÚÑEZ 4001".to_owned(),
        3_000 => seat.left_at = Some(1),
        _ => {}
    });
    let after = Index::new(&changed, &[Arc::clone(&before)]);
    let pairs = before.parts.iter().zip(&after.parts);
    let shared: Vec<_> = pairs.map(|(old, new)| Arc::ptr_eq(old, new)).collect();
    assert_eq!(shared, [false, true, false, false]);
    for (name, members) in [
        ("anna núñez 4001", 2),
        ("Anna Núñez 3000", 0),
        ("Anna Núñez 5", 0),
    ] {
        let counts = after.parts.iter().map(|part| part.count(hash_of(name)));
        assert_eq!(counts.sum::<usize>(), members, "{name}");
    }
    for typed in ["", "n", "102 NUNEZ", "4001", "1anna", "zoe"] {
        let query = Query::new(typed);
        let found = after
            .parts
            .iter()
            .flat_map(|part| part.matching(query.words()));
        let scanned = changed.iter().filter(|seat| query.matches(&[&seat.name]));
        assert!(found.eq(scanned.map(|seat| seat.seat)), "{typed}");
    }
}
