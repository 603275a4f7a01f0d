//! Enforces which crates may depend on which.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

/// A crate may depend only on crates in its own folder, or in a folder that comes earlier here. The runtime runs
/// the hub, so it comes after the shared resources.
const FOLDERS: [&str; 11] = [
    "contracts",
    "relayer/core",
    "localnet",
    "relayer/app",
    "relayer/resources",
    "relayer/app/runtime",
    "relayer/pages",
    "relayer/host",
    "relayer/cli",
    "tests",
    "scripts",
];

/// The same order within the relayer's core.
const CORE: [&str; 12] = [
    "relayer/core/detail",
    "relayer/core/plan",
    "relayer/core/ecdsa",
    "relayer/core/outbound",
    "relayer/core/private-files",
    "relayer/core/database",
    "relayer/core/store",
    "relayer/core/chain",
    "relayer/core/wallets",
    "relayer/core/protocol",
    "relayer/core/engine",
    "relayer/core/server",
];

/// Crates without I/O, which may depend only on each other and on the crates in `contracts`.
const PURE: [&str; 8] = [
    "folkmoot-balance",
    "folkmoot-booth",
    "folkmoot-commons",
    "folkmoot-detail",
    "folkmoot-input",
    "folkmoot-plan",
    "folkmoot-presets",
    "folkmoot-words",
];

/// Forbidden dependencies, which would bring in storage, a clock, a network or a runtime.
const KEPT_OUT: &[(&str, &[&str])] = &[
    ("folkmoot-mail", &["askama", "axum", "sqlx"]),
    ("folkmoot-services", &["askama", "axum"]),
    (
        "folkmoot-rules",
        &[
            "cosmwasm-std",
            "cw-storage-plus",
            "tokio",
            "sqlx",
            "axum",
            "rand",
            "tracing",
            "reqwest",
        ],
    ),
    (
        "folkmoot-api",
        &[
            "cw-storage-plus",
            "tokio",
            "sqlx",
            "axum",
            "rand",
            "reqwest",
            "cw-multi-test",
        ],
    ),
    (
        "folkmoot-group",
        &["tokio", "sqlx", "axum", "rand", "reqwest", "cw-multi-test"],
    ),
    (
        "folkmoot-plan",
        &[
            "cosmwasm-std",
            "tokio",
            "sqlx",
            "axum",
            "rand",
            "tracing",
            "reqwest",
        ],
    ),
    ("folkmoot-counting", &["cosmwasm-std", "tokio", "rand"]),
    ("folkmoot-encryption", &["cosmwasm-std", "tokio", "rand"]),
    (
        "folkmoot-booth",
        &["tokio", "sqlx", "axum", "rand", "reqwest"],
    ),
    ("folkmoot-input", &["tokio", "sqlx", "axum", "reqwest"]),
    (
        "folkmoot-balance",
        &["tokio", "sqlx", "axum", "rand", "reqwest"],
    ),
    ("folkmoot-words", &["tokio", "sqlx", "axum", "reqwest"]),
    (
        "folkmoot-commons",
        &["tokio", "sqlx", "axum", "rand", "tracing", "reqwest"],
    ),
    ("folkmoot-hub", &["axum", "tonic"]),
    ("folkmoot-gateway", &["sqlx"]),
    ("folkmoot-journal", &["axum", "reqwest"]),
    ("folkmoot-store", &["cosmwasm-std", "axum", "reqwest"]),
    ("folkmoot-localnet", &["sqlx", "reqwest"]),
    (
        "folkmoot-presets",
        &["tokio", "sqlx", "axum", "rand", "tracing", "reqwest"],
    ),
    ("folkmoot-chain", &["cosmwasm-std", "sqlx", "axum", "clap"]),
    ("folkmoot-protocol", &["sqlx", "axum", "clap"]),
    ("folkmoot-engine", &["sqlx", "axum", "figment", "clap"]),
    ("folkmoot-server", &["sqlx", "figment", "clap"]),
    ("folkmoot-runtime", &["askama", "axum"]),
    ("folkmoot-daemon", &["sqlx", "cw-multi-test", "clap"]),
    ("folkmoot-stories", &["sqlx", "axum", "clap"]),
    ("folkmoot", &["sqlx", "axum"]),
];

/// Names that pure code must not use. It gets the time and all other input as parameters.
const IMPURE: &[&str] = &[
    "SystemTime",
    "Instant::now",
    "std::fs",
    "std::net",
    "std::env",
    "std::thread",
];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Returns each workspace crate's normal dependencies.
fn dependencies() -> BTreeMap<String, BTreeSet<String>> {
    dependencies_of(|dependency| dependency["kind"].is_null())
}

fn metadata() -> Value {
    let output = Command::new(env!("CARGO"))
        .args([
            "metadata",
            "--format-version",
            "1",
            "--no-deps",
            "--offline",
        ])
        .current_dir(root())
        .output()
        .unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    serde_json::from_slice(&output.stdout).unwrap()
}

/// Returns each workspace crate's dependencies that `is_meant` accepts. Cargo reports a normal dependency's kind as null.
fn dependencies_of(is_meant: impl Fn(&Value) -> bool) -> BTreeMap<String, BTreeSet<String>> {
    let metadata = metadata();
    let name = |of: &Value| of["name"].as_str().unwrap().to_owned();
    let built_on = |package: &Value| {
        let dependencies = package["dependencies"].as_array().unwrap().iter();
        dependencies
            .filter(|dependency| is_meant(dependency))
            .map(name)
            .collect()
    };
    let packages = metadata["packages"].as_array().unwrap().iter();
    packages
        .map(|package| (name(package), built_on(package)))
        .collect()
}

/// Returns the path of each workspace crate's manifest, relative to the repository.
fn manifests() -> BTreeMap<String, PathBuf> {
    let metadata = metadata();
    let workspace = metadata["workspace_root"].as_str().unwrap();
    let mut manifests = BTreeMap::new();
    for package in metadata["packages"].as_array().unwrap() {
        let name = package["name"].as_str().unwrap().to_owned();
        let manifest = Path::new(package["manifest_path"].as_str().unwrap());
        manifests.insert(name, manifest.strip_prefix(workspace).unwrap().to_owned());
    }
    manifests
}

/// Checks that `order` has a folder for each crate below `parent`, and that none depends on a crate in a later folder.
fn assert_ordered(parent: &str, order: &[&str]) {
    let mut positions = BTreeMap::new();
    for (name, manifest) in manifests() {
        if manifest.starts_with(parent) {
            let position = order
                .iter()
                .rposition(|folder| manifest.starts_with(folder));
            let position = position.unwrap_or_else(|| panic!("{name} is in none of {order:?}"));
            positions.insert(name, position);
        }
    }
    assert!(positions.len() >= order.len(), "found only {positions:?}");
    let dependencies = dependencies();
    for (name, position) in &positions {
        for dependency in &dependencies[name] {
            assert!(
                positions.get(dependency) <= Some(position),
                "{name} depends on {dependency}, whose folder comes after {}",
                order[*position]
            );
        }
    }
}

#[test]
fn no_crate_depends_on_a_later_folder() {
    assert_ordered("", &FOLDERS);
}

#[test]
fn no_core_crate_depends_on_a_later_one() {
    assert_ordered("relayer/core", &CORE);
}

/// Returns `name` and the workspace crates that its library is built on, directly or not.
fn built_with(name: &str, dependencies: &BTreeMap<String, BTreeSet<String>>) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut pending = vec![name];
    while let Some(name) = pending.pop() {
        if let Some(others) = dependencies.get(name)
            && found.insert(name.to_owned())
        {
            pending.extend(others.iter().map(String::as_str));
        }
    }
    found
}

#[test]
fn backups_are_built_without_the_web_app() {
    assert!(!built_with("folkmoot-backup", &dependencies()).contains("folkmoot-pages"));
}

/// Cargo builds the dependencies of a crate's tests for its examples too.
#[test]
fn the_relayers_tests_and_example_are_built_without_the_web_app() {
    let mut dependencies = dependencies_of(|dependency| {
        dependency["kind"].is_null() && dependency["optional"] == false
    });
    dependencies.extend(dependencies_of(|_| true).remove_entry("folkmoot-server"));
    let built = built_with("folkmoot-server", &dependencies);
    for name in ["folkmoot-pages", "folkmoot-services"] {
        assert!(!built.contains(name), "they build {name}");
    }
}

#[test]
fn pure_crates_depend_only_on_each_other_and_the_contracts() {
    let manifests = manifests();
    let dependencies = dependencies();
    for name in PURE {
        for dependency in &dependencies[name] {
            if let Some(manifest) = manifests.get(dependency) {
                let is_pure =
                    PURE.contains(&dependency.as_str()) || manifest.starts_with("contracts");
                assert!(is_pure, "{name} depends on {dependency}");
            }
        }
    }
}

/// Cargo lets a crate's tests depend on crates that depend on it, which makes them as slow to build as those. Only the
/// tests of the hub, the web app and the services may, because they run against a whole server.
#[test]
fn the_tests_of_a_crate_do_not_turn_an_arrow_round() {
    let (mut left, mut normal) = (dependencies_of(|_| true), dependencies());
    for name in ["folkmoot-hub", "folkmoot-pages", "folkmoot-services"] {
        left.extend(normal.remove_entry(name));
    }
    // The harness is part of these crates' own tests.
    for name in ["folkmoot-server", "folkmoot-daemon"] {
        left.get_mut(name).unwrap().remove("harness");
    }
    while !left.is_empty() {
        let at_the_ground: Vec<String> = left
            .iter()
            .filter(|(_, on)| on.iter().all(|other| !left.contains_key(other)))
            .map(|(name, _)| name.clone())
            .collect();
        assert!(!at_the_ground.is_empty(), "a circle: {:?}", left.keys());
        left.retain(|name, _| !at_the_ground.contains(name));
    }
}

#[test]
fn pure_crates_have_no_storage_clock_or_network() {
    let dependencies = dependencies();
    for (name, kept_out) in KEPT_OUT {
        for other in *kept_out {
            assert!(
                !dependencies[*name].contains(*other),
                "{name} is built on {other}"
            );
        }
    }
    for folder in [
        "contracts/wire/src",
        "contracts/rules/src",
        "contracts/api/src",
        "contracts/counting/src",
        "contracts/group/src",
        "relayer/core/plan/src",
        "relayer/app/balance/src",
        "relayer/resources/commons/src",
        "relayer/app/presets/src",
    ] {
        for file in sources(&root().join(folder)) {
            let text = std::fs::read_to_string(&file).unwrap();
            for word in IMPURE {
                assert!(!text.contains(word), "{} names {word}", file.display());
            }
        }
    }
}

/// The embedded chain knows no group, and its transport knows no chain.
#[test]
fn the_embedded_chain_knows_no_group_and_its_transport_no_chain() {
    let localnet = root().join("localnet/src");
    for file in sources(&localnet) {
        let text = std::fs::read_to_string(&file).unwrap();
        assert!(
            !text.contains("folkmoot_group") && !text.contains("folkmoot_rules"),
            "{}",
            file.display()
        );
    }
    for file in sources(&localnet.join("rpc")) {
        let text = std::fs::read_to_string(&file).unwrap();
        assert!(
            !text.contains("crate::chain"),
            "{} knows the chain",
            file.display()
        );
    }
}

/// A row of the table of variations that no test plays proves nothing.
#[test]
fn every_variation_is_played() {
    let played = include_str!("stories.rs");
    for row in folkmoot_stories::variations::ROWS {
        let call = format!("play_row(host, \"{}\")", row.name);
        assert!(
            played.contains(&call),
            "variation {} is played by no test",
            row.name
        );
    }
}

fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut found = vec![];
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(sources(&path));
        } else if path.extension().is_some_and(|end| end == "rs") {
            found.push(path);
        }
    }
    assert!(
        !found.is_empty() || folder.ends_with("tests"),
        "nothing in {}",
        folder.display()
    );
    found
}

#[test]
fn the_web_app_leaves_sql_to_the_services() {
    let mut pending = vec![root().join("relayer/pages/src")];
    let mut files = 0;
    while let Some(path) = pending.pop() {
        if let Ok(entries) = std::fs::read_dir(&path) {
            pending.extend(entries.map(|entry| entry.unwrap().path()));
            continue;
        }
        let code = std::fs::read_to_string(&path).unwrap();
        // The web app only converts the driver's errors.
        let uses_driver = code.replace("sqlx::Error", "").contains("sqlx");
        assert!(!uses_driver, "{} uses sqlx", path.display());
        files += 1;
    }
    assert!(files > 0);
}
