//! The released `Statement::parse`.

use folkmoot_input::statement::{Statement, StatementError};

fn read(text: &str, currency: &str) -> Result<Vec<String>, StatementError> {
    let all = Statement::parse(text, currency, 2)?
        .transactions
        .into_iter();
    Ok(all
        .map(|one| {
            format!(
                "{} {} {} {:?}",
                one.date, one.amount, one.description, one.balance
            )
        })
        .collect())
}

#[test]
fn the_same_transactions_are_read_from_the_layouts_of_different_banks() {
    let expected = [
        "2027-01-04 125000 Ann Lee dues Some(125000)",
        "2027-01-13 -4280 Mill, flour Some(120720)",
    ];
    for text in [
        "Date,Description,Amount,Balance\n2027-01-04,Ann Lee dues,1250.00,1250.00\n2027-01-13,\"Mill, flour\",-42.80,1207.20\n",
        "Cuenta;ES12\r\n\r\nFecha operación;Concepto;Importe;Saldo\r\n13/01/2027;Mill, flour;-42,80 €;1.207,20\r\n04/01/2027;Ann Lee dues;1.250,00;1.250,00\r\n;;;\r\n",
        "Date\tDetails\tPaid out\tPaid in\tBalance (EUR)\n1 Jan 2027\tOpening balance\t\t\t0.00\n04 Jan 2027\tAnn Lee  dues\t\t1,250.00\t1,250.00\n13 Jan 2027\tMill, flour\t42.80\t\t1,207.20",
        "Posting Date,Payee,Memo,Amount,Running Bal.\n1/4/27,Ann Lee,dues,\"1,250.00\",1250\n1/13/27,\"Mill,\",flour,(42.80),1207.2,\n",
        "Date,Description,Amount,Type,Balance\n2027-01-04T09:30,Ann Lee dues,1250,credit,1250\n2027-01-13 10:00,\"Mill,\nflour\",42.80,DEBIT,1207.20\n",
    ] {
        assert_eq!(read(text, "EUR").unwrap(), expected, "{text}");
    }
}

#[test]
fn the_currency_settles_an_ambiguous_date_and_the_balance_settles_the_order() {
    let text = "Date,Amount,Balance\n03/04/2027,-2,8\n03/04/2027,10,10";
    assert_eq!(
        read(text, "USD").unwrap(),
        ["2027-03-04 1000  Some(1000)", "2027-03-04 -200  Some(800)"]
    );
    assert_eq!(read(text, "GBP").unwrap()[0], "2027-04-03 1000  Some(1000)");
}

#[test]
fn a_row_that_cannot_be_read_is_named_and_never_skipped() {
    for (text, error) in [
        ("Name,Email\nAnn,ann@example.org", "no row has headings"),
        ("Date,Amount\n", "no transactions"),
        (
            "Date,Amount\n2027-01-04,12,50",
            "line 2 has a broken quotation",
        ),
        (
            "Date,Amount\n2027-01-04,1\n2027-02-30,1",
            "line 3: \"2027-02-30\" isn't a date",
        ),
        (
            "Date,Amount\n2027-01-04,$12",
            "line 2: \"$12\" isn't an amount",
        ),
    ] {
        let found = read(text, "EUR").unwrap_err().to_string();
        assert!(found.contains(error), "{found}");
    }
}
