//! A member's money in a group: staking it, pledging it for a cycle, spending it, and paying it out when the member
//! leaves.

use std::time::{SystemTime, UNIX_EPOCH};

use super::harness::{Net, on_both_chains};

on_both_chains! {
    a_stake_from_its_cycle_to_its_payment => from_stake_to_payment, 6;
}

fn decide(net: &Net, group: &str, title: &str, action: &[&str]) {
    let propose = [&["propose", group, "--title", title], action].concat();
    let number = net.json(0, &propose)["proposal"].to_string();
    for account in [0, 1] {
        net.json(account, &["vote", group, &number, "yes"]);
    }
    net.json(0, &["execute", group, &number]);
}

/// Checks that `propose` names the payee, warns of a payment that would fail today, and rejects one that can never
/// succeed.
fn warned_before_the_vote(net: &Net, group: &str) {
    let pay = |to: &str, amount: &str| format!("{to}:{amount}");
    let much = pay(&net.address(0), "40000ustake");
    let propose = ["propose", group, "--title", "Much", "--spend"];
    let words = net.text(0, &[&propose[..], &[much.as_str(), "--dry-run"]].concat());
    for part in [
        "Warning: action 1 would fail if it were executed today: this needs 40,000 ustake, but the common fund has only 70 ustake.",
        &format!("“Joe” ({}), member 1", net.address(0)),
    ] {
        assert!(words.contains(part), "{part}: {words}");
    }
    let itself = pay(group, "4ustake");
    let error = net.error(0, &[&propose[..], &[itself.as_str()]].concat());
    assert!(error.contains("a group can't pay itself"), "{error}");
}

fn from_stake_to_payment(net: Net) {
    let names = ["Joe", "Sam", "Tony"].iter().enumerate();
    let members: Vec<String> = names
        .map(|(i, name)| format!("{name}={}", net.address(i)))
        .collect();
    let group = net.create_group("Swim Buddies", &members, &[]);
    let group = group.as_str();
    net.json(3, &["treasury", "contribute", group, "70ustake"]);
    warned_before_the_vote(&net, group);
    let dry = net.text(2, &["treasury", "stake", group, "100ustake", "--dry-run"]);
    assert!(
        dry.contains("If you sent this, the stake goes into Swim Buddies"),
        "{dry}"
    );
    net.json(2, &["treasury", "stake", group, "100ustake"]);
    let pledged = net.text(2, &["treasury", "pledge", group, "60ustake"]);
    assert!(
        pledged.contains("60 ustake of your stake goes into the next cycle"),
        "{pledged}"
    );
    net.json(2, &["treasury", "take", group, "10ustake"]);
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap();
    let cycle = format!("ustake@{}", now.as_secs() + 30 * 24 * 60 * 60);
    decide(&net, group, "A cycle", &["--open-cycle", &cycle]);
    let caterer = format!("{}:20ustake", net.address(5));
    decide(&net, group, "Food", &["--spend", &caterer, "--cycle", "1"]);
    let cycles = net.text(0, &["treasury", "cycles", group, "ustake"]);
    assert!(
        cycles.contains("1 runs until ") && cycles.contains(": 40 of 60 ustake are left"),
        "{cycles}"
    );
    let stakes = net.text(0, &["treasury", "stakes", group, "3"]);
    assert_eq!(net.text(0, &["treasury", "cycles", group]), cycles);
    assert!(
        net.text(0, &["treasury", "stakes", group])
            .contains(&stakes)
    );
    for part in [
        "30 ustake free, 0 of them pledged for the next cycle",
        "60 ustake in cycle 1 until ",
        "whose share is now 40",
        &format!("paid to {}", net.address(2)),
    ] {
        assert!(stakes.contains(part), "{part}: {stakes}");
    }
    let error = net.error(2, &["treasury", "take", group, "31ustake"]);
    let told = "this needs 31 ustake, but the free stake of member 3 has only 30 ustake";
    assert!(error.contains(told), "{error}");
    net.json(2, &["leave", group, "--yes"]);
    let claims = net.text(0, &["treasury", "claims", group]);
    let due = format!(
        "member 3 (Tony): 30 ustake, not yet paid to {}",
        net.address(2)
    );
    assert!(claims.contains(&due), "{claims}");
    let error = net.error(0, &["treasury", "settle", group, "3", "ustake"]);
    assert!(
        error.contains("has no share in a finished funding cycle of ustake"),
        "{error}"
    );
    let paid = net.text(0, &["treasury", "pay", group, "3", "ustake"]);
    assert!(
        paid.contains("Swim Buddies pays member 3 (Tony) the ustake that it owes."),
        "{paid}"
    );
    let shown = net.text(0, &["treasury", "show", group]);
    for part in [
        "70 ustake in the common fund; 70 donated or issued, and 20 paid",
        "40 in funding cycle pools",
    ] {
        assert!(shown.contains(part), "{part}: {shown}");
    }
    assert_eq!(net.funds(group), "110");
    let page = net.json(0, &["treasury", "sums", group]);
    assert_eq!(
        (&page["sums"][0]["balance"]["amount"], &page["more"]),
        (&"110".into(), &false.into())
    );
    let behind = net.text(0, &["treasury", "sums", group, "--after", "ustake"]);
    assert!(behind.contains("nothing"), "{behind}");
    let gifts = net.text(0, &["treasury", "gifts", group]);
    assert!(
        gifts.contains("Treasury of Swim Buddies\n  nothing"),
        "{gifts}"
    );
    let staked = net.text(3, &["treasury", "stake", group, "5ustake", "--for", "1"]);
    assert!(
        staked.contains("and belongs to member 1 (Joe)."),
        "{staked}"
    );
    let safe = net.address(4);
    let named = net.text(1, &["treasury", "pay-out", group, &safe]);
    assert!(named.contains("after the waiting period"), "{named}");
    let kept = net.text(1, &["treasury", "pay-out", group, "--keep"]);
    assert!(kept.contains("the pending change is cancelled"), "{kept}");
}
