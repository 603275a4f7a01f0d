//! Outlining: moves instruction sequences that repeat in a wasm module into shared functions.
//!
//! `scripts/build-wasm` runs it as `outline IN OUT`, because the group contract doesn't fit a chain's limit otherwise. The
//! result depends only on the input. The contract's tests compare the committed wasm with the native code, call by call.

mod choice;
mod frequency;
mod instruction;
mod module;
mod sequence;

use std::{env, fs};

use anyhow::{Context, Result, bail};

use crate::module::Module;

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let [input, output] = &arguments[..] else {
        bail!("usage: outline IN.wasm OUT.wasm");
    };
    let wasm = fs::read(input).with_context(|| format!("reading {input}"))?;
    let module = Module::read(&wasm).with_context(|| format!("parsing {input}"))?;
    let shared = choice::choose(&module.code, module.parameters());
    fs::write(output, module.write(&shared)?).with_context(|| format!("writing {output}"))
}
