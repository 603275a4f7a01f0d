//! `folkmoot site address`. `tests/browser/new-address.test.mjs` moves the passkeys.

use harness::http;
use reqwest::Method;
use reqwest::redirect::Policy;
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

    let correct = ["site", "address", NEW, "--mistyped"];
    assert_has(&site.run(&correct).error(), &["may have passkeys", OLD]);
    site.json(&["site", "address", "vote.exmaple.coop"]);
    let changed = site.json(&correct);
    assert_eq!(changed["former_urls"], json!([OLD]));
    assert_has(changed["host_link"].as_str().unwrap(), &[NEW]);
    assert_has(&site.get("/wallet").1, &["moved from old.example.org"]);
    assert!(site.json(&["site", "address", NEW])["host_link"].is_null());

    site.stop();
    let ended = site.json(&["site", "address", "--end-former"]);
    assert_eq!(ended["former_urls"], json!([]));
    site.restart();
    assert_eq!(site.started["url"], NEW);
    assert!(!site.get("/wallet").1.contains("moved from"));
    assert_has(
        &site.get("/new-address").1,
        &["can no longer be moved", "/recover"],
    );
}

#[cfg(unix)]
#[test]
fn files_that_a_command_writes_belong_to_the_owner_of_the_sites_folder() {
    use std::os::unix::fs::{MetadataExt, chown};
    const SERVICE_USER: u32 = 999;

    let mut site = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", OLD)]);
    site.wait_until_ready();
    site.stop();
    let owner = |name: &str| site.home().join(name).metadata().unwrap().uid();
    // Only root can give the folder away.
    if let Err(error) = chown(site.home(), Some(SERVICE_USER), None) {
        println!("the folder keeps its owner: {error}");
    }

    site.json(&["site", "address", NEW]);
    assert_eq!(owner("site.toml"), owner("."));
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

/// Sends a request to the site as its proxy would for [`OLD`]. Returns the status and the `Location` header.
fn at_old_address(site: &Site, request: &str, token: Option<&str>) -> (u16, String) {
    let (method, path) = request.split_once(' ').unwrap();
    let method: Method = method.parse().unwrap();
    let base = &site.addresses.api;
    http::block_on(async {
        let http = http::builder().redirect(Policy::none()).build().unwrap();
        let mut request = http
            .request(method, format!("{base}{path}"))
            .header("host", "old.example.org");
        if let Some(token) = token {
            request = request.bearer_auth(token);
        }
        let response = request.send().await.unwrap();
        let location = response.headers().get("location");
        let location = location.map_or("", |value| value.to_str().unwrap());
        (response.status().as_u16(), location.to_owned())
    })
}

#[test]
fn the_former_address_sends_programs_to_the_new_one_and_still_answers_partners() {
    let site = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", OLD)]);
    site.wait_until_ready();
    let unchanged = [
        "POST /api/v1/links/pairing",
        "POST /api/v1/links/00/sync",
        "POST /api/v1/links/00/revoke",
        "POST /mail/token",
        "OPTIONS /api/v1/groups/club/orders",
        "GET /healthz",
    ];
    let responses = || unchanged.map(|request| at_old_address(&site, request, None));
    let before = responses();
    assert_eq!(at_old_address(&site, "GET /rpc/status", None).0, 200);

    site.json(&["site", "address", NEW]);
    site.wait_until_ready();
    assert_eq!(responses(), before);
    for (request, status) in [
        ("GET /api/v1/groups?limit=1", 307),
        ("POST /api/v1/sign-in", 307),
        ("POST /api/v1/groups/club/orders", 307),
        ("POST /api/v1/graphql", 307),
        ("GET /api/v1/receipts/1", 307),
        ("POST /rpc", 307),
        ("GET /rpc/status", 307),
        ("GET /chain/export", 307),
        ("GET /groups/club/calendar.ics", 303),
        ("GET /nowhere", 303),
    ] {
        let (_, path) = request.split_once(' ').unwrap();
        assert_eq!(
            at_old_address(&site, request, None),
            (status, format!("{NEW}{path}"))
        );
    }
    assert_eq!(
        at_old_address(&site, "GET /groups/club/events", None).0,
        204
    );
    assert_eq!(
        at_old_address(&site, "GET /api/v1/groups", Some("token")).0,
        421
    );
    assert_eq!(site.get("/rpc/status").0, 200);
}
