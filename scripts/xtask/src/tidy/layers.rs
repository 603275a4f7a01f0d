//! Checks that the parts of the web app, and the layers of the services, import each other in one direction only.

use std::path::Path;

use anyhow::Result;

use super::cycles::local_imports;

const WEB_APP: &str = "relayer/pages/src";
const SERVICES: &str = "relayer/app/services/src";

/// The layers of the services, from the lowest.
const LAYERS: &[&str] = &[
    "base",
    "links",
    "signing",
    "books",
    "forum",
    "governance",
    "sites",
    "overview",
    "internal",
];

/// The web app's top-level modules. Each may import only those that are listed before it.
const PARTS: &[&str] = &[
    // Shared state, and the request
    "error",
    "future",
    "site",
    "request",
    "assets",
    "closed_chain",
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
    // Routes and assembly
    "api",
    "app",
    "compat",
    "internal",
];

pub fn check(root: &Path, problems: &mut Vec<String>) -> Result<()> {
    for (folder, order) in [(WEB_APP, PARTS), (SERVICES, LAYERS)] {
        for problem in misplaced(&root.join(folder), order)? {
            problems.push(format!("{folder}: {problem} (see {})", file!()));
        }
    }
    Ok(())
}

fn misplaced(src: &Path, parts: &[&str]) -> Result<Vec<String>> {
    let rank = |path: &[String]| {
        let first = path.first()?;
        parts.iter().position(|part| part == first)
    };
    let mut problems = Vec::new();
    for (module, imports) in local_imports(src)? {
        let name = module.join("::");
        let Some(own) = rank(&module) else {
            if module.len() == 1 {
                problems.push(format!("{name} is not listed"));
            }
            continue;
        };
        for path in imports.iter().filter(|path| rank(path) > Some(own)) {
            let item = path.join("::");
            problems.push(format!("{name} imports {item} from a later part"));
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
        misplaced(src.path(), parts).unwrap()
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
    fn every_part_must_be_listed() {
        assert_eq!(problems("", &["low"]), ["high is not listed"]);
    }
}
