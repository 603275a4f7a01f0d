//! What can be wrong with a node.

use std::ops::RangeInclusive;
use std::time::Duration;

use crate::Gate;

/// What can be wrong with a node. Each says which real nodes are so, and what a client sees. Where a fault is about some
/// methods only, the others are answered as ever; [`crate::Rule`] narrows any of them further.
///
/// Three places hold a fault: instead of an answer (the node never sees the request, except for [`Fault::Cut`]), in the
/// application's answers, and in what the node tells of the chain.
#[derive(Debug, Clone)]
pub enum Fault {
    /// A node far away, or one that serves more than it can (hermes#1536, hyperlane#625). Each answer comes this much
    /// later, by the wall clock: for measurements. A test holds answers by a gate.
    Late(Duration),
    /// A node that takes a request and is silent, as under a long query or behind a dead balancer. The answer comes, as of
    /// then, once the gate is opened.
    Held(Gate),
    /// A node that restarts. The connection ends without a word; the request has not arrived.
    Gone,
    /// A connection that breaks under way. The request has arrived, a transaction is on its way into a block; the answer
    /// ends half-way.
    Cut,
    /// A gateway that gives up too soon and tries again. Each request arrives twice, and the second answer comes back.
    Twice,
    /// A provider's key that has expired or a plan that is spent: 401, 403 (AntSeed#841), 429 with `retry-after`
    /// (hyperlane#625); a broken node or gateway: 500, 502, 503. The status, with the body that usually comes with it.
    Status(u16),
    /// A public node with a plan. Within any second it takes this many requests; what comes beyond is refused as by
    /// [`Fault::Status`] with 429, by the wall clock: for measurements.
    Limited {
        /// The most requests.
        a_second: usize,
    },
    /// A captive portal or a login page in front of the node. 200, and a page of HTML.
    Html,
    /// A gateway that answers for a node which it can't reach (omni/tokenbridge#491). 200, and JSON-RPC's error −32603.
    ErrorBody,
    /// A node that is catching up and takes no transactions, as CometBFT says it from 0.39 on. 200, and JSON-RPC's error
    /// −32603.
    Closed,
    /// A gateway with errors of its own form (AntSeed#841). 200, and JSON that is no JSON-RPC.
    OtherJson,

    /// A node at its query gas limit, or of another version (dao-dao-ui#871). Questions to the application are refused
    /// with this code of the SDK (11 is "out of gas") and this text.
    Refused {
        /// The code, not 0.
        code: u32,
        /// The text.
        log: String,
    },
    /// A contract that upgraded itself. Its answers have one more field, which nobody here knows. [`crate::Rule::about`]
    /// says which contract; all, otherwise.
    Newer,
    /// A contract that upgraded itself to proposals of a kind that nobody here has heard of. Where it tells of this one,
    /// its status has such a value.
    Unheard {
        /// The proposal.
        proposal: u64,
    },
    /// A contract of another release. In the JSON of its answers, the first text of each pair is replaced by the second.
    Reworded(Vec<(String, String)>),
    /// An address whose contract was exchanged for one of another trade. Its answers are of a form that nobody here knows.
    Exchanged,
    /// A chain whose state changes between a simulation and the block. Simulations tell half of the gas, so a transaction
    /// that goes by them is in a block, paid for, and out of gas.
    Underestimated,

    /// A node that is some blocks behind the others, steadily, as one of several behind a balancer is (cosmos/relayer#1401).
    /// Every answer is that of a chain so much shorter; transactions pass, since mempools gossip.
    ///
    /// The application is asked for its state at the height that is told. The embedded chain keeps none of the past: there
    /// a question gets the answer that went through the proxy by then, if no transaction was in a block since; otherwise
    /// today's, under that height.
    Behind {
        /// How many blocks.
        blocks: u64,
    },
    /// A node that was restored or has just been started (hermes#1462). As [`Fault::Behind`], and `status` says
    /// `catching_up`.
    CatchingUp {
        /// How many blocks it lacks.
        blocks: u64,
    },
    /// A node whose consensus stands still while its server answers (osmosis#7234, nearcore#1227). As [`Fault::Behind`],
    /// for ever at one height; a transaction is checked, taken, and in no block ever; the socket is silent. For
    /// `abci_query` alone it is a balancer that asks one stale node now and then.
    Stalled {
        /// Its last height.
        at: u64,
    },
    /// A chain that was set back, a node that was restored from an old copy (cronos#2200), a testnet that began anew. The
    /// blocks above `to` up to `from` are lost; the chain goes on from there with others, which are those that the real
    /// chain makes above `from`, at lower heights. Transactions of lost blocks are unknown. The hashes across the seam do
    /// not fit, and the application's state is the real chain's: where that must go back too, the embedded chain has
    /// `folkmoot_revert`.
    Rollback {
        /// The height that it had.
        from: u64,
        /// The height that it has instead.
        to: u64,
    },
    /// A node's address that has come to lead to another chain (cosmos/relayer#1401). `status` and blocks name this
    /// chain id.
    OtherChain {
        /// The id.
        id: String,
    },
    /// A node that has thrown old blocks away. Below this height there is none ("is not available, lowest height is").
    Pruned {
        /// The lowest height that it has.
        below: u64,
    },
    /// A node that was upgraded and lost the results of blocks which it still has (gaia#3289, celestia-app#5390). "could
    /// not find results for height".
    NoResults {
        /// The heights.
        heights: RangeInclusive<u64>,
    },
    /// A node with `discard_abci_responses = true` (polkachu/cosmos-validators#63, hermes#4071). No results of any block.
    DiscardsResults,
    /// A chain whose transactions call contracts without a trace, as the messages of some modules do. No results have
    /// events.
    Eventless,
    /// A block whose results hold what client libraries can't read: here a validator's key of an unknown type
    /// (hermes#3894; hermes#4007 and cometbft#3002 are others). JSON as ever, and every typed client fails.
    Unparsable {
        /// The heights.
        heights: RangeInclusive<u64>,
    },
    /// A node whose index lags behind its blocks (hermes#1462). By its hash this transaction, or any, is not found; the
    /// block has it.
    HiddenTx {
        /// Its hash in hexadecimal, in either case.
        hash: Option<String>,
    },
    /// A node with `indexer = "null"` (tendermint#182). No transaction is found by its hash, and that is said.
    NoIndex,
    /// A full or restarted mempool. A transaction is checked and taken, and in no block ever.
    Swallowed,
}
