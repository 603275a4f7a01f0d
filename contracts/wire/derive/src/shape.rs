//! Parses a type into its serialized shape: its fields or variants, in order and with their names.

use proc_macro2::{Span, TokenStream, TokenTree};
use quote::{ToTokens as _, quote};
use syn::{Data, DeriveInput, Error, Fields, Generics, Ident, Index, Member, Path, Result, Type};

use crate::attributes::{Named, OfField};

/// The fields of a struct or of a variant.
pub(crate) struct Members {
    pub style: Style,
    pub fields: Vec<Field>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Style {
    Unit,
    /// A single unnamed field, which is serialized as its inner value.
    Newtype,
    Tuple,
    Named,
}

pub(crate) struct Field {
    pub member: Member,
    /// The variable that holds the field in a generated pattern.
    pub binding: Ident,
    pub ty: Type,
    pub name: String,
    pub of: OfField,
}

/// An enum variant. `ident` is its Rust name, and `name` its serialized name.
pub(crate) struct Variant {
    pub ident: Ident,
    pub name: String,
    pub aliases: Vec<String>,
    pub members: Members,
}

pub(crate) enum Shape {
    Struct(Members),
    Enum(Vec<Variant>),
}

pub(crate) fn shape(input: &DeriveInput) -> Result<Shape> {
    let named = Named::of(&input.attrs)?;
    match &input.data {
        Data::Struct(data) => Ok(Shape::Struct(members(&data.fields)?)),
        Data::Enum(data) => {
            let variants = data.variants.iter().map(|variant| {
                let name = variant.ident.to_string();
                let own = Named::of(&variant.attrs)?;
                Ok(Variant {
                    ident: variant.ident.clone(),
                    name: named.variant(&own, &name),
                    aliases: own.aliases,
                    members: members(&variant.fields)?,
                })
            });
            let variants: Vec<Variant> = variants.collect::<Result<_>>()?;
            let Some(first) = variants.first() else {
                return Err(Error::new_spanned(&input.ident, "there is nothing to read"));
            };
            check_ends(&input.ident, first)?;
            Ok(Shape::Enum(variants))
        }
        Data::Union(_) => Err(Error::new_spanned(&input.ident, "a union has no form")),
    }
}

/// Rejects an enum whose first variant contains the enum itself. After an error, every enum decodes as its first
/// variant, so decoding would recurse forever.
fn check_ends(own: &Ident, first: &Variant) -> Result<()> {
    fn names(own: &Ident, tokens: TokenStream) -> bool {
        tokens.into_iter().any(|token| match token {
            TokenTree::Ident(ident) => ident == *own,
            TokenTree::Group(group) => names(own, group.stream()),
            _ => false,
        })
    }
    let held = first.members.fields.iter().map(|field| &field.ty);
    for ty in held {
        if names(own, ty.to_token_stream()) {
            return Err(Error::new_spanned(
                ty,
                "the first variant can't hold the enum itself",
            ));
        }
    }
    Ok(())
}

fn members(fields: &Fields) -> Result<Members> {
    let style = match fields {
        Fields::Named(_) => Style::Named,
        Fields::Unnamed(fields) if fields.unnamed.len() == 1 => Style::Newtype,
        Fields::Unnamed(_) => Style::Tuple,
        Fields::Unit => Style::Unit,
    };
    let fields = fields.iter().enumerate().map(|(place, field)| {
        let of = OfField::of(&field.attrs)?;
        let name = field.ident.as_ref().map(ToString::to_string);
        let name = name.unwrap_or_else(|| place.to_string());
        Ok(Field {
            member: match &field.ident {
                Some(ident) => Member::Named(ident.clone()),
                None => Member::Unnamed(Index::from(place)),
            },
            binding: Ident::new(&format!("field_{place}"), Span::call_site()),
            ty: field.ty.clone(),
            name: of
                .rename
                .clone()
                .unwrap_or_else(|| name.trim_start_matches("r#").to_owned()),
            of,
        })
    });
    Ok(Members {
        style,
        fields: fields.collect::<Result<_>>()?,
    })
}

impl Members {
    /// Returns the fields that are serialized.
    pub(crate) fn written(&self) -> impl Iterator<Item = &Field> {
        self.fields.iter().filter(|field| !field.of.skip)
    }

    /// Generates a constant expression that lists the names of the serialized fields.
    pub(crate) fn names(&self) -> TokenStream {
        constant(self.written().map(|field| &field.name))
    }

    /// Generates the pattern `{ member: binding, … }` over all fields.
    pub(crate) fn bound(&self) -> TokenStream {
        let members = self.fields.iter().map(|field| &field.member);
        let bindings = self.fields.iter().map(|field| &field.binding);
        quote!({ #(#members: #bindings),* })
    }
}

/// Generates a constant expression that lists the variants' names.
pub(crate) fn names_of(variants: &[Variant]) -> TokenStream {
    constant(variants.iter().map(|variant| &variant.name))
}

fn constant<'a>(names: impl Iterator<Item = &'a String>) -> TokenStream {
    quote!({
        const NAMES: ::folkmoot_wire::Names = &[#(#names),*];
        NAMES
    })
}

/// Adds `bound` to each type parameter.
pub(crate) fn bounded(generics: &Generics, bound: &Path) -> Generics {
    let mut generics = generics.clone();
    for parameter in generics.type_params_mut() {
        parameter.bounds.push(syn::parse_quote!(#bound));
    }
    generics
}
