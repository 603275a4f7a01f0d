//! Derives tables with one row per variant: events and their attributes, messages and their permissions, and queries
//! and their responses. Deriving them ensures that no variant is missed. The generated code compiles only in
//! `folkmoot_api`.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Data, DeriveInput, Error, Path, Result, Type, Variant};

use crate::shape::{Shape, shape};

/// Turns each variant into an event of the same name, with one attribute per field.
pub(crate) fn event(input: &DeriveInput) -> Result<TokenStream> {
    let Shape::Enum(variants) = shape(input)? else {
        return Err(Error::new_spanned(&input.ident, "events are an enum"));
    };
    let rows = variants.iter().map(|variant| {
        let (name, attributes) = (&variant.name, variant.members.names());
        quote!((#name, #attributes))
    });
    let arms = variants.iter().enumerate().map(|(place, variant)| {
        let ident = &variant.ident;
        let bound = variant.members.bound();
        let values = variant.members.fields.iter().map(|field| &field.binding);
        quote!(Self::#ident #bound => crate::events::written(Self::EVENTS, #place, &[#(#values),*]),)
    });
    let ident = &input.ident;
    let (generics, arguments, conditions) = input.generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #generics #ident #arguments #conditions {
            /// The name of each event, with the names of its attributes.
            pub const EVENTS: crate::events::Names = &[#(#rows),*];

            fn written(&self) -> ::cosmwasm_std::Event {
                match self { #(#arms)* }
            }
        }

        #[automatically_derived]
        impl #generics From<#ident #arguments> for ::cosmwasm_std::Event #conditions
        where
            #ident #arguments: crate::events::Listed,
        {
            fn from(event: #ident #arguments) -> Self {
                event.written()
            }
        }
    })
}

/// Builds the permission table from attributes such as `#[permission(Founder)]`.
pub(crate) fn permissions(input: &DeriveInput) -> Result<TokenStream> {
    let names = names(input)?;
    let mut permissions = Vec::new();
    for variant in variants(input)? {
        permissions.push(said::<Path>(variant, "permission")?);
    }
    let idents = variants(input)?.map(|variant| &variant.ident);
    let ident = &input.ident;
    Ok(quote! {
        #[automatically_derived]
        impl #ident {
            /// The name of each message, with the senders that it allows.
            pub const PERMISSIONS: &'static [(&'static str, crate::permission::Permission)] =
                &[#((#names, crate::permission::Permission::#permissions)),*];

            /// Returns this message's row of the table.
            pub(crate) const fn listed_permission(&self) -> crate::permission::Permission {
                match self { #(Self::#idents { .. } => crate::permission::Permission::#permissions,)* }
            }
        }
    })
}

/// Builds the table of response schemas from attributes such as `#[answer(SeatView)]`.
pub(crate) fn answers(input: &DeriveInput) -> Result<TokenStream> {
    let names = names(input)?;
    let mut answers = Vec::new();
    for variant in variants(input)? {
        answers.push(said::<Type>(variant, "answer")?);
    }
    let ident = &input.ident;
    Ok(quote! {
        #[automatically_derived]
        impl #ident {
            /// Returns the name of each query, with the schema of its response.
            #[must_use]
            pub fn answers() -> Vec<(&'static str, ::schemars::schema::RootSchema)> {
                vec![#((#names, ::schemars::schema_for!(#answers))),*]
            }
        }
    })
}

fn variants(input: &DeriveInput) -> Result<impl Iterator<Item = &Variant>> {
    match &input.data {
        Data::Enum(data) => Ok(data.variants.iter()),
        _ => Err(Error::new_spanned(&input.ident, "these are an enum")),
    }
}

fn names(input: &DeriveInput) -> Result<Vec<String>> {
    match shape(input)? {
        Shape::Enum(variants) => Ok(variants.into_iter().map(|variant| variant.name).collect()),
        Shape::Struct(_) => Err(Error::new_spanned(&input.ident, "these are an enum")),
    }
}

/// Parses the argument of the variant's attribute `name`, which is required.
fn said<T: syn::parse::Parse>(variant: &Variant, name: &str) -> Result<T> {
    let found = variant
        .attrs
        .iter()
        .find(|attribute| attribute.path().is_ident(name));
    match found {
        Some(attribute) => attribute.parse_args(),
        None => Err(Error::new_spanned(
            &variant.ident,
            format!("what is its {name}? Say so: #[{name}(…)]"),
        )),
    }
}
