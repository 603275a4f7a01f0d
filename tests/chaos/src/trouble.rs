//! The faults that a run can inject. Each lasts for one step.

use std::time::Duration;

use faults::{Fault, Gate, Rule};
use folkmoot_engine::faults::FaultPoint;
use rand::Rng;
use rand::rngs::StdRng;
use rand::seq::SliceRandom;

/// A named fault.
#[derive(Clone, Copy, Debug)]
pub struct Trouble {
    name: &'static str,
    /// The fault's effect.
    pub kind: Kind,
}

/// The effect of a fault.
#[derive(Clone, Copy, Debug)]
pub enum Kind {
    /// The step has no fault.
    Nothing,
    /// The process crashes after reaching this fault point this many times.
    Death(FaultPoint, u32),
    /// The process is killed during a request for this RPC method, or during a random request if `None`.
    Cut(Option<&'static str>),
    /// The process is killed after this many milliseconds, whatever it is doing.
    Killed(u64),
    /// Broadcasts fail, so jobs pile up. The process then crashes, and after the restart its queries fail.
    FirstReads,
    /// The process crashes and loses its database.
    LostDisk,
    /// The process crashes, and restarts with a copy of its database from the start of the step.
    OldDisk,
    /// The disk is full.
    FullDisk,
    /// The relayer's clock is skewed by this many seconds.
    Clock(i64),
    /// The chain is rolled back to the start of the step, losing the step's blocks and their effects.
    SetBack,
    /// Every relayer is down until the joint proposal's deadline has passed.
    Outage,
    /// The relayer's node misbehaves.
    Node(Sick),
    /// The last group can't be queried. This must not hold up the other groups.
    Unreadable(Sick),
}

/// Builds the proxy rule for a node fault, given the chain's height and a group's address.
pub type Sick = fn(height: u64, group: &str) -> Rule;

const HOUR: i64 = 3_600;
/// The maximum delay before a random kill, in milliseconds. A step's work takes about this long.
const LIVES: u64 = 100;

const FORK: (&str, Sick) = ("node of a fork", |from, _| {
    let to = from.saturating_sub(3);
    Rule::of(Fault::Rollback { from, to })
});

const GONE: (&str, Sick) = ("node gone", |_, _| Rule::of(Fault::Gone));

const NODES: [(&str, Sick); 29] = [
    ("node gone now and then", |_, _| {
        Rule::of(Fault::Gone).odds(0.3)
    }),
    GONE,
    ("rate limit", |_, _| {
        Rule::of(Fault::Limited { a_second: 10 })
    }),
    ("rate limit of nginx", |_, _| {
        Rule::of(Fault::Nginx { a_second: 10 })
    }),
    ("rate limit with a long block", |_, _| {
        Rule::of(Fault::Blocking {
            requests: 20,
            period: Duration::from_secs(10),
            seconds: 15,
        })
    }),
    ("mempool full", |_, _| Rule::of(Fault::MempoolFull)),
    ("blocks pruned", |height, _| {
        Rule::of(Fault::Pruned { below: height + 3 })
    }),
    ("answers late", |_, _| {
        Rule::of(Fault::Late(Duration::from_millis(10))).odds(0.3)
    }),
    ("everything arrives twice", |_, _| Rule::of(Fault::Twice)),
    ("answers cut off", |_, _| Rule::of(Fault::Cut).odds(0.3)),
    ("rate limit of a spent plan (429)", |_, _| {
        Rule::of(Fault::Status(429)).odds(0.5)
    }),
    ("key expired (403)", |_, _| Rule::of(Fault::Status(403))),
    ("gateway broken (502)", |_, _| {
        Rule::of(Fault::Status(502)).odds(0.5)
    }),
    ("login page", |_, _| Rule::of(Fault::Html).odds(0.5)),
    ("error bodies", |_, _| Rule::of(Fault::ErrorBody).odds(0.3)),
    ("JSON of another kind", |_, _| {
        Rule::of(Fault::OtherJson).odds(0.3)
    }),
    ("stale answers", |at, _| {
        Rule::of(Fault::Stalled { at })
            .only(&["abci_query"])
            .odds(0.1)
    }),
    ("no key (401)", |_, _| {
        Rule::of(Fault::Status(401)).odds(0.5)
    }),
    ("node broken (500)", |_, _| {
        Rule::of(Fault::Status(500)).odds(0.5)
    }),
    ("node behind", |_, _| Rule::of(Fault::Behind { blocks: 2 })),
    ("node catching up", |_, _| {
        Rule::of(Fault::CatchingUp { blocks: 5 })
    }),
    ("node stalled", |at, _| Rule::of(Fault::Stalled { at })),
    ("node of another chain", |_, _| {
        let id = "elsewhere-1".to_owned();
        Rule::of(Fault::OtherChain { id })
    }),
    FORK,
    ("transactions not indexed", |_, _| Rule::of(Fault::NoIndex)),
    ("transactions hidden", |_, _| {
        Rule::of(Fault::HiddenTx { hash: None })
    }),
    ("mempool forgets", |_, _| {
        Rule::of(Fault::Swallowed).odds(0.5)
    }),
    ("results lost", |height, _| {
        let heights = height + 1..=height + 20;
        Rule::of(Fault::NoResults { heights })
    }),
    ("blocks nobody can parse", |height, _| {
        let heights = height + 1..=height + 20;
        Rule::of(Fault::Unparsable { heights })
    }),
];

const UNREADABLE: [(&str, Sick); 2] = [
    ("query gas limit", |_, group| {
        let log = "out of gas in location: wasm contract".to_owned();
        Rule::of(Fault::Refused { code: 11, log }).about(group)
    }),
    ("group newer than the relayer", |_, group| {
        Rule::of(Fault::Newer).about(group)
    }),
];

const DEATHS: [(&str, FaultPoint); 6] = [
    ("death: ballot kept", FaultPoint::BallotKept),
    ("death: jobs claimed", FaultPoint::Claimed),
    ("death: transaction signed", FaultPoint::Signed),
    ("death: transaction included", FaultPoint::Included),
    ("death: job performed", FaultPoint::Performed),
    ("death: block read", FaultPoint::BlockRead),
];

const OTHERS: [(&str, Kind); 9] = [
    ("death at a random request", Kind::Cut(None)),
    ("death while sending", Kind::Cut(Some("broadcast_tx_sync"))),
    ("chain set back", Kind::SetBack),
    ("disk lost", Kind::LostDisk),
    ("old copy of the disk", Kind::OldDisk),
    ("disk full", Kind::FullDisk),
    ("clock an hour back", Kind::Clock(-HOUR)),
    ("clock a year back", Kind::Clock(-365 * 24 * HOUR)),
    ("clock an hour ahead", Kind::Clock(HOUR)),
];

impl Trouble {
    /// Picks a random fault, which may be [`Kind::Nothing`].
    pub fn draw(rng: &mut StdRng) -> Self {
        let (name, kind) = match rng.gen_range(0..15) {
            0..=1 => ("nothing", Kind::Nothing),
            2..=4 => {
                let (name, point) = *DEATHS.choose(rng).expect("there are six");
                (name, Kind::Death(point, rng.gen_range(1..=3)))
            }
            5 => (
                "death at a random moment",
                Kind::Killed(rng.gen_range(0..LIVES)),
            ),
            6 => ("death, and first reads that fail", Kind::FirstReads),
            7..=8 => *OTHERS.choose(rng).expect("there are nine"),
            9 => {
                let (name, sick) = *UNREADABLE.choose(rng).expect("there are two");
                (name, Kind::Unreadable(sick))
            }
            14 => ("outage past the deadline", Kind::Outage),
            _ => {
                let (name, sick) = *NODES.choose(rng).expect("there are some");
                (name, Kind::Node(sick))
            }
        };
        Self { name, kind }
    }

    /// Replaces a rollback or an outage with the closest fault that works on a shared chain, which no run may roll back
    /// or move forward.
    #[must_use]
    pub const fn on_real_nodes(self) -> Self {
        let (name, sick) = match self.kind {
            Kind::SetBack => FORK,
            Kind::Outage => GONE,
            _ => return self,
        };
        Self {
            name,
            kind: Kind::Node(sick),
        }
    }

    /// Whether the fault makes the relayer space its requests, which it does in real time.
    #[must_use]
    pub fn is_rate_limit(&self) -> bool {
        self.name.starts_with("rate limit")
    }

    /// The name that appears in plans and in the results table.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.name
    }
}

/// A rule that drops every broadcast.
pub(crate) fn mute() -> Rule {
    Rule::of(Fault::Gone).only(&["broadcast_tx_sync"])
}

/// A rule that fails every ABCI query.
pub(crate) fn refused() -> Rule {
    let log = "out of gas in location: wasm contract".to_owned();
    Rule::of(Fault::Refused { code: 11, log })
}

/// A rule that holds one request at the returned gate, so that the process can be killed while it waits.
pub(crate) fn held(method: Option<&'static str>) -> (Rule, Gate) {
    let gate = Gate::default();
    let rule = Rule::of(Fault::Held(gate.clone()));
    let rule = match method {
        Some(method) => rule.only(&[method]),
        None => rule.odds(0.05),
    };
    (rule.times(1), gate)
}
