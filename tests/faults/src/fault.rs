//! The faults that the proxy can inject.

use std::ops::RangeInclusive;
use std::time::Duration;

use crate::Gate;

/// A way in which a node can misbehave. Each variant describes the real situation and what a client sees.
///
/// A fault that only concerns some RPC methods leaves the others alone, and a [`crate::Rule`] can narrow it further.
///
/// There are three families. Transport faults delay or replace the response, and a replaced request never reaches the
/// node, except with [`Fault::Cut`]. Application faults change the responses to ABCI queries. Chain faults change what
/// the node reports about blocks and transactions.
#[derive(Debug, Clone)]
pub enum Fault {
    /// A distant or overloaded node. Each response is delayed by this much real time. This is for benchmarks: tests
    /// should use [`Fault::Held`].
    Late(Duration),
    /// A node that accepts a request and then hangs, as during a slow query or behind a dead load balancer. The request
    /// is forwarded once the gate opens, so the response reflects the state at that time.
    Held(Gate),
    /// A restarting node. The connection closes without a response, and the request never arrives.
    Gone,
    /// A connection that breaks halfway through the response. The request has arrived, so a transaction is still
    /// included.
    Cut,
    /// A gateway that times out too early and retries. Each request arrives twice, and the client gets the second
    /// response.
    Twice,
    /// Responds with this HTTP status and its usual body. Providers send 401 or 403 for an expired key, and 429 with
    /// an hour's `retry-after` for an exhausted quota. A broken node or gateway sends 500, 502 or 503.
    Status(u16),
    /// A rate-limited public node. Requests over the limit get a 429, with a `retry-after` of one second. The limit
    /// uses real time, and counts each call in a batch.
    Limited {
        /// The maximum number of requests in any one second.
        a_second: usize,
    },
    /// A captive portal or login page in front of the node. Responds with status 200 and an HTML page.
    Html,
    /// A gateway that can't reach its node. Responds with status 200 and JSON-RPC error −32603.
    ErrorBody,
    /// A node that rejects transactions while it catches up, as CometBFT does from 0.39. Responds with status 200 and
    /// JSON-RPC error −32603.
    Closed,
    /// A gateway with its own error format. Responds with status 200 and JSON that isn't JSON-RPC.
    OtherJson,

    /// A node that hits its query gas limit, or runs a different version. ABCI queries fail with this error.
    Refused {
        /// A non-zero Cosmos SDK error code. For example, 11 means "out of gas".
        code: u32,
        /// The error message.
        log: String,
    },
    /// An upgraded contract whose responses have an extra, unknown field. Affects every contract unless
    /// [`crate::Rule::about`] selects one.
    Newer,
    /// An upgraded contract with a new kind of proposal. One proposal is reported with an unknown status.
    Unheard {
        /// The ID of the affected proposal.
        proposal: u64,
    },
    /// A contract from another release. In its JSON responses, the first string of each pair is replaced with the
    /// second.
    Reworded(Vec<(String, String)>),
    /// An address whose contract was replaced with an unrelated one. Its responses have an unknown shape.
    Exchanged,
    /// A chain whose state changes between simulation and execution. Simulations report half the real gas, so a
    /// transaction that relies on them is included and charged, but runs out of gas.
    Underestimated,

    /// A node that lags by a constant number of blocks, as one of several behind a load balancer may. Every response
    /// describes the shorter chain. Broadcasts still work, because mempools gossip.
    ///
    /// ABCI queries are made at the reported height. The embedded chain keeps no past state, so there the proxy replays
    /// the response that it saw at or before that height, provided that no transaction was included in between.
    /// Otherwise it returns the current state, labelled with that height.
    Behind {
        /// The lag, in blocks.
        blocks: u64,
    },
    /// A node that was just restored or started. Like [`Fault::Behind`], but `status` also reports `catching_up`.
    CatchingUp {
        /// The lag, in blocks.
        blocks: u64,
    },
    /// A node whose consensus has halted while its RPC server still responds. Like [`Fault::Behind`], but fixed at one
    /// height. Transactions are accepted and never included, and the websocket is silent.
    ///
    /// Limited to `abci_query`, this simulates a load balancer that sometimes picks a stale node.
    Stalled {
        /// The node's last height.
        at: u64,
    },
    /// A rolled-back chain, a node restored from an old backup, or a testnet that was reset. The blocks above `to`, up
    /// to and including `from`, disappear with their transactions. The real chain's later blocks are renumbered to
    /// follow `to`.
    ///
    /// The block hashes don't link across the gap, and the application state is still the real chain's. To roll back
    /// the state too, use the embedded chain's `folkmoot_revert`.
    Rollback {
        /// The height before the rollback.
        from: u64,
        /// The height after the rollback.
        to: u64,
    },
    /// A URL that now points to a different chain. `status` and blocks report another chain ID.
    OtherChain {
        /// The chain ID to report.
        id: String,
    },
    /// A node that has pruned old blocks. Requests for them fail with "is not available, lowest height is".
    Pruned {
        /// The lowest height that the node still has.
        below: u64,
    },
    /// A node that lost some block results in an upgrade, but still has the blocks. Requests for the results fail with
    /// "could not find results for height".
    NoResults {
        /// The heights whose results are missing.
        heights: RangeInclusive<u64>,
    },
    /// A node with `discard_abci_responses = true`, which has no results for any block.
    DiscardsResults,
    /// A chain that calls contracts without emitting events, as some modules' messages do. Block results have no
    /// events.
    Eventless,
    /// Block results whose list of transactions has an unknown form. The JSON is valid, but no client can use it.
    Unparsable {
        /// The heights whose results are affected.
        heights: RangeInclusive<u64>,
    },
    /// A node whose transaction index lags behind its blocks. A lookup by hash fails, although the block has the
    /// transaction.
    HiddenTx {
        /// The transaction's hash in upper- or lower-case hex, or `None` to hide every transaction.
        hash: Option<String>,
    },
    /// A node with `indexer = "null"`. Every lookup by hash fails with an error that says indexing is disabled.
    NoIndex,
    /// A mempool that evicts transactions, or restarts. Transactions are checked and accepted, but never included.
    Swallowed,
    /// A node whose mempool is full. Rejects each transaction with CometBFT's JSON-RPC error −32603.
    MempoolFull,
    /// nginx's `limit_req` with its defaults. A request that follows the last accepted one too soon gets a 503, without a
    /// `retry-after`. The limit uses real time, and counts a batch once.
    Nginx {
        /// The `rate`, in requests per second.
        a_second: u32,
    },
    /// A gateway that blocks a client which exceeds its limit, as Cloudflare does. Until the block ends, every request
    /// gets a 429 whose `retry-after` is the rest of the block. The limit uses real time, and counts a batch once.
    Blocking {
        /// The maximum number of requests in any one period.
        requests: usize,
        /// The period over which requests are counted.
        period: Duration,
        /// How long a block lasts, in seconds.
        seconds: u32,
    },
    /// A gateway that doesn't offer a method. Responds with status 200 and JSON-RPC error −32601. Use it with
    /// [`crate::Rule::only`].
    UnknownMethod,
    /// A provider that answers a batch of calls with status 400.
    NoBatches,
    /// A later release of CometBFT. Its status, blocks and results have unknown types of keys and evidence, in fields
    /// that say nothing about transactions.
    NewerNode,
}
