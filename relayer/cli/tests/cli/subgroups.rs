//! Documents, subgroups, admission checks, and winding up a committee.

use serde_json::{Value, json};

use super::harness::{Net, on_both_chains};

on_both_chains! {
    documents_are_adopted_and_read => documents, 3;
    a_subgroup_is_founded_shown_and_checked => subgroups, 3;
}

struct Group {
    net: Net,
    address: String,
}

/// Creates a group with Joe as its only member, and 400 in the common fund.
fn cooperative(net: Net) -> Group {
    let members = [format!("Joe={}", net.address(0))];
    let address = net.create_group("Cooperative", &members, &[]);
    net.json(1, &["treasury", "contribute", &address, "400ustake"]);
    Group { net, address }
}

impl Group {
    /// Passes and executes a proposal that reads `content` from a file. Returns the output of `propose`.
    fn decides(&self, number: &str, option: &str, content: &Value) -> String {
        let Self { net, address } = self;
        std::fs::write(net.folder.path().join("action.json"), content.to_string()).unwrap();
        let propose = ["propose", address, "--title", "T", option, "action.json"];
        let words = net.text(0, &propose);
        net.json(0, &["vote", address, number, "yes"]);
        net.json(1, &["execute", address, number]);
        words
    }
}

fn documents(net: Net) {
    let group = cooperative(net);
    let Group { net, address } = &group;
    let none = net.text(0, &["document", "list", address]);
    assert!(
        none.contains("Documents of Cooperative\n  none yet"),
        "{none}"
    );
    let state = |title: &str| {
        json!({
            "kind": "cell_state", "title": title, "uri": "https://example.org/state", "sha256": "11".repeat(32),
            "answers": [{ "requirement": "3", "agreement": "working hours" }],
        })
    };
    let words = group.decides("1", "--adopt-document", &state("State of 2027"));
    assert!(
        words.contains(
            "adopt \"State of 2027\" as the working agreements: https://example.org/state"
        ),
        "{words}"
    );
    group.decides("2", "--adopt-document", &state("State of 2028"));
    let latest = net.text(0, &["document", "show", address, "cell-state"]);
    for part in [
        "the working agreements, version 2: State of 2028",
        "adopted by proposal 2 on ",
        "requirement 3 is met by working hours",
    ] {
        assert!(latest.contains(part), "{part}: {latest}");
    }
    let all = net.json(0, &["document", "show", address, "cell-state", "--all"]);
    assert_eq!(all["documents"].as_array().unwrap().len(), 2);
    let purpose = ["purpose", "purpose.txt"];
    std::fs::write(net.folder.path().join("purpose.txt"), "Bread for all.").unwrap();
    let adopt = ["--title", "Bread", "--uri", "https://example.org/purpose"];
    let adopt = [&["document", "adopt", address][..], &purpose, &adopt].concat();
    net.json(0, &adopt);
    let check = [&["document", "check", address][..], &purpose].concat();
    let error = net.error(0, &check);
    let told = "purpose.txt is not a version of the purpose that the group adopted";
    assert!(error.contains(told), "{error}");
    net.json(0, &["vote", address, "3", "yes"]);
    net.json(1, &["execute", address, "3"]);
    let checked = net.text(0, &check);
    assert!(
        checked.contains("purpose.txt matches version 1"),
        "{checked}"
    );
    assert!(
        checked.contains("the purpose, version 1: Bread"),
        "{checked}"
    );
    let error = net.error(0, &["document", "show", address, "requirements"]);
    assert!(
        error.contains("there is no document 'requirements'"),
        "{error}"
    );
    let shown = net.text(0, &["group", "show", address]);
    assert!(
        shown.contains("Documents\n  the working agreements, version 2"),
        "{shown}"
    );
}

fn subgroups(net: Net) {
    let group = cooperative(net);
    let Group { net, address } = &group;
    let mut charter = net.json(0, &["charter", "show", address])["charter"].clone();
    charter["heir"] = net.address(2).into();
    let orchard = json!({
        "name": "Orchard", "charter": charter, "funds": [{ "denom": "ustake", "amount": "150" }],
        "seats": [{ "name": "Joe", "holder": { "keys": { "wallets": [{ "cosmos": net.address(0) }], "signatures": 1 } } }],
    });
    let words = group.decides("1", "--found-subgroup", &orchard);
    assert!(
        words.contains("create the group \"Orchard\", which only the group itself can change, and give it 150 ustake"),
        "{words}"
    );
    let shown = net.json(0, &["group", "show", address]);
    assert_eq!(shown["subgroups"][0]["name"], "Orchard");
    let below = shown["subgroups"][0]["group"].as_str().unwrap();
    assert_eq!(
        (net.funds(address), net.funds(below)),
        ("250".into(), "150".into())
    );
    let view = net.json(0, &["group", "show", below]);
    assert_eq!(view["group"]["sealed"], true);
    let words = net.text(0, &["group", "show", address]);
    assert!(
        words.contains(&format!("Subgroups\n  Orchard {below} by proposal 1")),
        "{words}"
    );
    let admission = net.text(0, &["group", "admission", address, below]);
    assert!(
        admission.contains("yes: it runs trusted code"),
        "{admission}"
    );
    // A group can't be wound up while it has voting members.
    let error = net.error(1, &["group", "wind-up", below]);
    assert!(
        error.contains("is still active: it has voting members (1)"),
        "{error}"
    );
    net.json(0, &["leave", below, "--yes"]);
    let wound_up = net.text(1, &["group", "wind-up", below]);
    assert!(
        wound_up.contains("The money that Orchard has left after its debts is due to its heir"),
        "{wound_up}"
    );
}
