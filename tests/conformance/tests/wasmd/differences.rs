//! The accepted differences between the embedded chain and wasmd, with reasons. A row that no longer matches any
//! difference fails the tests.

use conformance::report::Deliberate;

const fn row(case: &'static str, place: &'static str, reason: &'static str) -> Deliberate {
    Deliberate {
        case,
        place,
        reason,
        release: None,
    }
}

/// Limits a row to one wasmd release.
const fn only(release: &'static str, row: Deliberate) -> Deliberate {
    Deliberate {
        release: Some(release),
        ..row
    }
}

const NAMES: &str = "each node reports its own name";
const NO_MODULES: &str =
    "the embedded chain has no staking, minting and distribution, whose events fill every block";
const DECODER: &str =
    "the Protobuf library words the error differently; code and codespace are the same";
const JSON: &str = "the JSON library words the error differently; code and message are the same";
const GAS: &str = "the embedded chain estimates gas, so it runs out at a different point";
const AUTHORITY: &str = "CometBFT 0.39 has one more consensus parameter, which is empty; the embedded chain answers as 0.38 does";
const TYPO: &str = "SDK 0.53 has a typo in this message";
const NO_HISTORY: &str = "the embedded chain keeps only the latest state, and returns an error";

/// Differences in CometBFT's RPC methods.
pub const METHODS: &[Deliberate] = &[
    row("status", "body.result.node_info.moniker", NAMES),
    row("GET /status", "body.result.node_info.moniker", NAMES),
    row("abci_info", "body.result.response.data", NAMES),
    row(
        "block_results*",
        "body.result.finalize_block_events",
        NO_MODULES,
    ),
    row("check_tx no transaction", "body.result.log", DECODER),
    row(
        "broadcast_tx_sync no transaction",
        "body.result.log",
        DECODER,
    ),
    row("GET /broadcast_tx_sync*", "body.result.log", DECODER),
    row(
        "broadcast_tx_commit no transaction",
        "body.result.check_tx.log",
        DECODER,
    ),
    row(
        "abci_query data that is no message",
        "body.result.response.log",
        DECODER,
    ),
    row(
        "abci_query the first height",
        "body.result.response.*",
        NO_HISTORY,
    ),
    row("POST no JSON", "body.error.data", JSON),
    row("POST a number", "body.error.data", JSON),
    row("POST a method of another type", "body.error.data", JSON),
    row("POST an id of another type", "body.error.data", JSON),
    row(
        "tx_search an operator that is none",
        "body.error.data",
        "the embedded chain says what it expected, CometBFT prints a number of its parser",
    ),
    row(
        "OPTIONS by a browser",
        "http",
        "200 with the same headers: a browser accepts any success status",
    ),
    only("0.70", row("*", "*.authority", AUTHORITY)),
];

/// Differences in ABCI queries.
pub const QUERIES: &[Deliberate] = &[
    row(
        "ContractInfo known",
        "body.result.response.value.understood whole",
        "wasmd gives every contract an IBC port, in a field that the Rust types don't have; no IBC here",
    ),
    row("Simulate garbage", "body.result.response.log", DECODER),
    row(
        "Simulate of nobody",
        "body.result.response.log",
        "the SDK prints the address of a missing payer as raw bytes",
    ),
];

/// Differences in transactions and their results.
pub const TRANSACTIONS: &[Deliberate] = &[
    row(
        "no key where it is known",
        "*",
        "SDK 0.53 panics where it should take the key of the account; the embedded chain takes it",
    ),
    row(
        "of nobody",
        "*.log",
        "the SDK prints the address of a missing payer as raw bytes",
    ),
    row("no gas", "*.log", GAS),
    row("too little gas*", "*.log", GAS),
    row("a message that can't be read", "*.log", DECODER),
    row(
        "storing no wasm",
        "*.log",
        "the embedded chain has no virtual machine that could say more",
    ),
    only("0.70", row("textual", "*.log", TYPO)),
];

/// Differences on the websocket.
pub const SOCKET: &[Deliberate] = &[
    row("status", "result.node_info.moniker", NAMES),
    row("a method of another type", "error.data", JSON),
    row("no JSON", "error.data", JSON),
    row(
        "event of blocks",
        "result.data.value.result_finalize_block.events",
        NO_MODULES,
    ),
    row("event of blocks", "result.events.*", NO_MODULES),
    row(
        "block with a transaction",
        "result.data.value.result_finalize_block.events",
        NO_MODULES,
    ),
    row("block with a transaction", "result.events.*", NO_MODULES),
    only("0.70", row("*", "*.authority", AUTHORITY)),
];

/// Renders the table that `docs/development/embedded-chain.md` must contain, with one row for each reason.
fn table() -> String {
    let differences = [METHODS, QUERIES, TRANSACTIONS, SOCKET];
    let mut rows: Vec<(String, Vec<&str>)> = Vec::new();
    for difference in differences.into_iter().flatten() {
        let reason = match difference.release {
            Some(release) => format!("{} (wasmd {release})", difference.reason),
            None => difference.reason.to_owned(),
        };
        match rows.iter_mut().find(|(listed, _)| *listed == reason) {
            Some((_, cases)) if cases.contains(&difference.case) => {}
            Some((_, cases)) => cases.push(difference.case),
            None => rows.push((reason, vec![difference.case])),
        }
    }
    let mut lines = vec!["| Cases | Reason |".to_owned(), "|---|---|".to_owned()];
    for (reason, cases) in rows {
        lines.push(format!("| `{}` | {reason} |", cases.join("`, `")));
    }
    lines.join("\n")
}

#[test]
fn the_document_has_the_table() {
    let document = include_str!("../../../../docs/development/embedded-chain.md");
    let (_, rest) = document.split_once("<!-- differences -->\n").unwrap();
    let (found, _) = rest.split_once("<!-- end of differences -->").unwrap();
    let wanted = table();
    assert_eq!(
        found.trim(),
        wanted,
        "docs/development/embedded-chain.md should have:\n{wanted}"
    );
}
