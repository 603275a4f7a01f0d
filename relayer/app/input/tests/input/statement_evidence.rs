//! How much a statement must show before it is read without a question.

use folkmoot_input::statement::{DateOrder, Doubt, Meaning, Outcome, Reader};
use jiff::civil::date;

use super::statements::{outcome, question, read, read_with, summary};

#[test]
fn amounts_without_signs_need_confirming_unless_something_shows_their_direction() {
    let dues = "Date,Text,Amount\n2026-03-17,Ida dues,45";
    for file in [dues, "Date,Text,Amount,Balance\n2026-03-17,Ida,45,745"] {
        let doubt = read(file).to_confirm;
        assert!(
            matches!(
                doubt,
                Some(Doubt::Income {
                    line: 2,
                    amount: 4500,
                    ..
                })
            ),
            "{file}"
        );
    }
    for file in [
        "Date,Text,Amount\n2026-03-17,Ida,+45",
        "Date,Text,Amount,Status\n2026-03-17,Ida,45,Completed\n2026-03-18,Van,-5,Pending",
        "Date,Text,Credit\n2026-03-17,Ida,45",
        "Date,Text,Amount,Type\n2026-03-17,Ida,45,Credit",
        "Date,Text,Amount,Balance\n2026-03-17,Ida,45,745\n2026-03-18,Al,5,750",
    ] {
        assert_eq!(read(file).to_confirm, None, "{file}");
    }
    let signed = [read("Date,Text,Amount\n2026-02-17,Van,-1").layout];
    assert_eq!(read_with(dues, "EUR", &signed).to_confirm, None);
    let purchases = outcome("Date,Text,Amount\n2026-03-17,ACME 12,45.10", "EUR", &signed);
    assert!(matches!(purchases, Ok(Outcome::Ask(_))));
}

#[test]
fn a_rising_balance_says_nothing_about_the_oldest_row() {
    let rent = "Date,Text,Amount,Balance\n2026-03-17,Hall rent,120,580\n2026-03-18,Ida,45,625";
    let mut layout = question(rent).layout;
    layout
        .words
        .insert("2026-03-17 120".to_owned(), Meaning::Out);
    let reading = read_with(rent, "EUR", &[layout]);
    assert_eq!(
        summary(&reading),
        "03-17 -12000, 03-18 4500; 70000 to 62500"
    );
}

#[test]
fn a_remembered_order_of_dates_is_questioned_if_it_puts_the_rows_out_of_order() {
    let day_first = [read("Date,Text,Amount\n17/03/2026,Van,-1").layout];
    let file = "Date,Text,Amount\n02/09/2026,Van,-1\n02/11/2026,Van,-1\n03/04/2026,Van,-1";
    let Ok(Outcome::Ask(asked)) = outcome(file, "EUR", &day_first) else {
        panic!("no question");
    };
    assert!(matches!(asked.doubt, Doubt::DateOrder { .. }));
    let reader = Reader::new("EUR", 2, date(2026, 12, 31)).correcting();
    let Ok(Outcome::Read(reading)) = reader.read(file.as_bytes(), &day_first) else {
        panic!("the answer wasn't accepted");
    };
    assert_eq!(reading.layout.date_order, Some(DateOrder::DayFirst));
}

#[test]
fn many_purchases_show_which_unnamed_column_is_money_out() {
    let file = |shops: [&str; 3], cells: &str, other: &str| {
        let rows = shops
            .repeat(4)
            .into_iter()
            .map(|shop| format!("17.03.2026;{shop};{cells}\n"));
        format!("{}18.03.2026;Ida;{other}", rows.collect::<String>())
    };
    for (cells, other) in [("2,50;", ";45,00"), (";2,50", "45,00;")] {
        let reading = read(file(["LIDL 12", "ATM High St", "IKEA"], cells, other));
        assert_eq!((reading.money_in, reading.money_out), (4500, 3000));
        let takings = file(["POS takings", "Hall rent", "Shop"], cells, other);
        assert_eq!(question(takings).doubt, Doubt::Columns);
    }
}

#[test]
fn a_gap_in_the_balance_is_named_unless_a_misreading_could_explain_it() {
    let file = |last: &str| {
        format!(
            "Date,Text,Amount,Other,Balance\n2026-03-16,Van,-10,,690\n2026-03-17,Ida,45,,735\n2026-03-18,{last}"
        )
    };
    let reading = read(file("Oil,-5,,900"));
    assert_eq!(summary(&reading), "03-16 -1000, 03-17 4500, 03-18 -500");
    assert_eq!(reading.gaps, [4]);
    for last in ["Oil,5,,730", "Oil,-5,1.50,728.50"] {
        assert!(
            matches!(question(file(last)).doubt, Doubt::Balance { .. }),
            "{last}"
        );
    }
}
