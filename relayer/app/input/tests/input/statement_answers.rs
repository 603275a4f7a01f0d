//! Tables that can be read in two ways, of which only the treasurer or the balance knows the right one.

use folkmoot_input::statement::{Doubt, Fees, Layout, Meaning, Outcome};

use super::statements::{USUAL, outcome, question, read, read_with, summary};

/// Answers the file's only question, and checks that the answer is offered for change.
#[track_caller]
fn answered(file: &str, answer: impl Fn(&mut Layout)) -> String {
    let mut asked = question(file);
    answer(&mut asked.layout);
    let reading = read_with(file, "EUR", &[asked.layout]);
    assert!(
        reading.settled.contains(&asked.doubt.into()),
        "{:?}",
        reading.settled
    );
    summary(&reading)
}

#[test]
fn accounts_are_never_merged_without_a_question() {
    for (heading, own, other) in [
        ("Account name", "Current", "Savings"),
        ("Tili", "70010055", "70010099"),
    ] {
        let file = format!(
            "{heading},Date,Text,Amount\n{own},2026-03-17,Ida,45\n{other},2026-03-18,Top-up,120\n{own},2026-03-18,Saved,-120"
        );
        assert_eq!(
            answered(&file, |layout| layout.account = Some(own.to_owned())),
            USUAL
        );
        assert_eq!(
            answered(&file, |layout| layout.reads_all_accounts = true),
            "03-17 4500, 03-18 12000, 03-18 -12000"
        );

        let mut layout = question(&file).layout;
        layout.account = Some(own.to_owned());
        let without_own = outcome(file.replace(own, other), "EUR", &[layout]);
        assert!(
            matches!(without_own, Ok(Outcome::Ask(_))),
            "{without_own:?}"
        );
    }
    let stacked = "Account,70010099\nDate,Text,Amount\n2026-03-18,Top-up,120\n\nAccount,70010055\nDate,Text,Amount\n2026-03-17,Ida,45\n2026-03-18,Saved,-120";
    assert_eq!(
        answered(stacked, |layout| layout.account =
            Some("Account 70010055".to_owned())),
        USUAL
    );
}

#[test]
fn the_accounts_of_payers_raise_no_question_if_the_file_shows_one_of_its_own() {
    for file in [
        "Date,IBAN,Amount,Balance\n2026-03-17,DE70010011,45,745\n2026-03-18,DE70010022,-120,625",
        "Konto,Date,IBAN,Amount\nDE70010055,2026-03-17,DE70010011,45\nde70 0100 55,2026-03-18,DE70010022,-120",
    ] {
        assert!(summary(&read(file)).starts_with(USUAL), "{file}");
    }
}

#[test]
fn a_fee_that_no_balance_explains_is_asked_about() {
    let file = "Date,Text,Amount,Fee\n2026-03-17,Ida,45,0\n2026-03-18,Van,-120,2";
    assert_eq!(
        answered(file, |layout| layout.fees = Some(Fees::Included)),
        USUAL
    );
    assert_eq!(
        answered(file, |layout| layout.fees = Some(Fees::Additional)),
        format!("{USUAL}, 03-18 -200")
    );
    let on_oldest_row =
        "Date,Text,Amount,Fee,Balance\n2026-03-17,Ida,45,2,745\n2026-03-18,Van,-120,0,625";
    assert_eq!(
        answered(on_oldest_row, |layout| layout.fees = Some(Fees::Included)),
        format!("{USUAL}; 70000 to 62500")
    );
}

#[test]
fn only_the_pending_rows_that_move_the_balance_count() {
    let mut rows = [
        "2026-03-16,Hall,Completed,-9,700",
        "2026-03-17,Top-up,Pending,45,745",
        "2026-03-17,Hold,Pending,-7,745",
        "2026-03-18,Van,Completed,-120,625",
    ];
    for _ in 0..2 {
        let reading = read(format!(
            "Date,Text,Status,Amount,Balance\n{}",
            rows.join("\n")
        ));
        assert_eq!(
            summary(&reading),
            format!("03-16 -900, {USUAL}; 70900 to 62500")
        );
        assert!(reading.layout.words.is_empty());
        rows.reverse();
    }
}

#[test]
fn the_next_file_is_checked_against_a_balance_that_was_ignored() {
    let file = "Date,Text,Amount,Balance\n2026-03-17,Ida,45,745\n2026-03-18,Van,-120,999";
    let mut asked = question(file);
    assert!(matches!(asked.doubt, Doubt::Balance { .. }));
    asked.layout.ignore_balance();
    assert!(read_with(file.replace("999", "625"), "EUR", &[asked.layout]).is_balance_checked);
}

#[test]
fn rows_without_a_booking_date_or_a_direction_can_be_left_out() {
    let undated = "Date,Booked on,Text,Amount\n2026-03-17,2026-03-17,Ida,45\n2026-03-18,2026-03-19,Van,-120\n2026-03-19,,Hold,-7";
    assert_eq!(
        answered(undated, |layout| layout.undated = Some(Meaning::NotBooked)),
        USUAL
    );
    let neutral = "Date,Text,Amount,Type\n2026-03-17,Ida,45,Credit\n2026-03-18,Van,120,Debit\n2026-03-19,Hold,7,Neutral";
    assert_eq!(
        answered(neutral, |layout| {
            layout
                .words
                .insert("neutral".to_owned(), Meaning::NotBooked);
        }),
        USUAL
    );
}
