//! Seat and proposal ids appear as plain integers in JSON, records and text, but are distinct types.

use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::{from_record, to_record};

#[test]
fn ids_serialize_as_plain_integers() {
    assert_eq!(serde_json::to_string(&SeatId(7)).unwrap(), "7");
    assert_eq!(
        serde_json::from_str::<ProposalId>("300").unwrap(),
        ProposalId(300)
    );
    let plain = to_record(&(7_u32, 300_u64), vec![]);
    assert_eq!(to_record(&(SeatId(7), ProposalId(300)), vec![]), plain);
    let read: (SeatId, ProposalId) = from_record(&plain, 1).unwrap();
    assert_eq!(read, (SeatId(7), ProposalId(300)));
    assert_eq!(SeatId(7).to_string(), "7");
}

#[test]
fn the_next_id_saturates_at_the_maximum() {
    assert_eq!(SeatId(1).next(), SeatId(2));
    assert_eq!(ProposalId(u64::MAX).next(), ProposalId(u64::MAX));
}

#[test]
fn parsing_an_invalid_id_reports_the_text_and_the_limit() {
    assert_eq!("12".parse(), Ok(SeatId(12)));
    let told = |text: &str| text.parse::<SeatId>().unwrap_err().to_string();
    assert_eq!(
        told("Ann"),
        "'Ann' is no number of a seat: it takes a whole number up to 4294967295"
    );
    assert!(told("4294967296").starts_with("'4294967296' is no number of a seat: "));
    assert_eq!(
        "".parse::<ProposalId>().unwrap_err().to_string(),
        "'' is no number of a proposal: it takes a whole number up to 18446744073709551615"
    );
}
