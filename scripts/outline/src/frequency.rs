//! Estimates how often each function runs, by the number of call paths that lead to it.

use std::collections::HashMap;

use anyhow::Result;
use wasmparser::{Operator, Parser, Payload};

/// The longest path that is followed. It also ends a recursion.
const MAX_DEPTH: usize = 6;
/// An instruction in a loop counts this many times.
const LOOP_FACTOR: u64 = 8;
/// A lower number saves gas and costs bytes. `cargo xtask gas` shows the effect.
const HOT_PATHS: u64 = 800;

/// Whether an instruction runs so often that a call in its place would cost noticeable gas.
pub(crate) fn is_hot(paths: u64, is_in_loop: bool) -> bool {
    let factor = if is_in_loop { LOOP_FACTOR } else { 1 };
    paths * factor >= HOT_PATHS
}

/// Returns the number of paths to each called function, by its index. `imported` is the number of imported functions.
pub(crate) fn count_paths(wasm: &[u8], imported: usize) -> Result<HashMap<usize, u64>> {
    let calls = calls(wasm, imported)?;
    let mut paths = HashMap::new();
    for _ in 0..MAX_DEPTH {
        let shorter = std::mem::take(&mut paths);
        for (caller, callee) in &calls {
            *paths.entry(*callee).or_default() += shorter.get(caller).unwrap_or(&1);
        }
    }
    Ok(paths)
}

/// Returns the indexes of the caller and the callee, for each direct call.
fn calls(wasm: &[u8], imported: usize) -> Result<Vec<(usize, usize)>> {
    let mut calls = Vec::new();
    let mut caller = imported;
    for payload in Parser::new(0).parse_all(wasm) {
        let Payload::CodeSectionEntry(body) = payload? else {
            continue;
        };
        for operator in body.get_operators_reader()? {
            if let Operator::Call { function_index } = operator? {
                calls.push((caller, function_index as usize));
            }
        }
        caller += 1;
    }
    Ok(calls)
}
