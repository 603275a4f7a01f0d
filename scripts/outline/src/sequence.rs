//! Turns a run of instructions into a function and the arguments of its call.
//!
//! A run has no control flow and writes no local. Reading its locals before the call therefore gives the same values.

use crate::instruction::{Instruction, Signature};

const LOCAL_GET: u8 = 0x20;
const I32_CONST: u8 = 0x41;
const END: u8 = 0x0b;
const MAX_PARAMETERS: usize = 6;

#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct Function {
    pub signature: Signature,
    /// As in the code section, but without its length.
    pub body: Vec<u8>,
}

/// Returns the function, and the instructions that push its arguments after those already on the stack. Locals become
/// parameters, and so do constants whose instruction has at least `constant_bytes`.
pub(crate) fn extract(
    run: &[Instruction<'_>],
    constant_bytes: usize,
) -> Option<(Function, Vec<u8>)> {
    let mut signature = net_effect(run)?;
    let from_stack = signature.inputs.len();
    let no_locals = 0;
    let mut body = vec![no_locals];
    for parameter in 0..from_stack {
        body.extend([LOCAL_GET, parameter as u8]);
    }
    let mut arguments: Vec<&[u8]> = Vec::new();
    for Instruction { bytes, effect } in run {
        let is_argument =
            bytes[0] == LOCAL_GET || (bytes[0] == I32_CONST && bytes.len() >= constant_bytes);
        if !is_argument {
            body.extend(*bytes);
            continue;
        }
        if !arguments.contains(bytes) {
            arguments.push(bytes);
            signature.inputs.extend(&effect.as_ref()?.outputs);
        }
        let place = arguments.iter().position(|known| known == bytes)?;
        body.extend([LOCAL_GET, (from_stack + place) as u8]);
    }
    body.push(END);
    (signature.inputs.len() <= MAX_PARAMETERS)
        .then(|| (Function { signature, body }, arguments.concat()))
}

/// Returns `None` if the run leaves several values, which a function on a chain can't return.
fn net_effect(run: &[Instruction<'_>]) -> Option<Signature> {
    let mut net = Signature::default();
    for instruction in run {
        let effect = instruction.effect.as_ref()?;
        for input in effect.inputs.iter().rev() {
            if net.outputs.pop().is_none() {
                net.inputs.insert(0, *input);
            }
        }
        net.outputs.extend(&effect.outputs);
    }
    (net.outputs.len() <= 1).then_some(net)
}
