//! Derives `Coded` from each variant's `#[code("…")]`, and from the sentence in its `#[error("…")]`.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::parse::ParseStream;
use syn::{Attribute, Data, DeriveInput, Error, Expr, Fields, Ident, LitStr, Result, Token, Type};

/// The name of a tuple variant's only field.
const UNNAMED: &str = "value";

/// A variant, or the only case of a struct.
struct Case {
    /// Matches the case, and binds its fields.
    pattern: TokenStream,
    fields: Vec<Field>,
    /// `None` for `#[error(transparent)]`, which has the code of the error that it wraps.
    own: Option<OwnCode>,
}

struct Field {
    name: String,
    binding: Ident,
    ty: Type,
}

struct OwnCode {
    code: LitStr,
    sentence: String,
    constants: Vec<(String, Expr)>,
}

pub(crate) fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let mut cases = Vec::new();
    match &input.data {
        Data::Struct(data) => {
            let path = quote!(Self);
            cases.push(case(&input.ident, &path, &input.attrs, &data.fields)?);
        }
        Data::Enum(data) => {
            for variant in &data.variants {
                let ident = &variant.ident;
                let path = quote!(Self::#ident);
                cases.push(case(ident, &path, &variant.attrs, &variant.fields)?);
            }
        }
        Data::Union(_) => return Err(Error::new_spanned(&input.ident, "a union has no code")),
    }
    let ident = &input.ident;
    let write = write_code(&cases)?;
    let list = list_codes(&cases);
    Ok(quote! {
        #[automatically_derived]
        #[allow(unused_variables, reason = "an enum without values, or without variants, leaves some unused")]
        impl ::folkmoot_wire::Coded for #ident {
            #[inline(never)]
            fn write_code(&self, text: &mut Vec<u8>) { #write }

            fn list_codes(codes: &mut Vec<::folkmoot_wire::code::Code>) { #list }
        }
    })
}

fn case(ident: &Ident, path: &TokenStream, attrs: &[Attribute], fields: &Fields) -> Result<Case> {
    if matches!(fields, Fields::Unnamed(_)) && fields.len() != 1 {
        return Err(Error::new_spanned(ident, "an error's values need names"));
    }
    let members = fields.members();
    let fields: Vec<_> = (fields.iter().enumerate())
        .map(|(index, field)| Field {
            name: (field.ident.as_ref()).map_or_else(|| UNNAMED.to_owned(), ToString::to_string),
            binding: format_ident!("field_{index}"),
            ty: field.ty.clone(),
        })
        .collect();
    let bindings = fields.iter().map(|field| &field.binding);
    Ok(Case {
        pattern: quote!(#path { #(#members: #bindings),* }),
        own: own_code(ident, attrs, &fields)?,
        fields,
    })
}

fn own_code(ident: &Ident, attrs: &[Attribute], fields: &[Field]) -> Result<Option<OwnCode>> {
    let attribute = |name: &str| {
        let found = attrs.iter().find(|one| one.path().is_ident(name));
        found.ok_or_else(|| Error::new_spanned(ident, format!("this needs #[{name}(\"…\")]")))
    };
    let error = attribute("error")?;
    if error.parse_args::<Ident>().is_ok() {
        return Ok(None);
    }
    let (sentence, constants) = error.parse_args_with(sentence_and_constants)?;
    let sentence = sentence.replace("{0}", &format!("{{{UNNAMED}}}"));
    for placeholder in sentence.split('{').skip(1) {
        let name = placeholder.split('}').next().unwrap_or_default();
        let name = name.trim_end_matches(":04X");
        let is_known = fields.iter().any(|field| field.name == name)
            || constants.iter().any(|(constant, _)| constant == name);
        if !is_known {
            let reason = format!("{{{name}}} must be a field, or an argument such as `max = 9`");
            return Err(Error::new_spanned(error, reason));
        }
    }
    Ok(Some(OwnCode {
        code: attribute("code")?.parse_args()?,
        sentence,
        constants,
    }))
}

fn sentence_and_constants(input: ParseStream<'_>) -> Result<(String, Vec<(String, Expr)>)> {
    let sentence: LitStr = input.parse()?;
    let mut constants = Vec::new();
    while input.parse::<Option<Token![,]>>()?.is_some() && !input.is_empty() {
        let name: Ident = input.parse()?;
        input.parse::<Token![=]>()?;
        constants.push((name.to_string(), input.parse()?));
    }
    Ok((sentence.value(), constants))
}

/// Returns the topic that all codes share, with its dot, and the rows that `Values::begin` takes.
fn topic_and_rows(cases: &[Case]) -> Result<(Option<String>, String)> {
    let mut shared = None;
    let mut rows = Vec::new();
    for case in cases {
        let Some(own) = &case.own else {
            rows.push(String::new());
            continue;
        };
        let code = own.code.value();
        let (topic, name) = code.split_once('.').unwrap_or_default();
        let is_word = |word: &str| {
            !word.is_empty() && word.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'_'))
        };
        if !is_word(topic) || !is_word(name) || *shared.get_or_insert(topic.to_owned()) != topic {
            let reason = "a code is `topic.name` in lower case, and a type has only one topic";
            return Err(Error::new_spanned(&own.code, reason));
        }
        let mut words = vec![name];
        words.extend(case.fields.iter().map(|field| field.name.as_str()));
        rows.push(words.join(" "));
    }
    Ok((shared.map(|topic| topic + "."), rows.join("\n")))
}

/// Writes the code before it matches the variant for its values. Variants with the same layout then share their code.
fn write_code(cases: &[Case]) -> Result<TokenStream> {
    let (topic, rows) = topic_and_rows(cases)?;
    let patterns: Vec<_> = cases.iter().map(|case| &case.pattern).collect();
    let forward = quote!(::folkmoot_wire::Coded::write_code(field_0, text));
    let Some(topic) = topic else {
        return Ok(quote!(match self { #(#patterns => #forward,)* }));
    };
    let indexes = cases
        .iter()
        .enumerate()
        .map(|(index, case)| match case.own {
            Some(_) => quote!(#index),
            None => quote!(return #forward),
        });
    let writes = cases.iter().map(|case| {
        let fields = case.fields.iter().filter(|_| case.own.is_some());
        let bindings = fields.map(|field| &field.binding);
        quote!(#(::folkmoot_wire::code::Value::write(#bindings, values);)*)
    });
    Ok(quote! {
        let variant = match self { #(#patterns => #indexes,)* };
        let values = &mut ::folkmoot_wire::code::Values::begin(text, #topic, #rows, variant);
        match self { #(#patterns => { #writes })* }
    })
}

fn list_codes(cases: &[Case]) -> TokenStream {
    let rows = cases.iter().filter_map(|case| {
        let OwnCode {
            code,
            sentence,
            constants,
        } = case.own.as_ref()?;
        let names = case.fields.iter().map(|field| &field.name);
        let types = case.fields.iter().map(|field| &field.ty);
        let constants = (constants.iter()).map(|(name, value)| quote!((#name, #value as u128)));
        Some(quote!(::folkmoot_wire::code::Code {
            name: #code,
            values: &[#((#names, <#types as ::folkmoot_wire::code::Value>::KIND)),*],
            sentence: #sentence,
            constants: &[#(#constants),*],
        }))
    });
    let fields = cases.iter().flat_map(|case| &case.fields);
    let types = fields.map(|field| &field.ty);
    quote! {
        const CODES: &[::folkmoot_wire::code::Code] = &[#(#rows),*];
        codes.extend_from_slice(CODES);
        #(<#types as ::folkmoot_wire::code::Value>::list_nested_codes(codes);)*
    }
}
