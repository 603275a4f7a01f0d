//! Enforces which crates may depend on which.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

/// The workspace crates that each crate may depend on. `folkmoot` is the binary.
const ARROWS: &[(&str, &[&str])] = &[
    ("folkmoot-wire-derive", &[]),
    ("folkmoot-wire", &["folkmoot-wire-derive"]),
    ("folkmoot-rules", &["folkmoot-wire"]),
    ("folkmoot-counting", &[]),
    ("folkmoot-allocator", &[]),
    ("folkmoot-encryption", &[]),
    (
        "folkmoot-ballot-box",
        &[
            "folkmoot-api",
            "folkmoot-counting",
            "folkmoot-encryption",
            "folkmoot-rules",
            "folkmoot-wire",
        ],
    ),
    (
        "folkmoot-booth",
        &[
            "folkmoot-api",
            "folkmoot-counting",
            "folkmoot-encryption",
            "folkmoot-rules",
            "folkmoot-wire",
        ],
    ),
    (
        "folkmoot-booth-wasm",
        &["folkmoot-api", "folkmoot-booth", "folkmoot-wire"],
    ),
    (
        "folkmoot-audit",
        &[
            "folkmoot-api",
            "folkmoot-booth",
            "folkmoot-chain",
            "folkmoot-protocol",
        ],
    ),
    (
        "folkmoot-proxy",
        &["folkmoot-api", "folkmoot-rules", "folkmoot-wire"],
    ),
    ("folkmoot-api", &["folkmoot-rules", "folkmoot-wire"]),
    (
        "folkmoot-group",
        &[
            "folkmoot-allocator",
            "folkmoot-api",
            "folkmoot-rules",
            "folkmoot-wire",
        ],
    ),
    (
        "folkmoot-upgrade",
        &["folkmoot-api", "folkmoot-rules", "folkmoot-wire"],
    ),
    ("model", &["folkmoot-group", "folkmoot-rules"]),
    ("folkmoot-plan", &["folkmoot-rules"]),
    ("folkmoot-balance", &["folkmoot-api"]),
    ("folkmoot-private-files", &[]),
    ("folkmoot-database", &["folkmoot-private-files"]),
    (
        "folkmoot-store",
        &["folkmoot-private-files", "folkmoot-database"],
    ),
    ("folkmoot-ecdsa", &[]),
    ("folkmoot-localnet", &["folkmoot-chain", "folkmoot-ecdsa"]),
    ("folkmoot-wasmd", &[]),
    ("faults", &[]),
    ("test-support", &[]),
    ("outline", &[]),
    ("folkmoot-chain", &["folkmoot-private-files"]),
    (
        "folkmoot-protocol",
        &[
            "folkmoot-api",
            "folkmoot-chain",
            "folkmoot-proxy",
            "folkmoot-rules",
        ],
    ),
    ("folkmoot-commons", &["folkmoot-rules"]),
    ("folkmoot-http", &["folkmoot-commons", "folkmoot-protocol"]),
    ("folkmoot-outbound", &[]),
    ("folkmoot-client", &["folkmoot-commons"]),
    (
        "folkmoot-hub",
        &[
            "folkmoot-database",
            "folkmoot-api",
            "folkmoot-chain",
            "folkmoot-commons",
            "folkmoot-journal",
            "folkmoot-outbound",
            "folkmoot-rules",
            "folkmoot-wallets",
            "folkmoot-protocol",
        ],
    ),
    (
        "folkmoot-gateway",
        &[
            "folkmoot-http",
            "folkmoot-commons",
            "folkmoot-hub",
            "folkmoot-journal",
        ],
    ),
    ("folkmoot-input", &["folkmoot-api", "folkmoot-rules"]),
    (
        "folkmoot-words",
        &["folkmoot-api", "folkmoot-input", "folkmoot-rules"],
    ),
    (
        "folkmoot-founding",
        &[
            "folkmoot-api",
            "folkmoot-chain",
            "folkmoot-rules",
            "folkmoot-words",
        ],
    ),
    (
        "folkmoot-journal",
        &[
            "folkmoot-database",
            "folkmoot-api",
            "folkmoot-chain",
            "folkmoot-rules",
            "folkmoot-upgrade",
            "folkmoot-words",
            "folkmoot-protocol",
        ],
    ),
    (
        "folkmoot-services",
        &[
            "folkmoot-api",
            "folkmoot-audit",
            "folkmoot-balance",
            "folkmoot-booth",
            "folkmoot-chain",
            "folkmoot-database",
            "folkmoot-wallets",
            "folkmoot-founding",
            "folkmoot-input",
            "folkmoot-journal",
            // Only for recognising this machine's address. Requests go through the links.
            "folkmoot-outbound",
            "folkmoot-presets",
            "folkmoot-protocol",
            "folkmoot-rules",
            "folkmoot-words",
        ],
    ),
    (
        "folkmoot-mail",
        &[
            "folkmoot-api",
            "folkmoot-chain",
            "folkmoot-journal",
            "folkmoot-protocol",
            "folkmoot-rules",
            "folkmoot-services",
            "folkmoot-words",
        ],
    ),
    (
        "folkmoot-pages",
        &[
            "folkmoot-mail",
            "folkmoot-services",
            "folkmoot-http",
            "folkmoot-audit",
            "folkmoot-booth",
            "folkmoot-counting",
            "folkmoot-database",
            // Only for signing downloads and comparing names. Pages never query a node.
            "folkmoot-chain",
            "folkmoot-commons",
            "folkmoot-hub",
            "folkmoot-api",
            "folkmoot-founding",
            "folkmoot-input",
            "folkmoot-journal",
            "folkmoot-presets",
            "folkmoot-rules",
            "folkmoot-wallets",
            "folkmoot-words",
            "folkmoot-protocol",
        ],
    ),
    (
        "folkmoot-backup",
        &[
            "folkmoot-services",
            "folkmoot-words",
            "folkmoot-database",
            "folkmoot-journal",
            "folkmoot-store",
            "folkmoot-chain",
            "folkmoot-daemon",
            "folkmoot-hub",
            "folkmoot-pages",
        ],
    ),
    ("folkmoot-presets", &["folkmoot-api", "folkmoot-rules"]),
    (
        "folkmoot-wallets",
        &[
            "folkmoot-api",
            "folkmoot-chain",
            "folkmoot-ecdsa",
            "folkmoot-rules",
        ],
    ),
    (
        "folkmoot-embedded",
        &[
            "folkmoot-proxy",
            "folkmoot-ballot-box",
            "folkmoot-group",
            "folkmoot-localnet",
            "folkmoot-upgrade",
        ],
    ),
    (
        "folkmoot-engine",
        &[
            "folkmoot-outbound",
            "folkmoot-api",
            "folkmoot-chain",
            "folkmoot-plan",
            "folkmoot-rules",
            "folkmoot-store",
            "folkmoot-wallets",
            "folkmoot-protocol",
        ],
    ),
    (
        "folkmoot-daemon",
        &[
            "folkmoot-outbound",
            "folkmoot-services",
            "folkmoot-http",
            "folkmoot-database",
            "folkmoot-engine",
            "folkmoot-commons",
            "folkmoot-gateway",
            "folkmoot-hub",
            "folkmoot-founding",
            "folkmoot-input",
            "folkmoot-journal",
            "folkmoot-pages",
            "folkmoot-words",
            "folkmoot-chain",
            "folkmoot-api",
            "folkmoot-plan",
            "folkmoot-rules",
            "folkmoot-store",
            "folkmoot-wallets",
            "folkmoot-protocol",
        ],
    ),
    (
        "folkmoot-site",
        &[
            "folkmoot-api",
            "folkmoot-protocol",
            "folkmoot-services",
            "folkmoot-words",
            "folkmoot-founding",
            "folkmoot-backup",
            "folkmoot-chain",
            "folkmoot-daemon",
            "folkmoot-input",
            "folkmoot-journal",
            "folkmoot-localnet",
            "folkmoot-pages",
            "folkmoot-rules",
        ],
    ),
    (
        "folkmoot-stories",
        &[
            "folkmoot-services",
            "folkmoot-words",
            "folkmoot-booth",
            "folkmoot-founding",
            "folkmoot-wallets",
            "folkmoot-commons",
            "folkmoot-hub",
            "folkmoot-pages",
            "folkmoot-chain",
            "folkmoot-daemon",
            "folkmoot-embedded",
            "folkmoot-localnet",
            "folkmoot-outbound",
            "folkmoot-plan",
            "folkmoot-presets",
            "folkmoot-rules",
            "folkmoot-protocol",
            "folkmoot-api",
        ],
    ),
    (
        "folkmoot",
        &[
            "folkmoot-services",
            "folkmoot-audit",
            "folkmoot-booth",
            "folkmoot-counting",
            "folkmoot-backup",
            "folkmoot-services",
            "folkmoot-client",
            "folkmoot-commons",
            "folkmoot-hub",
            "folkmoot-founding",
            "folkmoot-input",
            "folkmoot-journal",
            "folkmoot-words",
            "folkmoot-chain",
            "folkmoot-daemon",
            "folkmoot-embedded",
            "folkmoot-localnet",
            "folkmoot-outbound",
            "folkmoot-plan",
            "folkmoot-presets",
            "folkmoot-rules",
            "folkmoot-site",
            "folkmoot-store",
            "folkmoot-stories",
            "folkmoot-wallets",
            "folkmoot-api",
            "folkmoot-protocol",
        ],
    ),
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
    dependencies_of(|kind| kind.is_null())
}

/// Returns each workspace crate's dependencies of some kinds. Cargo reports a normal dependency's kind as null.
#[expect(clippy::unwrap_used, reason = "a helper of tests")]
fn dependencies_of(is_meant: impl Fn(&Value) -> bool) -> BTreeMap<String, BTreeSet<String>> {
    let metadata = Command::new(env!("CARGO"))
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
        metadata.status.success(),
        "{}",
        String::from_utf8_lossy(&metadata.stderr)
    );
    let metadata: Value = serde_json::from_slice(&metadata.stdout).unwrap();
    let name = |of: &Value| of["name"].as_str().unwrap().to_owned();
    let built_on = |package: &Value| {
        let dependencies = package["dependencies"].as_array().unwrap().iter();
        dependencies
            .filter(|dependency| is_meant(&dependency["kind"]))
            .map(name)
            .collect()
    };
    let packages = metadata["packages"].as_array().unwrap().iter();
    packages
        .map(|package| (name(package), built_on(package)))
        .collect()
}

#[test]
fn arrows_between_the_crates_go_one_way() {
    let dependencies = dependencies();
    let own: BTreeSet<&str> = dependencies.keys().map(String::as_str).collect();
    for (name, allowed) in ARROWS {
        let found = dependencies[*name].iter().map(String::as_str);
        let found: BTreeSet<&str> = found.filter(|other| own.contains(other)).collect();
        let allowed: BTreeSet<&str> = allowed.iter().copied().collect();
        assert!(
            found.is_subset(&allowed),
            "{name} is built on {found:?}, it may be on {allowed:?}"
        );
    }
    // whoever joins the workspace gets a line above; these may know all
    let named: BTreeSet<&str> = ARROWS
        .iter()
        .map(|(name, _)| *name)
        .chain([
            "chaos",
            "compat",
            "conformance",
            "harness",
            "durability",
            "stories",
            "xtask",
        ])
        .collect();
    assert_eq!(own, named);
}

/// Cargo lets a crate's tests depend on crates that depend on it, which makes them as slow to build as those. Only the
/// hub's and the web app's tests may, because they run against a whole server, and the services' tests, which
/// use the harness for their chain.
#[test]
fn the_tests_of_a_crate_do_not_turn_an_arrow_round() {
    let (mut left, mut normal) = (dependencies_of(|_| true), dependencies());
    for name in ["folkmoot-hub", "folkmoot-pages", "folkmoot-services"] {
        left.extend(normal.remove_entry(name));
    }
    // The harness is part of the daemon's own tests.
    left.get_mut("folkmoot-daemon").unwrap().remove("harness");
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

#[expect(clippy::unwrap_used, reason = "a helper of tests")]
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
