//! Validates a federation file: every name resolves, no group is indirectly its own member, and the groups are sorted
//! into the order in which they can be created.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use cosmwasm_std::HexBinary;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::limits::{MAX_NAME, MAX_REPRESENTATIVES};
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_chain::CodeInfo;
use folkmoot_founding::Founding;
use reqwest::Url;
use secrecy::SecretString;

use super::file::{FederationFile, GroupEntry, RelayerEntry};
use super::group::Group;
use super::limits;
use super::ordering::{check_lead_times, sort_members_first};
use super::oversight::{check_response_time, parse_house};
use super::seat::{Seat, seat};
use super::wait::skips_wait;
use crate::commands::group::read_members;
use crate::input::read_charter;
use crate::{CliError, parse};

/// The groups' addresses, by name.
pub type Addresses = BTreeMap<String, String>;

#[derive(Debug, Clone)]
pub struct Federation {
    /// Distinguishes this federation from another whose groups have the same names.
    pub salt: String,
    /// Sorted so that each group comes after its member groups.
    pub groups: Vec<Group>,
    pub relayer: Option<RelayerEntry>,
}

impl Federation {
    /// Validates a file. Relative paths in it are resolved against the folder `base`.
    pub fn of(file: FederationFile, base: &Path) -> Result<Self, CliError> {
        if file.groups.is_empty() {
            return Err(CliError::refused(
                "the federation has no groups: add a [[groups]] table",
            ));
        }
        let names = names(&file.groups)?;
        let all_skip_wait = skips_wait(file.wait_for_groups.as_deref())?;
        let mut groups = Vec::new();
        for entry in file.groups {
            let name = entry.name.clone();
            let group = check_relayer_keys(&entry, file.relayer.is_some())
                .and_then(|()| group(entry, base, &names, all_skip_wait));
            groups.push(group.map_err(|error| in_group(&name, &error))?);
        }
        let groups = sort_members_first(groups)?;
        check_lead_times(&groups)?;
        for group in &groups {
            check_overseer(group, &groups).map_err(|error| in_group(&group.name, &error))?;
        }
        let federation = Self {
            salt: file.salt,
            groups,
            relayer: file.relayer,
        };
        limits::check(&federation)?;
        Ok(federation)
    }

    /// Plans a group's founding. `addresses` needs those of its member groups.
    pub fn founding(
        &self,
        group: &Group,
        founder: &str,
        code: &CodeInfo,
        addresses: &Addresses,
    ) -> Result<Founding, CliError> {
        let message = InstantiateMsg {
            name: group.name.clone(),
            charter: group.first_charter(),
            seats: group.seats_at(addresses)?,
            founded: false,
        };
        Ok(Founding {
            deposit: group.founding_deposit(),
            ..Founding::new(message, founder.to_owned(), code.clone(), self.salt.clone())
        })
    }

    /// Computes every group's address, which depends on neither its seats nor its rules.
    pub fn addresses(&self, founder: &str, code: &CodeInfo) -> Result<Addresses, CliError> {
        let mut addresses = Addresses::new();
        for group in &self.groups {
            let address = self.founding(group, founder, code, &addresses)?.address()?;
            addresses.insert(group.name.clone(), address);
        }
        Ok(addresses)
    }
}

/// Checks a group's oversight group, if that is in the file.
fn check_overseer(group: &Group, groups: &[Group]) -> Result<(), CliError> {
    let Some(house) = &group.house else {
        return Ok(());
    };
    if house.address == group.name {
        return Err(CliError::refused("it can't be its own oversight group"));
    }
    let overseer = groups.iter().find(|one| one.name == house.address);
    overseer.map_or(Ok(()), |overseer| {
        check_response_time(house, &overseer.charter)
    })
}

/// Checks the keys that only a relayer can use. No error quotes the webhook's URL.
fn check_relayer_keys(entry: &GroupEntry, has_relayer: bool) -> Result<(), CliError> {
    if !has_relayer && (entry.notify.is_some() || entry.relayer_signs.is_some()) {
        return Err(CliError::refused(
            "`notify` and `relayer_signs` need a [relayer] table",
        ));
    }
    let is_url = |text: &str| {
        let has_scheme = text.starts_with("https://") || text.starts_with("http://");
        has_scheme && Url::parse(text).is_ok()
    };
    match entry.notify.as_deref() {
        Some(text) if !is_url(text) && !text.starts_with("file:") => Err(CliError::refused(
            "`notify` must be a URL that starts with https://, or file:PATH for a file that has the URL",
        )),
        _ => Ok(()),
    }
}

/// Collects the groups' names, and rejects invalid and duplicate ones.
fn names(groups: &[GroupEntry]) -> Result<BTreeSet<String>, CliError> {
    let mut names = BTreeSet::new();
    for group in groups {
        if group.name.is_empty() || group.name.len() > MAX_NAME {
            return Err(CliError::refused(format!(
                "group {:?}: a name must be 1 to {MAX_NAME} bytes long, but this one is {}",
                group.name,
                group.name.len()
            )));
        }
        if !names.insert(group.name.clone()) {
            return Err(CliError::refused(format!(
                "group {}: two groups have this name",
                group.name
            )));
        }
    }
    Ok(names)
}

/// Prefixes an error with the name of the group that it is about.
pub fn in_group(name: &str, error: &CliError) -> CliError {
    CliError::refused(format!("group {name}: {}", error.chain()))
}

fn group(
    entry: GroupEntry,
    base: &Path,
    names: &BTreeSet<String>,
    all_skip_wait: bool,
) -> Result<Group, CliError> {
    let seats = seats(&entry, base, names)?;
    let specs: Vec<_> = seats.iter().map(Seat::without_address).collect();
    if entry.charter.is_some() && entry.charter_file.is_some() {
        return Err(CliError::refused(
            "it has both `charter` and `charter_file`: remove one",
        ));
    }
    let table = entry.charter.clone().unwrap_or_default();
    let house = table.house.as_deref().map(|text| parse_house(text, names));
    let house = house.transpose()?;
    let mut charter = match &entry.charter_file {
        Some(path) => read_charter(&base.join(path))?,
        None => table.build(&specs, house.as_ref())?,
    };
    add_trust(&mut charter, &entry)?;
    check_representatives(&entry.representatives, &seats)?;
    let has_own_key = skips_wait(entry.wait_for_groups.as_deref())?;
    let has_voting_group = specs
        .iter()
        .any(|seat| seat.standing.is_core() && seat.holder.is_group());
    if has_own_key && !has_voting_group {
        return Err(CliError::refused(
            "wait_for_groups applies only if one of its voters is a group",
        ));
    }
    Ok(Group {
        name: entry.name,
        is_public: entry.public,
        needs_bylaws_hint: table.preset_has_bylaws()? && entry.bylaws.is_none(),
        table: entry.charter_file.is_none().then_some(table),
        charter,
        house,
        has_bylaws: entry.bylaws == Some(true),
        seats,
        representatives: entry.representatives,
        deposit: entry.deposit.as_deref().map_or(Ok(vec![]), parse::coins)?,
        skips_wait: has_voting_group && (has_own_key || all_skip_wait),
        relayer_signs: entry.relayer_signs != Some(false),
        relayer_account: None,
        site_account: None,
        notify: entry.notify.map(SecretString::from),
    })
}

/// Adds the accounts and the code that the group trusts.
fn add_trust(charter: &mut CharterSpec, entry: &GroupEntry) -> Result<(), CliError> {
    for account in &entry.group_accounts {
        charter.group_accounts.push(parse::address(account)?);
    }
    for checksum in &entry.trusted_code {
        let sum = HexBinary::from_hex(checksum)
            .ok()
            .filter(|sum| sum.len() == 32);
        charter.trusted_code.push(sum.ok_or_else(|| {
            CliError::refused(format!(
                "trusted_code {checksum:?}: write a checksum of 64 hexadecimal digits"
            ))
        })?);
    }
    Ok(())
}

fn seats(entry: &GroupEntry, base: &Path, names: &BTreeSet<String>) -> Result<Vec<Seat>, CliError> {
    let mut seats = Vec::new();
    for (index, seat) in entry.seats.iter().enumerate() {
        let place = index.saturating_add(1);
        let checked = self::seat(seat, names);
        let named =
            |error: CliError| CliError::refused(format!("member {place}: {}", error.chain()));
        seats.push(checked.map_err(named)?);
    }
    if let Some(path) = &entry.members_file {
        seats.extend(
            read_members(&base.join(path), None)?
                .into_iter()
                .map(Seat::from),
        );
    }
    if seats.is_empty() {
        return Err(CliError::refused(
            "it needs at least one member: add a [[groups.seats]] table",
        ));
    }
    Ok(seats)
}

fn check_representatives(representatives: &[String], seats: &[Seat]) -> Result<(), CliError> {
    if representatives.len() > MAX_REPRESENTATIVES {
        return Err(CliError::refused(format!(
            "a group can have at most {MAX_REPRESENTATIVES} representatives, but this one has {}",
            representatives.len()
        )));
    }
    for name in representatives {
        let holders = seats.iter().filter(|seat| &seat.name == name).count();
        if holders != 1 {
            let similar = seats
                .iter()
                .find(|seat| holders == 0 && seat.name.to_lowercase() == name.to_lowercase());
            let hint = similar.map(|seat| format!(": did you mean {:?}?", seat.name));
            return Err(CliError::refused(format!(
                "representative {name:?} matches {holders} members, but must match exactly one{}",
                hint.unwrap_or_default()
            )));
        }
        let mut named = seats.iter().filter(|seat| &seat.name == name);
        if named.any(|seat| seat.without_address().holder.is_group()) {
            return Err(CliError::refused(format!(
                "representative {name:?} is a group, but only a person can be a representative"
            )));
        }
    }
    Ok(())
}
