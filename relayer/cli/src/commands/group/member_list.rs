//! Reads and writes member lists: files with `NAME=WALLET` on each line, or CSV.

use std::path::Path;

use folkmoot_api::msg::{SeatSpec, SeatView, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_input::members::{Fault, Member, MemberList};
use folkmoot_words::{say, spreadsheet_time};

use crate::private_texts::csv;
use crate::{CliError, display, input, list_file, parse};

/// The exported columns. An import needs only `name` and `wallet`. It ignores `pay_out`, which only the member can set.
const COLUMNS: [&str; 8] = [
    "seat",
    "name",
    "wallet",
    "standing",
    "fixed_weight",
    "pay_out",
    "since",
    "since_utc",
];

/// Reads a list of members, and prints its notices as warnings. With a `prefix`, addresses of other chains are refused.
pub fn read_members(path: &Path, prefix: Option<&str>) -> Result<Vec<SeatSpec>, CliError> {
    let list = list_file::read(path)?;
    if list.row_count() == 0 {
        input::warn(path, &say!(display::locale(), "list-empty"));
    }
    seats_of(list, path, prefix, "list-no-wallet")
}

/// The rows of a list, some of which may have no wallet.
#[derive(Default)]
pub struct People {
    pub seats: Vec<SeatSpec>,
    /// In the order of the file.
    pub invitees: Vec<Member>,
}

/// Like [`read_members`], for a site, which can invite the people who have no wallet.
pub fn read_people(path: &Path, prefix: &str, statuses: &[String]) -> Result<People, CliError> {
    let words = display::locale();
    let mut list = list_file::read_with_statuses(path, statuses)?;
    if list.row_count() == 0 {
        input::warn(path, &say!(words, "list-empty"));
    }
    for notice in list.repeated_invitees() {
        input::warn(path, &words.list_notice(&notice));
    }
    let mut invitees = list.take_invitees();
    let on_paper = list.take_without_email();
    let seats = seats_of(list, path, Some(prefix), "list-no-email")?;
    if !on_paper.is_empty() {
        input::warn(path, &words.list_without_email(&on_paper));
    }
    invitees.extend(on_paper);
    invitees.sort_by_key(|row| row.line);
    for row in &invitees {
        if let Some(weight) = row.weight.filter(|weight| *weight != 1) {
            return Err(CliError::Content {
                path: path.to_owned(),
                what: "list of members",
                reason: format!(
                    "line {}: an invited member starts with 1 vote, not {weight}",
                    row.line
                ),
            });
        }
    }
    Ok(People { seats, invitees })
}

/// `no_wallet` is the key of the message for a row that has no wallet.
fn seats_of(
    list: MemberList,
    path: &Path,
    prefix: Option<&str>,
    no_wallet: &str,
) -> Result<Vec<SeatSpec>, CliError> {
    let words = display::locale();
    let holder = |cell: &str| {
        let holder = parse::holder(cell)?;
        if let Some(prefix) = prefix {
            (holder.keys().iter()).try_for_each(|key| parse::check_prefix(key, prefix))?;
        }
        Ok::<_, parse::ParseError>(holder)
    };
    let read = list.seats(|cell| holder(cell).map_err(|error| error.to_string()));
    let (seats, notices) = read.map_err(|problems| CliError::Content {
        path: path.to_owned(),
        what: "list of members",
        reason: words.list_problems(&problems, |problem, fault| match problem.fault {
            Fault::Duplicate { first } => format!(
                "line {}: the wallet also appears on line {first}. A wallet can belong to only one member, so keep one row.",
                problem.line
            ),
            Fault::NoWallet => format!("line {}: {}", problem.line, say!(words, no_wallet)),
            _ => format!("line {}: {fault}", problem.line),
        }),
    })?;
    for notice in &notices {
        input::warn(path, &words.list_notice(notice));
    }
    Ok(seats)
}

/// Builds a seat for a voting member.
pub fn core_seat((name, holder): (String, Holder)) -> SeatSpec {
    SeatSpec {
        name,
        holder,
        standing: Standing::Core,
        weight: None,
    }
}

/// Formats seats and their payout addresses as CSV that [`read_members`] can read back.
pub fn members_csv<'a>(
    seats: impl Iterator<Item = (&'a SeatView, Option<&'a str>)>,
    has_fixed_weights: bool,
) -> String {
    let rows = seats.map(|(seat, pay_out)| {
        let weight = (has_fixed_weights && seat.standing.is_core()).then_some(seat.weight);
        [
            seat.seat.to_string(),
            display::line(&seat.name),
            format_holder(&seat.holder),
            seat.standing.as_str().to_owned(),
            weight.map(|weight| weight.to_string()).unwrap_or_default(),
            pay_out.unwrap_or_default().to_owned(),
            display::instant(seat.since),
            spreadsheet_time(seat.since),
        ]
    });
    csv(COLUMNS, rows)
}

/// Formats a holder in the syntax of [`parse::holder`].
fn format_holder(holder: &Holder) -> String {
    match holder {
        Holder::Keys { signatures: 1, .. } => holder.keys().join("+"),
        Holder::Keys { signatures, .. } => format!("{signatures}of:{}", holder.keys().join("+")),
        Holder::Group { address, lead_time } => format!("group:{address}@{}s", lead_time.0),
        Holder::Contract { address } => format!("contract:{address}"),
    }
}
