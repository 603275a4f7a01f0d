//! `folkmoot serve`, as a host and members use it.

pub mod address;
mod clock;
pub mod computer;
mod crashes;
mod founders;
mod host;
mod lists;
mod lost_files;
mod mail;
mod new_server;
mod offsite;
mod outages;
mod readers;
mod separate_relayer;
pub mod site;
#[cfg(all(target_os = "linux", target_env = "gnu"))]
mod storage;

use harness::browser::Visitor;
use harness::wait::eventually;
use serde_json::{Value, json};

use super::harness::{CommandOutput, Daemon, assert_has, program};
use site::{Site, Voter};

/// Founds a public club from a spreadsheet. Its first member has a key in the site's keystore.
fn club(site: &Site, name: &str, new_key: &[&str], others: &[Voter]) -> String {
    let secretary = new_key[0];
    let made = site.new_key(new_key);
    let mut sheet = format!("name,wallet\r\n{secretary},{}\r\n", text(&made["address"]));
    for (number, voter) in others.iter().enumerate() {
        sheet += &format!("Member {number},{}\r\n", voter.address());
    }
    std::fs::write(site.folder.path().join("members.csv"), sheet).unwrap();
    let create = ["group", "create", "--public", "--name", name];
    let more = [
        "--members-file",
        "members.csv",
        "--upstream-rule",
        "majority",
    ];
    text(&site.json(&[&create[..], &more].concat())["address"])
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

/// The secretary proposes, everyone votes yes, and the site executes the proposal.
fn decide(site: &Site, group: &str, secretary: &str, others: &[Voter], propose: &[&str]) {
    let opened = site.json(&[propose, &["--key", secretary]].concat());
    let number = opened["proposal"].as_u64().unwrap();
    site.json(&[
        "vote",
        group,
        &number.to_string(),
        "yes",
        "--key",
        secretary,
    ]);
    site.vote(group, number, &others[0]).unwrap();
    eventually("the decision is carried out", || {
        let shown = site.text(&["group", "show", group, "--proposal", &number.to_string()]);
        shown.contains("executed").then_some(())
    });
}

#[test]
fn a_site_has_no_demo_entrance_and_ignores_a_throwaway_key() {
    let site = Site::start();
    let members = [Voter::new(1)];
    let group = club(&site, "North", &["ann"], &members);
    site.json(&["propose", &group, "--title", "Seeds", "--key", "ann"]);
    let mut visitor = Visitor::at(&site.addresses.api);
    assert_eq!(visitor.open("/demo").status, 404);
    assert_eq!(visitor.send("/demo", "demo", &[]).status, 404);

    visitor.cookies.extend([
        ("folkmoot-wallet".to_owned(), members[0].address()),
        ("folkmoot-demo-key".to_owned(), format!("{:064x}", 1)),
    ]);
    let proposal = format!("/groups/{group}/proposals/1");
    eventually("the proposal is shown", || {
        (visitor.open(&proposal).status == 200).then_some(())
    });
    visitor.send(&proposal, "vote1", &[("choice", "yes")]);
    assert!(visitor.path.starts_with("/sign/"), "{}", visitor.html);
}

#[test]
fn two_clubs_decide_together_through_a_crash_and_a_restore() {
    let mut site = Site::start();
    let members = [[1, 2], [3, 4]].map(|club| club.map(Voter::new));
    let north = club(&site, "North", &["ann", "--ethereum"], &members[0]);
    let south = club(&site, "South", &["bob"], &members[1]);
    let seats = [&north, &south].map(|club| format!("{}=group:{club}@3d", &club[60..]));
    let create = [
        "group",
        "create",
        "--public",
        "--name",
        "Joint",
        "--preset",
        "equal-partners",
    ];
    let seats = ["--member", &seats[0], "--member", &seats[1]];
    let joint = text(&site.json(&[&create[..], &seats].concat())["address"]);
    site.text(&["site", "issue", &joint, "900ustake"]);
    for (club, secretary, others) in [(&north, "ann", &members[0]), (&south, "bob", &members[1])] {
        let join = ["join", club, &joint, "--lead-time", "3d"];
        decide(&site, club, secretary, others, &join);
    }
    let appoint = ["propose", &north, "--title", "Ann speaks", "--appoint", "1"];
    decide(&site, &north, "ann", &members[0], &appoint);
    let pay = format!("{south}:500ustake");
    let propose = ["propose", &north, "--upstream", &joint, "--key", "ann"];
    site.json(&[&propose[..], &["--title", "A van", "--contribute", &pay]].concat());

    let mirror = |site: &Site, club: &str| {
        eventually("the club is asked", || {
            site.json(&["group", "show", club, "--proposals"])["proposals"][0]["proposal"].as_u64()
        })
    };
    let (in_north, in_south) = (mirror(&site, &north), mirror(&site, &south));
    // Each block has one transaction, and no transaction touches both clubs.
    let heights = [&north, &south].map(|club| {
        let open = site.json(&["group", "show", club, "--proposals"]);
        open["proposals"][0]["opened_height"].as_u64().unwrap()
    });
    assert_ne!(heights[0], heights[1]);
    let first = site.vote(&north, in_north, &members[0][0]).unwrap();
    let first = site.counted(&first);
    site.vote(&south, in_south, &members[1][0]).unwrap();
    site.kill();
    site.restart();
    site.vote(&north, in_north, &members[0][1]).unwrap();
    site.vote(&south, in_south, &members[1][1]).unwrap();
    eventually("the treasury pays", || {
        (site.funds(&joint) == "400").then_some(())
    });

    site.text(&["backup", "site.backup"]);
    site.kill();
    std::fs::rename(
        site.home().join("passphrase"),
        site.folder.path().join("kept"),
    )
    .unwrap();
    std::fs::remove_dir_all(site.home()).unwrap();
    site.text(&["restore", "site.backup", "--passphrase-file", "kept"]);
    site.restart();
    assert_eq!([site.funds(&joint), site.funds(&south)], ["400", "500"]);
    assert_eq!(site.counted(&text(&first["receipt"])), first);
    eventually("the pages show the history", || {
        let (_, page) = site.get(&format!("/groups/{joint}/treasury"));
        (page.contains("the site&#39;s host") && page.contains("A van")).then_some(())
    });
    let charter = site.text(&["charter", "explain", "--group", &north]);
    assert_has(&charter, &["so nobody would"]);
}

#[test]
fn a_receipt_proves_that_history_was_rewritten() {
    let mut site = Site::start();
    let voters = [1, 2, 3].map(Voter::new);
    let group = club(&site, "Club", &["ann", "--ethereum"], &voters);
    let opened = site.json(&["propose", &group, "--title", "A van", "--key", "ann"]);
    site.text(&["backup", "before.backup"]);
    let receipt = site.counted(&site.vote(&group, 1, &voters[0]).unwrap());
    let save = |name: &str, receipt: &Value| {
        std::fs::write(site.folder.path().join(name), receipt.to_string()).unwrap();
    };
    save("opened.json", &opened);
    save("receipt.json", &receipt);
    let mut forged = receipt.clone();
    forged["seat"] = json!(4);
    save("forged.json", &forged);
    site.download("/chain/export", "honest.gz");
    let honest = site.text(&[
        "verify",
        "--chain",
        "honest.gz",
        "receipt.json",
        "opened.json",
    ]);
    assert_has(
        &honest,
        &["Replayed chain", "member 2 on proposal 1", "and it is."],
    );
    assert_eq!(site.run(&["verify", "honest.gz", "forged.json"]).code, 1);

    // The host restores a backup from before the vote, without the passphrase, and other members vote.
    site.kill();
    std::fs::remove_dir_all(site.home()).unwrap();
    site.text(&["restore", "before.backup"]);
    site.restart();
    let locked = site
        .run(&["vote", &group, "1", "yes", "--key", "ann"])
        .error();
    assert_has(&locked, &["import its recovery words"]);
    let height = |receipt: &Value| receipt["height"].as_u64().unwrap();
    site.counted(&site.vote(&group, 1, &voters[1]).unwrap());
    while site.json(&["site", "issue", &group, "1ustake"])["height"].as_u64()
        < Some(height(&receipt))
    {}
    site.text(&["site", "export", "rewritten.gz"]);
    let said = site.run(&["verify", "--chain", "rewritten.gz", "receipt.json"]);
    assert_eq!(said.code, 1);
    assert_has(&said.stdout, &["history was rewritten"]);
}

#[test]
fn the_public_rpc_steers_nothing_founds_nothing_and_is_rate_limited() {
    let site = Site::start_with(&[("FOLKMOOT_MAX_REQUESTS_PER_MINUTE", "60")]);
    assert_eq!(site.get("/rpc/status").0, 200);
    let (_, too_large) = site
        .request("/rpc", Some(&json!("x".repeat(262_144))))
        .unwrap();
    assert_has(
        &String::from_utf8(too_large).unwrap(),
        &["more than 262144 bytes"],
    );
    assert_eq!(site.get("/rpc/folkmoot_advance_time?seconds=60").0, 404);

    let mnemonic = folkmoot_localnet::dev_accounts(1, 1, "wasm")
        .unwrap()
        .remove(0);
    site.json(&["keys", "fund", &mnemonic.address, "5ustake"]);
    let elsewhere = tempfile::tempdir().unwrap();
    let member = format!("Eve={}", mnemonic.address);
    let founding = program(elsewhere.path())
        .env("FOLKMOOT_MNEMONIC", &mnemonic.mnemonic)
        .args(["group", "create", "--name", "Mine", "--member", &member])
        .args(["--node", &format!("{}/rpc", text(&site.started["url"]))])
        .output();
    let refusal = CommandOutput::of(&founding.unwrap()).error();
    assert_has(&refusal, &["permission to create groups"]);

    assert!((0..1_000).any(|_| site.get("/rpc/health").0 == 429));
}

#[test]
fn each_call_of_a_batch_counts_against_the_rate_limit() {
    let site = Site::start_with(&[("FOLKMOOT_MAX_REQUESTS_PER_MINUTE", "10")]);
    let batch = json!(vec![
        json!({"jsonrpc": "2.0", "id": 1, "method": "health"});
        10
    ]);
    let statuses = [(); 2].map(|()| site.request("/rpc", Some(&batch)).unwrap().0);
    assert_eq!(statuses, [200, 429]);
}

#[test]
fn a_start_that_would_lose_something_is_refused() {
    let mut site = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", "Vote.example.coop")]);
    assert_eq!(site.started["url"], "https://vote.example.coop");
    let link = std::fs::read_to_string(text(&site.started["setup_link_file"])).unwrap();
    let token = link.trim().rsplit('/').next().unwrap().to_owned();
    assert_eq!(site.get(&format!("/setup/{token}")).0, 200);
    assert_eq!(site.get("/setup/guessed").0, 404);
    let serve = |site: &Site, more: &[&str]| {
        let arguments = [&["serve", "--listen", "127.0.0.1:0"], more].concat();
        site.run(&arguments).error()
    };
    assert_has(&serve(&site, &[]), &["already running"]);
    site.kill();
    assert!(!site.log().contains(&token) && !site.started.to_string().contains(&token));

    assert_has(&site.run(&["group", "list"]).error(), &["is not running"]);
    let advice = ["the site is not running", "start it with"];
    assert_has(&site.run(&["doctor"]).stdout, &advice);
    let moved = serve(&site, &["--public-url", "https://other.example"]);
    assert_has(&moved, &["run `folkmoot site address "]);
    std::fs::remove_file(site.home().join("passphrase")).unwrap();
    assert_has(&serve(&site, &[]), &["their passphrase is not in"]);
    std::fs::remove_file(site.home().join("chain.sqlite")).unwrap();
    assert_has(&serve(&site, &[]), &["chain.sqlite is missing"]);
}

#[test]
fn a_deploy_file_needs_no_flags_and_a_deadline_passes_by_the_clock() {
    let site = Site::start();
    let ann = text(&site.new_key(&["ann"])["address"]);
    let file = format!(
        "[[groups]]\nname = 'Club'\ndeposit = '70ustake'\n\
         charter = {{ preset = 'majority', period = '2s' }}\n\
         seats = [{{ name = 'Ann', wallet = '{ann}' }}]"
    );
    std::fs::write(site.folder.path().join("club.toml"), file).unwrap();
    site.text(&["deploy", "club.toml"]);
    assert_eq!(site.funds("Club"), "70");
    let group = text(&site.json(&["group", "list"])["groups"][0]["address"]);
    assert_has(
        &site.text(&["relay", "check"]),
        &[&format!("Club, {group}, names")],
    );
    assert_has(&site.text(&["relay", "plan"]), &["1 group"]);
    assert_eq!(site.json(&["relay", "status"])["running"], true);
    let as_operator = site.run(&["propose", &group, "--title", "Mine"]).error();
    assert_has(&as_operator, &["choose a member's key with --key"]);
    let euros = site.run(&["site", "issue", &group, "50EUR"]).error();
    assert_has(&euros, &["the site's coin is ustake"]);
    let without_rpc = site.run(&["group", "list", "--node", &text(&site.started["url"])]);
    assert_has(&without_rpc.error(), &["followed by /rpc"]);
    site.json(&["propose", &group, "--title", "Nobody votes", "--key", "ann"]);
    eventually("the deadline passes", || {
        let open = site.json(&["group", "show", "Club", "--proposals"]);
        open["proposals"]
            .as_array()
            .unwrap()
            .is_empty()
            .then_some(())
    });
}

#[test]
fn the_commons_and_daily_backups_stay_on_once_asked_for() {
    let mut site = Site::start();
    let voters = [1, 2].map(Voter::new);
    let farm = club(&site, "Farm", &["ann", "--ethereum"], &voters);
    let seat = format!("Farm=group:{farm}@3d");
    let create = [
        "group",
        "create",
        "--public",
        "--name",
        "Valley",
        "--preset",
        "federation",
    ];
    let valley = text(&site.json(&[&create[..], &["--member", &seat]].concat())["address"]);
    let join = ["join", &farm, &valley, "--lead-time", "3d"];
    decide(&site, &farm, "ann", &voters, &join);
    site.kill();
    site.restart_with(&["--commons", &valley, "--daily-backups", "2"]);
    site.kill();
    site.restart();

    let register = format!(
        "coop register {farm} --name Farm --domain farm.coop --key ann --currency EUR --coin 1ustake --steward 1 --json"
    );
    let registered = eventually("the commons take the registration", || {
        let said = site.run(&register.split(' ').collect::<Vec<_>>());
        (said.code == 0).then(|| said.json())
    });
    let id = text(&registered["aggregate_id"]);
    site.text(&["coop", "put-to-vote", &id, "--key", "ann"]);
    eventually("the registration is proposed", || {
        (site.run(&["group", "show", &farm, "--proposal", "2"]).code == 0).then_some(())
    });
    for voter in &voters {
        site.vote(&farm, 2, voter).unwrap();
    }
    eventually("the cooperative is registered", || {
        let shown = site.text(&["coop", "show", &id, "--key", "ann"]);
        shown.contains("active").then_some(())
    });
    let email = "ann@farm.example";
    site.text(&["coop", "enrol", "--email", email, "--key", "ann"]);
    let profile =
        || site.json(&["register", "my-data", "--key", "ann"])["groups"][0]["commons"].take();
    assert_eq!(profile()["email"], email);
    let erased = site.json(&["register", "erase", &farm, "--yes", "--key", "ann"]);
    assert_eq!(erased["erased"][0], 1);
    assert!(profile().is_null(), "{}", profile());
    for file in std::fs::read_dir(site.home()).unwrap() {
        let path = file.unwrap().path();
        let bytes = std::fs::read(&path).unwrap_or_default();
        assert!(
            !String::from_utf8_lossy(&bytes).contains(email),
            "{}",
            path.display()
        );
    }
    eventually("there is a daily backup", || {
        let backups = std::fs::read_dir(site.home().join("backups")).ok()?;
        let mut names = backups.map(|entry| entry.unwrap().file_name());
        names.find(|name| name.to_string_lossy().starts_with("folkmoot-daily-"))
    });
    site.stop();
    std::fs::remove_file(site.home().join("folkmoot.commons.sqlite")).unwrap();
    assert_has(&site.refusal("no commons"), &["commons.sqlite is missing"]);
}

#[test]
fn a_passphrase_from_systemd_stays_out_of_the_home() {
    let folder = tempfile::TempDir::new().unwrap();
    let home = folder.path().join("home");
    let credentials = folder.path().join("credentials");
    let file = credentials.join("passphrase");
    std::fs::create_dir(&credentials).unwrap();
    std::fs::write(&file, "four words for testing\n").unwrap();
    // The second start has to decrypt the keys that the first one made.
    let [first, second] = [
        ("FOLKMOOT_PASSPHRASE_FILE", &file),
        ("CREDENTIALS_DIRECTORY", &credentials),
    ]
    .map(|(variable, path)| {
        let mut command = program(folder.path());
        command
            .args(["serve", "--listen", "127.0.0.1:0", "--json"])
            .env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0")
            .env("FOLKMOOT_LOG", "warn")
            .env("FOLKMOOT_HOME", &home)
            .env(variable, path);
        Daemon::start(command).0.stop();
        assert!(!home.join("passphrase").exists(), "{variable}");
        std::fs::read(home.join("keys/relayer.age")).unwrap()
    });
    assert_eq!(first, second);
}

#[test]
fn common_mistakes_on_a_site_get_advice() {
    let site = Site::start();
    let ann = text(&site.new_key(&["ann"])["address"]);
    let file =
        format!("[[groups]]\nname = 'Bread'\nseats = [{{ name = 'Ann', wallet = '{ann}' }}]");
    std::fs::write(site.folder.path().join("bread.toml"), file).unwrap();
    site.text(&["keys", "fund", "ann"]);
    for (command, advice) in [
        ("booking list --key ann", "serve --commons"),
        ("booking show van --key ann", "36-character ID"),
        ("vote bread #1 yes --key ann", "such as 3"),
        ("deploy bread.toml --key ann", "leave out --key"),
    ] {
        let output = site.run(&command.split(' ').collect::<Vec<_>>());
        assert_has(&output.stderr, &[advice]);
    }
}

#[test]
fn commands_use_the_currency_of_their_site() {
    let site = Site::start_with(&[("FOLKMOOT_DENOMINATIONS", "ustake:2:EUR")]);
    let setting = r#"denominations = ["ustake:2:EUR"]"#;
    std::fs::write(site.home().join("relay.toml"), setting).unwrap();
    let group = club(&site, "Bread", &["ann"], &[Voter::new(1)]);
    let issued = site.text(&["site", "issue", &group, "12,50EUR"]);
    assert_has(&issued, &["were issued to the common fund of Bread."]);
    assert_eq!(site.funds(&group), "1250");
    assert_has(&site.text(&["treasury", "show", &group]), &["12.50 EUR"]);
}

#[test]
fn new_rules_from_a_file_keep_the_heir() {
    let site = Site::start();
    let ann = text(&site.new_key(&["ann"])["address"]);
    std::fs::write(
        site.folder.path().join("Bread club.csv"),
        format!("name,wallet\nAnn,{ann}"),
    )
    .unwrap();
    let created = site.json(&["group", "create", "--members-file", "Bread club.csv"]);
    assert_eq!(created["name"], "Bread club");
    let group = text(&created["address"]);
    let mut charter = site.json(&["charter", "show", &group])["charter"].clone();
    let heir = text(&charter.as_object_mut().unwrap().remove("heir").unwrap());
    std::fs::write(site.folder.path().join("rules.json"), charter.to_string()).unwrap();
    let amend = [
        "--title",
        "Rules",
        "--amend-charter",
        "rules.json",
        "--key",
        "ann",
    ];
    site.text(&[&["propose", &group], &amend[..]].concat());
    assert_has(
        &site
            .json(&["group", "show", &group, "--proposal", "1"])
            .to_string(),
        &[&heir],
    );
}
