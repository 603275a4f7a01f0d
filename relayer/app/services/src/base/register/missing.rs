//! Finds the level of each group that has none in the database.
//!
//! A private group's register may be lost, or await an import. Such a group counts as members-only, since the chain
//! doesn't say how private it is. On a site, any other subgroup has its parent's level, and the rest are members-only.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Weak};

use folkmoot_journal::{Group, Model};
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::ProposalId;

use super::privacy::Privacy;
use super::store::Profile;

/// A group is private from its founding, so its earliest seats show whether it is.
const EARLIEST_SEATS: usize = 200;

/// Each group's settings, by address.
#[derive(Default)]
pub(super) struct Profiles {
    stored: BTreeMap<String, Profile>,
    missing: BTreeSet<String>,
    /// Whether the chain is a site's own, where a group is members-only by default.
    is_site: bool,
    /// The levels of a site's groups that have no stored level, and aren't in `missing`.
    defaults: BTreeMap<String, Privacy>,
    /// The privacy and the currency of each group on another site, which that site reports.
    remote: BTreeMap<String, (Privacy, String)>,
    /// The stored settings, with the groups in `missing` made members-only, and with `defaults` and `remote`.
    effective: Arc<BTreeMap<String, Profile>>,
    /// The model that `missing` was derived from.
    examined: Weak<Model>,
}

impl Profiles {
    pub(super) fn effective(&self) -> Arc<BTreeMap<String, Profile>> {
        Arc::clone(&self.effective)
    }

    pub(super) const fn missing(&self) -> &BTreeSet<String> {
        &self.missing
    }

    pub(super) const fn defaults(&self) -> &BTreeMap<String, Privacy> {
        &self.defaults
    }

    pub(super) fn default_to_members(&mut self) {
        self.is_site = true;
        self.examined = Weak::new();
    }

    /// Also answers for a group that is newer than `chain`, or than the last model that was examined.
    pub(super) fn privacy_of(&self, chain: &Model, address: &str) -> Privacy {
        let group = chain.group(address);
        if let Some(copy) = group.and_then(Group::remote) {
            return Privacy::from(copy.privacy.clone());
        }
        if self.missing.contains(address) {
            return Privacy::Members;
        }
        if let Some(stored) = self.stored.get(address).filter(|stored| stored.has_level()) {
            return stored.privacy;
        }
        match group {
            _ if !self.is_site => Privacy::Public,
            // A subgroup's founder is its parent. An account is no group, so it counts as members-only.
            Some(group) => self.privacy_of(chain, &group.state.about.group.founder),
            None => Privacy::Members,
        }
    }

    pub(super) fn replace_stored(&mut self, stored: BTreeMap<String, Profile>) {
        self.missing.retain(|group| !is_private(&stored, group));
        self.defaults.retain(|group, _| !has_level(&stored, group));
        self.stored = stored;
        self.examined = Weak::new();
        self.combine();
    }

    /// Does nothing if neither the chain nor the stored settings have changed since the last call.
    pub(super) fn examine(&mut self, chain: &Arc<Model>) {
        if std::ptr::eq(self.examined.as_ptr(), Arc::as_ptr(chain)) {
            return;
        }
        self.examined = Arc::downgrade(chain);
        // A request may hold an older model, which lacks a group.
        let mut missing = self.missing.clone();
        missing.retain(|group| chain.group(group).is_none());
        let mut remote = self.remote.clone();
        for (address, group) in &chain.groups {
            if let Some(copy) = group.remote() {
                let privacy = Privacy::from(copy.privacy.clone());
                remote.insert(address.clone(), (privacy, copy.currency.clone()));
            } else if !is_private(&self.stored, address) && self.looks_private(chain, group) {
                missing.insert(address.clone());
            }
        }
        let is_changed = missing != self.missing || remote != self.remote;
        self.missing = missing;
        self.remote = remote;
        let defaults = self.find_defaults(chain);
        if is_changed || defaults != self.defaults {
            self.defaults = defaults;
            self.combine();
        }
    }

    fn find_defaults(&self, chain: &Model) -> BTreeMap<String, Privacy> {
        let mut defaults = self.defaults.clone();
        if !self.is_site {
            return defaults;
        }
        for address in chain.groups.keys() {
            if self.missing.contains(address) || self.remote.contains_key(address) {
                defaults.remove(address);
            } else if !has_level(&self.stored, address) {
                defaults.insert(address.clone(), self.privacy_of(chain, address));
            }
        }
        defaults
    }

    fn looks_private(&self, chain: &Model, group: &Group) -> bool {
        if has_private_names(group) {
            return true;
        }
        // The partners of a joint group have public names.
        let mut partners = group.state.seats.of_groups().peekable();
        if partners.peek().is_none() {
            return false;
        }
        let first = group.proposal(ProposalId(1));
        match first.filter(|first| first.mirrors().is_none()) {
            Some(first) => Reference::parse(&first.view.title).is_some(),
            None => partners
                .flat_map(|seat| seat.holder.keys())
                .filter(|partner| !is_private(&self.stored, partner))
                .filter_map(|partner| chain.group(partner))
                .any(has_private_names),
        }
    }

    fn combine(&mut self) {
        let mut all = self.stored.clone();
        let missing = self.missing.iter().map(|group| (group, &Privacy::Members));
        for (group, privacy) in self.defaults.iter().chain(missing) {
            let profile = all.entry(group.clone()).or_default();
            profile.group.clone_from(group);
            profile.privacy = *privacy;
        }
        for (group, (privacy, currency)) in &self.remote {
            let profile = all.entry(group.clone()).or_default();
            profile.group.clone_from(group);
            profile.privacy = *privacy;
            profile.currency.clone_from(currency);
        }
        self.effective = Arc::new(all);
    }
}

fn has_level(profiles: &BTreeMap<String, Profile>, group: &str) -> bool {
    profiles.get(group).is_some_and(Profile::has_level)
}

fn is_private(profiles: &BTreeMap<String, Profile>, group: &str) -> bool {
    profiles
        .get(group)
        .is_some_and(|profile| profile.privacy.hides_names())
}

/// Whether the founder or most early members have a reference for a name. One newcomer with such a name must not hide a
/// public group.
fn has_private_names(group: &Group) -> bool {
    let earliest = group.state.seats.iter().take(EARLIEST_SEATS);
    let are_references: Vec<bool> = earliest
        .filter(|seat| !seat.holder.is_group())
        .map(|seat| Reference::parse(&seat.name).is_some())
        .collect();
    let references = are_references.iter().filter(|is_reference| **is_reference);
    are_references.first() == Some(&true) || 2 * references.count() > are_references.len()
}
