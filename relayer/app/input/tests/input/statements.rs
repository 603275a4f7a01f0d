//! Statements in CSV: what is read, what is asked and what is refused.

use folkmoot_input::statement::{
    DateOrder, Doubt, Fees, Layout, Meaning, Outcome, Question, ReadError, Reader, Reading, Reason,
    Role, Signs,
};
use jiff::civil::date;

/// Dues of 45.00 on 17 March 2026, and a payment of 120.00 on the next day.
pub const USUAL: &str = "03-17 4500, 03-18 -12000";

pub fn outcome(
    file: impl AsRef<[u8]>,
    currency: &str,
    layouts: &[Layout],
) -> Result<Outcome, ReadError> {
    let decimals = if currency == "JPY" { 0 } else { 2 };
    Reader::new(currency, decimals, date(2026, 12, 31)).read(file.as_ref(), layouts)
}

#[track_caller]
pub fn read_with(file: impl AsRef<[u8]>, currency: &str, layouts: &[Layout]) -> Reading {
    match outcome(&file, currency, layouts) {
        Ok(Outcome::Read(reading)) => reading,
        other => panic!("{}\n{other:?}", String::from_utf8_lossy(file.as_ref())),
    }
}

#[track_caller]
pub fn read(file: impl AsRef<[u8]>) -> Reading {
    read_with(file, "EUR", &[])
}

#[track_caller]
pub fn question(file: impl AsRef<[u8]>) -> Question {
    match outcome(&file, "EUR", &[]) {
        Ok(Outcome::Ask(question)) => question,
        other => panic!("{}\n{other:?}", String::from_utf8_lossy(file.as_ref())),
    }
}

/// Lists the days in 2026 and the amounts, and then any opening and closing balances.
pub fn summary(reading: &Reading) -> String {
    let rows = reading
        .transactions
        .iter()
        .map(|one| format!("{} {}", one.date, one.amount));
    let rows = rows.collect::<Vec<_>>().join(", ").replace("2026-", "");
    match reading.opening_balance.zip(reading.closing_balance) {
        Some((opening, closing)) => format!("{rows}; {opening} to {closing}"),
        None => rows,
    }
}

#[test]
fn a_file_with_each_row_in_one_cell_is_refused() {
    let file = "\"Date,Text,Amount\"\n\"2026-03-17,Ida,45.00\"\n\"2026-03-18,Van,-120.00\"";
    let result = outcome(file, "EUR", &[]);
    assert!(
        matches!(result, Err(ReadError::NotAStatement)),
        "{result:?}"
    );
}

#[test]
fn the_direction_is_read_however_the_bank_writes_it() {
    for file in [
        "Datum;Omschrijving;Bedrag;Af Bij\n17-03-2026;Ida;45,00;Bij\n18-03-2026;Van;120,00;Af",
        "Buchungstag;Verwendungszweck;Umsatz;Soll/Haben\n17.03.2026;Ida;45,00;H\n18.03.2026;Van;120,00;S",
        "Date,Text,Amount\n2026-03-17,Ida,45.00 CR\n2026-03-18,Van,120.00 DR",
        "Date,Text,Amount\n2026-03-17,Ida,45.00CR\n2026-03-18,Van,120.00",
        "Date,Text,Amount,\n2026-03-17,Ida,+ €45.00,CR\n2026-03-18,Van,€120.00,",
        "Date,Text,Amount\n2026-03-17,Ida,EUR 45\n2026-03-18,Van,\"(€120.00)\"",
        "Date,Text,Amount,Sign\n2026-03-17,Ida,45.00,+\n2026-03-18,Van,120.00,-",
        "Date,Text,Amount in EUR\n2026-03-18,Van,120.00-\n2026-03-17,Ida,45.00",
        "Date;Libellé;Débit euros;Crédit euros\n17/03/2026;Ida;;45,00\n18/03/2026;Van;-120,00;",
        "Date,Text,Money out,Money in\n17 Mar 26,Ida,0.00,45.00\n18 MAR 26,Van,120.00,-",
        "Buchungsdatum;Verwendungszweck;Betrag (€)\n17.03.26;Ida;45,00\n18.03.26;Van;-120,00",
        "date,text,amount_cents\n2026-03-17,Ida,4500\n2026-03-18,Van,-12000",
        "17.03.2026;Ida;45,00;EUR\n18.03.2026;Van;-120,00;EUR",
        "Päivä;Selite;Euroa\n17.3.2026;Ida;45,00\n18.3.2026;Van;−120,00",
        "Account;12\nFrom;01/03/2026\n\nDate;Text;Amount\n17/03/2026;Ida;45\n\n18/03/2026;Van;-120\nEnd of report",
        "Date,Text,Original amount,Original currency,Amount\n2026-03-17,Ida,,,45\n2026-03-18,Van,-1300,SEK,-120",
    ] {
        let reading = read(file);
        assert_eq!(summary(&reading), USUAL, "{file}");
        assert_eq!(reading.transactions[0].description, "Ida", "{file}");
        assert_eq!((reading.money_in, reading.money_out), (4500, 12000));
    }
}

#[test]
fn the_balance_settles_signs_fees_and_order() {
    let usual = format!("{USUAL}; 70000 to 62500");
    for (file, expected) in [
        (
            "Date,Details,Amount,D/K\n2026-03-01,Opening balance,700.00,K\n2026-03-17,Ida,45.00,K\n2026-03-18,Van,120.00,D\n\
          2026-03-31,Turnover,120.00,D\n2026-03-31,Closing balance,625.00,K",
            &*usual,
        ),
        (
            "Date;Name / Description;Debit/credit;Amount (EUR);Resulting balance\n20260317;Ida;Credit;45,00;745,00\n\
          20260318;Van;Debit;120,00;625,00",
            &usual,
        ),
        (
            "Date,Text,Amount,Balance\n,Balance brought forward,,700\n2026-03-17,Ida,45,745\n2026-03-18,Van,120,625",
            &usual,
        ),
        (
            "17/03/2026,Ida,,45.00,745.00\n18/03/2026,Van,120.00,,625.00",
            &usual,
        ),
        (
            "Date,Text,Amount,Balance\n2026-03-17,Ida,45,700\n2026-03-18,Van,-120,745",
            &usual,
        ),
        (
            "Date,Text,Amount,Fee,Balance\n2026-03-17,Ida,45,0,745\n2026-03-18,Van,-120,2,625",
            &usual,
        ),
        (
            "Completed Date,Description,Amount,Fee,Currency,State,Balance\n2026-03-17 08:00:00,Ida,45,0,EUR,COMPLETED,745\n\
          2026-03-18 08:00:00,Van,-120,2.50,EUR,COMPLETED,622.50",
            "03-17 4500, 03-18 -12000, 03-18 -250; 70000 to 62250",
        ),
        (
            "Date,Name,Status,Currency,Gross,Fee,Net,Balance\n17/03/2026,Ida,Completed,EUR,45.00,-1.20,43.80,743.80",
            "03-17 4500, 03-17 -120; 70000 to 74380",
        ),
        (
            "Date,Description,Debit,Credit,Balance\n2026-03-17,Saw,60.00,,640.00\n2026-03-18,Saw back,-60.00,,700.00",
            "03-17 -6000, 03-18 6000; 70000 to 70000",
        ),
        (
            "Date,Text,Amount,Balance\n2026-03-18,Van,-120,635\n2026-03-18,Oil,-5,630\n2026-03-17,Ida,45,745\n2026-03-17,Al,10,755",
            "03-17 4500, 03-17 1000, 03-18 -12000, 03-18 -500; 70000 to 63000",
        ),
        (
            "Date,Text,Debit,Credit,Balance\n17/03/2026,Ida,,45,\n,Al,,10,755\n18/03/2026,Van,120,,635",
            "03-17 4500, 03-17 1000, 03-18 -12000; 70000 to 63500",
        ),
        (
            "Date,Text,Amount,Balance\n2026-03-17,Ida,45,755\n2026-03-17,Al,10,755\n2026-03-18,Van,-120,635",
            "03-17 4500, 03-17 1000, 03-18 -12000; 70000 to 63500",
        ),
        // Either row could be first, so the opening balance is unknown.
        (
            "Date,Text,Amount,Balance\n2026-03-17,Ida,45,745\n2026-03-17,Van,-45,700",
            "03-17 4500, 03-17 -4500",
        ),
    ] {
        assert_eq!(summary(&read(file)), expected, "{file}");
    }
}

#[test]
fn dates_are_read_in_the_order_that_the_file_shows() {
    for (cells, expected) in [
        (
            &["17 Mar 26", "02 SEP 26"][..],
            &["2026-03-17", "2026-09-02"][..],
        ),
        (&["17 Sept 2026"], &["2026-09-17"]),
        (
            &["17 ene 2026", "3 de febrero de 2026"],
            &["2026-01-17", "2026-02-03"],
        ),
        (
            &["\"Tue, March 17th, 2026\"", "18. März 2026 09:30"],
            &["2026-03-17", "2026-03-18"],
        ),
        (
            &["2026.03.17.", "2026年3月18日", "19032026"],
            &["2026-03-17", "2026-03-18", "2026-03-19"],
        ),
        (
            &["02/09/2026", "02/11/2026", "03/04/2026"],
            &["2026-02-09", "2026-02-11", "2026-03-04"],
        ),
        (
            &["09/02/2026", "11/02/2026", "04/03/2026"],
            &["2026-02-09", "2026-02-11", "2026-03-04"],
        ),
        (&["26-03-17", "26-03-20"], &["2026-03-17", "2026-03-20"]),
        (&["03.04.2026"], &["2026-04-03"]),
    ] {
        let rows: String = cells
            .iter()
            .map(|cell| format!("{cell},Van,-1\n"))
            .collect();
        let reading = read_with(format!("Date,Text,Amount\n{rows}"), "CAD", &[]);
        let dates = reading.transactions.iter().map(|one| one.date.to_string());
        assert_eq!(dates.collect::<Vec<_>>(), expected, "{cells:?}");
    }
}

#[test]
fn rows_that_moved_no_money_are_left_out_and_named() {
    for (file, reason) in [
        (
            "Date,Text,Amount,Status\n2026-03-17,Ida,45,Completed\n2026-03-18,Al,45,Failed",
            Reason::NotBooked,
        ),
        (
            "Started Date,Completed Date,Text,Amount,State\n2026-03-16,2026-03-17,Ida,45,COMPLETED\n2026-03-18,,Oil,-5,PENDING",
            Reason::NotBooked,
        ),
        (
            "Date,Text,Amount\n2026-03-17,Ida,45\nPending,Oil,-5",
            Reason::NotBooked,
        ),
        (
            "Date,Text,Amount\n2026-03-17,Ida,45\n,Total,45",
            Reason::Total,
        ),
        (
            "Date,Text,Amount\n2026-03-17,Ida,45\n2026-03-18,Saldo,745",
            Reason::Balance,
        ),
        (
            "Date,Text,Amount\n2026-03-17,Ida,45\n2026-03-18,New rates,",
            Reason::NoAmount,
        ),
    ] {
        let reading = read(file);
        assert_eq!(summary(&reading), "03-17 4500", "{file}");
        let left_out = reading.left_out.iter().map(|row| (row.line, row.reason));
        assert_eq!(left_out.collect::<Vec<_>>(), [(3, reason)], "{file}");
    }
    let purchases = "Date,Text,Amount\n2026-03-17,Ida,45\n2026-03-18,TOTAL,-120";
    assert_eq!(summary(&read(purchases)), USUAL);
}

#[test]
fn the_payer_and_the_reference_are_kept_and_other_columns_are_shown_as_ignored() {
    let reading = read(
        "Booking Date,Partner Name,Partner Iban,Payment Reference,Amount (EUR),Current Balance\n\
         2026-03-17,Ida Ross,DE02,March dues,45.00,745.00\n,,,second line,,",
    );
    let dues = &reading.transactions[0];
    assert_eq!(
        (&*dues.party, &*dues.description),
        ("Ida Ross", "Ida Ross March dues second line")
    );
    assert_eq!(reading.closing_balance, Some(74500));
    assert!(!reading.is_balance_checked);
    assert_eq!(reading.layout.roles[2], Role::Ignored);
    assert_eq!(reading.columns[2].examples, ["DE02"]);
}

#[test]
fn local_encodings_and_currencies_without_decimals_are_read() {
    let czech = b"Datum;\xc8\xe1stka;Zpr\xe1va\n17.03.2026;-45,00 K\xe8;P\xf8\xedsp\xecvek";
    assert_eq!(
        read_with(czech, "CZK", &[]).transactions[0].description,
        "Příspěvek"
    );
    let english = b"Date,Description,Amount\n2026-03-17,Caf\xe9 \xa35 lunch,-\xa345.00";
    assert_eq!(
        read_with(english, "GBP", &[]).transactions[0].description,
        "Café £5 lunch"
    );
    let german = b"Datum;Betrag;Verwendungszweck\n17.03.2026;-45,00;Geb\xfchr f\xfcr M\xe4rz";
    assert_eq!(read(german).transactions[0].description, "Gebühr für März");
    let yen = "日付,摘要,出金,入金\n2026/03/17,会費,,\"4,500\"\n2026/03/18,家賃,\"12,000\",";
    assert_eq!(summary(&read_with(yen, "JPY", &[])), USUAL);
}

/// Checks that a file gets a question, and that the answer is stored as JSON and then gives the usual rows.
#[track_caller]
fn check_answer(file: &str, is_expected: fn(&Doubt) -> bool, answer: impl Fn(&mut Layout)) {
    let Question {
        doubt, mut layout, ..
    } = question(file);
    assert!(is_expected(&doubt), "{file}\n{doubt:?}");
    answer(&mut layout);
    let stored = serde_json::from_str(&serde_json::to_string(&layout).unwrap()).unwrap();
    let reading = read_with(file, "EUR", &[Layout::default(), stored]);
    assert!(summary(&reading).starts_with(USUAL), "{file}\n{reading:?}");
    assert!(reading.is_remembered);
}

#[test]
fn doubtful_signs_are_asked_about() {
    for card in [
        "Date,Description,Amount\n2026-03-17,PAYMENT - THANK YOU,-45\n2026-03-18,Van,120",
        "Date,Merchant,Amount,Balance\n2026-03-17,Ida,-45,55\n2026-03-18,Van,120,175",
        "Date,Text,Amount,Balance\n2026-03-17,Ida,-45,745\n2026-03-18,Van,120,625",
    ] {
        check_answer(
            card,
            |doubt| {
                matches!(
                    doubt,
                    Doubt::Signs {
                        line: 3,
                        amount: 12000,
                        ..
                    }
                )
            },
            |layout| {
                layout.signs = Some(Signs::PositiveIsOut);
            },
        );
    }
    for unsigned in [
        "Date,Description,Amount\n2026-03-17,Hall rent,45",
        "Date,Description,Amount,Category\n2026-03-17,Ida,45,Expenses",
        "17 Mar 2026,Van hire,45.00",
        "Date,Text,Amount\n2026-03-17,ACME 12,45.10",
        "Date,Text,Amount,Richtung\n2026-03-17,Van,45,Abbuchung",
        "Date,Text,Amount\n2026-03-17,Ida,1\n2026-03-18,Van,2\n2026-03-19,Oil,3\n2026-03-20,Saw,4",
    ] {
        assert!(
            matches!(question(unsigned).doubt, Doubt::Income { .. }),
            "{unsigned}"
        );
    }
    let words = "Date,Text,Amount,Suund\n2026-03-17,Ida,45,Sisse\n2026-03-18,Van,120,Välja";
    check_answer(
        words,
        |doubt| matches!(doubt, Doubt::Word { column: 3, .. }),
        |layout| {
            layout.words.extend([
                ("sisse".to_owned(), Meaning::In),
                ("välja".to_owned(), Meaning::Out),
            ]);
        },
    );
    for columns in [
        "Code\n2026-03-17,Ida dues,45,1\n2026-03-18,Van,120,2",
        "Flow\n2026-03-17,Ida dues,45,To us\n2026-03-18,Van,120,From us",
    ] {
        let doubt = question(format!("Date,Text,Amount,{columns}")).doubt;
        assert!(matches!(doubt, Doubt::Word { column: 3, .. }), "{columns}");
    }
    let oldest = "Date,Text,Amount,Balance\n2026-03-17,Ida,45,745\n2026-03-18,Van,120,625";
    check_answer(
        oldest,
        |doubt| matches!(doubt, Doubt::Word { column: 2, .. }),
        |layout| {
            layout.words.insert("2026-03-17 45".to_owned(), Meaning::In);
        },
    );
}

#[test]
fn doubtful_columns_statuses_and_balances_are_asked_about() {
    let unnamed = "17.03.2026;Ida;45,00;\n18.03.2026;Van;;120,00";
    check_answer(
        unnamed,
        |doubt| *doubt == Doubt::Columns,
        |layout| {
            layout.roles = vec![Role::Date, Role::Party, Role::MoneyIn, Role::MoneyOut];
        },
    );
    let status = "Date,Text,Amount,Status\n2026-03-17,Ida,45,\n2026-03-18,Van,-120,Completed\n2026-03-19,Al,9,In review";
    check_answer(
        status,
        |doubt| matches!(doubt, Doubt::Word { column: 3, .. }),
        |layout| {
            layout
                .words
                .insert("in review".to_owned(), Meaning::NotBooked);
        },
    );
    let sums = "Date,Text,Amount\n2026-03-01,Algus,700\n2026-03-17,Ida,45\n2026-03-18,Van,-120\n2026-03-31,Lõpp,625";
    check_answer(
        sums,
        |doubt| matches!(doubt, Doubt::Word { word, .. } if word == "lõpp"),
        |layout| {
            layout
                .words
                .extend(["algus", "lõpp"].map(|word| (word.to_owned(), Meaning::NotBooked)));
        },
    );
    let charges = "Date,Text,Amount,Teenustasu\n2026-03-17,Ida,45,0.00\n2026-03-18,Van,-120,1.50";
    check_answer(
        charges,
        |doubt| *doubt == Doubt::Columns,
        |layout| {
            layout.roles[3] = Role::Fee;
            layout.fees = Some(Fees::Additional);
        },
    );
    let gap = "Date,Text,Amount,Balance\n2026-03-17,Ida,45,745\n2026-03-18,Van,-120,600";
    let is_gap = |doubt: &Doubt| {
        matches!(
            doubt,
            Doubt::Balance {
                line: 3,
                expected: 62500,
                found: 60000
            }
        )
    };
    let mut asked = question(gap);
    assert!(is_gap(&asked.doubt), "{asked:?}");
    asked.layout.ignore_balance();
    let reader = Reader::new("EUR", 2, date(2026, 12, 31)).correcting();
    let found = reader.read(gap.as_bytes(), &[asked.layout]);
    assert!(matches!(found, Ok(Outcome::Read(reading)) if summary(&reading) == USUAL));
    let thousands = "Date;Text;Amount\n2026-03-17;Ida;45.000\n2026-03-18;Van;-120.000";
    check_answer(
        thousands,
        |doubt| matches!(doubt, Doubt::DecimalMark { .. }),
        |layout| {
            layout.decimal_mark = Some('.');
        },
    );
}

#[test]
fn an_ambiguous_date_is_asked_about_unless_an_earlier_file_settled_it() {
    let april = "Date,Text,Amount\n03/04/2026,Van,-1";
    let Doubt::DateOrder { choices, .. } = question(april).doubt else {
        panic!("another question");
    };
    assert_eq!(choices[1], (DateOrder::MonthFirst, "2026-03-04".to_owned()));
    let earlier = [read("Date,Text,Amount\n17/03/2026,Van,-1").layout];
    assert_eq!(summary(&read_with(april, "EUR", &earlier)), "04-03 -100");
    let other_bank = outcome(april.replace("Text", "Memo"), "EUR", &earlier);
    assert!(matches!(other_bank, Ok(Outcome::Ask(_))));
}

#[test]
fn other_currencies_and_damaged_rows_are_refused() {
    for (file, error) in [
        (
            "Date,Text,Amount,Currency\n2026-03-17,Ida,45,EUR\n2026-03-18,Al,900,NOK",
            "amounts in NOK",
        ),
        (
            "Date,Text,Amount (GBP)\n2026-03-17,Ida,45",
            "amounts in GBP",
        ),
        ("Date,Text,Amount\n2026-03-17,Ida,£45", "amounts in GBP"),
        (
            "Currency:,CHF\nDate,Text,Amount\n2026-03-17,Ida,45",
            "amounts in CHF",
        ),
        (
            "Date,Text,Amount\n2026-03-17,Ida,45,50",
            "line 2 has a broken",
        ),
        (
            "Date,Text,Amount\n2026-03-17,\"Ida,45\n2026-03-18,Van\",-120",
            "line 2 has a broken",
        ),
        (
            "Date,Text,Amount\n2026-03-17,Ida,45\n2026-02-30,Van,-1",
            "line 3: \"2026-02-30\" isn't a date",
        ),
        (
            "Date,Text,Amount\n2026-03-17,Ida,45\n,Van,-1",
            "line 3: \"\" isn't a date",
        ),
        ("Date,Text,Amount\n2062-03-17,Ida,45", "in the future"),
        (
            "Date,Text,Amount\n2026-03-17,Ida,4S.00",
            "\"4S.00\" isn't an amount",
        ),
        (
            "Date,Text,Amount\n2026-03-01,Opening balance,700\n2026-03-17,Ida,-45\n2026-03-31,Closing balance,625",
            "line 4 states 62500",
        ),
        ("Date,Text,Amount\n", "no transactions"),
        (
            "Account 12 (CHF)\nDate,Text,Amount\n2026-03-17,Ida,45",
            "amounts in CHF",
        ),
        ("Date,Text,AmountUSD\n2026-03-17,Ida,45", "amounts in USD"),
        ("Name,Email\nIda,ida@example.org", "no row has a date"),
    ] {
        let found = outcome(file, "EUR", &[]).unwrap_err().to_string();
        assert!(found.contains(error), "{file}\n{found}");
    }
}
