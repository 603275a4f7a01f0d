//! Derive macros for `folkmoot_wire`'s `Decode`, `Encode` and `Coded`, and for `folkmoot_api`'s tables of events,
//! permissions and query responses.
//!
//! The macros read serde's attributes, so that each type is described once. They support `rename_all = "snake_case"`,
//! `rename`, `alias`, `default`, `skip`, `skip_serializing_if` and `with`, and reject other attributes that would
//! change the format. `#[wire(since = 3)]` marks a field that was added in record version 3, and that earlier records
//! lack.

mod attributes;
mod code;
mod decode;
mod encode;
mod shape;
mod tables;

use proc_macro::TokenStream;
use syn::{DeriveInput, parse_macro_input};

/// Derives `Decode`, which reads the fields in declaration order.
#[proc_macro_derive(Decode, attributes(serde, wire))]
pub fn derive_decode(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    decode::derive(&input)
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives `Encode`, which writes the fields in declaration order.
#[proc_macro_derive(Encode, attributes(serde, wire))]
pub fn derive_encode(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    encode::derive(&input)
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives `Coded` from the `#[code("topic.name")]` attribute and thiserror's `#[error(…)]` attribute on each variant.
#[proc_macro_derive(Coded, attributes(code))]
pub fn derive_coded(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    code::derive(&input)
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives the conversion of an enum into a chain event, and the `EVENTS` table of event and attribute names.
#[proc_macro_derive(Event, attributes(serde))]
pub fn derive_event(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    tables::event(&input)
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives `listed_permission` and the `PERMISSIONS` table from the `#[permission(…)]` attribute on each variant.
#[proc_macro_derive(Permissions, attributes(serde, permission))]
pub fn derive_permissions(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    tables::permissions(&input)
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives `answers`, which returns each query's response schema, from the `#[answer(…)]` attribute on each variant.
#[proc_macro_derive(Answers, attributes(serde, answer))]
pub fn derive_answers(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    tables::answers(&input)
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}
