//! Commands from other computers: members read their group, and people who have business with it get their own part.

use harness::wait::eventually;

use super::{Site, text};
use crate::cli::barbecue::clubs::{Terminal, TerminalClub};
use crate::cli::harness::{Daemon, assert_has};

#[test]
fn members_a_second_relayer_and_people_with_business_get_their_part() {
    let site = Site::start();
    let url = &site.addresses.url;
    let terminal = Terminal::new(format!("{url}/rpc"), url.clone());
    let link = text(&site.json(&["site", "founder-link", "new"])["link"]);
    let club = TerminalClub::found(&terminal, &link, "Hikers", &["hana", "hugo", "hilda"]);
    let group = &club.address;
    assert_has(&club.text("group list"), &["Hikers"]);
    let run = |key: &str, line: &str| terminal.run(key, &line.replace("CLUB", group));

    // Anybody can sign in with a new key.
    let phone = text(&terminal.json("phone", "keys new phone --work-factor 10")["address"]);
    assert!(!run("phone", "group list").text().contains("Hikers"));
    assert_has(&run("phone", "seat list CLUB").error(), &["is private"]);

    // A recovery code finds its own seat, although a new code has to wait.
    let code = text(&club.json_as(1, "recovery new-code CLUB")["recovery_code"]);
    std::fs::write(terminal.folder.path().join("code"), code).unwrap();
    let enter = format!("recovery enter-code CLUB {phone} --code-file code");
    assert_has(&run("phone", &enter).error(), &["doesn't work until"]);

    // A new wallet follows the recovery of its seat, and of no other.
    club.json(&format!("recovery propose CLUB 2 {phone}"));
    for member in [2, 0] {
        club.json_as(member, "vote CLUB 1 yes");
    }
    club.executed(group, &1.into());
    assert_has(&run("phone", "recovery show CLUB 2").text(), &[&phone]);
    assert_has(
        &run("phone", "recovery show CLUB 1").error(),
        &["is private"],
    );

    // A former member reads her own stake and claims.
    club.json_as(2, "leave CLUB --yes");
    assert_has(
        &run("hilda", "treasury stakes CLUB 3").text(),
        &["no stake"],
    );
    assert_has(&run("hilda", "treasury claims CLUB").text(), &["nothing"]);
    for line in ["treasury show CLUB", "seat list CLUB"] {
        assert_has(&run("hilda", line).error(), &["is private"]);
    }

    // A second relayer follows the group with a member's token, and shows it to nobody else.
    let token = text(&club.json("token create CLUB Relayer")["secret"]);
    let node = format!("{}/rpc", url.replace("://", &format!("://member:{token}@")));
    let account = text(&terminal.json("relayer", "keys new relayer --work-factor 10")["address"]);
    site.text(&["keys", "fund", &account, "1ustake"]);
    run("relayer", &format!("relay init --node {node}")).text();
    let config = terminal.folder.path().join("relay.toml");
    let groups = format!("\n[[groups]]\naddress = \"{group}\"\nkey = \"relayer\"\n");
    std::fs::write(&config, std::fs::read_to_string(&config).unwrap() + &groups).unwrap();
    let mut relay = terminal.command("relayer", "relay --json");
    for variable in ["FOLKMOOT_NODE", "FOLKMOOT_RELAYER", "FOLKMOOT_KEY"] {
        relay.env_remove(variable);
    }
    relay.env("FOLKMOOT_LISTEN", "127.0.0.1:0");
    relay.env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0");
    let (_relayer, started) = Daemon::start(relay);
    let second = text(&started["api"]);
    club.json("propose CLUB --title Boots");
    eventually("the second relayer submits a vote", || {
        let voted = run("hana", &format!("vote CLUB 2 yes --relayer {second}"));
        (voted.code == 0).then(|| assert_has(&voted.stdout, &["Submitted"]))
    });
    let listed = harness::http::get(&format!("{second}/api/v1/groups/{group}/proposals"));
    assert_eq!(listed.0, 401, "{}", listed.1);
}
