//! All of the relayer's Prometheus metrics.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use folkmoot_chain::{Client, GasPrice};
use folkmoot_plan::Kind;
use folkmoot_protocol::intake::Code;
use folkmoot_protocol::links::LinkStatus;
use folkmoot_rules::Outcome;
use folkmoot_store::JobOutcome;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::Registry;

use crate::accounts::{Funds, OVER_SHARE, Priority};

/// The labels of metrics about jobs.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct JobLabels {
    /// The kind of job, such as `roll_up`.
    pub kind: String,
}

/// The labels of an account's balance.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct AccountLabels {
    /// The account's address.
    pub address: String,
    /// The denomination of the balance.
    pub denom: String,
}

/// The labels of fees paid.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct SpentLabels {
    /// The group's address.
    pub group: String,
    /// The kind of job.
    pub kind: String,
}

/// The labels of decided proposals.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct OutcomeLabels {
    /// One of `passed`, `rejected`, `no_quorum` and `blocked`.
    pub outcome: &'static str,
}

/// The labels of requests that the API rejected.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct RefusalLabels {
    /// The last part of the problem's type, such as `too-many-requests`, or `connections` for a rejected connection.
    pub reason: &'static str,
}

/// The labels of requests to nodes.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct RequestLabels {
    /// The node's scheme, host and port.
    pub node: String,
    /// The RPC method.
    pub method: &'static str,
}

/// The labels of a health check.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct CheckLabels {
    check: &'static str,
}

/// The labels of a link with another site.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct LinkLabels {
    /// The address of the link's proxy.
    link: String,
    /// The local group's address.
    group: String,
}

/// The labels of jobs that missed their deadline.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct MissedLabels {
    group: String,
    kind: String,
}

/// The labels of a served group.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct GroupLabels {
    group: String,
}

/// The labels of another relayer.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct PeerLabels {
    pub(crate) peer: String,
}

/// Histogram buckets for a roll-up's lag in blocks.
const LAG_BLOCKS: [f64; 8] = [1.0, 2.0, 3.0, 5.0, 10.0, 50.0, 500.0, 5_000.0];
/// Histogram buckets for a roll-up's lag in seconds.
const LAG_BUCKETS: [f64; 10] = [
    0.5, 1.0, 2.0, 5.0, 10.0, 30.0, 60.0, 300.0, 1_800.0, 7_200.0,
];

/// Declares the metrics as `comment, field: type = "name"`, with an optional constructor. The comment is the help text
/// in `/metrics`. A counter's name gets the suffix `_total`.
macro_rules! metrics {
    ($(#[doc = $help:literal] $field:ident: $type:ty = $name:literal $(, $made:expr)?;)+) => {
        /// The relayer's metrics. Clones share them.
        #[derive(Clone)]
        pub struct Metrics {
            $(#[doc = $help] pub $field: $type,)+
            registry: Arc<Registry>,
        }

        impl Metrics {
            /// Registers all metrics, starting at zero.
            pub fn new() -> Self {
                let mut registry = Registry::with_prefix("folkmoot");
                $(
                    let $field = metrics!(@made $type $(, $made)?);
                    let help = $help.trim().trim_end_matches('.');
                    registry.register($name, help, Clone::clone(&$field));
                )+
                let metrics = Self { $($field,)+ registry: Arc::default() };
                metrics.create_labelled_counters();
                Self { registry: Arc::new(registry), ..metrics }
            }
        }
    };
    (@made $type:ty, $made:expr) => { $made };
    (@made $type:ty) => { <$type>::default() };
}

metrics! {
    /// Blocks that the relayer has read.
    blocks_read: Counter = "chain_blocks_read";
    /// The height of the last block read.
    height: Gauge = "height";
    /// Blocks on the chain that the relayer hasn't read yet.
    blocks_behind: Gauge = "blocks_behind";
    /// The time of the last block read, as a Unix timestamp in seconds.
    chain_time: Gauge = "chain_time_seconds";
    /// Requests to nodes, by method.
    node_requests: Family<RequestLabels, Counter> = "node_requests";
    /// Times that the node failed to respond.
    node_failures: Counter = "node_failures";
    /// The height of the last block in the journal and the web app, or 0 if the web app is off.
    journal_height: Gauge = "journal_height";
    /// Groups that couldn't be read at the last attempt.
    groups_unread: Gauge = "groups_unread";
    /// The result of each health check: 0 if it passed, 1 for a warning, and 2 if it is failing.
    health_check_level: Family<CheckLabels, Gauge> = "health_check_level";
    /// Whether a link with another site has a fault: 1 if so, and otherwise 0.
    link_fault: Family<LinkLabels, Gauge> = "link_fault";
    /// Statements that a link's partner isn't known to have accepted.
    link_waiting: Family<LinkLabels, Gauge> = "link_waiting_statements";
    /// How long the oldest of a link's statements has been waiting, in seconds.
    link_waiting_oldest: Family<LinkLabels, Gauge> = "link_waiting_oldest_seconds";
    /// When a link's partner was last heard from, as a Unix timestamp in seconds, or 0 if never.
    link_last_heard: Family<LinkLabels, Gauge> = "link_last_heard_seconds";
    /// The seconds by which the clock of a link's partner is ahead.
    link_skew: Family<LinkLabels, Gauge> = "link_clock_skew_seconds";
    /// Completed jobs, by kind.
    jobs_done: Family<JobLabels, Counter> = "duties_done";
    /// Failed attempts at jobs, by kind.
    jobs_failed: Family<JobLabels, Counter> = "duties_failed";
    /// Jobs that missed their deadline, by group and kind.
    jobs_missed: Family<MissedLabels, Counter> = "duties_missed";
    /// When a job was last found to have missed its deadline, as a Unix timestamp in seconds, by group and kind.
    last_missed: Family<MissedLabels, Gauge> = "duties_last_missed_seconds";
    /// Whether a peer relayer answered at the last attempt: 1 if so, and otherwise 0.
    peer_up: Family<PeerLabels, Gauge> = "peer_up";
    /// Jobs that are due but not complete, by kind.
    jobs_undone: Family<JobLabels, Gauge> = "duties_undone";
    /// How long the oldest incomplete job has been due, in seconds, by kind.
    oldest_undone: Family<JobLabels, Gauge> = "duties_undone_oldest_seconds";
    /// The share of the relay buffer used by the most overdue group vote awaiting submission, from 0 to 1.
    relay_buffer_used: Gauge<f64, AtomicU64> = "relay_buffer_used_ratio";
    /// Proposals decided in the groups that the relayer follows, by outcome.
    proposals_decided: Family<OutcomeLabels, Counter> = "proposals_decided";
    /// Signed votes received and stored.
    ballots_received: Counter = "ballots_received";
    /// Signed votes that a group's contract accepted.
    ballots_carried: Counter = "ballots_carried";
    /// Signed votes that the relayer or a group's contract rejected.
    ballots_refused: Counter = "ballots_refused";
    /// Requests and connections that the API rejected for exceeding a limit, by reason.
    requests_refused: Family<RefusalLabels, Counter> = "requests_refused";
    /// Seconds from the first attempt to submit a group's vote to a joint group until it is in a block.
    roll_up_lag: Histogram = "roll_up_lag_seconds", Histogram::new(LAG_BUCKETS);
    /// Fees paid, by group and kind of job.
    fees_spent: Family<SpentLabels, Counter<f64, AtomicU64>> = "fees_spent";
    /// Blocks from the first attempt to submit a group's vote to a joint group until it is in a block.
    roll_up_lag_blocks: Histogram = "roll_up_lag_blocks", Histogram::new(LAG_BLOCKS);
    /// The balance that each account has left for fees.
    account_balance: Family<AccountLabels, Gauge<f64, AtomicU64>> = "account_balance";
    /// What each served group can still spend on votes today, given its budget, its grant, the balance and the queue.
    spendable: Family<GroupLabels, Gauge<f64, AtomicU64>> = "spendable";
    /// The price of a unit of gas, in the denomination of the fees. It is 0 on a chain without fees.
    gas_price: Gauge<f64, AtomicU64> = "gas_price";
}

impl fmt::Debug for Metrics {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Metrics").finish_non_exhaustive()
    }
}

impl Default for Metrics {
    fn default() -> Self {
        Self::new()
    }
}

impl Metrics {
    /// The media type of [`Metrics::text`].
    pub const MEDIA_TYPE: &'static str =
        "application/openmetrics-text; version=1.0.0; charset=utf-8";

    /// Encodes all metrics in the OpenMetrics text format.
    pub fn text(&self) -> Result<String, fmt::Error> {
        let mut text = String::new();
        encode(&mut text, &self.registry)?;
        Ok(text)
    }

    /// Prometheus sees a counter's first increase only if it has seen the counter at zero.
    fn create_labelled_counters(&self) {
        for kind in Kind::ALL {
            let kind = kind.as_str().to_owned();
            let labels = JobLabels { kind };
            self.jobs_done.get_or_create(&labels).inc_by(0);
            self.jobs_failed.get_or_create(&labels).inc_by(0);
        }
        for outcome in [
            Outcome::Passed,
            Outcome::Rejected,
            Outcome::NoQuorum,
            Outcome::Blocked,
        ] {
            let outcome = outcome.as_str();
            let labels = OutcomeLabels { outcome };
            self.proposals_decided.get_or_create(&labels).inc_by(0);
        }
        for reason in [
            "connections",
            Code::TooManyRequests.label(),
            Code::TooManyActs.label(),
            Code::BodyTooLarge.label(),
            Code::TooSlow.label(),
            Code::Busy.label(),
            Code::CannotPay.label(),
            OVER_SHARE,
        ] {
            let labels = RefusalLabels { reason };
            self.requests_refused.get_or_create(&labels).inc_by(0);
        }
    }

    /// Records how long a group's vote took to reach a block.
    pub(crate) fn observe_roll_up(&self, lag: Duration, blocks: u64) {
        self.roll_up_lag.observe(lag.as_secs_f64());
        let blocks = u32::try_from(blocks).unwrap_or(u32::MAX);
        self.roll_up_lag_blocks.observe(f64::from(blocks));
    }

    /// Counts a completed job.
    pub(crate) fn job_done(&self, kind: &str) {
        let kind = kind.to_owned();
        self.jobs_done.get_or_create(&JobLabels { kind }).inc();
    }

    /// Counts a failed attempt at a job.
    pub(crate) fn job_failed(&self, kind: &str) {
        let kind = kind.to_owned();
        self.jobs_failed.get_or_create(&JobLabels { kind }).inc();
    }

    /// Counts all jobs that have ever missed their deadline. Alerts use the time, because Prometheus can't see a
    /// counter's first increase.
    pub(crate) fn set_missed(&self, jobs: &[JobOutcome]) {
        let mut totals: BTreeMap<_, (u64, u64)> = BTreeMap::new();
        for job in jobs {
            let (count, latest) = totals.entry((&job.group, &job.kind)).or_default();
            *count += 1;
            *latest = job.missed_at.unwrap_or(0).max(*latest);
        }
        for ((group, kind), (count, latest)) in totals {
            let group = group.clone();
            let kind = kind.clone();
            let labels = MissedLabels { group, kind };
            let counter = self.jobs_missed.get_or_create(&labels);
            counter.inner().fetch_max(count, Ordering::Relaxed);
            let latest = i64::try_from(latest).unwrap_or(i64::MAX);
            self.last_missed.get_or_create(&labels).set(latest);
        }
    }

    /// Replaces what the served groups can spend.
    #[expect(clippy::cast_precision_loss, reason = "a gauge is a float")]
    pub fn set_funds(&self, all: &[Funds]) {
        self.spendable.clear();
        for funds in all {
            let group = funds.group.clone();
            let gauge = self.spendable.get_or_create(&GroupLabels { group });
            gauge.set(funds.spendable(Priority::Vote) as f64);
        }
    }

    /// Replaces all balances.
    pub(crate) fn set_balances(&self, denom: &str, balances: &[(String, u128)]) {
        self.account_balance.clear();
        for (address, amount) in balances {
            self.balance(address, denom, *amount);
        }
    }

    /// Counts a rejected request or connection.
    pub fn refused(&self, reason: &'static str) {
        let labels = RefusalLabels { reason };
        self.requests_refused.get_or_create(&labels).inc();
    }

    /// Counts a fee that was paid.
    #[expect(
        clippy::cast_precision_loss,
        reason = "the database accounts, a figure for a graph is close enough"
    )]
    pub fn spent(&self, group: &str, kind: &str, amount: u128) {
        let labels = SpentLabels {
            group: group.to_owned(),
            kind: kind.to_owned(),
        };
        self.fees_spent.get_or_create(&labels).inc_by(amount as f64);
    }

    /// Sets how many jobs of a kind are due, and for how many seconds the oldest has been.
    pub fn undone(&self, kind: &str, count: i64, oldest: u64) {
        let kind = kind.to_owned();
        let labels = JobLabels { kind };
        self.jobs_undone.get_or_create(&labels).set(count);
        let oldest = i64::try_from(oldest).unwrap_or(i64::MAX);
        self.oldest_undone.get_or_create(&labels).set(oldest);
    }

    /// Sets the level of a health check.
    pub fn checked(&self, check: &'static str, level: i64) {
        let labels = CheckLabels { check };
        self.health_check_level.get_or_create(&labels).set(level);
    }

    /// Sets the metrics of a link. `now` is the chain's time, in Unix seconds.
    pub fn link(&self, status: &LinkStatus, now: u64) {
        let labels = LinkLabels {
            link: status.own().proxy.clone(),
            group: status.own().group.clone(),
        };
        let waited = status.waiting_since.map(|since| now.saturating_sub(since));
        for (family, value) in [
            (&self.link_fault, u64::from(status.fault.is_some())),
            (&self.link_waiting, status.waiting),
            (&self.link_waiting_oldest, waited.unwrap_or_default()),
            (&self.link_last_heard, status.last_heard.unwrap_or_default()),
        ] {
            let value = i64::try_from(value).unwrap_or(i64::MAX);
            family.get_or_create(&labels).set(value);
        }
        let skew = status.skew.unwrap_or_default();
        self.link_skew.get_or_create(&labels).set(skew);
    }

    /// Counts a decided proposal.
    pub fn decided(&self, outcome: &'static str) {
        let labels = OutcomeLabels { outcome };
        self.proposals_decided.get_or_create(&labels).inc();
    }

    /// Copies the client's request counts.
    pub fn requested(&self, client: &Client) {
        for (node, method, count) in client.requests() {
            let requests = self
                .node_requests
                .get_or_create(&RequestLabels { node, method });
            requests.inner().store(count, Ordering::Relaxed);
        }
    }

    /// Sets an account's balance. A float is precise enough to warn that it is running out.
    #[expect(
        clippy::cast_precision_loss,
        reason = "a gauge is a float and this one warns, it does not account"
    )]
    pub fn balance(&self, address: &str, denom: &str, amount: u128) {
        let labels = AccountLabels {
            address: address.to_owned(),
            denom: denom.to_owned(),
        };
        self.account_balance
            .get_or_create(&labels)
            .set(amount as f64);
    }

    #[expect(clippy::cast_precision_loss, reason = "a gauge is a float")]
    pub(crate) fn set_gas_price(&self, price: &GasPrice) {
        // Fees are whole numbers, so a large amount of gas keeps the price's decimals.
        const GAS: u64 = 1_000_000_000_000;
        self.gas_price.set(price.fee(GAS) as f64 / GAS as f64);
    }
}

#[cfg(test)]
mod tests;
