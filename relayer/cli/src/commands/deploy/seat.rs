//! Validates the seats in a federation file.

use std::collections::BTreeSet;

use folkmoot_api::msg::{SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::Seconds;

use super::file::SeatEntry;
use crate::{CliError, parse};

#[derive(Debug, Clone)]
pub struct Seat {
    pub name: String,
    pub holder: SeatHolder,
    pub standing: Standing,
    /// The seat's weight, if the group uses fixed weights.
    pub weight: Option<u64>,
}

/// A seat's holder, before the addresses of the federation's groups are known.
#[derive(Debug, Clone)]
pub enum SeatHolder {
    /// A holder whose address is given in the file.
    Known(Holder),
    /// A group in this federation, whose address is computed later.
    Group { name: String, lead_time: Seconds },
}

impl Seat {
    pub fn is_person(&self) -> bool {
        matches!(self.holder, SeatHolder::Known(Holder::Keys { .. }))
    }

    /// Converts the seat for computing rules. A member group's name stands in for its address.
    pub fn without_address(&self) -> SeatSpec {
        let holder = match &self.holder {
            SeatHolder::Known(holder) => holder.clone(),
            SeatHolder::Group { name, lead_time } => Holder::Group {
                address: name.clone(),
                lead_time: *lead_time,
            },
        };
        SeatSpec {
            name: self.name.clone(),
            holder,
            standing: self.standing,
            weight: self.weight,
        }
    }
}

/// Validates a seat. `names` are the names of the federation's groups.
pub fn seat(entry: &SeatEntry, names: &BTreeSet<String>) -> Result<Seat, CliError> {
    let holder = holder(entry, names)?;
    let name = match (&entry.name, &holder) {
        (Some(name), SeatHolder::Known(holder)) => parse::seat_name(name, holder)?,
        (Some(name), SeatHolder::Group { .. }) => parse::public_name(name)?,
        (None, SeatHolder::Group { name, .. }) => parse::public_name(name)?,
        (None, SeatHolder::Known(_)) => return Err(CliError::refused("it has no name")),
    };
    let standing = entry.standing.as_deref().map(str::to_lowercase);
    let standing = match standing.as_deref() {
        None | Some("core") => Standing::Core,
        Some("contributor") => Standing::Contributor,
        Some("observer") => Standing::Observer,
        Some(other) => {
            return Err(CliError::refused(format!(
                "standing {other:?}: choose from core, contributor and observer"
            )));
        }
    };
    Ok(Seat {
        name,
        holder,
        standing,
        weight: entry.weight,
    })
}

fn holder(entry: &SeatEntry, names: &BTreeSet<String>) -> Result<SeatHolder, CliError> {
    let kinds = [
        entry.wallet.is_some(),
        !entry.wallets.is_empty(),
        entry.group.is_some(),
        entry.contract.is_some(),
    ];
    let count = kinds.iter().filter(|there| **there).count();
    if count != 1 {
        return Err(CliError::refused(format!(
            "set exactly one of wallet, wallets, group and contract, not {count} of them"
        )));
    }
    if entry.group.is_none() && entry.lead_time.is_some() {
        return Err(CliError::refused(
            "lead_time applies only to a member group",
        ));
    }
    if entry.wallets.is_empty() && entry.signatures.is_some() {
        return Err(CliError::refused(
            "signatures can be set only together with wallets",
        ));
    }
    if let Some(group) = &entry.group {
        return group_holder(group, entry.lead_time.as_deref(), names);
    }
    let holder = match (&entry.wallet, &entry.contract) {
        (Some(wallet), _) => wallet.clone(),
        (None, Some(contract)) => format!("contract:{contract}"),
        (None, None) => {
            let list = entry.wallets.join("+");
            format!("{}of:{list}", entry.signatures.unwrap_or(1))
        }
    };
    Ok(SeatHolder::Known(parse::holder(&holder)?))
}

fn group_holder(
    group: &str,
    lead_time: Option<&str>,
    names: &BTreeSet<String>,
) -> Result<SeatHolder, CliError> {
    let lead_time = lead_time.ok_or_else(|| {
        CliError::refused(format!(
            "group {group:?} needs a lead_time: the longest it may take to decide, such as \"3d\""
        ))
    })?;
    let lead_time = parse::period(lead_time)?;
    if names.contains(group) {
        let name = group.to_owned();
        return Ok(SeatHolder::Group { name, lead_time });
    }
    match parse::address(group) {
        Ok(address) => Ok(SeatHolder::Known(Holder::Group { address, lead_time })),
        Err(_) => {
            let known: Vec<&str> = names.iter().map(String::as_str).collect();
            Err(CliError::refused(format!(
                "group {group:?} is neither a group in this file nor an address: choose from {}",
                known.join(", ")
            )))
        }
    }
}

impl From<SeatSpec> for Seat {
    fn from(seat: SeatSpec) -> Self {
        Self {
            name: seat.name,
            holder: SeatHolder::Known(seat.holder),
            standing: seat.standing,
            weight: seat.weight,
        }
    }
}
