//! Shares in options and files that are lower than their author meant.

use serde_json::json;

use super::harness::{Net, assert_has};

#[test]
fn a_decimal_share_is_refused_and_a_files_low_majority_gets_a_warning() {
    const WARNING: &str = "majority needed is only 0.75%";
    let net = Net::start();
    let member = format!("Ann={}", net.address(1));
    let group = net.create_group("Mill", std::slice::from_ref(&member), &[]);
    let refused = net.run(1, &["charter", "change", &group, "--quorum", "0.75"]);
    assert_has(&refused.stderr, &["0.75", "such as 3/5 or 60%"]);

    let mut charter = net.json(1, &["charter", "show", &group])["charter"].clone();
    let low = json!({ "numerator": 75, "denominator": 10_000 });
    charter["procedures"][0]["stages"][0]["decide"]["rule"]["threshold"]["threshold"] = low;
    let file = json!({ "name": "Bakery", "charter": charter });
    std::fs::write(net.folder.path().join("low.json"), file.to_string()).unwrap();
    for command in [
        &["charter", "change", &group, "--file", "low.json"][..],
        &["group", "create", "--file", "low.json", "--member", &member],
    ] {
        let output = net.run(1, command);
        assert_eq!(output.code, 0, "{output:?}");
        assert_has(&output.stderr, &[WARNING]);
    }
}
