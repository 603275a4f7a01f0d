//! Joint ventures between sites that run as separate processes: whom a site believes, and partners on other chains.

mod forgery;
mod hosting;
mod late_money;
mod moving;
mod oversight;
mod privacy;
mod releases;
mod spare_keys;

use folkmoot_wasmd::{Network, Options};
use harness::browser::Visitor;
use harness::wait::eventually;
use serde_json::{Value, json};
use tempfile::TempDir;

use super::barbecue::clubs::{Terminal, TerminalClub, text};
use super::barbecue::{NEW_LINK, start_relayer, terminal_for};
use super::harness::{CommandOutput, Net, assert_has};
use super::relay;
use super::serve::site::Site;

#[test]
#[ignore = "slow: the_account_holder_pays_for_a_federation_on_the_joint_groups_site, in the target `web`, is the quick test"]
fn the_account_holder_pays_what_it_approved_with_a_third_site() {
    three_sites(&Net::start());
}

#[test]
#[ignore = "needs wasmd: .ci/full partners"]
fn a_third_partner_votes_from_a_network() {
    let folder = TempDir::new().unwrap();
    let network = Network::start(&Options::new(folder.path().join("network"))).unwrap();
    three_sites(&Net::of_network(&json!(network.description()), 0..1));
}

/// The hikers' site has the joint group, the swimmers hold its money, and the rowers use a relayer on `net`.
fn three_sites(net: &Net) {
    let (town, lake) = (Site::start(), Site::start());
    let (_relayer, river) = start_relayer(net);
    let terminals = [terminal_for(&town), terminal_for(&lake)];
    let hikers = found(&town, &terminals[0], "Hikers", &["hana", "hugo"]);
    let swimmers = found(&lake, &terminals[1], "Swimmers", &["sam", "sue"]);
    let link = text(&relay::run(net, &NEW_LINK).json()["link"]);
    let rowers = TerminalClub::found(&river, &link, "Rowers", &["ria", "rob"]);
    swimmers.json("books record CLUB 1000 USD 'Opening balance'");
    swimmers.confirm("CLUB", "100000");

    let terms = "--public --partner Swimmers=600 --partner Rowers --account-holder Swimmers";
    let [venture, at_the_lake, _] = form([&hikers, &swimmers, &rowers], terms);
    let share = text(&swimmers.item(&at_the_lake, "transfers", "60000")["id"]);
    swimmers.json(&format!("books record-transfer {at_the_lake} {share}"));
    hikers.confirm(&venture, "60000");

    let request = format!("books request {venture} 500 USD Barbecue --supplier 'Smoky Catering'");
    let number = hikers.json(&request)["proposal"].clone();
    hikers.vote(0, 1);
    swimmers.agree();
    rowers.agree();
    hikers.executed(&venture, &number);
    let payment = swimmers.item("CLUB", "to_pay", "50000");
    assert_has(&text(&payment["payee"]), &["Smoky Catering"]);
    let status = swimmers.json(&format!("books mark-paid CLUB {} TX-1", payment["id"]));
    assert_eq!(
        (&status["to_pay"], &status["unconfirmed"]),
        (&json!([]), &Value::Null)
    );

    let page = format!("/groups/{venture}/proposals/{number}");
    let file = download_vote(&town, &page, "Rowers", "matches its totals");
    let node = text(&net.started["rpc"]);
    let verified = verify(&town, &file, &["--partner-node", &node]);
    assert_has(
        &verified.text(),
        &["Rowers voted yes", "proxy stored this vote"],
    );
}

pub fn found<'t>(
    site: &Site,
    terminal: &'t Terminal,
    name: &str,
    members: &'t [&'t str],
) -> TerminalClub<'t> {
    let link = text(&site.run(&NEW_LINK).json()["link"]);
    TerminalClub::found(terminal, &link, name, members)
}

/// Creates a club that sends its partners whole records, and whose votes a stranger can verify.
fn found_public<'t>(
    site: &Site,
    terminal: &'t Terminal,
    name: &str,
    members: &'t [&'t str],
) -> TerminalClub<'t> {
    let link = text(&site.run(&NEW_LINK).json()["link"]);
    TerminalClub::found_with(terminal, &format!("--public --link {link}"), name, members)
}

/// Forms a venture on the first club's site. Returns the address by which each club's site knows it.
pub fn form<const CLUBS: usize>(clubs: [&TerminalClub<'_>; CLUBS], terms: &str) -> [String; CLUBS] {
    let plan = clubs[0].json(&format!("venture start CLUB --name Summer {terms}"));
    for (club, link) in clubs[1..].iter().zip(plan["links"].as_array().unwrap()) {
        club.json(&format!("venture accept CLUB {}", link["link"]));
    }
    for club in clubs {
        club.wait_for("venture list", |plan| {
            let mut partners = plan["partners"].as_array()?.iter();
            partners.find(|one| one["group"] == club.address && one["state"] == "to_propose")
        });
        club.json("venture propose CLUB Summer");
        club.decide();
    }
    clubs.map(|club| {
        text(&club.wait_for("venture list", |plan| {
            (plan["stage"] == "started").then(|| &plan["venture"])
        }))
    })
}

fn url(site: &Site) -> String {
    site.addresses.api.clone()
}

/// Waits until a public page says this about a partner's vote, and downloads that vote.
fn download_vote(site: &Site, page: &str, partner: &str, finding: &str) -> Value {
    download_vote_as(&mut Visitor::at(&url(site)), page, partner, finding)
}

fn download_vote_as(visitor: &mut Visitor, page: &str, partner: &str, finding: &str) -> Value {
    let path = eventually(&format!("{page} says {finding:?} of {partner}"), || {
        let (_, list) = visitor.open(page).html.split_once("id=\"partner-votes\"")?;
        let mut rows = list.split_once("</ul>")?.0.split("<li>");
        let row = rows.find(|row| row.contains(partner) && row.contains(finding))?;
        Some(row.split_once("href=\"")?.1.split_once('"')?.0.to_owned())
    });
    serde_json::from_str(&visitor.open(&path).html).unwrap()
}

fn verify(site: &Site, file: &Value, flags: &[&str]) -> CommandOutput {
    std::fs::write(site.folder.path().join("vote.json"), file.to_string()).unwrap();
    site.run(&[&["verify", "vote.json"], flags].concat())
}
