//! Finds import cycles between the files of each crate in the workspace.
//!
//! A file depends on another if it refers to it in a `use`, or in a path that starts with `crate::` or `super::`. Test code
//! is ignored. Declaring a submodule is not a dependency, and neither is calling into it by a relative path. Re-exports are
//! followed, except for globs, so that an import through a `pub use` counts against the file that defines the item.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use super::imports::{Import, ItemPath, Outline, child};

/// The cycles that are allowed because they are one recursive data type: the crate, the modules and the reason.
const RECURSIVE: [(&str, &[&str], &str); 2] = [
    (
        "contracts/api",
        &[
            "action",
            "action::bill",
            "changes::rules",
            "charter",
            "charter::check",
            "charter::roles",
            "msg::specs",
            "reserved",
            "special_rules::record",
        ],
        "an action may hold a charter, special rules, a reserved document or a whole proposal, and those hold or name actions",
    ),
    (
        "contracts/api",
        &["msg::execute", "msg::orders"],
        "a message may carry orders, and an order holds a message",
    ),
];

/// Stops a chain of re-exports that leads back to itself.
const MAX_REEXPORTS: u8 = 8;

/// The modules that each module depends on.
type Graph<'a> = BTreeMap<&'a ItemPath, BTreeSet<&'a ItemPath>>;

/// Reports every cycle that is not listed in [`RECURSIVE`].
pub fn check(root: &Path, problems: &mut Vec<String>) -> Result<()> {
    let manifest = fs::read_to_string(root.join("Cargo.toml")).context("reading Cargo.toml")?;
    for member in members(&manifest).context("Cargo.toml lists no workspace members")? {
        let folder = root.join(member);
        ensure!(folder.is_dir(), "workspace member {member} is not a folder");
        for cycle in cycles_in(&folder.join("src"))? {
            if !is_allowed(member, &cycle) {
                problems.push(format!(
                    "{member}: these modules import each other in a cycle: {}",
                    cycle.join(", ")
                ));
            }
        }
    }
    Ok(())
}

fn members(manifest: &str) -> Option<Vec<&str>> {
    let (_, rest) = manifest.split_once("\nmembers = [")?;
    let (list, _) = rest.split_once(']')?;
    Some(list.split('"').skip(1).step_by(2).collect())
}

fn is_allowed(member: &str, cycle: &[String]) -> bool {
    RECURSIVE.iter().any(|(name, modules, _)| {
        *name == member
            && cycle
                .iter()
                .all(|module| modules.contains(&module.as_str()))
    })
}

/// Returns the module names in each cycle. A package's library and binary are separate crates.
fn cycles_in(src: &Path) -> Result<Vec<Vec<String>>> {
    let name = |module: &ItemPath| match module.as_slice() {
        [] => "crate".to_owned(),
        segments => segments.join("::"),
    };
    let mut found: Vec<Vec<String>> = Vec::new();
    for root in [src.join("lib.rs"), src.join("main.rs")] {
        if root.exists() {
            let modules = Modules::load(src, root)?;
            for cycle in cycles(&modules.graph()) {
                found.push(cycle.into_iter().map(name).collect());
            }
        }
    }
    Ok(found)
}

/// Returns each module of a library with each path in that library that it names, including in re-exports.
pub fn local_imports(src: &Path) -> Result<BTreeMap<ItemPath, BTreeSet<ItemPath>>> {
    let modules = Modules::load(src, src.join("lib.rs"))?;
    let mut found = BTreeMap::new();
    for (module, imports) in &modules.imports {
        let mut paths = BTreeSet::new();
        for path in imports.iter().filter_map(|import| modules.absolute(import)) {
            // A name that the crate root exports stands for its origin.
            let origin = path.get(..1).and_then(|name| modules.reexports.get(name));
            paths.insert(origin.cloned().unwrap_or(path));
        }
        found.insert(module.clone(), paths);
    }
    Ok(found)
}

/// The modules of one crate that have their own file.
#[derive(Default)]
struct Modules {
    imports: BTreeMap<ItemPath, Vec<Import>>,
    /// Maps the path of each re-export to the path that it refers to.
    reexports: BTreeMap<ItemPath, ItemPath>,
}

impl Modules {
    /// Follows `mod` declarations from the crate root, so files that only tests declare are never read.
    fn load(src: &Path, root: PathBuf) -> Result<Self> {
        let mut modules = Self::default();
        let mut queue = vec![(ItemPath::new(), root)];
        while let Some((module, file)) = queue.pop() {
            let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
            let outline = Outline::parse(&module, &text);
            for submodule in outline.submodules {
                let base = src.join(submodule.join("/"));
                let flat = base.with_extension("rs");
                let path = if flat.exists() {
                    flat
                } else {
                    base.join("mod.rs")
                };
                // A module with `#[path]` is another crate's file, so it imports nothing from this one.
                if path.exists() {
                    queue.push((submodule, path));
                } else {
                    modules.imports.insert(submodule, Vec::new());
                }
            }
            modules.imports.insert(module, outline.imports);
        }
        let imports = modules.imports.values().flatten();
        let reexports = imports.filter_map(|import| {
            let name = import.exported_as.as_ref()?;
            Some((child(&import.scope, name), modules.absolute(import)?))
        });
        modules.reexports = reexports.collect();
        Ok(modules)
    }

    /// Resolves a path from the crate root. Returns `None` for a path into another crate.
    fn absolute(&self, import: &Import) -> Option<ItemPath> {
        let first = import.path.first()?.as_str();
        let is_local = matches!(first, "crate" | "self" | "super")
            || self.imports.contains_key(&child(&import.scope, first));
        let mut path = import.scope.clone();
        for segment in &import.path {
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

    /// Returns the module whose file defines the item at `path`.
    fn defining_module(&self, path: &[String], hops_left: u8) -> Option<&ItemPath> {
        for length in (0..=path.len()).rev() {
            let (prefix, rest) = path.split_at(length);
            if let Some((module, _)) = self.imports.get_key_value(prefix) {
                return Some(module);
            }
            if let Some(target) = self.reexports.get(prefix)
                && hops_left > 0
            {
                return self.defining_module(&[target.as_slice(), rest].concat(), hops_left - 1);
            }
        }
        None
    }

    fn graph(&self) -> Graph<'_> {
        let mut graph = Graph::new();
        for (module, imports) in &self.imports {
            let dependencies = imports
                .iter()
                .filter(|import| import.exported_as.is_none())
                .filter_map(|import| self.defining_module(&self.absolute(import)?, MAX_REEXPORTS))
                .filter(|dependency| *dependency != module);
            graph.insert(module, dependencies.collect());
        }
        graph
    }
}

/// Returns the strongly connected components that have more than one module.
fn cycles<'a>(graph: &Graph<'a>) -> BTreeSet<Vec<&'a ItemPath>> {
    let reachable: Graph<'a> = graph
        .keys()
        .map(|&module| (module, reachable_from(graph, module)))
        .collect();
    let mut found = BTreeSet::new();
    for (&module, targets) in &reachable {
        let cycle: Vec<&ItemPath> = targets
            .iter()
            .copied()
            .filter(|target| reachable[target].contains(module))
            .collect();
        if !cycle.is_empty() {
            found.insert(cycle);
        }
    }
    found
}

fn reachable_from<'a>(graph: &Graph<'a>, start: &'a ItemPath) -> BTreeSet<&'a ItemPath> {
    let mut seen = BTreeSet::new();
    let mut stack = vec![start];
    while let Some(module) = stack.pop() {
        for &dependency in &graph[&module] {
            if seen.insert(dependency) {
                stack.push(dependency);
            }
        }
    }
    seen
}

#[cfg(test)]
mod tests {
    use tempfile::TempDir;

    use super::*;

    fn tree(files: &[(&str, &str)]) -> TempDir {
        let folder = tempfile::tempdir().unwrap();
        for (name, text) in files {
            let path = folder.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        folder
    }

    fn found(files: &[(&str, &str)]) -> Vec<String> {
        let src = tree(files);
        let cycles = cycles_in(src.path()).unwrap();
        cycles.iter().map(|cycle| cycle.join(" ")).collect()
    }

    /// Whether `a.rs` with this content forms a cycle with a `b.rs` that imports it.
    fn depends_on_b(a: &str) -> bool {
        let files = [
            ("lib.rs", "mod a; mod b;"),
            ("a.rs", a),
            ("b.rs", "use crate::a::A;"),
        ];
        found(&files) == ["a b"]
    }

    #[test]
    fn every_workspace_member_is_checked() {
        let root = tree(&[
            (
                "Cargo.toml",
                "[workspace]\nmembers = [\n\"x\",\n\"y/z\",\n]",
            ),
            ("x/tests/no_sources.rs", ""),
            ("y/z/src/lib.rs", "mod a; mod b; mod c;"),
            ("y/z/src/a.rs", "use crate::b::B;"),
            ("y/z/src/b.rs", "use super::c::C;"),
            ("y/z/src/c/mod.rs", "fn f() { crate::b::g() }"),
        ]);
        let mut problems = Vec::new();
        check(root.path(), &mut problems).unwrap();
        assert_eq!(
            problems,
            ["y/z: these modules import each other in a cycle: b, c"]
        );
    }

    #[test]
    fn a_test_item_hides_only_itself() {
        assert!(depends_on_b("#[cfg(test)]\nmod tests;\nuse crate::b::B;"));
        assert!(depends_on_b("#[cfg(test)]\nfn f() {}\nuse crate::b::B;"));
        assert!(!depends_on_b("#[cfg(test)]\nuse crate::b::B;"));
        assert!(!depends_on_b(
            "#[cfg(test)]\nmod tests { fn f() {} use crate::b::B; }"
        ));
    }

    #[test]
    fn test_only_files_are_ignored() {
        let files = [
            (
                "lib.rs",
                "#[cfg(test)] mod tests; #[cfg(test)] pub mod fake;",
            ),
            ("fake.rs", "use crate::tests::A;"),
            ("tests.rs", "mod more; use more::B; use crate::fake::C;"),
            ("tests/more.rs", "use super::A;"),
        ];
        assert!(found(&files).is_empty());
    }

    #[test]
    fn a_binary_is_its_own_root() {
        let files = [
            ("lib.rs", "mod a;"),
            ("a.rs", "use crate::A;"),
            ("main.rs", "mod b; use b::B;"),
            ("b.rs", "use crate::C;"),
        ];
        assert_eq!(found(&files), ["crate b"]);
    }

    #[test]
    fn strings_and_comments_are_not_paths() {
        assert!(!depends_on_b(r#"const A: &str = "use crate::b::B;";"#));
        assert!(!depends_on_b("/// See [`crate::b::B`].\nstruct A;"));
        assert!(depends_on_b(r#"const A: &str = "//"; use crate::b::B;"#));
    }

    #[test]
    fn a_reexport_of_any_visibility_leads_to_the_defining_file() {
        for visibility in ["pub", "pub(crate)", "pub(super)", "pub(in crate::a)"] {
            let parent = format!("mod b; {visibility} use b::B as Alias;");
            let files = [
                ("lib.rs", "mod a; mod c;"),
                ("a.rs", parent.as_str()),
                ("a/b.rs", "use super::A; use crate::c::C;"),
                ("c.rs", "use crate::a::Alias;"),
            ];
            assert_eq!(found(&files), ["a::b c"], "{visibility}");
        }
    }

    #[test]
    fn super_in_an_inline_module_is_the_same_file() {
        assert!(!depends_on_b("mod inner { use super::b::B; }"));
        assert!(depends_on_b("mod inner {} use super::b::B;"));
    }
}
