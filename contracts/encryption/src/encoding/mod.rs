//! The binary encoding: points and scalars of 32 bytes each, with no tags or length prefixes.
//!
//! `elastic-elgamal` exposes the fields of its proofs only through serde, and its range proof uses
//! `#[serde(flatten)]`, which binary formats such as postcard reject. Two small adapters connect
//! those types to the encoding. Parameters fix every length, so no input controls an allocation.

mod error;
mod node;
mod reader;
mod writer;

pub(crate) use reader::{Element, Reader, WORD, range_proof_len};
pub(crate) use writer::write;
