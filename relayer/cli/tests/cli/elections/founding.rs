//! Groups that start with bylaws.

use serde_json::Value;

use crate::cli::harness::{Net, assert_has};

#[test]
fn group_create_applies_bylaws_only_on_request() {
    let net = Net::start();
    let member = format!("--member=Ann={}", net.address(0));
    let create = |more: &[&str]| {
        net.run(
            0,
            &[&["group", "create", "--preset=association", &member], more].concat(),
        )
    };
    assert_has(
        &create(&["--name=Plain"]).text(),
        &["not included", "--bylaws"],
    );
    assert_has(
        &net.text(0, &["bylaws", "show", "Plain"]),
        &["has no bylaws"],
    );

    let dry = create(&["--name=Club", "--bylaws", "--dry-run"]);
    assert_has(&dry.stderr, &["ballot box would be deployed"]);
    assert_has(&dry.text(), &["Ballots are secret for elections"]);
    let created = create(&["--name=Club", "--bylaws", "--json"]).json();
    let shown = net.json(0, &["bylaws", "show", "Club"]);
    assert_eq!(shown["standard_box"], true);
    assert_eq!(shown["bylaws"], created["bylaws"]);
    let second = create(&["--name=Second", "--bylaws", "--dry-run", "--json"]);
    assert_eq!(second.stderr, "");
    assert_eq!(second.json()["bylaws"], created["bylaws"]);
}

#[test]
fn deploy_applies_bylaws_only_on_request() {
    let net = Net::start();
    let (ann, ben) = (net.address(0), net.address(1));
    let deploy = |name: &str, setting: &str| {
        let file = format!(
            "[[groups]]\nname = '{name}'\n{setting}\ncharter.preset = 'association'\nrepresentatives = ['Ann']\n\
             seats = [{{ name = 'Ann', wallet = '{ann}' }}, {{ name = 'Ben', wallet = '{ben}' }}]\n"
        );
        std::fs::write(net.folder.path().join(name), file).unwrap();
        net.run(0, &["deploy", name])
    };
    assert_has(&deploy("Plain", "").text(), &["`bylaws = true`"]);
    assert!(!deploy("Plain", "bylaws = false").text().contains("bylaws"));
    assert_has(
        &deploy("Plain", "bylaws = true").text(),
        &["Plain has to decide: Adopt election rules"],
    );
    assert_eq!(
        net.json(0, &["bylaws", "show", "Plain"])["bylaws"],
        Value::Null
    );

    assert_has(
        &deploy("Club", "bylaws = true").text(),
        &["was created", "Ballots are secret for elections"],
    );
    assert_has(&deploy("Club", "bylaws = true").text(), &["already exists"]);
    assert_eq!(
        net.json(0, &["bylaws", "show", "Club"])["standard_box"],
        true
    );
}
