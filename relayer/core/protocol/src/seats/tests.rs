use folkmoot_api::msg::{SeatId, SeatView, Standing};
use folkmoot_api::wallet::{Holder, Wallet};

use super::*;

fn seat(number: u32, wallet: &str, left_at: Option<u64>) -> SeatView {
    SeatView {
        seat: SeatId(number),
        name: format!("Member {number}"),
        holder: Holder::person(vec![Wallet::Cosmos(wallet.to_owned())]),
        standing: Standing::Core,
        weight: 1,
        since: 0,
        revision: 1,
        link: None,
        announced_weight: None,
        dropping: vec![],
        offered: vec![],
        left_at,
    }
}

fn numbers<'a>(seats: impl IntoIterator<Item = &'a SeatView>) -> Vec<u32> {
    seats.into_iter().map(|seat| seat.seat.0).collect()
}

#[test]
fn a_changed_copy_shares_its_other_chunks_and_equals_a_new_table() {
    let seats = (1..=1_000).map(|number| seat(number, &format!("wallet{number}"), None));
    let before: SeatTable = seats.collect();
    assert_eq!(before.map().as_slice().len(), 1_000);
    let mut after = before.clone();
    after.put(seat(70, "wallet70", Some(5)));
    after.put(seat(200, "replacement", None));
    after.put(seat(500, "wallet500", None));
    after.put(seat(1_001, "wallet70", None));

    assert_eq!(after.map().changed_chunks(before.map()), [1, 3, 15]);
    let is_copied =
        |chunk: &u32| !std::ptr::eq(after.map().chunk(*chunk), before.map().chunk(*chunk));
    assert_eq!((0..=15).filter(is_copied).collect::<Vec<_>>(), [1, 3, 15]);
    assert_eq!(after, after.map().as_slice().iter().cloned().collect());
    assert_eq!(numbers(after.with_key("WALLET70")), [70, 1_001]);
    assert_eq!(numbers(after.with_key("replacement")), [200]);
    assert!(after.with_key("wallet200").is_empty());
    assert_eq!(numbers(before.with_key("wallet200")), [200]);
    assert_eq!(numbers(after.ended_since(5)), [70]);
    assert_eq!(after.ended_since(6).count(), 0);
    assert_eq!(after.held_count(), 1_000);
    let last_two = after.map().starting_at(SeatId(1_000));
    assert_eq!(numbers(last_two), [1_000, 1_001]);
}

#[test]
fn a_chunk_that_was_emptied_counts_as_changed() {
    let before = SeatMap::from_iter([1, 100, 300].map(|number| seat(number, "wallet", None)));
    let mut after = before.clone();
    after.remove(SeatId(1));
    after.remove(SeatId(300));
    assert_eq!(after.changed_chunks(&before), [0, 4]);
    assert_eq!(numbers(after.as_slice()), [100]);
}

#[test]
fn an_event_names_one_seat_unless_it_can_reweigh_all_or_is_unknown() {
    let changes = |kind: &str, attributes: &[(&str, &'static str)]| {
        let mut changes = SeatChanges::default();
        changes.add_event(kind, |wanted| {
            let found = attributes.iter().find(|(key, _)| *key == wanted);
            found.map(|(_, value)| *value)
        });
        (changes.all, changes.named.into_iter().collect::<Vec<_>>())
    };
    let only_seven = (false, vec![SeatId(7)]);
    assert_eq!(changes("seat_left", &[("seat", "7")]), only_seven);
    let dropping = [("what", "wallet_dropping"), ("subject", "7")];
    assert_eq!(changes("attention_needed", &dropping), only_seven);
    let failed = [("what", "execution_failed"), ("subject", "7")];
    assert_eq!(changes("attention_needed", &failed), (false, vec![]));
    assert_eq!(changes("charter_amended", &[]), (true, vec![]));
    assert_eq!(changes("seats_shuffled", &[]), (true, vec![]));
}
