//! `folkmoot site address`. `tests/browser/new-address.test.mjs` moves the passkeys.

use serde_json::json;

use super::site::Site;
use crate::cli::harness::assert_has;

const OLD: &str = "https://old.example.org";
const NEW: &str = "https://vote.example.coop";

#[test]
fn a_new_address_survives_a_typing_mistake_and_the_services_old_setting() {
    let mut site = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", OLD)]);
    site.wait_until_ready();
    for useless in ["http://vote.example.coop", "https://192.0.2.1", "a b"] {
        let refusal = site.run(&["site", "address", useless]).error();
        assert_has(&refusal, &[useless, "expected https:// and a host name"]);
    }

    site.json(&["site", "address", "vote.exmaple.coop"]);
    let changed = site.json(&["site", "address", NEW]);
    assert_eq!(
        changed["former_urls"],
        json!([OLD, "https://vote.exmaple.coop"])
    );
    assert_has(changed["host_link"].as_str().unwrap(), &[NEW]);
    assert_has(&site.get("/wallet").1, &["moved from old.example.org"]);
    assert!(site.json(&["site", "address", NEW])["host_link"].is_null());

    site.stop();
    let ended = site.json(&["site", "address", "--end-former"]);
    assert_eq!(ended["former_urls"], json!([]));
    site.restart();
    assert_eq!(site.started["url"], NEW);
    assert!(!site.get("/wallet").1.contains("moved from"));
}

#[test]
fn a_link_to_localhost_comes_with_a_warning() {
    let site = Site::start();
    let warning = || site.run(&["site", "founder-link", "new"]).stderr;
    assert_has(
        &warning(),
        &["open only on the computer", "folkmoot site address"],
    );
    site.json(&["site", "address", NEW]);
    assert_eq!(warning(), "");
}
