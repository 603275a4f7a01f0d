//! A change to any stored record needs a new contract version.
//!
//! This test derives the layout of each table from the sources, and compares its hash with `layouts.txt`. A layout
//! consists of the key and value types and of every type inside them. Names of types and fields are not part of it, so they
//! can change freely. `records.txt` pins the bytes of sample records, which also catches two fields that swap places.

#![expect(
    clippy::unwrap_used,
    reason = "test helpers are not marked as tests themselves"
)]

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use folkmoot_group::contract::CONTRACT_VERSION;
use sha2::{Digest, Sha256};
use syn::{Attribute, Expr, Fields, GenericArgument, Item, Lit, Meta, PathArguments, Type};

/// Types that implement `Encode` by hand or in a macro, and the type that each is stored as.
const STORED_AS: [(&str, &str); 6] = [
    ("Charter", "CharterSpec"),
    ("ContentHash", "Binary"),
    ("ProposalId", "u64"),
    ("Ratio", "UncheckedRatio"),
    ("Seat", "Stored"),
    ("SeatId", "u32"),
];

/// Types of the language and of libraries. Any other type must be found in the sources.
const FOREIGN: &str = "Addr Binary Box Coin HexBinary Item Json Map Option Single String Table Uint128 Uint256 Vec \
                       bool str u8 u32 u64 u128";

/// The top-level items of the contract's crates, each with its file.
struct Sources(Vec<(PathBuf, Item)>);

impl Sources {
    /// Reads the sources, and lets `edit` change their text first.
    fn read(edit: &dyn Fn(String) -> String) -> Self {
        let contracts = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
        let mut paths =
            Vec::from(["group", "api", "rules"].map(|name| contracts.join(name).join("src")));
        let mut items = Vec::new();
        while let Some(path) = paths.pop() {
            if path.is_dir() {
                paths.extend(
                    fs::read_dir(path)
                        .unwrap()
                        .map(|entry| entry.unwrap().path()),
                );
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let file = syn::parse_file(&edit(fs::read_to_string(&path).unwrap())).unwrap();
                items.extend(file.items.into_iter().map(|item| (path.clone(), item)));
            }
        }
        Self(items)
    }

    /// Returns the layout of each table, by namespace.
    fn tables(&self) -> BTreeMap<String, String> {
        let tables = self.0.iter().filter_map(|(file, item)| {
            let Item::Const(table) = item else {
                return None;
            };
            let Expr::Call(call) = &*table.expr else {
                return None;
            };
            let Lit::Str(namespace) = literal(call.args.first()?)? else {
                return None;
            };
            Some((namespace.value(), self.layout(&table.ty, file, &[])))
        });
        tables.collect()
    }

    /// Returns the value of a constant in a file of the group contract.
    fn constant(&self, file: &str, name: &str) -> &Lit {
        let found = self.0.iter().find_map(|(path, item)| match item {
            Item::Const(item) if item.ident == name && path.ends_with(file) => literal(&item.expr),
            _ => None,
        });
        found.unwrap()
    }

    /// `outer` lists the types that contain this one, so that recursion stops at a recursive type.
    fn layout(&self, ty: &Type, file: &Path, outer: &[&str]) -> String {
        let inner = |ty| self.layout(ty, file, outer);
        match ty {
            Type::Reference(reference) => inner(&reference.elem),
            Type::Slice(slice) => format!("[{}]", inner(&slice.elem)),
            Type::Array(array) => format!(
                "[{};{}]",
                inner(&array.elem),
                number(literal(&array.len).unwrap())
            ),
            Type::Tuple(tuple) => format!("({})", join(tuple.elems.iter().map(inner))),
            Type::Path(path) => {
                let last = path.path.segments.last().unwrap();
                let name = self.named(&last.ident.to_string(), file, outer);
                let PathArguments::AngleBracketed(arguments) = &last.arguments else {
                    return name;
                };
                let arguments = arguments.args.iter().filter_map(|argument| match argument {
                    GenericArgument::Type(ty) => Some(inner(ty)),
                    _ => None,
                });
                format!("{name}<{}>", join(arguments))
            }
            _ => panic!(
                "{} stores a kind of type that this test doesn't know",
                file.display()
            ),
        }
    }

    fn named(&self, name: &str, file: &Path, outer: &[&str]) -> String {
        let stored_as = STORED_AS.iter().find(|(own, _)| *own == name);
        let name = stored_as.map_or(name, |(_, stored)| stored);
        if FOREIGN.split_whitespace().any(|foreign| foreign == name) {
            return name.to_owned();
        }
        if let Some(depth) = outer.iter().rev().position(|outer| *outer == name) {
            return format!("^{depth}");
        }
        let outer = [outer, &[name]].concat();
        let (file, item) = self.definition(name, file);
        match item {
            Item::Type(alias) => self.layout(&alias.ty, file, &outer),
            Item::Struct(item) => self.fields(&item.fields, file, &outer),
            Item::Enum(item) => join(item.variants.iter().map(|variant| {
                format!(
                    "{}({})",
                    variant.ident,
                    self.fields(&variant.fields, file, &outer)
                )
            })),
            _ => unreachable!(),
        }
    }

    fn fields(&self, fields: &Fields, file: &Path, outer: &[&str]) -> String {
        let stored = fields
            .iter()
            .filter(|field| !has(&field.attrs, "serde", "skip"));
        join(stored.map(|field| self.layout(&field.ty, file, outer)))
    }

    /// Of two types with the same name, takes the one whose file is nearer to the file that uses it.
    fn definition(&self, name: &str, user: &Path) -> &(PathBuf, Item) {
        let found = self.0.iter().filter(|(_, item)| match item {
            Item::Type(item) => item.ident == name,
            Item::Struct(item) => item.ident == name && has(&item.attrs, "derive", "Decode"),
            Item::Enum(item) => item.ident == name && has(&item.attrs, "derive", "Decode"),
            _ => false,
        });
        let shared = |file: &Path| file.iter().zip(user).take_while(|(a, b)| a == b).count();
        let nearest = found.max_by_key(|(file, _)| (shared(file), file));
        nearest.unwrap_or_else(|| panic!("add {name} to STORED_AS or FOREIGN"))
    }
}

fn has(attributes: &[Attribute], name: &str, word: &str) -> bool {
    attributes.iter().any(|attribute| match &attribute.meta {
        Meta::List(list) if list.path.is_ident(name) => list
            .tokens
            .to_string()
            .split(',')
            .any(|one| one.trim() == word),
        _ => false,
    })
}

fn literal(expr: &Expr) -> Option<&Lit> {
    match expr {
        Expr::Lit(expr) => Some(&expr.lit),
        _ => None,
    }
}

fn number(literal: &Lit) -> &str {
    let Lit::Int(number) = literal else {
        panic!("expected a number");
    };
    number.base10_digits()
}

fn join(parts: impl Iterator<Item = String>) -> String {
    parts.into_iter().collect::<Vec<_>>().join(",")
}

/// Returns the section of `layouts.txt` that describes these sources.
fn section(sources: &Sources) -> String {
    let version = number(sources.constant("table.rs", "VERSION"));
    let tables = sources.tables().into_iter().map(|(namespace, layout)| {
        format!(
            "\n{namespace} {}",
            hex::encode(&Sha256::digest(layout)[..8])
        )
    });
    format!(
        "contract {CONTRACT_VERSION}\nrecord version {version}{}",
        tables.collect::<String>()
    )
}

#[test]
fn a_changed_record_needs_a_new_contract_version() {
    let current = section(&Sources::read(&|text| text));
    let heading = format!("contract {CONTRACT_VERSION}\n");
    let sections = include_str!("layouts.txt").split("\n\n").map(str::trim);
    let pinned: Vec<_> = sections
        .filter(|section| section.starts_with(&heading))
        .collect();
    let [pinned] = pinned[..] else {
        panic!("tests/layouts.txt needs exactly one section for this version:\n\n{current}\n");
    };
    let only_in = |one: &str, other: &str| {
        join(
            one.lines()
                .filter(|line| !other.lines().any(|other| other == *line))
                .map(str::to_owned),
        )
    };
    assert!(
        current == pinned,
        "stored records changed from [{}] to [{}]. Raise the version in contracts/group/Cargo.toml and add a section to \
         tests/layouts.txt. Never edit the section of a released version.",
        only_in(pinned, &current),
        only_in(&current, pinned),
    );
}

#[test]
fn a_nested_change_is_noticed_and_a_renamed_field_is_not() {
    let tables = |from: &str, to: &str| Sources::read(&|text| text.replace(from, to)).tables();
    let before = Sources::read(&|text| text).tables();
    let mut changed = tables("pub min_seats: u32,", "pub min_seats: Option<u32>,");
    changed.retain(|namespace, layout| before[namespace] != *layout);
    assert_eq!(join(changed.into_keys()), "<,a,c,d,p");
    assert_eq!(tables("pub min_seats: u32,", "pub fewest: u32,"), before);
}

#[test]
fn migrate_checks_every_table() {
    let sources = Sources::read(&|text| text);
    let mut tables = sources.tables();
    tables.retain(|_, layout| layout.starts_with("Table<"));
    let Lit::ByteStr(checked) = sources.constant("storage.rs", "TABLES") else {
        panic!("expected a byte string");
    };
    let checked = String::from_utf8(checked.value()).unwrap();
    assert_eq!(checked, tables.into_keys().collect::<String>());
}
