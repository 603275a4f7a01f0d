//! Tells the books what their payments for shared resources were for, and which costs they don't have yet.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use chrono::{DateTime, Utc};
use folkmoot_commons::{Aggregate, Caller, Motion, Payment, Uuid};
use folkmoot_hub::{Filter, Hub, SettledCost};
use folkmoot_journal::Group;
use folkmoot_rules::{ProposalId, Status};
use folkmoot_services::paths;
use folkmoot_services::shared_costs::{Approval, Purpose, SharedCosts, UnapprovedCost};
use folkmoot_words::{Words, say};
use futures::future::BoxFuture;

use crate::visit::Visit;

/// The aggregate of each paid cost, by the cost's hash. A payment within the limit names only that hash.
#[derive(Default)]
struct PaidCosts(Mutex<HashMap<String, Uuid>>);

/// One cooperative's part of a cost.
struct Charge<'a> {
    about: &'a Aggregate,
    payment: Payment,
    hash: &'a str,
    /// The payer's executed decision.
    proposal: Option<ProposalId>,
    /// When the cost arose, in Unix seconds. With a `document`, it arose no earlier.
    since: u64,
    /// The name of a paid cost's motion, which leads to the event that charged it.
    document: Option<&'a str>,
}

/// Returns the visitor as a member of one of these groups.
fn reader(visit: &Visit, hub: &Hub, groups: &[&str]) -> Option<Caller> {
    let visitor = visit.caller();
    let wallet = visitor.wallet()?;
    let mut covered = groups.iter().filter(|group| visitor.covers(group));
    covered.find_map(|group| {
        let cooperative = hub.cooperative_of(group)?;
        hub.caller_or_former(wallet, Some(cooperative)).ok()
    })
}

fn purpose(words: &Words, about: &Aggregate) -> Purpose {
    let head = &about.head;
    Purpose {
        title: match start_of(about) {
            Some(start) => format!("{}, {}", head.title, words.full_date(start)),
            None => head.title.clone(),
        },
        path: Some(paths::commons(head.id)),
    }
}

fn unix(at: DateTime<Utc>) -> u64 {
    at.timestamp().cast_unsigned()
}

fn start_of(about: &Aggregate) -> Option<u64> {
    Some(unix(about.booking()?.request.period.start))
}

fn with_payments(hub: &Hub, caller: &Caller) -> Vec<Aggregate> {
    let all = hub.newest(caller, Filter::WithPayments, usize::MAX - 1);
    all.unwrap_or_default()
}

fn paid_within_limit(visit: &Visit, hub: &Hub, caller: &Caller, hash: &str) -> Option<Uuid> {
    let PaidCosts(known) = visit.site.caches.get::<PaidCosts>();
    let lock = || known.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(id) = lock().get(hash) {
        return Some(*id);
    }
    let is_waiting = |about: &&Aggregate| {
        let motion = about.head.motion.as_ref();
        motion.is_some_and(|motion| motion.sha256 == hash)
    };
    if let Some(id) = hub.read(|state| Some(state.pending().find(is_waiting)?.head.id)) {
        return Some(id);
    }
    let paid = with_payments(hub, caller);
    let mut known = lock();
    for about in &paid {
        for (_, proof) in about.head.paid_with_proofs() {
            known.insert(proof.sha256.clone(), about.head.id);
        }
    }
    known.get(hash).copied()
}

/// Anybody can cite a booking in a proposal, so this returns only the costs that the proposal really pays.
fn paid_by_vote(hub: &Hub, caller: &Caller, payer: &Group, id: ProposalId) -> Vec<Aggregate> {
    let Some((proposal, own)) = payer.proposal(id).zip(hub.cooperative_of(payer.address())) else {
        return Vec::new();
    };
    let content = &proposal.content;
    let together = SettledCost::all_in(content).into_iter().map(|cost| cost.id);
    let cited = together.chain(folkmoot_hub::cited(content).map(|(about, _)| about));
    let mut found: Vec<_> = cited
        .filter_map(|about| hub.aggregate(caller, about).ok())
        .collect();
    found.retain(|about| {
        let motion = about.head.motion.as_deref();
        about
            .head
            .paid_with_proofs()
            .any(|(paid, proof)| paid.from == own && proof.proposal == id.0)
            || motion.is_some_and(|motion| hub.fulfils(motion, own, content))
    });
    found
}

impl<'a> Charge<'a> {
    fn owed(hub: &Hub, about: &'a Aggregate) -> Vec<Self> {
        let Some(motion) = about.head.motion.as_deref() else {
            return Vec::new();
        };
        let moved_at = unix(motion.moved_at);
        let charges = motion.payments.iter().map(|payment| {
            let vote = hub.deciding(motion, payment.from);
            let executed = vote.filter(|vote| vote.view.status == Status::Executed);
            Self {
                about,
                payment: *payment,
                hash: &motion.sha256,
                proposal: executed.map(|vote| vote.view.proposal),
                since: start_of(about).map_or(moved_at, |start| start.min(moved_at)),
                document: None,
            }
        });
        charges.collect()
    }

    fn paid(about: &'a Aggregate) -> Vec<Self> {
        let start = start_of(about);
        let charges = about.head.paid_with_proofs().map(|(payment, proof)| Self {
            about,
            payment: *payment,
            hash: &proof.sha256,
            proposal: Some(ProposalId(proof.proposal)),
            since: start.unwrap_or_else(|| unix(about.head.created_at)),
            document: start.is_none().then_some(proof.document.as_str()),
        });
        charges.collect()
    }

    /// Reads the agreement's history, because the record of a paid cost doesn't say when it was charged.
    async fn arose_at(&self, hub: &Hub, caller: Option<&Caller>) -> u64 {
        let Some((document, caller)) = self.document.zip(caller) else {
            return self.since;
        };
        let ids = [self.about.head.id];
        let history = hub.trails(caller, &ids).await.unwrap_or_default();
        for logged in &history {
            if document == format!("{}{}", Motion::PREFIX, logged.event.event_id) {
                return unix(logged.event.timestamp);
            }
        }
        self.since
    }

    /// Whether the cost may have arisen before a Unix time, and its payer hadn't approved it by then.
    fn may_be_open(&self, hub: &Hub, visit: &Visit, until: u64) -> bool {
        let payer = hub.read(|state| state.group_of(self.payment.from).map(str::to_owned));
        let payer = payer.and_then(|address| visit.chain.group(&address));
        self.since < until && payer.is_some_and(|payer| !self.was_approved_before(payer, until))
    }

    fn was_approved_before(&self, payer: &Group, until: u64) -> bool {
        let mut within_limit = payer.paid_costs().iter();
        if let Some(cost) = within_limit.rfind(|cost| cost.reason == self.hash) {
            return cost.at < until;
        }
        let newest = payer.history.movements.iter().rev();
        let mut later = newest.take_while(|movement| movement.at >= until);
        self.proposal.is_some() && !later.any(|movement| movement.proposal == self.proposal)
    }
}

impl SharedCosts for Visit {
    fn paid_for(
        &self,
        words: &Words,
        payer: &Group,
        payee: &str,
        approval: Approval<'_>,
    ) -> Option<Purpose> {
        let hub = self.site.commons()?;
        let caller = reader(self, hub, &[payer.address(), payee])?;
        let paid = match approval {
            Approval::Proposal(id) => paid_by_vote(hub, &caller, payer, id),
            Approval::WithinLimit(hash) => {
                let id = paid_within_limit(self, hub, &caller, hash)?;
                vec![hub.aggregate(&caller, id).ok()?]
            }
        };
        let (first, others) = paid.split_first()?;
        let first = purpose(words, first);
        if others.is_empty() {
            return Some(first);
        }
        let (title, count) = (first.title, others.len());
        Some(Purpose {
            title: say!(words, "share-cost-and-more", title = title, count = count),
            path: Some(paths::commons("costs")),
        })
    }

    fn unapproved<'a>(
        &'a self,
        words: &'a Words,
        group: &'a Group,
        until: u64,
    ) -> BoxFuture<'a, Vec<UnapprovedCost>> {
        Box::pin(unapproved(self, words, group, until))
    }
}

async fn unapproved(
    visit: &Visit,
    words: &Words,
    group: &Group,
    until: u64,
) -> Vec<UnapprovedCost> {
    let Some(hub) = visit.site.commons() else {
        return Vec::new();
    };
    let Some(own) = hub.cooperative_of(group.address()) else {
        return Vec::new();
    };
    let caller = reader(visit, hub, &[group.address()]);
    let owing = with_debts(hub, own);
    let paid = match &caller {
        Some(caller) if until <= visit.now() => with_payments(hub, caller),
        _ => Vec::new(),
    };
    let mut charges = Vec::new();
    for about in &owing {
        charges.extend(Charge::owed(hub, about));
    }
    for about in &paid {
        charges.extend(Charge::paid(about));
    }
    let mut found = Vec::new();
    for charge in &charges {
        let Payment { from, to, amount } = charge.payment;
        let may_be_open = (from == own || to == own) && charge.may_be_open(hub, visit, until);
        if may_be_open && charge.arose_at(hub, caller.as_ref()).await < until {
            let sign = if from == own { -1 } else { 1 };
            found.push(UnapprovedCost {
                amount: amount.cents.saturating_mul(sign),
                currency: amount.currency.to_string(),
                purpose: caller.is_some().then(|| purpose(words, charge.about)),
            });
        }
    }
    found
}

/// Returns the agreements under which a cooperative owes money, or is owed it.
fn with_debts(hub: &Hub, own: Uuid) -> Vec<Aggregate> {
    let is_own = |payment: &Payment| payment.from == own || payment.to == own;
    hub.read(|state| {
        let all = state.pending();
        let owing = all.filter(|about| about.head.owed().iter().any(is_own));
        owing.cloned().collect()
    })
}
