//! Who becomes a site's host, and the host's commands.

use folkmoot_chain::keystore::EthereumSigner;
use harness::browser::{Visitor, between};
use harness::http;
use harness::wait::eventually;
use serde_json::Value;

use super::computer::Computer;
use super::site::{Site, Voter};
use super::{club, text};
use crate::cli::harness::{CommandOutput, assert_has};

fn run(site: &Site, line: &str) -> CommandOutput {
    site.run(&line.split(' ').collect::<Vec<_>>())
}

pub(super) fn path_of(link: &str) -> String {
    format!("/{}", link.trim().splitn(4, '/').last().unwrap())
}

pub(super) fn first_setup_path(site: &Site) -> String {
    path_of(&std::fs::read_to_string(site.home().join("setup-link")).unwrap())
}

/// Signs in with the wallet of `Voter::new(number)`.
pub(super) fn signed_in(site: &Site, number: usize) -> Visitor {
    let wallet = EthereumSigner::from_hex(&format!("{number:064x}").into()).unwrap();
    Visitor::signed_in(&site.addresses.api, &wallet)
}

pub(super) fn complete_setup(site: &Site, path: &str, number: usize) -> Visitor {
    let mut visitor = signed_in(site, number);
    finish_setup(&mut visitor, path);
    visitor
}

/// Returns the restore code, which is empty unless the visitor becomes the host.
pub(super) fn finish_setup(visitor: &mut Visitor, path: &str) -> String {
    let path = format!("{path}/founder");
    let (code, id) = shown_code(visitor.open(&path)).unwrap_or_default();
    let fields = [("shown", id.as_str()), ("restore-code", &code)];
    visitor.send(&path, "finish-setup", &fields);
    assert_eq!(visitor.path, "/found/group", "{}", visitor.html);
    code
}

/// Returns the new restore code on the open page, in groups, and the value by which the next form knows it.
pub(super) fn shown_code(visitor: &Visitor) -> Option<(String, String)> {
    let (_, rest) = visitor.html.split_once("well restore-code")?;
    let groups = between(rest, "<span>", "</span></p>");
    let id = between(rest, "name=\"shown\" value=\"", "\"");
    Some((groups.replace("</span><span>", " "), id.to_owned()))
}

fn site_with_address() -> Site {
    Site::start_with(&[("FOLKMOOT_PUBLIC_URL", "http://localhost:1")])
}

/// Creates a members-only group whose secretary has the key `ann`.
fn choir(site: &Site) -> String {
    site.new_key(&["ann"]);
    let list = "Name;E-mail\nAnn Quill;ann@example.org\nBo Marsh;bo@example.org\n";
    std::fs::write(site.folder.path().join("Choir.csv"), list).unwrap();
    let create = "group create --members-file Choir.csv --key ann --me ann@example.org --json";
    text(&run(site, create).json()["address"])
}

#[test]
fn setup_suggests_the_address_that_a_proxy_reports() {
    let site = Site::start();
    let url = format!("{}{}", site.addresses.api, first_setup_path(&site));
    for (header, value, suggested) in [
        ("host", "vote.example.coop", "https://vote.example.coop\""),
        (
            "x-forwarded-host",
            "a.example:8443",
            "https://a.example:8443\"",
        ),
        ("host", "127.0.0.1:8080", "http://localhost:"),
    ] {
        let request = http::client().get(&url).header(header, value);
        let (_, page) = http::block_on(http::send(request));
        assert_has(&page, &[&format!("value=\"{suggested}")]);
    }
}

#[test]
fn only_the_first_setup_and_the_command_name_the_host() {
    let mut site = site_with_address();
    let mut first = complete_setup(&site, &first_setup_path(&site), 1);
    assert_eq!(first.open("/host").status, 200);
    let passed_on = text(&site.json(&["site", "setup-link"])["setup_link"]);
    let mut founder = complete_setup(&site, &path_of(&passed_on), 2);
    assert_eq!(founder.open("/host").status, 403);
    assert_eq!(first.open("/host").status, 200);

    let key = Voter::new(2).address();
    assert_has(
        &run(&site, "site founder list").text(),
        &[&format!("{key}  active")],
    );
    site.text(&["site", "founder", "revoke", &key]);
    assert_eq!(founder.open("/found/group").status, 403);
    assert_has(
        &run(&site, "site founder revoke nobody").error(),
        &["isn't on the list"],
    );

    site.kill();
    let link = path_of(&text(&site.json(&["site", "host-link"])["link"]));
    let founder_link = text(&site.json(&["site", "founder-link", "new"])["link"]);
    assert_eq!(
        site.json(&["site", "founder", "restore", &key])["revoked"],
        false
    );
    site.restart();
    assert_eq!(signed_in(&site, 1).open("/host").status, 403);
    assert_eq!(signed_in(&site, 2).open("/found/group").status, 200);
    assert_eq!(site.get(&path_of(&founder_link)).0, 200);
    let mut host = signed_in(&site, 3);
    assert_eq!(host.send(&link, "become-host", &[]).path, "/host");
    assert_has(&host.html, &["Clock", "Mail", "Databases and disk"]);
    host.send("/host", "back-up-now", &[]);
    assert_has(&host.html, &["was made and checked", ">Checked<"]);
    assert_eq!(site.get(&link).0, 404);
    assert_eq!(host.open("/found/group").status, 200);
}

#[test]
fn a_suspended_group_is_refused_by_the_chain_and_its_data_can_be_handed_over() {
    let mut site = site_with_address();
    let north = club(&site, "North", &["nia"], &[Voter::new(1)]);
    site.text(&["keys", "fund", "nia", "1ustake"]);
    let choir = choir(&site);
    // The site has groups, so its setup link may be in a founder's hands.
    let mut founder = complete_setup(&site, &first_setup_path(&site), 2);
    assert_eq!(founder.open("/host").status, 403);

    let propose = format!("propose {north} --title Spam --key nia");
    run(&site, &propose).text();
    let page = format!("/groups/{north}/proposals/1");
    eventually("it is shown", || (site.get(&page).0 == 200).then_some(()));
    assert_eq!(
        site.json(&["site", "group", "suspend", "North"])["state"],
        "suspended"
    );
    assert_eq!(site.get(&page).0, 403);
    assert!(!site.get("/search?search=Spam").1.contains(&page));
    let refused_by_rpc = |site: &Site| {
        let public = format!("{propose} --node {}", text(&site.started["rpc"]));
        for line in [&propose, &public] {
            assert_has(&run(site, line).error(), &["has suspended"]);
        }
    };
    refused_by_rpc(&site);

    run(
        &site,
        &format!("register archive {choir} own.json --key ann"),
    )
    .text();
    site.kill();
    run(&site, "site group export Choir handed.json").text();
    let read = |name: &str| std::fs::read_to_string(site.folder.path().join(name)).unwrap();
    let parse = |name: &str| serde_json::from_str::<Value>(&read(name)).unwrap();
    assert_eq!(parse("handed.json"), parse("own.json"));
    assert_has(&read("handed.json"), &["Ann Quill", "bo@example.org"]);
    for (line, reason) in [
        ("site group export Choir handed.json", "already exists"),
        ("site group suspend Nobody", "no group is named"),
        ("site group delete-data Choir", "add --yes"),
        (
            "site group delete-data Choir --yes",
            "Suspend the group first",
        ),
    ] {
        assert_has(&run(&site, line).error(), &[reason]);
    }
    assert!(site.json(&["site", "group", "suspend", &choir])["bytes"].as_u64() > Some(0));
    assert_eq!(
        site.json(&["site", "group", "delete-data", &choir, "--yes"])["bytes"],
        0
    );

    site.restart();
    refused_by_rpc(&site);
    site.text(&["site", "group", "resume", "North"]);
    run(&site, &propose).text();
    let listed = run(&site, "site group list").text();
    assert_has(
        &listed,
        &["Choir: suspended, 1 member, 0 kB", "North: active"],
    );
}

#[test]
fn the_host_confirms_the_clock_on_her_page() {
    let mut site = Site::start_on(&Computer::on_day(-200));
    site.kill();
    site.restart();
    let link = path_of(&text(&site.json(&["site", "host-link"])["link"]));
    let mut host = signed_in(&site, 1);
    host.send(&link, "become-host", &[]);
    assert_has(&host.html, &["more than a day", "Is the date above right?"]);
    host.send("/host", "confirm-clock", &[]);
    site.wait_until_ready();
    assert!(!host.open("/host").html.contains("Is the date above right?"));
}

#[test]
fn a_site_that_has_a_host_offers_no_setup_link() {
    let mut site = site_with_address();
    assert!(site.started["setup_link_file"].is_string());
    let link = path_of(&text(&site.json(&["site", "host-link"])["link"]));
    let mut host = signed_in(&site, 1);
    assert_eq!(host.send(&link, "become-host", &[]).path, "/host");

    site.kill();
    site.restart();
    assert!(site.started["setup_link_file"].is_null());
}

/// Restarts the site with a group in `dropped_groups`.
fn drop_group(site: &mut Site, group: &str) {
    site.kill();
    let setting = format!("dropped_groups = [\"{group}\"]\n");
    std::fs::write(site.home().join("relay.toml"), setting).unwrap();
    site.restart();
}

#[test]
fn the_members_of_a_dropped_group_can_export_and_erase_their_data() {
    let mut site = Site::start();
    let group = choir(&site);
    drop_group(&mut site, &group);
    let own_data = || run(&site, "register my-data --key ann").text();
    assert_has(&own_data(), &["Ann Quill"]);
    assert_eq!(site.get(&format!("/groups/{group}")).0, 404);
    run(
        &site,
        &format!("register archive {group} own.json --key ann"),
    )
    .text();
    run(&site, &format!("register erase {group} --yes --key ann")).text();
    assert!(!own_data().contains("Ann Quill"));
    assert_has(
        &run(&site, "site group resume Choir").error(),
        &["dropped_groups"],
    );
    assert_eq!(
        site.json(&["site", "group", "delete-data", "Choir", "--yes"])["state"],
        "dropped"
    );
}

#[test]
fn the_chain_takes_no_transaction_for_a_dropped_group() {
    let mut site = Site::start();
    let group = club(&site, "North", &["nia"], &[]);
    site.text(&["keys", "fund", "nia", "1ustake"]);
    drop_group(&mut site, &group);
    let propose = format!("propose {group} --title Spam --key nia");
    assert_has(&run(&site, &propose).error(), &["has suspended"]);
}

#[test]
fn commands_and_the_hosts_page_switch_links_off_and_block_a_site() {
    let site = site_with_address();
    let mut host = complete_setup(&site, &first_setup_path(&site), 1);
    let page = "/host/other-sites";
    run(&site, "site links block https://Spam.invalid/groups --json").json();
    assert_eq!(
        run(&site, "site links off --json").json(),
        serde_json::json!({ "enabled": false, "blocked": ["spam.invalid"] })
    );
    eventually("the running site applies both", || {
        let html = &host.open(page).html;
        (html.contains("is switched off") && html.contains("spam.invalid")).then_some(())
    });
    host.send(page, "federation-on", &[]);
    host.send(page, "unblock-site", &[("site", "spam.invalid")]);
    host.send(page, "block-site", &[("blocked-site", "other.invalid")]);
    assert_eq!(
        run(&site, "site links show --json").json(),
        serde_json::json!({ "enabled": true, "blocked": ["other.invalid"] })
    );
    let mut stranger = signed_in(&site, 2);
    stranger.send(page, "federation-off", &[]);
    assert_eq!(run(&site, "site links show --json").json()["enabled"], true);
}
