//! Reads a module, and writes it with more functions. They come last, so that no existing index changes.

use std::collections::HashMap;
use std::ops::Range;

use anyhow::Result;
use wasmparser::{BinaryReader, Parser, Payload, TypeRef, ValType};

use crate::choice::Shared;
use crate::frequency;
use crate::instruction::{self, Instruction, Signature, type_code};

const HEADER: &[u8] = b"\0asm\x01\0\0\0";
const TYPE_SECTION: u8 = 1;
const FUNCTION_SECTION: u8 = 3;
const CODE_SECTION: u8 = 10;
const FUNCTION_TYPE: u8 = 0x60;
const CALL: u8 = 0x10;

#[derive(Default)]
pub(crate) struct Module<'a> {
    sections: Vec<(u8, &'a [u8])>,
    types: Vec<Signature>,
    /// The imported functions come first.
    functions: Vec<Signature>,
    /// Each function's declaration of locals, and its part of `code`.
    bodies: Vec<(&'a [u8], Range<usize>)>,
    pub code: Vec<Instruction<'a>>,
}

impl<'a> Module<'a> {
    pub(crate) fn read(wasm: &'a [u8]) -> Result<Self> {
        let mut module = Self::default();
        let mut imported = 0;
        let mut paths = HashMap::new();
        for payload in Parser::new(0).parse_all(wasm) {
            let payload = payload?;
            if let Some((id, range)) = payload.as_section() {
                module
                    .sections
                    .push((id, &wasm[range.start as usize..range.end as usize]));
            }
            match payload {
                Payload::TypeSection(types) => {
                    for declared in types.into_iter_err_on_gc_types() {
                        let declared = declared?;
                        module.types.push(Signature {
                            inputs: type_codes(declared.params())?,
                            outputs: type_codes(declared.results())?,
                        });
                    }
                }
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        if let TypeRef::Func(index) = import?.ty {
                            module.functions.push(module.types[index as usize].clone());
                            imported += 1;
                        }
                    }
                }
                Payload::FunctionSection(functions) => {
                    for index in functions {
                        module.functions.push(module.types[index? as usize].clone());
                    }
                }
                Payload::CodeSectionStart { .. } => paths = frequency::count_paths(wasm, imported)?,
                Payload::CodeSectionEntry(body) => {
                    let index = imported + module.bodies.len();
                    let own = &module.functions[index];
                    let own_paths = paths.get(&index).copied().unwrap_or(0);
                    let start = module.code.len();
                    module.code.extend(instruction::read(
                        wasm,
                        &body,
                        own,
                        &module.functions,
                        own_paths,
                    )?);
                    let locals_end = body.get_operators_reader()?.original_position();
                    let locals = &wasm[body.range().start as usize..locals_end as usize];
                    module.bodies.push((locals, start..module.code.len()));
                }
                _ => {}
            }
        }
        Ok(module)
    }

    pub(crate) fn parameters(&self) -> usize {
        self.functions
            .iter()
            .map(|function| function.inputs.len())
            .sum()
    }

    /// Each new function gets a type of its own. `wasm-opt` merges those afterwards.
    pub(crate) fn write(&self, shared: &[Shared]) -> Result<Vec<u8>> {
        let (mut types, mut functions) = (Vec::new(), Vec::new());
        for (index, Shared { function, .. }) in (self.types.len()..).zip(shared) {
            types.push(FUNCTION_TYPE);
            types.extend(with_length(&function.signature.inputs));
            types.extend(with_length(&function.signature.outputs));
            functions.extend(leb128(index));
        }
        let mut wasm = HEADER.to_vec();
        for &(id, content) in &self.sections {
            let content = match id {
                TYPE_SECTION => append(content, shared.len(), &types)?,
                FUNCTION_SECTION => append(content, shared.len(), &functions)?,
                CODE_SECTION => self.code_section(shared),
                _ => content.to_vec(),
            };
            wasm.push(id);
            wasm.extend(with_length(&content));
        }
        Ok(wasm)
    }

    fn code_section(&self, shared: &[Shared]) -> Vec<u8> {
        let mut code: Vec<Vec<u8>> = self.code.iter().map(|one| one.bytes.to_vec()).collect();
        for (index, Shared { sites, .. }) in (self.functions.len()..).zip(shared) {
            for site in sites {
                code[site.run.clone()].fill(Vec::new());
                code[site.run.start] = [&site.arguments[..], &[CALL], &leb128(index)].concat();
            }
        }
        let mut section = leb128(self.bodies.len() + shared.len());
        for (locals, range) in &self.bodies {
            section.extend(with_length(
                &[*locals, &code[range.clone()].concat()].concat(),
            ));
        }
        for Shared { function, .. } in shared {
            section.extend(with_length(&function.body));
        }
        section
    }
}

fn type_codes(types: &[ValType]) -> Result<Vec<u8>> {
    types.iter().copied().map(type_code).collect()
}

/// Adds encoded entries to a section that starts with their number.
fn append(section: &[u8], count: usize, entries: &[u8]) -> Result<Vec<u8>> {
    let mut reader = BinaryReader::new(section, 0);
    let total = reader.read_var_u32()? as usize + count;
    Ok([
        &leb128(total),
        &section[reader.current_position()..],
        entries,
    ]
    .concat())
}

fn with_length(bytes: &[u8]) -> Vec<u8> {
    [&leb128(bytes.len()), bytes].concat()
}

fn leb128(mut number: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
    bytes
}
