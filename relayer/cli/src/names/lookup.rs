//! Resolves a name to an address or seat. An ambiguous name is an error that lists the candidates.

use std::collections::BTreeMap;

use folkmoot_api::msg::{GroupView, SeatId, SeatView};
use folkmoot_chain::{Client, folded};
use folkmoot_protocol::reference::Reference;

use super::address_book::AddressBook;
use crate::chain::code::{CodeArgs, group_code};
use crate::chain::reader::{Reader, groups_of_code};
use crate::{CliError, display};

/// The maximum number of candidates that an error lists.
const MAX_LISTED: usize = 10;
/// The command that errors suggest for naming an address.
const ADD: &str = "`folkmoot names add NAME ADDRESS`";

/// The sources in which names are looked up, and the results that need to be shown.
#[derive(Debug)]
pub struct Lookup {
    pub book: AddressBook,
    /// The command's node, if it has one. It is queried for seats, and for groups that aren't in the address book.
    pub node: Option<String>,
    pub code: CodeArgs,
    /// Whether the command signs anything.
    pub signs: bool,
    /// The group in which seat names are looked up.
    pub group: Option<String>,
    /// The names of the seats that were given as payees, by payout address.
    pub payees: BTreeMap<String, String>,
    /// Notes for the user about the group names that were resolved on the chain.
    pub notes: Vec<String>,
}

impl Lookup {
    /// Resolves a name with the address book only.
    pub fn in_book(&self, name: &str) -> Result<String, CliError> {
        self.book.address(name).map(str::to_owned).ok_or_else(|| {
            CliError::refused(format!(
                "{name:?} is not an address, and is not in your address book: write an address such as wasm1…, or add \
                 the name with {ADD}"
            ))
        })
    }

    /// Resolves a group's name. An on-chain name is accepted only by read-only commands, because anyone can create a
    /// group with any name. Having a seat there proves nothing either, as a founder can give one to any wallet.
    pub async fn group(&mut self, name: &str, is_signed: bool) -> Result<String, CliError> {
        let (None, Some(node)) = (self.book.address(name), &self.node) else {
            return self.in_book(name);
        };
        let client = Client::connect(node).await?;
        let code = group_code(&client, &self.code).await.map_err(|error| {
            let what = format!(
                "{name:?} is not in your address book ({ADD}), and the chain's groups can't be listed without \
                 FOLKMOOT_CODE or FOLKMOOT_WASM"
            );
            CliError::other(what, error)
        })?;
        let groups = groups_of_code(&client, code.id).await?;
        let (exact, partial) = matching(&groups, name, |group| &group.name);
        let (what, candidates) = match exact.as_slice() {
            [only] if !is_signed => {
                self.notes.push(format!(
                    "using {name:?} to mean {}, the only group with this name; anyone can create a group with any name",
                    only.address
                ));
                return Ok(only.address.clone());
            }
            [] => (format!("no group is called {name:?}"), partial),
            [_] => {
                let why = "anyone can create a group with any name, so a name alone is not enough for signing";
                (
                    format!("{name:?} is not in your address book; {why}"),
                    exact,
                )
            }
            several => (
                format!("{} groups are called {name:?}", several.len()),
                exact,
            ),
        };
        Err(CliError::refused(format!(
            "{what}. Ask a member for your group's address, then use it directly or save it with {ADD}{}",
            listed(&candidates, group_line)
        )))
    }

    /// Resolves a member's name to a seat number.
    pub async fn seat(&self, name: &str) -> Result<SeatId, CliError> {
        let (client, group) = self.seat_context(name).await?;
        let seats = Reader::new(&client, group).seats().await?;
        match find_seat(&seats, name)? {
            Some(seat) => Ok(seat.seat),
            None => Err(no_seat(&seats, name, "write a member's name or number")),
        }
    }

    /// Resolves a payee to a seat's payout address or an address book entry. If both exist, they must agree.
    pub async fn payee(&mut self, name: &str) -> Result<String, CliError> {
        if self.node.is_none() || self.group.is_none() {
            return self.in_book(name);
        }
        let (client, group) = self.seat_context(name).await?;
        let reader = Reader::new(&client, group);
        let seats = reader.seats().await?;
        let own = self.book.address(name);
        let Some(seat) = find_seat(&seats, name)? else {
            let advice = format!(
                "the name isn't in your address book either; write an address, or save one with {ADD}"
            );
            return own
                .map(str::to_owned)
                .ok_or_else(|| no_seat(&seats, name, &advice));
        };
        let number = seat.seat;
        if seat.left_at.is_some() {
            return Err(CliError::refused(format!(
                "{name:?} was member {number}, who has left: write the address"
            )));
        }
        let address = match (reader.pay_out(number).await?.address, own) {
            (Some(paid), Some(own)) if paid != own => {
                return Err(CliError::refused(format!(
                    "{name:?} is {own} in your address book, and member {number}, who is paid to {paid}: write the address"
                )));
            }
            (Some(paid), _) => paid,
            (None, _) => {
                return Err(CliError::refused(format!(
                    "{name:?} is member {number}, who has no payout address: ask them to set one with `folkmoot \
                     treasury pay-out`, or write an address"
                )));
            }
        };
        self.payees.insert(address.clone(), seat.name.clone());
        Ok(address)
    }

    /// Resolves a claimant to a seat number, or else to an address book entry.
    pub async fn claimant(&self, name: &str) -> Result<String, CliError> {
        let (client, group) = self.seat_context(name).await?;
        let seats = Reader::new(&client, group).seats().await?;
        match (find_seat(&seats, name)?, self.book.address(name)) {
            (Some(seat), _) => Ok(seat.seat.to_string()),
            (None, Some(address)) => Ok(address.to_owned()),
            (None, None) => Err(no_seat(&seats, name, "write a member's name or an address")),
        }
    }

    async fn seat_context(&self, name: &str) -> Result<(Client, &str), CliError> {
        let (node, group) = self.node.as_ref().zip(self.group.as_ref()).ok_or_else(|| {
            CliError::refused(format!("member {name:?}: use the member's number here"))
        })?;
        Ok((Client::connect(node).await?, group))
    }
}

/// Returns the exact matches for a name, and the partial matches.
fn matching<'a, T>(
    all: &'a [T],
    name: &str,
    name_of: impl Fn(&T) -> &String,
) -> (Vec<&'a T>, Vec<&'a T>) {
    let name = folded(name.trim());
    all.iter()
        .filter(|one| folded(name_of(one)).contains(&name))
        .partition(|one| folded(name_of(one).trim()) == name)
}

/// Finds the only seat with this name. Current seats take priority over those that have ended.
pub fn find_seat<'a>(seats: &'a [SeatView], name: &str) -> Result<Option<&'a SeatView>, CliError> {
    let (mut exact, _) = matching(seats, name, |seat| &seat.name);
    if exact.iter().any(|seat| seat.left_at.is_none()) {
        exact.retain(|seat| seat.left_at.is_none());
    }
    match exact.as_slice() {
        [] => Ok(None),
        [only] => Ok(Some(only)),
        several => Err(CliError::refused(format!(
            "{} members are called {name:?}: write a member's number, or a payee's address{}",
            several.len(),
            listed(several, display::seat)
        ))),
    }
}

fn no_seat(seats: &[SeatView], name: &str, advice: &str) -> CliError {
    let (_, mut candidates) = matching(seats, name, |seat| &seat.name);
    if candidates.is_empty() {
        candidates.extend(seats.iter().filter(|seat| seat.left_at.is_none()));
    }
    let candidates = listed(&candidates, display::seat);
    if seats
        .iter()
        .any(|seat| Reference::parse(&seat.name).is_some())
    {
        return CliError::refused(format!(
            "{name:?} can't be looked up, because this group's names aren't on the chain: write the member's number{candidates}"
        ));
    }
    CliError::refused(format!(
        "no member is called {name:?}: {advice}{candidates}"
    ))
}

fn group_line(group: &GroupView) -> String {
    format!(
        "{}  {}, {}, created by {}",
        group.address,
        display::line(&group.name),
        display::count(group.core_seats, "voting member"),
        group.founder
    )
}

/// Formats the first candidates, each on a new line.
fn listed<T>(all: &[&T], line: impl Fn(&T) -> String) -> String {
    let mut lines = vec![String::new()];
    lines.extend(all.iter().take(MAX_LISTED).map(|one| line(one)));
    if all.len() > MAX_LISTED {
        lines.push(format!("and {} more", all.len() - MAX_LISTED));
    }
    lines.join("\n")
}
