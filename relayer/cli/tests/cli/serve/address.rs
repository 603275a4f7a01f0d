//! `folkmoot site address`. `tests/browser/new-address.test.mjs` moves the passkeys.

use harness::http;
use harness::wait::eventually;
use reqwest::Method;
use reqwest::redirect::Policy;
use serde_json::json;

use super::site::Site;
use crate::cli::harness::assert_has;

const OLD: &str = "https://old.example.org";
const NEW: &str = "https://vote.example.coop";

/// Opens a page as the proxy for `url` would, and returns its text.
fn open_at(site: &Site, url: &str, path: &str) -> String {
    let (_, host) = url.split_once("://").unwrap();
    let request = http::client().get(format!("{}{path}", site.addresses.api));
    http::block_on(async {
        let response = request.header("host", host).send().await.unwrap();
        response.text().await.unwrap()
    })
}

/// Sends the first request for a pending address, and waits until the site uses it.
pub fn arrive(site: &Site, url: &str) {
    assert_has(&open_at(site, url, "/"), &["This address works"]);
    eventually("the site has restarted", || {
        let running = std::fs::read_to_string(site.home().join("running.json")).ok()?;
        running.contains(url).then_some(())
    });
    site.wait_until_ready();
}

fn change_address(site: &Site, url: &str) {
    site.json(&["site", "address", url]);
    arrive(site, url);
}

#[test]
fn members_are_sent_to_no_address_that_has_not_reached_the_site() {
    const MISTYPED: &str = "https://vote.exmaple.coop";
    let mut site = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", OLD)]);
    site.wait_until_ready();
    let requested = site.json(&["site", "address", MISTYPED]);
    assert_eq!(
        (&requested["url"], &requested["pending_url"]),
        (&json!(OLD), &json!(MISTYPED))
    );
    open_at(&site, NEW, "/");
    open_at(&site, "https://vote.exmaple.coop:8443", "/");
    assert_eq!(at_old_address(&site, "GET /wallet", None).0, 200);
    assert_has(
        &site.run(&["doctor"]).stdout,
        &["No request has reached", MISTYPED],
    );

    assert!(site.json(&["site", "address", OLD])["pending_url"].is_null());
    assert!(!site.run(&["doctor"]).stdout.contains(MISTYPED));

    // The host changes the service's setting too, before anybody has opened the new address.
    site.stop();
    site.json(&["site", "address", NEW]);
    site.environment = vec![("FOLKMOOT_PUBLIC_URL", NEW)];
    site.restart();
    assert_eq!(site.started["url"], OLD);
    arrive(&site, NEW);
    assert_eq!(site.json(&["site", "address"])["former_urls"], json!([OLD]));
    assert_eq!(at_old_address(&site, "GET /wallet", None).0, 303);
}

#[test]
fn a_restored_site_warns_until_each_of_its_names_has_reached_it() {
    let mut old = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", OLD)]);
    old.wait_until_ready();
    change_address(&old, NEW);
    old.stop();
    let file = old.folder.path().join("move.tar.gz");
    let file = file.to_str().unwrap();
    old.text(&["backup", file, "--retire"]);

    let mut site = Site::unstarted(&[]);
    let passphrase = old.home().join("passphrase");
    let passphrase = passphrase.to_str().unwrap();
    let report = site.text(&["restore", file, "--move", "--passphrase-file", passphrase]);
    assert_has(&report, &["vote.example.coop, old.example.org {"]);
    site.restart();
    let doctor = || site.run(&["doctor"]).stdout;
    assert_has(&doctor(), &[&format!("reached it at {NEW} or {OLD}.")]);
    let elsewhere = open_at(&site, "https://other.example", "/wallet");
    assert_has(&elsewhere, &["passkeys work only there"]);

    assert!(!open_at(&site, NEW, "/wallet").contains("passkeys work only there"));
    assert_has(&doctor(), &[&format!("reached it at {OLD}.")]);
    at_old_address(&site, "GET /", None);
    assert!(!doctor().contains("no request has reached"));
}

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
    // The wrong name has reached the site, as it would with a wildcard.
    change_address(&site, "https://vote.exmaple.coop");
    let changed = site.json(&correct);
    assert_eq!(
        (&changed["url"], &changed["former_urls"]),
        (&json!(OLD), &json!([]))
    );
    assert_has(changed["host_link"].as_str().unwrap(), &[NEW]);
    arrive(&site, NEW);
    assert_has(&site.get("/wallet").1, &["moved from old.example.org"]);
    let repeated = site.json(&["site", "address", NEW]);
    assert!(repeated["host_link"].is_null());
    assert_eq!(repeated["former_urls"], json!([OLD]));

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
    change_address(&site, NEW);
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

    change_address(&site, NEW);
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
