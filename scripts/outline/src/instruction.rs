//! What each instruction does to the stack. Types and opcodes have their numbers from WebAssembly's binary format.

use anyhow::{Result, bail};
use wasmparser::{FunctionBody, Operator, ValType};

use crate::frequency::is_hot;

const I32: u8 = 0x7f;
const I64: u8 = 0x7e;

/// The types that a function or an instruction takes and leaves.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct Signature {
    pub inputs: Vec<u8>,
    pub outputs: Vec<u8>,
}

pub(crate) struct Instruction<'a> {
    pub bytes: &'a [u8],
    /// `None` if the instruction must stay where it is.
    pub effect: Option<Signature>,
}

pub(crate) fn type_code(value: ValType) -> Result<u8> {
    Ok(match value {
        ValType::I32 => I32,
        ValType::I64 => I64,
        ValType::F32 => 0x7d,
        ValType::F64 => 0x7c,
        other => bail!("a chain doesn't accept the type {other}"),
    })
}

/// Returns a function's instructions. `functions` has the signature of every function, by index. `paths` is the number of
/// call paths to this one.
pub(crate) fn read<'a>(
    wasm: &'a [u8],
    body: &FunctionBody<'a>,
    own: &Signature,
    functions: &[Signature],
    paths: u64,
) -> Result<Vec<Instruction<'a>>> {
    let mut locals = own.inputs.clone();
    for declared in body.get_locals_reader()? {
        let (count, kind) = declared?;
        locals.resize(locals.len() + count as usize, type_code(kind)?);
    }
    let mut reader = body.get_operators_reader()?;
    let mut block_is_loop = Vec::new();
    let mut instructions: Vec<Instruction<'a>> = Vec::new();
    while !reader.eof() {
        let (operator, start) = reader.read_with_offset()?;
        let bytes = &wasm[start as usize..reader.original_position() as usize];
        match operator {
            Operator::Loop { .. } => block_is_loop.push(true),
            Operator::Block { .. } | Operator::If { .. } => block_is_loop.push(false),
            Operator::End => drop(block_is_loop.pop()),
            _ => {}
        }
        let effect = match operator {
            _ if is_hot(paths, block_is_loop.contains(&true)) => None,
            Operator::Call { function_index } => Some(functions[function_index as usize].clone()),
            Operator::LocalGet { local_index } => Some(Signature {
                inputs: Vec::new(),
                outputs: vec![locals[local_index as usize]],
            }),
            // The dropped value's type is known if the previous instruction has left it.
            Operator::Drop => instructions
                .last()
                .and_then(|last| last.effect.as_ref()?.outputs.last())
                .map(|kind| Signature {
                    inputs: vec![*kind],
                    outputs: Vec::new(),
                }),
            _ => fixed_effect(bytes[0]),
        };
        instructions.push(Instruction { bytes, effect });
    }
    Ok(instructions)
}

/// Covers integer arithmetic and memory. It leaves out `xor` and the rotations, so that hash functions stay fast.
fn fixed_effect(opcode: u8) -> Option<Signature> {
    let (inputs, outputs): (&[u8], &[u8]) = match opcode {
        // The only global is the stack pointer. Any other type would fail the validation of the result.
        0x23 => (&[], &[I32]),
        0x24 => (&[I32], &[]),
        // Loads
        0x28 | 0x2c..=0x2f => (&[I32], &[I32]),
        0x29 | 0x30..=0x35 => (&[I32], &[I64]),
        // Stores
        0x36 | 0x3a | 0x3b => (&[I32, I32], &[]),
        0x37 | 0x3c..=0x3e => (&[I32, I64], &[]),
        // Constants
        0x41 => (&[], &[I32]),
        0x42 => (&[], &[I64]),
        // Comparisons
        0x45 => (&[I32], &[I32]),
        0x46..=0x4f => (&[I32, I32], &[I32]),
        0x50 => (&[I64], &[I32]),
        0x51..=0x5a => (&[I64, I64], &[I32]),
        // Arithmetic and shifts
        0x6a..=0x72 | 0x74..=0x76 => (&[I32, I32], &[I32]),
        0x7c..=0x84 | 0x86..=0x88 => (&[I64, I64], &[I64]),
        // Conversions
        0xa7 => (&[I64], &[I32]),
        0xac | 0xad => (&[I32], &[I64]),
        _ => return None,
    };
    Some(Signature {
        inputs: inputs.to_vec(),
        outputs: outputs.to_vec(),
    })
}
