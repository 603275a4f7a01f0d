//! The binary works without a checkout: it prints its example files and its version.

use std::path::Path;

use tempfile::TempDir;

use super::harness::{CommandOutput, Net, assert_has, program};
use super::serve::site::Site;

fn run(arguments: &[&str]) -> std::process::Output {
    let folder = TempDir::new().unwrap();
    program(folder.path()).args(arguments).output().unwrap()
}

#[test]
fn every_linked_file_is_listed_and_printed_unchanged() {
    let listing = CommandOutput::of(&run(&["example"])).text();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("files");
    for entry in std::fs::read_dir(folder).unwrap() {
        let entry = entry.unwrap();
        let name = entry.file_name().into_string().unwrap();
        assert_has(&listing, &[&name]);
        let printed = run(&["example", &name]).stdout;
        assert!(printed == std::fs::read(entry.path()).unwrap(), "{name}");
    }
}

#[test]
fn the_wasm_is_printed_unchanged() {
    let printed = run(&["example", "folkmoot_group.wasm"]).stdout;
    assert!(printed == folkmoot_embedded::GROUP_WASM);
}

#[test]
fn an_unknown_file_is_refused_with_the_known_ones() {
    let error = CommandOutput::of(&run(&["example", "bus.json"])).error();
    assert_has(&error, &["no example bus.json", "van.json"]);
}

#[test]
fn the_printed_federation_deploys() {
    let net = Net::start();
    let text = net.text(0, &["example", "joint-venture.toml"]);
    std::fs::write(net.folder.path().join("clubs.toml"), text).unwrap();
    net.text(0, &["deploy", "clubs.toml"]);
    assert_has(&net.text(0, &["group", "list"]), &["Swim Buddies"]);
}

#[test]
fn the_version_names_the_build() {
    let version = CommandOutput::of(&run(&["--version"])).text();
    let start = concat!("folkmoot ", env!("CARGO_PKG_VERSION"), " (");
    assert!(version.starts_with(start), "{version}");
}

#[test]
fn the_printed_alerts_reach_alertmanager_and_ask_for_no_coins_on_a_site() {
    let printed = |name| CommandOutput::of(&run(&["example", name])).text();
    assert_has(
        &printed("prometheus.yml"),
        &["alertmanagers:", "127.0.0.1:9093"],
    );
    // promtool tests the rule itself, in scripts/operators-guide.
    assert_has(&printed("alerts.yml"), &["folkmoot_gas_price"]);
    let site = Site::start();
    harness::wait::until("the site reports its gas price", || {
        site.admin("/metrics")
            .1
            .contains("\nfolkmoot_gas_price 0.0\n")
    });
}
