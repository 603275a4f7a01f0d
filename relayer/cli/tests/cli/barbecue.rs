//! Two private clubs run a joint venture from the command line, with their money in a bank. No member sends a transaction.

pub mod clubs;
mod meeting;
mod oversight;

use harness::server::Addresses;
use serde_json::json;

use self::clubs::{Terminal, TerminalClub, text};
use super::harness::{Daemon, Net, assert_has};
use super::relay;
use super::serve::site::Site;

pub const NEW_LINK: [&str; 4] = ["site", "founder-link", "new", "--json"];

#[test]
#[ignore = "needs wasmd: scripts/suite-wasmd"]
fn two_clubs_hold_a_barbecue_on_wasmd() {
    let net = Net::wasmd(1);
    let (_relay, terminal) = start_relayer(&net);
    play(&terminal, || {
        text(&relay::run(&net, &NEW_LINK).json()["link"])
    });
}

#[test]
fn two_clubs_hold_a_barbecue_on_the_default_site() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    play(&terminal, || text(&site.run(&NEW_LINK).json()["link"]));
}

#[test]
fn funders_start_oversight_on_the_default_site() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    let link = || text(&site.run(&NEW_LINK).json()["link"]);
    let funders = TerminalClub::found(&terminal, &link(), "Funders", &["fay", "fin"]);
    let team = TerminalClub::found(&terminal, &link(), "Gardeners", &["gus", "gil"]);
    oversight::start(&funders, &team);
}

#[test]
fn a_club_moves_cancels_and_records_meetings_on_the_default_site() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    let link = text(&site.run(&NEW_LINK).json()["link"]);
    let club = TerminalClub::found(&terminal, &link, "Gardeners", &["gus", "gil"]);
    meeting::move_and_cancel(&club);
    meeting::enter_afterwards(&club);
}

pub fn terminal_for(site: &Site) -> Terminal {
    // A story is quicker than people are, and could exceed the rate limit of the public RPC.
    let Addresses { node, url, .. } = Addresses::read(&site.home());
    let mut terminal = Terminal::new(node, url);
    terminal.binary.clone_from(&site.binary);
    terminal
}

/// Starts `folkmoot relay` with the web app.
pub fn start_relayer(net: &Net) -> (Daemon, Terminal) {
    // Creating any group stores the contract's code.
    let member = format!("Host={}", net.address(0));
    let first = net.json(
        0,
        &["group", "create", "--name", "Hosts", "--member", &member],
    );
    let account = &net.started["accounts"][0];
    relay::import(
        net,
        "carrier",
        &text(&account["mnemonic"]),
        &["--path", &text(&account["path"])],
    );
    let node = text(&net.started["rpc"]);
    let config = format!(
        "nodes = ['{node}']\nlisten = '127.0.0.1:0'\nadmin_listen = '127.0.0.1:0'\npoll_interval_ms = 50\n\
         pages = true\ncarrier = 'carrier'\ncode_id = {}\n",
        first["code_id"]
    );
    std::fs::write(net.folder.path().join("relayer.toml"), config).unwrap();
    let (relay, started) = Daemon::start(relay::command(net, &["relay", "--json"]));
    let terminal = Terminal::new(
        node,
        text(&started["api"]).replace("127.0.0.1", "localhost"),
    );
    (relay, terminal)
}

fn play(terminal: &Terminal, new_link: impl Fn() -> String) {
    let hikers = TerminalClub::found(
        terminal,
        &new_link(),
        "Hikers",
        &["hana", "hugo", "hedy", "hal", "hope", "huw"],
    );
    let swimmers = TerminalClub::found(
        terminal,
        &new_link(),
        "Swim Buddies",
        &["sam", "sue", "sol", "sid"],
    );
    let rowers = TerminalClub::found(terminal, &new_link(), "Rowers", &["ria", "rob"]);
    for club in [&hikers, &swimmers] {
        club.json("books record CLUB 1000 USD 'Opening balance'");
        club.confirm("CLUB", "100000");
    }
    let venture = form(&hikers, &swimmers);
    pay_in(terminal, &hikers, &swimmers, &venture);
    hold_the_barbecue(&hikers, &swimmers, &venture);
    for (outsider, group) in [("ria", &venture), ("sam", &hikers.address)] {
        for command in ["books status", "group show --proposal 1 --show-private"] {
            let refusal = terminal
                .run(outsider, &format!("{command} {group}"))
                .error();
            assert_has(&refusal, &["as a member of this group"]);
        }
    }
    federate(&hikers, &swimmers, &rowers, &venture);
    leave(&hikers, &swimmers, &venture);
}

/// Returns the venture's address.
fn form(hikers: &TerminalClub<'_>, swimmers: &TerminalClub<'_>) -> String {
    let plan = hikers.json(
        "venture start CLUB --name 'Summer Committee' --share 400 --partner 'Swim Buddies=200'",
    );
    let accepted = swimmers.json(&format!("venture accept CLUB {}", plan["links"][0]["link"]));
    for club in [hikers, swimmers] {
        club.json(&format!("venture propose CLUB {}", plan["id"]));
        club.decide();
    }
    text(&accepted["venture"])
}

fn pay_in(
    terminal: &Terminal,
    hikers: &TerminalClub<'_>,
    swimmers: &TerminalClub<'_>,
    venture: &str,
) {
    for (payer, colleague, partner, cents) in [
        (swimmers, "sue", hikers, "20000"),
        (hikers, "hugo", swimmers, "40000"),
    ] {
        let id = text(&payer.item(venture, "transfers", cents)["id"]);
        payer.json(&format!("books record-transfer {venture} {id}"));
        let id = text(&payer.item(venture, "to_confirm", cents)["id"]);
        let own = terminal.run(colleague, &format!("books confirm {venture} {id}"));
        assert_has(&own.error(), &["must confirm this entry"]);
        partner.confirm(venture, cents);
    }
    assert_eq!(hikers.balance(venture), "60000");
    assert_eq!(hikers.balance("CLUB"), "60000");
    assert_eq!(swimmers.balance("CLUB"), "80000");
}

fn hold_the_barbecue(hikers: &TerminalClub<'_>, swimmers: &TerminalClub<'_>, venture: &str) {
    let opened = hikers.json(&format!(
        "books request {venture} 500 USD Barbecue --supplier 'Smoky Catering'"
    ));
    let number = &opened["proposal"];
    swimmers.json_as(
        2,
        &format!("comment add {venture} {number} 'Is there a vegetarian dish?'"),
    );
    hikers.json_as(
        3,
        &format!("comment add {venture} {number} 'Yes, grilled halloumi.'"),
    );
    for club in [hikers, swimmers] {
        let comments = club.text(&format!("comment list {venture} {number}"));
        assert_has(&comments, &["vegetarian dish", "halloumi"]);
    }
    let comments = hikers.json(&format!("comment list {venture} {number}"));
    let now = comments["comments"][0]["at"].as_i64().unwrap();
    call_a_meeting(hikers, swimmers, venture, now);
    // This is each club's second vote, so the caterer is paid after four votes in all.
    assert_eq!(swimmers.vote(3, 1), 2);
    assert_eq!(hikers.vote(4, 2), 2);
    let own_vote = swimmers.text(&format!(
        "group show {} --proposal 2 --show-private",
        swimmers.address
    ));
    assert_has(&own_vote, &["Barbecue", "sid Quillfeather"]);
    assert!(!own_vote.contains("private:"), "{own_vote}");
    let decided = hikers.executed(venture, number);
    assert_eq!(decided["ballots"].as_array().unwrap().len(), 2);
    let on_chain = format!("{decided} {}", hikers.json("group show CLUB"));
    for private in ["Barbecue", "Smoky", "Quillfeather"] {
        assert!(!on_chain.contains(private), "{private} is public");
    }

    let payment = hikers.item("CLUB", "to_pay", "50000");
    assert_has(&text(&payment["payee"]), &["Smoky Catering"]);
    let status = hikers.json(&format!("books mark-paid CLUB {} TX-1", payment["id"]));
    assert_eq!(status["to_pay"], json!([]));
    assert_eq!(swimmers.balance(venture), "10000");
}

/// `now` is the site's time, in Unix seconds.
fn call_a_meeting(hikers: &TerminalClub<'_>, swimmers: &TerminalClub<'_>, venture: &str, now: i64) {
    let at = now + 7 * 86_400;
    let time = chrono::DateTime::from_timestamp(at, 0)
        .unwrap()
        .to_rfc3339();
    let called = swimmers.json(&format!(
        "meeting call {venture} Review --at {time} --link https://meet.example.org"
    ));
    assert_eq!(called["at"], at);
    let listed = hikers.json(&format!("meeting list {venture}"));
    assert_eq!(listed["meetings"][0]["id"], called["id"]);
    let shown = hikers.text(&format!("meeting show {venture} {}", called["id"]));
    assert_has(
        &shown,
        &[
            "Review",
            // On a shared network, another test's club may have this name. Its founding date then follows.
            "sam Quillfeather (Swim Buddies",
            "https://meet.example.org",
        ],
    );
}

fn federate(
    hikers: &TerminalClub<'_>,
    swimmers: &TerminalClub<'_>,
    rowers: &TerminalClub<'_>,
    venture: &str,
) {
    let plan =
        rowers.json("venture start CLUB --name 'Outdoor Federation' --partner 'Summer Committee'");
    let accepted = hikers.json(&format!(
        "venture accept {venture} {}",
        plan["links"][0]["link"]
    ));
    let federation = text(&accepted["venture"]);
    rowers.json(&format!("venture propose CLUB {}", plan["id"]));
    rowers.decide();
    let joining = hikers.json(&format!("venture propose {venture} {}", plan["id"]));
    hikers.agree();
    swimmers.agree();
    hikers.executed(venture, &joining["proposal"]);

    let opened = rowers.json(&format!(
        "propose CLUB --upstream {federation} --title 'Clean the river bank'"
    ));
    for club in [rowers, hikers, swimmers] {
        club.agree();
    }
    let decided = rowers.executed(&federation, &opened["proposal"]);
    assert_eq!(decided["ballots"].as_array().unwrap().len(), 2);
}

fn leave(hikers: &TerminalClub<'_>, swimmers: &TerminalClub<'_>, venture: &str) {
    swimmers.json(&format!("books leave CLUB {venture}"));
    swimmers.decide();
    let refund = hikers.item("CLUB", "to_pay", "3333");
    hikers.json(&format!("books mark-paid CLUB {} TX-2", refund["id"]));
    let arrived = swimmers.item("CLUB", "transfers", "3333");
    swimmers.json(&format!("books record-transfer CLUB {}", arrived["id"]));
    swimmers.confirm("CLUB", "3333");
    assert_eq!(swimmers.balance("CLUB"), "83333");
    assert_eq!(hikers.balance(venture), "6667");
}
