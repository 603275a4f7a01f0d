//! Lists of members as files: `NAME=WALLET` on each line, or CSV.

use std::path::Path;

use folkmoot_group::msg::{SeatSpec, SeatView, Standing};
use folkmoot_group::wallet::Holder;
use folkmoot_words::{csv, read_csv};

use crate::{CliError, parse, words};

/// A list that is read needs `name` and `wallet`. Where a seat is paid to only it says itself, so `pay_out` is not read.
const COLUMNS: [&str; 7] = [
    "seat",
    "name",
    "wallet",
    "standing",
    "fixed_weight",
    "pay_out",
    "since",
];

/// Seats, one a line; empty lines and those that begin with # are nothing. Or CSV, whose first row names its columns.
pub fn members_of(path: &Path) -> Result<Vec<SeatSpec>, CliError> {
    let text = folkmoot_chain::read_text(path).map_err(CliError::file(path))?;
    let wrong = |line: u64, error: CliError| CliError::Content {
        path: path.to_owned(),
        what: "list of members",
        reason: format!("line {line}: {error}"),
    };
    let lines = (1..).zip(text.lines().map(str::trim));
    let mut lines = lines
        .filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
        .peekable();
    let is_table = |line: &str| !line.contains('=') && line.contains([',', ';', '\t']);
    if !lines.peek().is_some_and(|(_, line)| is_table(line)) {
        let seat = |(number, line)| match parse::member(line) {
            Ok(member) => Ok(core_seat(member)),
            Err(error) => Err(wrong(number, error.into())),
        };
        return lines.map(seat).collect();
    }
    let rows = read_csv(&text).into_iter();
    let mut rows = rows.skip_while(|(_, row)| row.first().is_some_and(|one| one.starts_with('#')));
    let (first, head) = rows.next().unwrap_or_default();
    let place = |column: &str| head.iter().position(|one| one.eq_ignore_ascii_case(column));
    if place("name").and(place("wallet")).is_none() {
        let expected = format!(
            "the first row of a table names its columns, name and wallet among them, not {}",
            head.join(", ")
        );
        return Err(wrong(first, CliError::refused(expected)));
    }
    rows.map(|(number, row)| {
        let cell = |column: &str| place(column).and_then(|place| row.get(place));
        seat_of(|column| cell(column).cloned().unwrap_or_default())
            .map_err(|error| wrong(number, error))
    })
    .collect()
}

fn seat_of(cell: impl Fn(&str) -> String) -> Result<SeatSpec, CliError> {
    let name = cell("name");
    if name.is_empty() {
        return Err(CliError::refused("the column name is empty"));
    }
    Ok(SeatSpec {
        name,
        holder: parse::holder(&cell("wallet"))?,
        standing: match cell("standing").as_str() {
            "" => Standing::Core,
            named => parse::standing(named)?,
        },
        weight: match cell("fixed_weight").as_str() {
            "" => None,
            named => Some(named.parse().map_err(|_| {
                CliError::refused(format!("fixed_weight {named:?}: write a whole number"))
            })?),
        },
    })
}

/// A seat with a vote.
pub fn core_seat((name, holder): (String, Holder)) -> SeatSpec {
    SeatSpec {
        name,
        holder,
        standing: Standing::Core,
        weight: None,
    }
}

/// Seats with where they are paid to, as [`members_of`] reads them again.
pub fn members_csv<'a>(
    seats: impl Iterator<Item = (&'a SeatView, Option<&'a str>)>,
    has_fixed_weights: bool,
) -> String {
    let rows = seats.map(|(seat, pay_out)| {
        let weight = (has_fixed_weights && seat.standing.is_core()).then_some(seat.weight);
        [
            seat.seat.to_string(),
            words::line(&seat.name),
            typed(&seat.holder),
            seat.standing.as_str().to_owned(),
            weight.map(|weight| weight.to_string()).unwrap_or_default(),
            pay_out.unwrap_or_default().to_owned(),
            words::instant(seat.since),
        ]
    });
    csv(COLUMNS, rows)
}

/// A holder as it is typed.
fn typed(holder: &Holder) -> String {
    match holder {
        Holder::Keys { signatures: 1, .. } => holder.keys().join("+"),
        Holder::Keys { signatures, .. } => format!("{signatures}of:{}", holder.keys().join("+")),
        Holder::Group { address, lead_time } => format!("group:{address}@{}s", lead_time.0),
        Holder::Contract { address } => format!("contract:{address}"),
    }
}
