//! A site whose chain is closed to strangers.

use harness::browser::Visitor;
use harness::http;
use harness::server::Addresses;
use harness::wait::eventually;
use serde_json::json;

use super::site::{Site, Voter};
use super::{club, text};
use crate::cli::barbecue::clubs::{Club, Terminal};
use crate::cli::harness::assert_has;

/// A computer other than the server.
fn terminal(site: &Site) -> Terminal {
    let url = Addresses::read(&site.home()).url;
    Terminal::new(format!("{url}/rpc"), url)
}

fn status_of(url: &str) -> u16 {
    http::get(url).0
}

#[test]
fn strangers_get_no_chain_data_on_any_interface() {
    let site = Site::start();
    let members = [Voter::new(1)];
    let group = club(&site, "North", &["ann"], &members);
    assert_eq!(site.get("/rpc/status").0, 200);
    site.json(&["propose", &group, "--title", "Tools", "--key", "ann"]);
    let receipt = site.vote(&group, 1, &members[0]).unwrap();
    site.counted(&receipt);
    site.text(&["site", "close-chain"]);
    // The host's commands still work, and this group is public.
    site.json(&["propose", &group, "--title", "Seeds", "--key", "ann"]);
    site.json(&["vote", &group, "2", "yes", "--key", "ann"]);

    let api = format!("/api/v1/groups/{group}");
    let wallet = members[0].address();
    for path in [
        "/chain/export".to_owned(),
        format!("/api/v1/receipts/{receipt}"),
        format!("/api/v1/receipts/{}", "0".repeat(64)),
        "/rpc/status".to_owned(),
        "/rpc/block?height=2".to_owned(),
        format!("/rpc/cosmos/bank/v1beta1/balances/{group}"),
    ] {
        let (status, body) = site.get(&path);
        assert_eq!(status, 401, "{path}: {body}");
        assert_has(&body, &["closed to strangers"]);
    }
    let status = json!({"jsonrpc": "2.0", "id": 1, "method": "status"});
    assert_eq!(site.request("/rpc", Some(&status)).unwrap().0, 401);
    let ballot = json!({"choice": "yes", "wallet": wallet});
    let form = site.request(&format!("{api}/proposals/1/ballot-form"), Some(&ballot));
    assert_eq!(form.unwrap().0, 401);
    let order = site.request(&format!("{api}/order-form"), Some(&json!({})));
    assert_eq!(order.unwrap().0, 401);
    for below in [
        "",
        "/members",
        "/proposals",
        "/proposals/1",
        "/proposals/1/votes",
        "/books/ledger",
    ] {
        let (status, body) = site.get(&format!("{api}{below}"));
        assert!(matches!(status, 401 | 403), "{below}: {status} {body}");
    }

    // A cookie that names a member's wallet proves nothing.
    let mut visitor = Visitor::at(&Addresses::read(&site.home()).api);
    visitor
        .cookies
        .insert("folkmoot-wallet".to_owned(), wallet.clone());
    let mut pages = vec![
        "/".to_owned(),
        "/groups".to_owned(),
        "/search?search=Seeds".to_owned(),
    ];
    pages.push(format!("/members/{wallet}/feed.atom"));
    for below in [
        "",
        "/seats",
        "/treasury",
        "/feed.atom",
        "/proposals/1",
        "/proposals/1/record.json",
    ] {
        pages.push(format!("/groups/{group}{below}"));
    }
    assert_has(
        &visitor.open(&format!("/receipts/{receipt}")).html,
        &["Sign in to continue"],
    );
    for page in pages {
        let html = &visitor.open(&page).html;
        assert!(
            !html.contains(">Seeds") && !html.contains(">Tools") && !html.contains("North"),
            "{page}: {html}"
        );
    }

    let node = Addresses::read(&site.home()).node;
    let (credentials, address) = node.split_once('@').unwrap();
    assert_eq!(status_of(&format!("{node}/status")), 200);
    assert_eq!(status_of(&format!("http://{address}/status")), 401);
    let password = credentials.rsplit(':').next().unwrap();
    let help = site.text(&["group", "list", "--help"]);
    for output in [site.log(), help, site.run(&["doctor"]).stdout] {
        assert!(!output.contains(password), "{output}");
    }

    // Anybody can sign in with a new key.
    let stranger = terminal(&site);
    stranger.json("eve", "keys new eve --work-factor 10");
    let refused = stranger.run("eve", &format!("group show {group}")).error();
    assert_has(&refused, &["closed chain"]);
}

#[test]
fn only_an_explicit_setting_opens_the_chain_again() {
    let mut site = Site::start();
    let file = site.home().join("site.toml");
    let older = std::fs::read_to_string(&file).unwrap();
    site.text(&["backup", "open.backup"]);
    site.text(&["site", "close-chain"]);
    site.stop();

    std::fs::write(&file, &older).unwrap();
    assert_has(&site.refusal("older settings"), &["closed_chain = true"]);
    std::fs::remove_file(&file).unwrap();
    site.text(&["site", "rebuild", "settings"]);
    site.restart();
    assert_eq!(site.get("/rpc/status").0, 401);
    site.stop();

    std::fs::write(&file, format!("{older}closed_chain = false\n")).unwrap();
    site.restart();
    site.wait_until_ready();
    assert_eq!(site.get("/rpc/status").0, 200);
    site.stop();

    std::fs::remove_dir_all(site.home()).unwrap();
    let restored = site.text(&["restore", "open.backup"]);
    assert_has(&restored, &["site close-chain", "site host-link"]);
}

#[test]
fn members_join_vote_and_read_from_their_own_computers() {
    let site = Site::start();
    let setup_link = std::fs::read_to_string(site.home().join("setup-link")).unwrap();
    let url = Addresses::read(&site.home()).url;
    let setup = setup_link.trim().strip_prefix(&url).unwrap();
    let mut host = Visitor::at(&Addresses::read(&site.home()).api);
    assert_has(&host.open(setup).html, &["Close the chain to strangers"]);
    host.send(
        setup,
        "setup",
        &[("public-url", &url), ("chain-close", "on")],
    );
    assert_has(&host.html, &["Saved"]);
    eventually("the site has restarted", || {
        Addresses::read(&site.home())
            .node
            .contains('@')
            .then_some(())
    });
    assert_eq!(site.get("/rpc/status").0, 401);
    let link = text(&site.json(&["site", "founder-link", "new"])["link"]);
    let terminal = terminal(&site);
    let club = Club::found(&terminal, &link, "Hikers", &["hana", "hugo"]);
    club.json("propose CLUB --title Boots");
    club.decide();
    assert_has(&club.text("group show Hikers --proposal 1"), &["Boots"]);

    let token = text(&club.json("token create CLUB Audit")["secret"]);
    let url = Addresses::read(&site.home())
        .url
        .replace("://", &format!("://member:{token}@"));
    assert_eq!(status_of(&format!("{url}/chain/export")), 200);
    assert_eq!(status_of(&format!("{url}/rpc/status")), 200);
}
