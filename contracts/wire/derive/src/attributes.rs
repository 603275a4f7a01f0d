//! Parses the `#[serde(…)]` and `#[wire(…)]` attributes.

use syn::meta::ParseNestedMeta;
use syn::{Attribute, Error, Expr, ExprPath, Lit, LitInt, LitStr, Path, Result};

/// The attributes of a type or variant.
#[derive(Default)]
pub(crate) struct Named {
    snake_case: bool,
    rename: Option<String>,
    /// Former names of a variant, which JSON input may still use.
    pub aliases: Vec<String>,
}

impl Named {
    pub(crate) fn of(attributes: &[Attribute]) -> Result<Self> {
        let mut named = Self::default();
        each(attributes, "serde", |meta| {
            if meta.path.is_ident("rename_all") {
                let case = text(meta)?;
                if case.value() != "snake_case" {
                    return Err(meta.error("only snake_case is known"));
                }
                named.snake_case = true;
            } else if meta.path.is_ident("rename") {
                named.rename = Some(text(meta)?.value());
            } else if meta.path.is_ident("alias") {
                named.aliases.push(text(meta)?.value());
            } else if !["deny_unknown_fields", "transparent"]
                .iter()
                .any(|known| meta.path.is_ident(known))
            {
                return Err(meta.error("no part of this form"));
            }
            Ok(())
        })?;
        Ok(named)
    }

    /// Returns the serialized name of one of this type's variants, given the variant's `own` attributes.
    pub(crate) fn variant(&self, own: &Self, name: &str) -> String {
        match (&own.rename, self.snake_case) {
            (Some(renamed), _) => renamed.clone(),
            (None, true) => snake_case(name),
            (None, false) => name.to_owned(),
        }
    }
}

/// The attributes of a field.
pub(crate) struct OfField {
    pub rename: Option<String>,
    /// Former names, which JSON input may still use.
    pub aliases: Vec<String>,
    /// If true, the field is never written, and is decoded as its type's default.
    pub skip: bool,
    /// The value to use if the field is missing.
    pub absent: Option<Absent>,
    /// The record version that added the field.
    pub since: u8,
    /// The predicate from `skip_serializing_if`.
    pub skip_if: Option<Path>,
    /// The module that encodes and decodes the field.
    pub with: Option<Path>,
}

/// The source of a missing field's value.
pub(crate) enum Absent {
    /// The type's `Default` implementation.
    Default,
    /// A call to this function.
    Call(Path),
}

impl OfField {
    pub(crate) fn of(attributes: &[Attribute]) -> Result<Self> {
        let mut field = Self {
            rename: None,
            aliases: Vec::new(),
            skip: false,
            absent: None,
            since: 1,
            skip_if: None,
            with: None,
        };
        each(attributes, "serde", |meta| {
            if meta.path.is_ident("skip") {
                field.skip = true;
            } else if meta.path.is_ident("rename") {
                field.rename = Some(text(meta)?.value());
            } else if meta.path.is_ident("alias") {
                field.aliases.push(text(meta)?.value());
            } else if meta.path.is_ident("default") {
                field.absent = Some(if meta.input.peek(syn::Token![=]) {
                    Absent::Call(path(meta)?)
                } else {
                    Absent::Default
                });
            } else if meta.path.is_ident("skip_serializing_if") {
                field.skip_if = Some(path(meta)?);
            } else if meta.path.is_ident("with") {
                field.with = Some(path(meta)?);
            } else {
                return Err(meta.error("no part of this form"));
            }
            Ok(())
        })?;
        each(attributes, "wire", |meta| {
            if !meta.path.is_ident("since") {
                return Err(meta.error("only since is known"));
            }
            field.since = meta.value()?.parse::<LitInt>()?.base10_parse()?;
            Ok(())
        })?;
        if let (Some(attribute), 2.., None) = (attributes.first(), field.since, &field.absent) {
            let reason = "a field that came later needs a default for the records before it";
            return Err(Error::new_spanned(attribute, reason));
        }
        Ok(field)
    }
}

fn each(
    attributes: &[Attribute],
    name: &str,
    mut take: impl FnMut(&ParseNestedMeta<'_>) -> Result<()>,
) -> Result<()> {
    let ours = attributes
        .iter()
        .filter(|attribute| attribute.path().is_ident(name));
    for attribute in ours {
        attribute.parse_nested_meta(|meta| take(&meta))?;
    }
    Ok(())
}

fn text(meta: &ParseNestedMeta<'_>) -> Result<LitStr> {
    match meta.value()?.parse()? {
        Expr::Lit(literal) => match literal.lit {
            Lit::Str(text) => Ok(text),
            _ => Err(meta.error("expected a text")),
        },
        _ => Err(meta.error("expected a text")),
    }
}

fn path(meta: &ParseNestedMeta<'_>) -> Result<Path> {
    let path: ExprPath = text(meta)?.parse()?;
    Ok(path.path)
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for (place, c) in name.char_indices() {
        if c.is_uppercase() && place > 0 {
            snake.push('_');
        }
        snake.extend(c.to_lowercase());
    }
    snake
}
