//! Founder's links, and private groups that are created from the command line.

use serde_json::Value;

use super::site::Site;
use crate::cli::harness::{CommandOutput, assert_has};

const LIST: &str = "Name;E-mail\r\nAnn Quill;ann@example.org\r\nBo Marsh;home@example.org\r\nCy Núñez;home@example.org\r\n";

fn run(site: &Site, line: &str) -> CommandOutput {
    site.run(&line.split(' ').collect::<Vec<_>>())
}

fn create(site: &Site, list: &str, options: &str) -> CommandOutput {
    std::fs::write(site.folder.path().join("Choir.csv"), list).unwrap();
    run(
        site,
        &format!("group create --members-file Choir.csv {options}"),
    )
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

#[test]
fn the_host_creates_lists_and_revokes_links() {
    let site = Site::start();
    site.new_key(&["ann"]);
    let settings = || std::fs::read(site.home().join("site.toml")).unwrap();
    let before = settings();
    let [used, revoked, waiting] = ["Choir", "Band", "Rowers"]
        .map(|label| site.json(&["site", "founder-link", "new", "--for", label]));
    let revoke = |link: &Value| site.run(&["site", "founder-link", "revoke", text(&link["id"])]);
    let with = |link: &Value| {
        format!(
            "--key ann --me ann@example.org --link {}",
            text(&link["link"])
        )
    };
    revoke(&revoked).text();
    assert_has(
        &create(&site, LIST, &with(&revoked)).error(),
        &["was revoked"],
    );

    // Rules that the contract refuses don't use the link up, and a long list fits.
    create(&site, LIST, &format!("{} --period 900d", with(&used))).error();
    let rows = (0..2_000).map(|row| format!("Person {row};person{row}@example.org\r\n"));
    let long = LIST.to_owned() + &rows.collect::<String>();
    assert_has(&create(&site, &long, &with(&used)).text(), &["was created"]);
    assert_has(
        &create(&site, &long, &with(&used)).text(),
        &["already exists"],
    );
    assert_has(
        &create(&site, LIST, &with(&used)).error(),
        &["has been used"],
    );
    assert_has(&revoke(&used).error(), &["already been used"]);

    let list = run(&site, "site founder-link list").text();
    assert_has(&list, &["Choir  used for wasm1", "Rowers  works until"]);
    assert_eq!(list.lines().count(), 2);
    let secret = text(&waiting["link"]).rsplit('/').next().unwrap();
    assert_has(
        &site.get(&format!("/start/{secret}")).1,
        &["lets you create one group"],
    );
    assert_eq!(site.get(&format!("/setup/{secret}")).0, 404);
    assert_eq!(settings(), before);
    let database = std::fs::read(site.home().join("folkmoot.pages.sqlite")).unwrap();
    assert!(!String::from_utf8_lossy(&database).contains(secret) && !site.log().contains(secret));

    let setup = run(&site, "site setup-link");
    assert_has(&setup.stderr, &["mail server", "founder-link new"]);
    assert_has(&setup.text(), &["/setup/"]);
}

#[test]
fn names_and_email_addresses_make_a_private_group() {
    let site = Site::start();
    site.new_key(&["ann"]);
    site.new_key(&["bo"]);
    let as_ann = "--key ann --me ANN@example.org --currency usd --budget-above 12.50";
    for (more_rows, options, advice) in [
        ("", "--currency USD", "--key NAME --me EMAIL"),
        ("", "--key ann", "add --me"),
        ("", "--key ann --me home@example.org", "matches 2"),
        ("", "--key ann --currency DOLLAR", "such as EUR or USD"),
        ("Di;di@example", as_ann, "di@example"),
        ("Bo Marsh;home@example.org", as_ann, "in the list twice"),
    ] {
        assert_has(
            &create(&site, &format!("{LIST}{more_rows}"), options).stderr,
            &[advice],
        );
    }
    create(&site, LIST, &format!("{as_ann} --dry-run")).text();
    let created = create(&site, LIST, &format!("{as_ann} --json")).json();
    assert_eq!(created["resumed"], false);
    let group = text(&created["address"]);
    assert_eq!(site.get(&format!("/groups/{group}")).0, 403);
    assert_has(
        &site.json(&["charter", "show", group]).to_string(),
        &["books~USD", "1250"],
    );

    let issued = run(
        &site,
        &format!("invitation send {group} 1 --print --key ann --json"),
    )
    .json();
    assert_eq!(issued["count"], 2);
    site.text(&[
        "invitation",
        "claim",
        text(&issued["links"][0]["link"]),
        "--key",
        "bo",
    ]);
    let on_chain = site.text(&["seat", "list", group, "--json"]);
    assert_eq!(on_chain.matches("private:").count(), 2, "{on_chain}");
    let register = run(&site, &format!("register export {group} --key ann")).text();
    assert_has(&register, &["Ann Quill", "ann@example.org", "Bo Marsh"]);

    let send = format!("invitation send {group} 1 --print --key ann --json --person");
    let resent = run(&site, &format!("{send} home@example.org")).json();
    assert_eq!(resent["links"][0]["name"], "Cy Núñez");
    assert_has(&run(&site, &format!("{send} Zed")).error(), &["matches 0"]);
    let as_bo = format!("invitation send {group} 1 --print --key bo");
    assert_has(&run(&site, &as_bo).error(), &["Only the inviter"]);
    let requests = format!("invitation requests {group} --link on --key bo");
    assert_has(
        &run(&site, &requests).stderr,
        &["open only on the computer"],
    );
    assert_has(&run(&site, &requests).text(), &["/ask-to-join/"]);
}
