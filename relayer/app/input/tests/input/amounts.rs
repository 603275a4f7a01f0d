use folkmoot_input::{AmountError, AmountFormat};

#[test]
fn both_decimal_marks_work_in_every_language() {
    for mark in ['.', ','] {
        let euros = AmountFormat::new("EUR", 2, mark);
        for (typed, cents) in [
            ("12.50", 1_250),
            ("12,50", 1_250),
            (" 12,5\u{200b}", 1_250),
            (",5", 50),
            ("0,500", 50),
            ("1500", 150_000),
            ("1,234.56", 123_456),
            ("1.234,56", 123_456),
            ("1\u{202f}234,56", 123_456),
            ("1’234.56", 123_456),
            ("1.234.567", 123_456_700),
            ("12,34,567.00", 123_456_700),
            ("12,50 €", 1_250),
            ("60,- €", 6_000),
            ("60 Euros", 6_000),
            ("eur 12.50", 1_250),
            ("１２．５", 1_250),
        ] {
            assert_eq!(euros.read(typed), Ok(cents), "{typed}");
        }
        assert_eq!(euros.read_signed("-12,50"), Ok(-1_250));
    }
}

#[test]
fn an_ambiguous_separator_is_asked_about() {
    let ambiguous = |thousands: &str, decimal: Option<&str>| {
        Err(AmountError::Ambiguous {
            thousands: thousands.to_owned(),
            decimal: decimal.map(str::to_owned),
        })
    };
    for (decimals, mark, typed, read) in [
        (3, '.', "1,500", ambiguous("1500", Some("1.5"))),
        (3, ',', "1.234", ambiguous("1234", Some("1,234"))),
        (2, '.', "1.500", ambiguous("1500", Some("1.5"))),
        (2, '.', "1,234", ambiguous("1234", None)),
        (0, '.', "1,000", ambiguous("1000", Some("1"))),
        // This is how the web app shows amounts with three decimals in the user's own language.
        (3, '.', "1.500", Ok(1_500)),
        (3, ',', "1,500", Ok(1_500)),
    ] {
        assert_eq!(
            AmountFormat::new("X", decimals, mark).read(typed),
            read,
            "{typed}"
        );
    }
}

#[test]
fn nothing_is_rounded_or_guessed() {
    let euros = AmountFormat::new("EUR", 2, '.');
    for typed in [
        "", ".", "-1", "1e3", "1,2,3", "12 50", "1.23,45", "1,234,56", "$5", "5 USD", "1.5.000",
    ] {
        assert_eq!(euros.read(typed), Err(AmountError::Malformed), "{typed}");
    }
    assert_eq!(euros.read("0.001"), Err(AmountError::TooPrecise));
    assert_eq!(euros.read(&"9".repeat(40)), Err(AmountError::TooLarge));
}

#[test]
fn yen_are_read_as_the_site_writes_them() {
    assert_eq!(AmountFormat::new("JPY", 0, '.').read("¥1,500"), Ok(1_500));
    assert_eq!(AmountFormat::new("CLP", 0, ',').read("1.500"), Ok(1_500));
    assert!(AmountFormat::new("JPY", 0, '.').read("1.500").is_err());
    assert!(AmountFormat::new("uatom", 0, '.').read("1,500").is_err());
}

#[test]
fn only_the_writers_own_mark_separates_thousands() {
    for (mark, thousands, mistyped) in [('.', "12,500", "€12.500"), (',', "12.500", "12,500 €")]
    {
        let euros = AmountFormat::new("EUR", 2, mark);
        assert_eq!(euros.read(thousands), Ok(1_250_000));
        assert!(matches!(
            euros.read(mistyped),
            Err(AmountError::Ambiguous { .. })
        ));
        assert_eq!(euros.read("60 dollars"), Err(AmountError::Malformed));
    }
}
