//! Chooses the sequences to share, greedily by the bytes that they save.

use std::collections::{BinaryHeap, HashMap};
use std::ops::Range;

use crate::instruction::Instruction;
use crate::limits::MAX_IN_TOTAL;
use crate::sequence::{Function, extract};

const MAX_INSTRUCTIONS: usize = 40;
const CALL_BYTES: usize = 3;
/// A function's entries in the module's sections.
const FUNCTION_BYTES: usize = 3;
/// Each run is tried with no constants as parameters, with the addresses, with all but the smallest numbers, and with all.
const CONSTANT_BYTES: [usize; 4] = [usize::MAX, 4, 3, 2];

/// A run of instructions that a call can replace.
#[derive(Clone)]
pub(crate) struct Site {
    pub run: Range<usize>,
    pub arguments: Vec<u8>,
    saving: usize,
}

pub(crate) struct Shared {
    pub function: Function,
    pub sites: Vec<Site>,
}

impl Shared {
    /// Leaves out the sites that overlap each other, or instructions that are already replaced.
    fn at_free_sites(&self, is_replaced: &[bool]) -> Self {
        let mut sites: Vec<Site> = Vec::new();
        for site in &self.sites {
            let overlaps = sites
                .last()
                .is_some_and(|last| last.run.end > site.run.start);
            if !overlaps && !is_replaced[site.run.clone()].contains(&true) {
                sites.push(site.clone());
            }
        }
        let function = self.function.clone();
        Self { function, sites }
    }

    fn saving(&self) -> usize {
        let saved: usize = self.sites.iter().map(|site| site.saving).sum();
        saved.saturating_sub(self.function.body.len() + FUNCTION_BYTES)
    }
}

/// `parameters` is the number that the module's functions have so far.
pub(crate) fn choose(code: &[Instruction<'_>], mut parameters: usize) -> Vec<Shared> {
    let candidates = candidates(code);
    let mut queue: BinaryHeap<(usize, usize)> =
        candidates.iter().map(Shared::saving).zip(0..).collect();
    let mut is_replaced = vec![false; code.len()];
    let mut chosen = Vec::new();
    while let Some((expected @ 1.., index)) = queue.pop() {
        let shared = candidates[index].at_free_sites(&is_replaced);
        if shared.saving() < expected {
            queue.push((shared.saving(), index));
            continue;
        }
        parameters += shared.function.signature.inputs.len();
        if parameters > MAX_IN_TOTAL {
            break;
        }
        for site in &shared.sites {
            is_replaced[site.run.clone()].fill(true);
        }
        chosen.push(shared);
    }
    chosen
}

/// Returns them in order of their first site, so that the choice is reproducible.
fn candidates(code: &[Instruction<'_>]) -> Vec<Shared> {
    let mut indexes = HashMap::new();
    let mut all: Vec<Shared> = Vec::new();
    for run in movable_runs(code) {
        let instructions = &code[run.clone()];
        let bytes: usize = instructions.iter().map(|one| one.bytes.len()).sum();
        for (function, arguments) in CONSTANT_BYTES
            .iter()
            .filter_map(|size| extract(instructions, *size))
        {
            let saving = bytes.saturating_sub(arguments.len() + CALL_BYTES);
            if saving == 0 {
                continue;
            }
            let index = *indexes.entry(function.clone()).or_insert(all.len());
            if index == all.len() {
                all.push(Shared {
                    function,
                    sites: Vec::new(),
                });
            }
            all[index].sites.push(Site {
                run: run.clone(),
                arguments,
                saving,
            });
        }
    }
    all
}

/// No run crosses into the next function, because a function's final `end` can't move.
fn movable_runs(code: &[Instruction<'_>]) -> impl Iterator<Item = Range<usize>> {
    (0..code.len()).flat_map(|start| {
        let following = code[start..].iter().take(MAX_INSTRUCTIONS);
        let longest = following.take_while(|one| one.effect.is_some()).count();
        (1..=longest).map(move |length| start..start + length)
    })
}
