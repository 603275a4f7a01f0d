//! What two sites' chains and logs say about a members-only venture.

use folkmoot_chain::keystore::EthereumSigner;
use harness::browser::Visitor;
use harness::wait::eventually;
use serde_json::Value;

use super::{download_vote_as, form, found, url};
use crate::cli::barbecue::clubs::text;
use crate::cli::barbecue::terminal_for;
use crate::cli::serve::site::Site;

const PRIVATE: [&str; 5] = [
    "Quillfeather",
    "Sourdough",
    "rye flour",
    "gluten",
    "Pumpkins",
];

#[test]
fn no_private_text_reaches_either_sites_chain_or_log() {
    let sites = [(); 2].map(|()| Site::start_with(&[("FOLKMOOT_LOG", "debug")]));
    let terminals = sites.each_ref().map(terminal_for);
    let bakery = found(&sites[0], &terminals[0], "Bakery", &["ann", "abe"]);
    let farm = found(&sites[1], &terminals[1], "Farm", &["ben", "bea"]);
    let [venture, proxy] = form([&bakery, &farm], "--partner Farm");
    bakery.json(&format!(
        "propose CLUB --upstream {venture} --title Sourdough --text 'With rye flour'"
    ));
    bakery.json(&format!("comment add {venture} 1 'It has gluten'"));
    bakery.agree();
    farm.agree();
    bakery.executed(&venture, &1.into());
    let secret = text(&bakery.json("keys export abe")["secret"]);
    let wallet = EthereumSigner::from_mnemonic(&secret.into()).unwrap();
    let mut abe = Visitor::signed_in(&url(&sites[0]), &wallet);
    let page = format!("/groups/{venture}/proposals/1");
    let vote = download_vote_as(&mut abe, &page, "Farm", "matches its totals");
    let record: Value = serde_json::from_str(&text(&vote["partner_vote"]["record"])).unwrap();
    assert_eq!(text(&record["ballots"]["withheld"]).len(), 64, "{record}");
    eventually("the farm reads the bakery's comment", || {
        let comments = terminals[1].run("ben", &format!("comment list {proxy} 1"));
        comments.stdout.contains("gluten").then_some(())
    });
    farm.json(&format!("comment add {proxy} 1 Pumpkins"));
    eventually("the bakery reads the farm's comment", || {
        let comments = bakery.text(&format!("comment list {venture} 1"));
        comments.contains("Pumpkins").then_some(())
    });

    // A proxy has the readers of its local group. The query is `{"link":{}}`.
    let link = format!("/rpc/cosmwasm/wasm/v1/contract/{proxy}/smart/eyJsaW5rIjp7fX0=");
    assert_eq!(sites[1].get(&link).0, 401);
    let token = text(&farm.json("token create CLUB Audit")["secret"]);
    let signed_in = url(&sites[1]).replace("://", &format!("://member:{token}@"));
    assert_eq!(harness::http::get(&format!("{signed_in}{link}")).0, 200);

    for mut site in sites {
        site.stop();
        let log = site.log();
        assert!(log.contains("serving a link") && log.contains("DEBUG"));
        let chain = ["chain.sqlite", "chain.sqlite-wal"]
            .map(|name| std::fs::read(site.home().join(name)).unwrap_or_default());
        let chain = String::from_utf8_lossy(&chain.concat()).into_owned();
        assert!(chain.contains("open_mirror"));
        for text in PRIVATE {
            let line = log.lines().find(|line| line.contains(text));
            assert_eq!(line, None);
            assert!(!chain.contains(text), "the chain has {text}");
        }
    }
}
