//! Finds what each file of a library imports from the same library. Test modules are ignored.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use syn::punctuated::Punctuated;
use syn::visit::{self, Visit};
use syn::{Expr, Token, UseTree, Visibility};

/// The segments of a path such as `a::b::C`.
pub type ItemPath = Vec<String>;

/// Returns each module that has its own file, with each path in the library that it names, including in re-exports.
pub fn local_imports(src: &Path) -> Result<BTreeMap<ItemPath, BTreeSet<ItemPath>>> {
    let modules = load(src)?;
    let mut root_exports = BTreeMap::new();
    for import in &modules[&ItemPath::new()] {
        if let Some(name) = &import.exported_as {
            root_exports.insert(name, import.absolute(&modules));
        }
    }
    let mut found = BTreeMap::new();
    for (module, imports) in &modules {
        let mut paths = BTreeSet::new();
        for path in imports
            .iter()
            .filter_map(|import| import.absolute(&modules))
        {
            // A name that the crate root exports stands for its origin.
            let origin = path.first().and_then(|name| root_exports.get(name));
            paths.insert(origin.cloned().flatten().unwrap_or(path));
        }
        found.insert(module.clone(), paths);
    }
    Ok(found)
}

type Modules = BTreeMap<ItemPath, Vec<Import>>;

/// Follows `mod` declarations from the crate root, so files that only tests declare are never read.
fn load(src: &Path) -> Result<Modules> {
    let mut modules = Modules::new();
    let mut queue = vec![(ItemPath::new(), src.join("lib.rs"))];
    while let Some((module, file)) = queue.pop() {
        let name = || file.display().to_string();
        let text = fs::read_to_string(&file).with_context(name)?;
        let outline = Outline::parse(&module, &text).with_context(name)?;
        for submodule in outline.submodules {
            let base = src.join(submodule.join("/"));
            let flat = base.with_extension("rs");
            let path = if flat.exists() {
                flat
            } else {
                base.join("mod.rs")
            };
            queue.push((submodule, path));
        }
        modules.insert(module, outline.imports);
    }
    Ok(modules)
}

/// One path from a `use`, or a path in the code that starts with `crate::` or `super::`.
struct Import {
    /// The module in which the path appears, from the crate root.
    scope: ItemPath,
    /// The path as it is written.
    path: ItemPath,
    /// For a `use` with any `pub` visibility, the name that it exports.
    exported_as: Option<String>,
}

impl Import {
    /// Resolves the path from the crate root. Returns `None` for a path into another crate.
    fn absolute(&self, modules: &Modules) -> Option<ItemPath> {
        let first = self.path.first()?.as_str();
        let is_local = matches!(first, "crate" | "self" | "super")
            || modules.contains_key(&child(&self.scope, first));
        let mut path = self.scope.clone();
        for segment in &self.path {
            match segment.as_str() {
                "crate" => path.clear(),
                "self" => {}
                "super" => {
                    path.pop();
                }
                _ => path.push(segment.clone()),
            }
        }
        is_local.then_some(path)
    }
}

#[derive(Default)]
struct Outline {
    /// The module that is being visited, from the crate root.
    scope: ItemPath,
    /// The modules that are declared as `mod name;`, from the crate root.
    submodules: Vec<ItemPath>,
    imports: Vec<Import>,
}

impl Outline {
    /// Parses `text`, which is the file of `module`.
    fn parse(module: &[String], text: &str) -> syn::Result<Self> {
        let mut outline = Self {
            scope: module.to_vec(),
            ..Self::default()
        };
        outline.visit_file(&syn::parse_file(text)?);
        Ok(outline)
    }

    fn add_tree(&mut self, prefix: &[String], tree: &UseTree, is_public: bool) {
        let (last, name) = match tree {
            UseTree::Path(path) => {
                return self.add_tree(
                    &child(prefix, &path.ident.to_string()),
                    &path.tree,
                    is_public,
                );
            }
            UseTree::Group(group) => {
                for item in &group.items {
                    self.add_tree(prefix, item, is_public);
                }
                return;
            }
            UseTree::Name(name) if name.ident == "self" => {
                ("self".to_owned(), prefix.last().cloned())
            }
            UseTree::Name(name) => (name.ident.to_string(), Some(name.ident.to_string())),
            UseTree::Rename(alias) => (alias.ident.to_string(), Some(alias.rename.to_string())),
            UseTree::Glob(_) => ("*".to_owned(), None),
        };
        self.add(child(prefix, &last), name.filter(|_| is_public));
    }

    fn add(&mut self, path: ItemPath, exported_as: Option<String>) {
        let scope = self.scope.clone();
        self.imports.push(Import {
            scope,
            path,
            exported_as,
        });
    }
}

impl Visit<'_> for Outline {
    fn visit_item_mod(&mut self, module: &syn::ItemMod) {
        if module.attrs.iter().any(is_cfg_test) {
            return;
        }
        self.scope.push(module.ident.to_string());
        if module.content.is_none() {
            self.submodules.push(self.scope.clone());
        }
        visit::visit_item_mod(self, module);
        self.scope.pop();
    }

    fn visit_item_use(&mut self, import: &syn::ItemUse) {
        self.add_tree(
            &[],
            &import.tree,
            !matches!(import.vis, Visibility::Inherited),
        );
    }

    /// The path in `pub(in path)` is no import.
    fn visit_visibility(&mut self, _: &Visibility) {}

    fn visit_path(&mut self, path: &syn::Path) {
        let segments: ItemPath = path
            .segments
            .iter()
            .map(|segment| segment.ident.to_string())
            .collect();
        if matches!(segments[0].as_str(), "crate" | "super") {
            self.add(segments, None);
        }
        visit::visit_path(self, path);
    }

    /// Looks into macros whose arguments are expressions, such as `format!` and `vec!`.
    fn visit_macro(&mut self, call: &syn::Macro) {
        self.visit_path(&call.path);
        let arguments = call.parse_body_with(Punctuated::<Expr, Token![,]>::parse_terminated);
        for argument in arguments.iter().flatten() {
            self.visit_expr(argument);
        }
    }
}

fn is_cfg_test(attribute: &syn::Attribute) -> bool {
    attribute.path().is_ident("cfg")
        && attribute
            .parse_args::<syn::Ident>()
            .is_ok_and(|condition| condition == "test")
}

/// Returns `parent::name`.
fn child(parent: &[String], name: &str) -> ItemPath {
    let mut path = parent.to_vec();
    path.push(name.to_owned());
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    fn paths(text: &str) -> Vec<String> {
        let imports = Outline::parse(&[], text).unwrap().imports;
        imports
            .iter()
            .map(|import| import.path.join("::"))
            .collect()
    }

    #[test]
    fn a_use_tree_is_flattened() {
        assert_eq!(
            paths("use crate::a::{self, b::{C, D as E,}, f::*};"),
            [
                "crate::a::self",
                "crate::a::b::C",
                "crate::a::b::D",
                "crate::a::f::*"
            ]
        );
    }

    #[test]
    fn paths_in_code_are_found_but_visibilities_and_bounds_are_not() {
        let text =
            "pub(in crate::a) fn f() -> impl Sized + use<> { super::super::b::g::<crate::C>() }";
        assert_eq!(paths(text), ["super::super::b::g", "crate::C"]);
    }

    #[test]
    fn paths_in_a_macro_are_found_but_those_in_tests_are_not() {
        let text =
            "fn f() { println!(\"{}\", crate::A); } #[cfg(test)] mod tests { use crate::B; }";
        assert_eq!(paths(text), ["crate::A"]);
    }
}
