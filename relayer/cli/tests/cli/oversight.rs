//! Appointing an oversight group, which approves one decision and tries to veto another, all without JSON.

use super::harness::{Net, assert_has, on_both_chains};

on_both_chains! {
    a_house_is_appointed_and_may_stop_what_it_was_told_of => oversight, 3;
}

fn decided(net: &Net, who: usize, group: &str, number: &str, options: &[&str]) -> String {
    let propose = [&["propose", group, "--title", "T"], options].concat();
    let words = net.text(who, &propose);
    net.json(who, &["vote", group, number, "yes"]);
    net.json(who, &["execute", group, number]);
    words
}

fn oversight(net: Net) {
    let cell = net.create_group("Cell", &[format!("Joe={}", net.address(0))], &[]);
    let house = net.create_group("House", &[format!("Ann={}", net.address(1))], &[]);
    let asked = format!("{house}@7d");
    let words = decided(&net, 0, &cell, "1", &["--appoint-house", &asked]);
    assert!(words.contains(&house), "{words}");
    let agreed = format!("{cell}@7d");
    decided(&net, 1, &house, "1", &["--become-house", &agreed]);
    let linked = net.json(0, &["group", "show", &cell]);
    assert!(linked.to_string().contains(&house), "{linked}");

    let about = format!("{cell}:1");
    let stop = ["propose", &house, "--title", "Stop", "--veto", &about];
    let said = net.run(1, &stop);
    assert_eq!(said.code, 2, "a veto has a ground");
    let ground = ["--ground", "breach-of-agreement"];
    let error = net.error(1, &[&stop[..], &ground].concat());
    assert!(
        error.contains("has not been sent to this group for review"),
        "{error}"
    );
    let wrong = net.run(1, &[&stop[..], &["--ground", "envy"]].concat());
    assert!(
        wrong.stderr.contains("misaligned-with-purpose"),
        "{wrong:?}"
    );
    let answer = ["--seat", "1", "--text", "She built our first one"];
    let answer = [
        &["concern", "answer", &cell, "1", "--house", &house][..],
        &answer,
    ]
    .concat();
    let words = net.text(0, &answer);
    assert!(
        words.contains("Answer seat 1 of the house about #1") && words.contains("our first one"),
        "{words}"
    );
    decided(&net, 1, &house, "2", &["--end-review", &cell]);
    let error = net.error(1, &[&stop[..], &ground].concat());
    assert!(error.contains("there is no link with"), "{error}");
}

#[test]
fn a_new_proposal_shows_the_reviews_that_the_contract_gives_it() {
    let net = Net::start();
    let joe = [format!("Joe={}", net.address(0))];
    let [cell, house] = ["Cell", "House"].map(|name| net.create_group(name, &joe, &[]));
    let [asked, agreed] = [&house, &cell].map(|group| format!("{group}@7d"));
    decided(&net, 0, &cell, "1", &["--appoint-house", &asked]);
    decided(&net, 0, &house, "1", &["--become-house", &agreed]);
    let charter = net.json(0, &["charter", "show", "--preset=cell", "--house", &asked]);
    std::fs::write(net.folder.path().join("charter.json"), charter.to_string()).unwrap();
    decided(&net, 0, &cell, "2", &["--amend-charter=charter.json"]);
    let propose = |action| {
        let text = net.text(0, &["propose", &cell, "--title=T", action]);
        let (_, procedure) = text.split_once("by this procedure:").unwrap();
        procedure.to_owned()
    };

    assert_has(&propose("--spend=Joe:1ustake"), &["stop it within 14 d"]);
    net.json(0, &["vote", &cell, "3", "yes"]);
    net.json(0, &["execute", &cell, "3", "--refer"]);
    let rescinding = propose("--rescind=3");
    assert!(!rescinding.contains("Then group"), "{rescinding}");

    // The procedure for rule changes says 11 days, but the longest review in the charter applies.
    let amending = propose("--amend-charter=charter.json");
    assert_has(&amending, &["approve it within 14 d"]);
}
