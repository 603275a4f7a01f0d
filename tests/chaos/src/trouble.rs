//! What can go wrong with a relayer while it works: each for one step of a run, then all is well again.

use std::time::Duration;

use faults::{Fault, Gate, Rule};
use folkmoot_daemon::duty::Point;
use rand::Rng;
use rand::rngs::StdRng;
use rand::seq::SliceRandom;

/// Something that goes wrong.
#[derive(Clone, Copy, Debug)]
pub struct Trouble {
    name: &'static str,
    /// What it is.
    pub kind: Kind,
}

/// What goes wrong.
#[derive(Clone, Copy, Debug)]
pub enum Kind {
    /// Nothing.
    Nothing,
    /// The process dies when it has come to this place so many times.
    Death(Point, u32),
    /// The process dies while the node answers this method, or any.
    Cut(Option<&'static str>),
    /// The process is killed after so many milliseconds, wherever it is.
    Killed(u64),
    /// No transaction gets out; then the process dies with all that it has to do, and no group can be read at first when it
    /// starts again.
    FirstReads,
    /// The process dies, and what it remembers is gone.
    LostDisk,
    /// The process dies, and starts with a copy of its database from the beginning of the step.
    OldDisk,
    /// The disk is full.
    FullDisk,
    /// The relayer's clock is set by so many seconds.
    Clock(i64),
    /// The chain is set back to the beginning of the step: all its blocks are lost, with what they did.
    SetBack,
    /// The relayer's node misbehaves.
    Node(Sick),
    /// One group, the last one, can't be read. That is no reason to keep another waiting.
    Unreadable(Sick),
}

/// How a node is: the rule that makes it so, given the chain's height and a group's address.
pub type Sick = fn(height: u64, group: &str) -> Rule;

const HOUR: i64 = 3_600;
/// Milliseconds within which a process is killed at a random moment: what a step gives it to do takes about as long.
const LIVES: u64 = 100;

const FORK: (&str, Sick) = ("node of a fork", |from, _| {
    let to = from.saturating_sub(3);
    Rule::of(Fault::Rollback { from, to })
});

const NODES: [(&str, Sick); 24] = [
    ("node gone now and then", |_, _| {
        Rule::of(Fault::Gone).odds(0.3)
    }),
    ("node gone", |_, _| Rule::of(Fault::Gone)),
    ("answers late", |_, _| {
        Rule::of(Fault::Late(Duration::from_millis(10))).odds(0.3)
    }),
    ("everything arrives twice", |_, _| Rule::of(Fault::Twice)),
    ("answers cut off", |_, _| Rule::of(Fault::Cut).odds(0.3)),
    ("plan spent (429)", |_, _| {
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

const DEATHS: [(&str, Point); 6] = [
    ("death: ballot kept", Point::BallotKept),
    ("death: duties claimed", Point::Claimed),
    ("death: transaction signed", Point::Signed),
    ("death: transaction included", Point::Included),
    ("death: duty performed", Point::Performed),
    ("death: block read", Point::BlockRead),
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
    /// Draws one, or none.
    pub fn draw(rng: &mut StdRng) -> Self {
        let (name, kind) = match rng.gen_range(0..14) {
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
            _ => {
                let (name, sick) = *NODES.choose(rng).expect("there are some");
                (name, Kind::Node(sick))
            }
        };
        Self { name, kind }
    }

    /// What comes nearest to it on a chain that runs share, and that none of them can set back.
    #[must_use]
    pub const fn on_real_nodes(self) -> Self {
        match self.kind {
            Kind::SetBack => Self {
                name: FORK.0,
                kind: Kind::Node(FORK.1),
            },
            _ => self,
        }
    }

    /// Its name in tables.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.name
    }
}

/// No transaction arrives.
pub(crate) fn mute() -> Rule {
    Rule::of(Fault::Gone).only(&["broadcast_tx_sync"])
}

/// Refuses all questions to the application.
pub(crate) fn refused() -> Rule {
    let log = "out of gas in location: wasm contract".to_owned();
    Rule::of(Fault::Refused { code: 11, log })
}

/// Holds one request, so that the process can die under it.
pub(crate) fn held(method: Option<&'static str>) -> (Rule, Gate) {
    let gate = Gate::default();
    let rule = Rule::of(Fault::Held(gate.clone()));
    let rule = match method {
        Some(method) => rule.only(&[method]),
        None => rule.odds(0.05),
    };
    (rule.times(1), gate)
}
