//! Readiness checks.

use folkmoot_chain::{Node, Status};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::context::Context;
use crate::status::{ChainStatus, Rollback};

/// The most blocks that a ready relayer may be behind its node.
const MAX_BEHIND: u64 = 10;
/// Seconds for which a rollback is reported.
const ROLLBACK_REPORTED_FOR: u64 = 60;
/// The most groups, accounts or proposals to name in one detail.
const MAX_NAMED: usize = 3;

/// The result of the readiness checks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Health {
    /// Whether every check passed.
    pub ready: bool,
    /// Whether the node responds and has caught up.
    pub node: Part,
    /// Whether the database can be written.
    pub database: Part,
    /// Whether the relayer is keeping up with the chain.
    pub chain: Part,
    /// Whether all groups can be read.
    pub groups: Part,
    /// Whether the fees of any served group can be paid.
    pub fees: Part,
}

/// The result of one readiness check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "HealthPart")]
pub struct Part {
    /// Whether the check passed.
    pub ready: bool,
    /// An explanation for people.
    pub detail: String,
}

impl Health {
    /// Returns the details of the checks that failed.
    pub fn troubles(&self) -> impl Iterator<Item = &str> {
        let parts = [
            &self.node,
            &self.database,
            &self.chain,
            &self.groups,
            &self.fees,
        ];
        let failed = parts.into_iter().filter(|part| !part.ready);
        failed.map(|part| part.detail.as_str())
    }
}

impl Part {
    fn passed(detail: String) -> Self {
        Self {
            ready: true,
            detail,
        }
    }

    fn failed(detail: String) -> Self {
        Self {
            ready: false,
            detail,
        }
    }
}

/// Runs all checks, which queries the node and writes to the database.
pub async fn examine(context: &Context) -> Health {
    // Take the status first: the node must already have every block that was read before it is queried.
    let now = context.pulse.now();
    let clock = context.clock.now();
    let (node, status) = match context.client.status().await {
        Ok(status) => (node(context, &status), Some(status)),
        Err(error) => (Part::failed(error.to_string()), None),
    };
    let database = database(context).await;
    let chain = if now.started {
        chain(status.as_ref(), &now, clock)
    } else {
        Part::failed("the groups are still being read".to_owned())
    };
    let mut groups = groups(&now);
    // A relayer does all jobs by itself, so it stays ready.
    for (peer, why) in context.peers.down().iter() {
        groups.detail = format!("{}; the peer {peer} doesn't answer: {why}", groups.detail);
    }
    let fees = fees(context);
    Health {
        ready: node.ready && database.ready && chain.ready && groups.ready && fees.ready,
        node,
        database,
        chain,
        groups,
        fees,
    }
}

/// Checks that the gas price is within the limit, and that some group's account can pay it. A load balancer would
/// otherwise drop all groups because of one.
fn fees(context: &Context) -> Part {
    let accounts = &context.accounts;
    let price = match accounts.prices().current() {
        Ok(price) => price,
        Err(too_dear) => return Part::failed(too_dear.to_string()),
    };
    let now = context.stamp();
    let troubles = accounts.troubles(now);
    if troubles.is_empty() {
        return Part::passed(format!("a unit of gas costs {price}"));
    }
    let groups = accounts.operated();
    let mut writers: Vec<_> = groups
        .iter()
        .filter_map(|group| accounts.own(group))
        .collect();
    writers.extend(accounts.carrier().filter(|_| groups.is_empty()));
    Part {
        ready: (writers.iter()).any(|writer| accounts.trouble(writer.address(), now).is_none()),
        detail: summarize(troubles.into_iter()),
    }
}

/// Joins the first few items, and counts the rest.
fn summarize(mut all: impl ExactSizeIterator<Item = String>) -> String {
    let mut named: Vec<String> = all.by_ref().take(MAX_NAMED).collect();
    if all.len() > 0 {
        named.push(format!("and {} more", all.len()));
    }
    named.join("; ")
}

fn node(context: &Context, status: &Status) -> Part {
    let mut detail = format!("chain {} at height {}", status.chain_id, status.height);
    for node in context.client.passed_over() {
        detail.push_str("; skipping node ");
        detail.push_str(&node);
    }
    if status.catching_up {
        Part::failed(format!(
            "{detail}, and the node is catching up: wait for it, or add another one to `nodes`"
        ))
    } else {
        Part::passed(detail)
    }
}

fn groups(now: &ChainStatus) -> Part {
    let (followed, unread) = (&now.followed, &now.unread);
    let all = followed.union(&unread.keys().cloned().collect()).count();
    if unread.is_empty() {
        let subject = if all == 1 { "group is" } else { "groups are" };
        return Part::passed(format!("{all} {subject} followed{}", newer(now)));
    }
    let named = unread.iter().map(|(group, why)| format!("{group}: {why}"));
    Part::failed(format!(
        "{} of {all} groups can't be read: {}{}",
        unread.len(),
        summarize(named),
        newer(now)
    ))
}

/// Describes the proposals that only a newer relayer can read.
fn newer(now: &ChainStatus) -> String {
    let proposals = now.newer.iter().flat_map(|(group, proposals)| {
        let label = move |proposal| format!("{proposal} of {group}");
        proposals.iter().map(label)
    });
    let named: Vec<String> = proposals.take(MAX_NAMED).collect();
    if named.is_empty() {
        return String::new();
    }
    format!(
        "; proposals that are newer than this relayer are skipped until you update it: {}",
        named.join(", ")
    )
}

/// Checks that the database can be written.
async fn database(context: &Context) -> Part {
    match context.store.probe().await {
        Ok(()) => Part::passed("it can be written".to_owned()),
        Err(error) => Part::failed(format!(
            "nothing can be written: {error}; ballots are refused until its disk has room and works"
        )),
    }
}

/// Checks that the chain is being read, is making blocks, and hasn't been rolled back.
fn chain(status: Option<&Status>, now: &ChainStatus, clock: u64) -> Part {
    let read = now.next_height.saturating_sub(1);
    let Some(status) = status else {
        return Part::failed(format!(
            "read up to height {read}; the node does not answer"
        ));
    };
    let height = status.height;
    if !now.trail.agrees(status) {
        return Part::failed(format!(
            "read up to height {read}, but block {height} has changed since it was read: the chain was rolled back or \
             reset, or the node is on a fork; the groups will be reloaded immediately"
        ));
    }
    if read > height {
        return Part::failed(format!(
            "read up to height {read}, and the node is at {height}: the node is lagging, or the chain was rolled back \
             or reset; unless a node in `nodes` catches up, the groups will be reloaded within 30 seconds"
        ));
    }
    let recent = |back: &&Rollback| {
        (back.at..back.at.saturating_add(ROLLBACK_REPORTED_FOR)).contains(&clock)
    };
    if let Some(Rollback { from, to, .. }) = now.set_back.as_ref().filter(recent) {
        return Part::failed(format!(
            "the chain was rolled back or reset: it had been read up to height {from} and was found at {to}; the \
             groups were reloaded, and ballots and orders with a receipt are submitted again; ask members who voted by \
             transaction to check their votes"
        ));
    }
    if let Some((idle, interval)) = now.trail.stalled_for(clock) {
        return Part::failed(format!(
            "no block for {idle} s, but one is expected every {interval} s: the chain or the node has stalled; \
             compare the node with others, and add one of them to `nodes`"
        ));
    }
    let behind = height.saturating_sub(read);
    let detail = format!("read up to height {read}, {behind} blocks behind");
    if behind > MAX_BEHIND {
        return Part::failed(format!("{detail}, more than {MAX_BEHIND}"));
    }
    match &now.blindness {
        Some(why) => Part::passed(format!(
            "{detail}; blocks can't be read, so the groups are reloaded periodically instead, which delays all jobs: {why}"
        )),
        None => Part::passed(detail),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(height: u64) -> Status {
        Status {
            chain_id: "one-1".to_owned(),
            height,
            hash: String::new(),
            time: 0,
            catching_up: false,
            is_embedded: false,
        }
    }

    fn read(height: u64) -> ChainStatus {
        ChainStatus {
            next_height: height + 1,
            ..ChainStatus::default()
        }
    }

    #[test]
    fn a_relayer_that_is_far_behind_is_not_ready() {
        assert!(chain(Some(&at(100)), &read(100), 0).ready);
        assert!(chain(Some(&at(100)), &read(90), 0).ready);
        assert!(!chain(Some(&at(100)), &read(89), 0).ready);
        assert!(!chain(None, &read(100), 0).ready);
    }

    #[test]
    fn a_relayer_that_is_ahead_of_the_chain_is_not_ready() {
        let part = chain(Some(&at(10)), &read(74), 0);
        assert!(!part.ready && part.detail.contains("10") && part.detail.contains("74"));
    }

    #[test]
    fn a_rollback_is_reported_for_a_minute() {
        let mut now = read(12);
        now.set_back = Some(Rollback {
            from: 74,
            to: 10,
            at: 1_000,
        });
        let part = chain(Some(&at(12)), &now, 1_059);
        assert!(!part.ready && part.detail.contains("74") && part.detail.contains("10"));
        assert!(chain(Some(&at(12)), &now, 1_060).ready);
    }

    #[test]
    fn only_the_first_few_unreadable_groups_are_listed() {
        let mut now = ChainStatus::default();
        now.followed.extend(["a", "b"].map(str::to_owned));
        assert!(groups(&now).ready);
        for group in ["b", "c", "d", "e"] {
            now.unread.insert(group.to_owned(), "why".to_owned());
        }
        let part = groups(&now);
        assert!(!part.ready);
        let detail = "4 of 5 groups can't be read: b: why; c: why; d: why; and 1 more";
        assert_eq!(part.detail, detail);
    }
}
