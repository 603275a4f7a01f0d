//! Outlining: moves instruction sequences that repeat in a wasm module into shared functions.
//!
//! `scripts/build-wasm` runs it as `outline IN OUT`, because the group contract doesn't fit a chain's limit otherwise. The
//! result depends only on the input. The contract's tests compare the committed wasm with the native code, call by call.
//!
//! `outline --limits FILE` reports how much of a chain's limits any contract uses, and fails above them.

mod choice;
mod frequency;
mod instruction;
mod limits;
mod module;
mod sequence;

use std::{env, fs};

use anyhow::{Context, Result, bail};

use crate::module::Module;

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    match &arguments[..] {
        [option, file] if option == "--limits" => limits::check(file, &read(file)?),
        [input, output] => outline(input, output),
        _ => bail!("usage: outline IN.wasm OUT.wasm, or outline --limits FILE.wasm"),
    }
}

fn read(file: &str) -> Result<Vec<u8>> {
    fs::read(file).with_context(|| format!("reading {file}"))
}

fn outline(input: &str, output: &str) -> Result<()> {
    let wasm = read(input)?;
    let module = Module::read(&wasm).with_context(|| format!("parsing {input}"))?;
    let shared = choice::choose(&module.code, module.parameters());
    fs::write(output, module.write(&shared)?).with_context(|| format!("writing {output}"))
}
