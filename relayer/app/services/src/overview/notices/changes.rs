//! Finds the members who may have new notices, without working out any member's notices.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::Arc;

use folkmoot_journal::{Group, Model};

use super::routine;
use super::silence::silent_since;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::group_in_seat;
use crate::base::notices::notice::RECENT;

/// The state of every group at one time, as far as it can change without a member's request to this site.
pub struct Snapshot {
    chain: Arc<Model>,
    /// Pairs of a group's address and a text that is only compared, such as the version of its list.
    facts: HashSet<(String, String)>,
    /// The group and the ID of each request to join.
    join_requests: HashSet<(String, String)>,
    /// The groups in each current plan for a venture or for oversight. The chain doesn't link them yet.
    plans: BTreeMap<String, Vec<String>>,
}

/// The members who may have other notices than at an earlier [`Snapshot`].
#[derive(Default)]
pub struct Affected<'a> {
    /// Any of these groups' own members may.
    pub groups: Vec<&'a Group>,
    /// In these groups, the members with duties may.
    pub duties: Vec<&'a Group>,
    /// In these groups, the members who haven't signed in may be due a letter.
    pub lists: Vec<&'a Group>,
    /// The keys of single members, such as those who have voted.
    pub wallets: Vec<&'a str>,
}

impl Snapshot {
    /// The result doesn't depend on the caller.
    pub async fn take(cx: Context<'_>) -> Result<Self, Error> {
        let select = sqlx::query_as(
            "SELECT proxy, last_cursor, CAST(0 AS BIGINT) FROM link_cursors UNION ALL SELECT grp, id, 1 FROM join_requests \
             UNION ALL SELECT grp, CAST(list_version AS TEXT), 0 FROM registers \
             UNION ALL SELECT grp, cause, 0 FROM suspended_groups",
        );
        let rows: Vec<(String, String, i64)> = select.fetch_all(cx.db.readers()).await?;
        let mut facts = HashSet::new();
        let mut join_requests = HashSet::new();
        for (address, text, is_request) in rows {
            match is_request {
                0 => facts.insert((address, text)),
                _ => join_requests.insert((address, text)),
            };
        }
        let select = sqlx::query_as(
            "SELECT id, grp, body FROM venture_plans JOIN venture_partners ON plan = id \
             WHERE deadline >= $1 AND grp != ''",
        );
        let select = select.bind(cx.now().saturating_sub(RECENT.0).cast_signed());
        let partners: Vec<(String, String, String)> = select.fetch_all(cx.db.readers()).await?;
        let mut plans = BTreeMap::<String, Vec<String>>::new();
        for (plan, group, body) in partners {
            facts.insert((group.clone(), body));
            plans.entry(plan).or_default().push(group);
        }
        for (address, group) in &cx.chain.groups {
            for fault in link_faults(cx, group) {
                facts.insert((address.clone(), fault));
            }
        }
        Ok(Self {
            chain: Arc::clone(cx.chain),
            facts,
            join_requests,
            plans,
        })
    }

    pub fn addresses(&self) -> impl Iterator<Item = &String> {
        self.chain.groups.keys()
    }

    /// `edited` has the addresses of the groups whose private data members have changed since `earlier`. `cx` must be the
    /// context of this snapshot.
    pub async fn affected_since(
        &self,
        cx: Context<'_>,
        earlier: &Self,
        edited: &BTreeSet<String>,
    ) -> Result<Affected<'_>, Error> {
        let chain: &Model = &self.chain;
        let mut affected = Affected::default();
        let mut changed = BTreeSet::from_iter(edited);
        let facts = self.facts.symmetric_difference(&earlier.facts);
        changed.extend(facts.map(|(address, _)| address));
        for (address, _) in self
            .join_requests
            .symmetric_difference(&earlier.join_requests)
        {
            affected.duties.extend(chain.group(address));
        }
        for (address, group) in &chain.groups {
            let concerned = match earlier.chain.groups.get(address) {
                Some(before) if Arc::ptr_eq(before, group) => continue,
                Some(before) if !changed.contains(address) => {
                    routine::concerned(cx, before, group).await?
                }
                _ => None,
            };
            let Some(concerned) = concerned else {
                changed.insert(address);
                continue;
            };
            for seat in concerned.seats {
                if let Some(member) = group.state.seats.get(seat) {
                    affected.wallets.extend(member.holder.keys());
                }
            }
            if concerned.includes_duties {
                affected.duties.push(group);
            }
            if concerned.includes_list {
                affected.lists.push(group);
            }
        }
        affected.groups = self.with_dependents(&changed);
        Ok(affected)
    }

    /// Returns the groups with these addresses, and those whose notices depend on them.
    fn with_dependents(&self, changed: &BTreeSet<&String>) -> Vec<&Group> {
        let chain: &Model = &self.chain;
        let mut waiting = Vec::new();
        for group in changed.iter().filter_map(|address| chain.group(address)) {
            waiting.push(group);
            waiting.extend(observers(chain, group));
        }
        let counterparties = counterparties(chain, &waiting);
        waiting.extend(counterparties);
        for partners in self.plans.values() {
            if partners.iter().any(|partner| changed.contains(partner)) {
                waiting.extend(partners.iter().filter_map(|partner| chain.group(partner)));
            }
        }
        // A joint group's notices go to its partners at every depth, including invited and former ones.
        let mut affected = BTreeMap::new();
        while let Some(group) = waiting.pop() {
            if affected.insert(group.address(), group).is_none() {
                let seats = group.state.seats.of_groups();
                waiting.extend(seats.filter_map(|seat| group_in_seat(chain, seat)));
            }
        }
        affected.into_values().collect()
    }
}

/// Returns the groups, other than its partners, whose notices depend on a group.
fn observers<'m>(chain: &'m Model, group: &'m Group) -> Vec<&'m Group> {
    let about = &group.state.about;
    // A committee's founder is its parent.
    let mut addresses = vec![about.group.founder.as_str()];
    let oversight = about.houses.iter().chain(&about.reviewed);
    addresses.extend(oversight.map(|link| link.group.as_str()));
    let proxy = chain.proxy(group.address());
    addresses.extend(proxy.map(|proxy| proxy.own().group.as_str()));
    let named = addresses
        .into_iter()
        .filter_map(|address| chain.group(address));
    // A former partner can still owe money, or be owed it.
    let joint_groups = chain.seats_of(group.address()).map(|(joint, _)| joint);
    let shared_books = joint_groups.filter(|joint| joint.joint_books().is_some());
    named.chain(shared_books).collect()
}

/// Returns the groups that have paid any of `groups`, or been paid by it. Either treasurer can reopen an old debt.
fn counterparties<'m>(chain: &'m Model, groups: &[&Group]) -> Vec<&'m Group> {
    if groups.is_empty() {
        return Vec::new();
    }
    let addresses: BTreeSet<_> = groups.iter().map(|group| group.address()).collect();
    let mut found = BTreeSet::new();
    for (address, payer) in &chain.groups {
        let is_listed = addresses.contains(address.as_str());
        let movements = payer.history.movements.iter();
        for payment in movements.filter(|movement| !movement.is_incoming) {
            if is_listed {
                found.insert(payment.other.as_str());
            } else if addresses.contains(payment.other.as_str()) {
                found.insert(address.as_str());
            }
        }
    }
    found
        .into_iter()
        .filter_map(|address| chain.group(address))
        .collect()
}

/// Describes the faults of a group's links with other sites. They arise without a block or a request.
fn link_faults(cx: Context<'_>, group: &Group) -> Vec<String> {
    let faults = group.proxies().iter().filter_map(|proxy| {
        let link = cx.links?.status(proxy.address())?;
        let since = [
            silent_since(cx, proxy),
            link.backlog.since,
            link.unknown_statement_at,
        ];
        Some(format!("{}/{since:?}", proxy.address()))
    });
    faults.collect()
}
