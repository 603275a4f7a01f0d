//! Compares a module with the limits of an unmodified wasmd.
//!
//! This reads the binary, because binaryen's disassembler adds locals of its own to outlined code.

use std::io::{Write, stdout};

use anyhow::{Result, ensure};
use wasmparser::{Parser, Payload};

const MAX_BYTES: usize = 819_200;
/// The limit on the parameters of all functions together. The same limit applies to their locals.
pub(crate) const MAX_IN_TOTAL: usize = 10_000;
const MAX_IN_ONE_FUNCTION: usize = 100;

/// Has an entry for each function that the module defines. Imported functions don't count.
#[derive(Default)]
struct Counts {
    parameters: Vec<usize>,
    locals: Vec<usize>,
}

/// Prints each figure beside its limit, and fails if any is above it.
pub(crate) fn check(name: &str, wasm: &[u8]) -> Result<()> {
    let Counts { parameters, locals } = count(wasm)?;
    let most = |counts: &[usize]| counts.iter().copied().max().unwrap_or(0);
    let figures = [
        ("bytes", wasm.len(), MAX_BYTES),
        ("parameters", parameters.iter().sum(), MAX_IN_TOTAL),
        ("locals", locals.iter().sum(), MAX_IN_TOTAL),
        (
            "parameters in one function",
            most(&parameters),
            MAX_IN_ONE_FUNCTION,
        ),
        ("locals in one function", most(&locals), MAX_IN_ONE_FUNCTION),
    ];
    for (what, used, limit) in figures {
        writeln!(stdout(), "{name}: {used} of {limit} {what}")?;
    }
    for (what, used, limit) in figures {
        ensure!(
            used <= limit,
            "{name} has {used} {what}, and a chain's limit is {limit}"
        );
    }
    Ok(())
}

fn count(wasm: &[u8]) -> Result<Counts> {
    let mut counts = Counts::default();
    let mut parameters_by_type = Vec::new();
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::TypeSection(types) => {
                for declared in types.into_iter_err_on_gc_types() {
                    parameters_by_type.push(declared?.params().len());
                }
            }
            Payload::FunctionSection(functions) => {
                for index in functions {
                    counts.parameters.push(parameters_by_type[index? as usize]);
                }
            }
            Payload::CodeSectionEntry(body) => {
                let mut locals = 0;
                for declared in body.get_locals_reader()? {
                    let (count, _) = declared?;
                    locals += count as usize;
                }
                counts.locals.push(locals);
            }
            _ => {}
        }
    }
    Ok(counts)
}
