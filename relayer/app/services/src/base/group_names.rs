//! Shows and finds groups by name. A group's name is public, even if its pages are not.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_journal::{Group, Model};
use folkmoot_words::{Words, say};

use super::context::Context;
use super::membership::{all_memberships, group_in_seat, has_joined};

/// How many of an address's last characters make up a group's code.
const CODE_LENGTH: usize = 8;

/// Returns a group's name, with its [`identity`] if it has a namesake.
pub fn label(chain: &Model, words: &Words, group: &Group) -> String {
    if has_namesake(chain, group) {
        full_label(words, group)
    } else {
        words.foreign(group.name())
    }
}

pub fn full_label(words: &Words, group: &Group) -> String {
    format!(
        "{} ({})",
        words.foreign(group.name()),
        identity(words, group)
    )
}

/// Returns the day of a group's founding and its code, which a founder can't choose.
pub fn identity(words: &Words, group: &Group) -> String {
    if let Some(remote) = group.remote() {
        return remote_identity(words, &remote.site, group.address());
    }
    say!(
        words,
        "group-identity",
        day = words.full_date(founded_at(group)),
        code = code(group.address())
    )
}

/// Returns the [`identity`] of a group on another site, given its address on this one.
pub(crate) fn remote_identity(words: &Words, site: &str, address: &str) -> String {
    let site = words.foreign(host_of(site));
    say!(words, "remote-identity", site = site, code = code(address))
}

/// Returns a site's URL without its scheme.
pub fn host_of(url: &str) -> &str {
    let host = url.split_once("://").map_or(url, |(_, host)| host);
    host.trim_end_matches('/')
}

/// Whether members can choose a group in a form. A group on another site needs a link of its own with this one.
fn is_reachable(group: &Group) -> bool {
    group
        .remote()
        .is_none_or(|remote| remote.proxy == group.address())
}

/// Returns when the first seat was admitted, in Unix seconds.
pub fn founded_at(group: &Group) -> u64 {
    // A copy lacks the seats of people.
    if group.remote().is_some() {
        return group.state.about.group.founded_at.unwrap_or_default();
    }
    group.state.seats.iter().next().map_or(0, |seat| seat.since)
}

/// Returns the end of an address, by which members tell two apart.
pub fn code(address: &str) -> &str {
    address
        .get(address.len().saturating_sub(CODE_LENGTH)..)
        .unwrap_or(address)
}

/// Whether the name alone could mislead the members of the group `own`. Anybody can give a group a name that looks like
/// another's, so only linked groups go without their [`identity`].
pub fn needs_identity(chain: &Model, own: &str, other: &Group) -> bool {
    let seat_there = other.state.seats.of(own);
    let seat_here = chain
        .group(own)
        .and_then(|group| group.state.seats.of(other.address()));
    let is_linked = own == other.address() || seat_there.or(seat_here).is_some_and(has_joined);
    !is_linked || has_namesake(chain, other)
}

pub(crate) fn has_namesake(chain: &Model, group: &Group) -> bool {
    // Another site chooses its groups' names, so those never make a group of this site look doubtful.
    let mut all = (chain.groups.values())
        .filter(|other| other.remote().is_none() || group.remote().is_some());
    all.any(|other| other.address() != group.address() && is_alike(other.name(), group.name()))
}

/// Ignores case, spaces and ASCII punctuation.
fn is_alike(name: &str, other: &str) -> bool {
    fn letters(name: &str) -> impl Iterator<Item = char> {
        let kept = name
            .chars()
            .filter(|letter| !letter.is_whitespace() && !letter.is_ascii_punctuation());
        kept.flat_map(char::to_lowercase)
    }
    letters(name).eq(letters(other))
}

/// Returns the group with this [`full_label`], or else all groups with this name. A name that copies another group's
/// label therefore never takes its place.
pub fn find<'m>(chain: &'m Model, typed: &str) -> Vec<&'m Group> {
    let all = || {
        chain
            .groups
            .values()
            .map(Arc::as_ref)
            .filter(|group| is_reachable(group))
    };
    let ending = typed.strip_suffix(')').unwrap_or_default();
    let labelled: Vec<_> = all()
        .filter(|group| ending.ends_with(code(group.address())))
        .collect();
    if !labelled.is_empty() {
        return labelled;
    }
    all()
        .filter(|group| is_alike(group.name(), typed))
        .collect()
}

/// Returns the groups to suggest, by name: those that the caller may read, and those linked to the caller's groups.
/// Other private groups are found only by their whole name.
pub fn known(cx: Context<'_>) -> Vec<&Group> {
    let chain: &Model = cx.chain;
    let mut groups: Vec<_> = cx.model.groups.values().map(Arc::as_ref).collect();
    for membership in all_memberships(chain, cx.caller.wallet().unwrap_or_default()) {
        let group = membership.group();
        let about = &group.state.about;
        let subgroups = about.subgroups.iter().map(|subgroup| &subgroup.group);
        let oversight = about
            .houses
            .iter()
            .chain(&about.reviewed)
            .map(|link| &link.group);
        let addresses = subgroups.chain(oversight).chain([&about.group.founder]);
        groups.extend(addresses.filter_map(|address| chain.group(address)));
        groups.extend(
            group
                .state
                .seats
                .of_groups()
                .filter_map(|seat| group_in_seat(chain, seat)),
        );
        groups.extend(chain.seats_of(group.address()).map(|(joint, _)| joint));
    }
    groups.retain(|group| is_reachable(group));
    let by_name = groups
        .into_iter()
        .map(|group| ((group.name(), group.address()), group));
    by_name.collect::<BTreeMap<_, _>>().into_values().collect()
}

/// Removes each address in brackets that follows the name of one of the site's groups.
pub fn without_group_addresses(chain: &Model, sentence: &str) -> String {
    let addresses = sentence
        .split(['(', ')'])
        .filter(|part| chain.group(part).is_some());
    addresses.fold(sentence.to_owned(), |text, address| {
        text.replace(&format!(" ({address})"), "")
    })
}
