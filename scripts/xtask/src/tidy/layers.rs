//! Checks that the layers of the group contract and of the services, the parts of the web app and the folders of the
//! books import each other in one direction only.

use std::path::Path;

use anyhow::Result;

use super::imports::local_imports;

const WEB_APP: &str = "relayer/pages/src";
const SERVICES: &str = "relayer/app/services/src";
const CONTRACT: &str = "contracts/group/src";

/// The layers of the group contract, from the lowest. Modules in one layer may import each other.
const CONTRACT_LAYERS: &[&str] = &[
    "state",
    "ballots bylaws documents joint_books joint_voting lifecycle links optimistic_approval orders proposals \
     recovery roles seats treasury",
    "actions",
    "contract migrations query replies",
];

/// The layers of the services, from the lowest.
const LAYERS: &[&str] = &[
    "base",
    "links",
    "signing",
    "books",
    "forum",
    "governance",
    "sites",
    "migrations",
    "overview",
    "internal",
];

/// The folders of `books`, from the lowest.
const BOOKS: &[&str] = &[
    "history",
    "common",
    "ledger",
    "bank_account",
    "bank_transfers",
    "joint",
    "obligations",
    "balances",
    "account_lines",
    "corrections",
    "dues",
    "accounts",
    "debts",
    "recording",
    "funding",
    "joint_steps",
    "payments",
    "statements",
    "reports",
    "views",
    "routes",
];

/// The web app's top-level modules. Each may import only those that are listed before it.
const PARTS: &[&str] = &[
    // Shared state, and the request
    "error",
    "future",
    "site",
    "request",
    "assets",
    "chain_access",
    // Components
    "ui",
    "describe",
    "signing",
    // Features
    "demo",
    "rules",
    "elections",
    "meetings",
    "invitations",
    "recovery",
    "devices",
    "register",
    "discussion",
    "books",
    "oversight",
    "money",
    "committees",
    "commons",
    "ventures",
    "members",
    "federation",
    "founding",
    // Pages that combine features
    "propose",
    "proposals",
    "groups",
    "notifications",
    "home",
    "account",
    "confirm",
    "host_page",
    // Routes
    "api",
    "app",
    "internal",
];

pub fn check(root: &Path, problems: &mut Vec<String>) -> Result<()> {
    for (folder, parent, order) in [
        (CONTRACT, None, CONTRACT_LAYERS),
        (WEB_APP, None, PARTS),
        (SERVICES, None, LAYERS),
        (SERVICES, Some("books"), BOOKS),
    ] {
        for problem in misplaced(&root.join(folder), parent, order)? {
            problems.push(format!("{folder}: {problem} (see {})", file!()));
        }
    }
    Ok(())
}

/// Checks the order of the modules in `parent`, or in the crate's root. A name that `parent` itself exports counts as
/// later than every part, because it may stand for any of them.
fn misplaced(src: &Path, parent: Option<&str>, parts: &[&str]) -> Result<Vec<String>> {
    let depth = usize::from(parent.is_some());
    let is_inside =
        |path: &[String]| path.len() > depth && parent.is_none_or(|parent| path[0] == parent);
    let rank = |path: &[String]| {
        let has_module = |part: &&str| part.split(' ').any(|module| module == path[depth]);
        parts.iter().position(has_module)
    };
    let mut problems = Vec::new();
    for (module, imports) in local_imports(src)? {
        if !is_inside(&module) {
            continue;
        }
        let name = module.join("::");
        let Some(own) = rank(&module) else {
            if module.len() == depth + 1 {
                problems.push(format!("{name} is not listed"));
            }
            continue;
        };
        for path in imports.iter().filter(|path| is_inside(path)) {
            if rank(path).map_or(parent.is_some(), |other| other > own) {
                let item = path.join("::");
                problems.push(format!("{name} imports {item} from a later part"));
            }
        }
    }
    Ok(problems)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problems(low: &str, parts: &[&str]) -> Vec<String> {
        let src = tempfile::tempdir().unwrap();
        for (name, text) in [
            ("lib.rs", "mod high; mod low; pub use high::High;"),
            ("high.rs", "use crate::low::Low;"),
            ("low.rs", low),
        ] {
            std::fs::write(src.path().join(name), text).unwrap();
        }
        misplaced(src.path(), None, parts).unwrap()
    }

    #[test]
    fn a_part_imports_only_earlier_parts() {
        assert!(problems("use std::fmt;", &["low", "high"]).is_empty());
        for low in [
            "use crate::high::High;",
            "pub use super::high::High;",
            "use crate::High;",
            "fn f(_: crate::high::High) {}",
        ] {
            assert_eq!(
                problems(low, &["low", "high"]),
                ["low imports high::High from a later part"],
                "{low}"
            );
        }
    }

    #[test]
    fn a_folder_imports_nothing_later_through_its_parent() {
        let src = tempfile::tempdir().unwrap();
        std::fs::create_dir(src.path().join("books")).unwrap();
        for (name, text) in [
            ("lib.rs", "mod books;"),
            ("books/mod.rs", "mod high; mod low; pub use high::High;"),
            ("books/high.rs", "use super::low::Low;"),
            ("books/low.rs", "use super::High; use super::high::Other;"),
        ] {
            std::fs::write(src.path().join(name), text).unwrap();
        }
        assert_eq!(
            misplaced(src.path(), Some("books"), &["low", "high"]).unwrap(),
            [
                "books::low imports books::High from a later part",
                "books::low imports books::high::Other from a later part"
            ]
        );
    }

    #[test]
    fn modules_of_one_layer_import_each_other() {
        assert!(problems("use crate::high::High;", &["low high"]).is_empty());
    }

    #[test]
    fn every_part_must_be_listed() {
        assert_eq!(problems("", &["low"]), ["high is not listed"]);
    }
}
