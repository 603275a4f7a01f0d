//! Finds the groups whose members may have new notices, without working out any member's notices.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::Arc;

use folkmoot_journal::{Group, Model, News};

use super::admissions::waits_for_founders;
use super::silence::silent_since;
use crate::context::Context;
use crate::error::Error;
use crate::membership::{group_in_seat, joint_groups_of};
use crate::turns;
use crate::updates::RECENT;

/// The state of every group at one time, as far as it can change without a member's request to this site.
pub struct Snapshot {
    chain: Arc<Model>,
    /// Pairs of a group's address and a text that is only compared, such as a deadline that has passed.
    facts: HashSet<(String, String)>,
    /// The groups in each current plan for a venture or for oversight. The chain doesn't link them yet.
    plans: BTreeMap<String, Vec<String>>,
}

impl Snapshot {
    /// The result doesn't depend on the caller.
    pub async fn take(cx: Context<'_>) -> Result<Self, Error> {
        let select = sqlx::query_as(
            "SELECT proxy, last_cursor FROM link_cursors UNION ALL SELECT grp, id FROM join_requests \
             UNION ALL SELECT grp, cause FROM suspended_groups",
        );
        let mut facts: Vec<(String, String)> = select.fetch_all(cx.db.readers()).await?;
        let select = sqlx::query_as(
            "SELECT id, grp, body, deadline FROM venture_plans JOIN venture_partners ON plan = id \
             WHERE deadline >= $1 AND grp != ''",
        );
        let select = select.bind(cx.now().saturating_sub(RECENT.0).cast_signed());
        let partners: Vec<(String, String, String, i64)> =
            select.fetch_all(cx.db.readers()).await?;
        let mut plans = BTreeMap::<String, Vec<String>>::new();
        for (plan, group, body, deadline) in partners {
            let is_over = deadline.cast_unsigned() <= cx.now();
            facts.push((group.clone(), format!("{is_over}/{body}")));
            plans.entry(plan).or_default().push(group);
        }
        for (address, group) in &cx.chain.groups {
            for deadline in passed_deadlines(cx, group) {
                facts.push((address.clone(), deadline));
            }
        }
        Ok(Self {
            chain: Arc::clone(cx.chain),
            facts: facts.into_iter().collect(),
            plans,
        })
    }

    /// Returns the groups whose own members may have other notices than at `earlier`. `edited` has the addresses of the
    /// groups whose private data members have changed since then.
    pub fn affected_since(&self, earlier: &Self, edited: &BTreeSet<String>) -> Vec<&Group> {
        let chain: &Model = &self.chain;
        let mut changed = BTreeSet::from_iter(edited);
        let facts = self.facts.symmetric_difference(&earlier.facts);
        changed.extend(facts.map(|(address, _)| address));
        for (address, group) in &chain.groups {
            let before = earlier.chain.groups.get(address);
            if !before.is_some_and(|before| Arc::ptr_eq(before, group)) {
                changed.insert(address);
            }
        }
        let mut waiting = Vec::new();
        for group in changed.iter().filter_map(|address| chain.group(address)) {
            waiting.push(group);
            waiting.extend(observers(chain, group));
        }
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
    let newest_first = group.history.movements.iter().rev();
    let recent = newest_first.take_while(|movement| RECENT.after(movement.at) > chain.now.at);
    addresses.extend(recent.map(|movement| movement.other.as_str()));
    let named = addresses
        .into_iter()
        .filter_map(|address| chain.group(address));
    let shared_books = joint_groups_of(chain, group).filter(|joint| joint.joint_books().is_some());
    named.chain(shared_books).collect()
}

/// Names the conditions that time alone brings about, and that start a notice. The journal reads a group again at the
/// contract's own deadlines, so those needn't be here.
fn passed_deadlines(cx: Context<'_>, group: &Group) -> Vec<String> {
    let now = cx.now();
    let mut passed = Vec::new();
    // All members who haven't voted are reminded at the same time, so one of them is enough for each proposal.
    let non_voters = group.unfinished().filter_map(|proposal| {
        let mut seats = group.state.seats.held().map(|seat| seat.seat);
        seats.find(|seat| proposal.waits_for(*seat))
    });
    for seat in BTreeSet::from_iter(non_voters) {
        let news = group.recent_news(Some(seat), u64::MAX, now);
        passed.extend(news.iter().map(News::key));
    }
    for role in &group.state.about.roles {
        let endings = turns::endings(role, now).len();
        let vacancy = turns::vacancy(group, role, now);
        let is_vacant = vacancy.is_some_and(|vacancy| vacancy.announced_at <= now);
        passed.push(format!("{}/{endings}/{is_vacant}", role.role.name));
    }
    for proxy in group.proxies() {
        passed.extend(silent_since(cx, proxy).map(|since| format!("silent/{since}")));
    }
    if !waits_for_founders(cx, group) {
        passed.push("founded".to_owned());
    }
    passed
}
