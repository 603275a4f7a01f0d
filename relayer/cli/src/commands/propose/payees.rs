//! Identifies a proposal's payees, because a bare address means nothing to voters.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{LinkState, UplinkView};
use folkmoot_chain::Node;
use serde::Serialize;

use crate::chain::reader::Reader;
use crate::{CliError, display};

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Payee {
    pub address: String,
    /// A description of the address's owner.
    pub is: String,
    /// The description without the name, for use after the payee's name and address.
    #[serde(skip)]
    aside: String,
}

/// Returns the distinct payees of these actions, in order.
pub async fn payees(reader: &Reader<'_>, actions: &[Action]) -> Result<Vec<Payee>, CliError> {
    let mut found: Vec<Payee> = Vec::new();
    for address in actions.iter().filter_map(paid) {
        if found.iter().all(|payee| payee.address != address) {
            let (is, aside) = who(reader, address).await?;
            found.push(Payee {
                address: address.to_owned(),
                aside: aside.unwrap_or_else(|| display::line(&is)),
                is,
            });
        }
    }
    Ok(found)
}

/// Returns the text to append to an action's description, which ends with its payee. Empty if the action pays nobody.
pub fn aside(payees: &[Payee], action: &Action) -> String {
    let address = paid(action);
    let payee = payees.iter().find(|one| Some(&*one.address) == address);
    payee.map_or_else(String::new, |payee| format!(", {}", payee.aside))
}

fn paid(action: &Action) -> Option<&str> {
    match action {
        Action::Spend { to: address, .. } | Action::Contribute { group: address, .. } => {
            Some(address)
        }
        _ => None,
    }
}

/// Describes an address's owner for JSON, and separately for people where the two differ.
async fn who(reader: &Reader<'_>, address: &str) -> Result<(String, Option<String>), CliError> {
    if let Some(seat) = reader.seat_of(address).await? {
        let is = format!("{}, seat {}", seat.name, seat.seat);
        return Ok((is, Some(format!("member {}", seat.seat))));
    }
    if let Some(contract) = reader.client().contract_info(address).await? {
        return Ok(match reader.of(address).group().await {
            Ok(group) => {
                let uplinks = reader.uplinks().await?;
                let is_above =
                    |link: &UplinkView| link.group == address && link.state == LinkState::Linked;
                let aside = if uplinks.iter().any(is_above) {
                    "a joint group that this group belongs to"
                } else {
                    "a group that is not a member"
                };
                (format!("the group {}", group.name), Some(aside.to_owned()))
            }
            Err(_) if contract.label.is_empty() => ("a members-only group".to_owned(), None),
            Err(_) => (format!("a contract, '{}'", contract.label), None),
        });
    }
    let (is, aside) = match reader.client().account(address).await? {
        Some(_) => (
            "an account that holds no seat here",
            Some("an account that does not belong to a member"),
        ),
        None => ("a new account: this chain has not seen it yet", None),
    };
    Ok((is.to_owned(), aside.map(str::to_owned)))
}
