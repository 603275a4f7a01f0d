//! Two groups run a joint venture from the command line alone, without a relayer.

use super::harness::{Net, assert_has, on_both_chains};

/// Opens a proposal, has every member vote yes, and executes it. Returns the output of `execute`.
fn decide(net: &Net, group: &str, members: &[usize], arguments: &[&str]) -> String {
    let opened = net.json(members[0], arguments);
    let number = opened["proposal"].to_string();
    for member in members {
        net.json(*member, &["vote", group, &number, "yes"]);
    }
    net.text(members[0], &["execute", group, &number])
}

on_both_chains! {
    members_carry_their_joint_venture_by_hand => by_hand, 10;
}

fn by_hand(net: Net) {
    let person = |name: &str, account| format!("{name}={}", net.address(account));
    let swim = net.create_group("Swim Buddies", &[person("Joe", 0), person("Sam", 1)], &[]);
    let oem = net.create_group(
        "OEM",
        &[person("Ann", 2), person("Ben", 3)],
        &["--upstream-rule", "majority"],
    );
    let seats = [
        format!("OEM=group:{oem}@3d"),
        format!("Swim Buddies=group:{swim}@3d"),
    ];
    let joint = [
        "group",
        "create",
        "--name",
        "Committee",
        "--preset",
        "equal-partners",
    ];
    let members = [
        "--member", &seats[0], "--member", &seats[1], "--period", "6d",
    ];
    let error = net.error(0, &[joint.as_slice(), &members].concat());
    assert!(
        error.contains("the voting period of 6 d is too short: member groups need 3 d"),
        "{error}"
    );
    let committee = net.create_group("Committee", &seats, &["--preset", "equal-partners"]);

    let join = ["join", &swim, &committee, "--lead-time", "3d"];
    let joined = decide(&net, &swim, &[0, 1], &join);
    assert!(!joined.contains("not a member yet"), "{joined}");
    let shown = net.text(0, &["group", "show", &committee]);
    assert!(
        shown.contains("1 OEM: ") && shown.contains("; waiting for that group to join"),
        "{shown}"
    );
    decide(
        &net,
        &oem,
        &[2, 3],
        &["join", &oem, &committee, "--lead-time", "3d"],
    );
    let shown = net.text(0, &["group", "show", &committee]);
    assert!(!shown.contains("waiting for that group"), "{shown}");
    let above = net.text(0, &["group", "show", &oem]);
    assert!(
        above.contains(&format!(
            "“Committee” ({committee}): linked; decides within 3 d"
        )),
        "{above}"
    );

    // Each group contributes. Swim Buddies appoints Joe, who proposes the payment.
    net.json(0, &["treasury", "contribute", &swim, "400ustake"]);
    net.json(2, &["treasury", "contribute", &oem, "3000ustake"]);
    let gift = |amount| format!("{committee}:{amount}ustake");
    decide(
        &net,
        &swim,
        &[0, 1],
        &[
            "propose",
            &swim,
            "--title",
            "Give",
            "--contribute",
            &gift(100),
        ],
    );
    decide(
        &net,
        &oem,
        &[2, 3],
        &[
            "propose",
            &oem,
            "--title",
            "Give",
            "--contribute",
            &gift(400),
        ],
    );
    decide(
        &net,
        &swim,
        &[0, 1],
        &["propose", &swim, "--title", "Joe speaks", "--appoint", "1"],
    );
    let spend = format!("{}:500ustake", net.address(9));
    let propose = [
        "propose",
        &swim,
        "--upstream",
        &committee,
        "--title",
        "Joint BBQ",
        "--spend",
        &spend,
    ];
    assert_eq!(net.json(0, &propose)["proposal"], 1);

    // Anyone can send the fan-out and, once the members have voted, the roll-ups.
    let asked = net.text(7, &["execute", &committee, "1", "--fan-out"]);
    assert!(
        asked.contains("The member groups were asked to vote on #1 Joint BBQ."),
        "{asked}"
    );
    let full = net.text(0, &["group", "show", &committee, "--proposal", "1"]);
    assert_eq!(full.matches(": asked 2").count(), 2, "{full}");
    let waiting = [
        "group",
        "show",
        &swim,
        "--proposals",
        "--as",
        &net.address(1),
    ];
    let mirror = &net.json(0, &waiting)["proposals"][0];
    assert_eq!(
        (&mirror["title"], &mirror["you"]["vote"]),
        (&"Joint BBQ".into(), &true.into())
    );
    for (group, members) in [(&swim, [0, 1]), (&oem, [2, 3])] {
        let waiting = net.json(0, &["group", "show", group, "--proposals"]);
        let number = waiting["proposals"][0]["proposal"].to_string();
        for member in members {
            net.json(member, &["vote", group, &number, "yes"]);
        }
        let error = net.error(0, &["execute", group, &number]);
        assert!(
            error
                .contains("is a vote on another group's proposal, so it can't be executed: submit its result with --roll-up"),
            "{error}"
        );
        let carried = net.text(8, &["execute", group, &number, "--roll-up"]);
        assert!(
            carried.contains("submitted as yes on ") && carried.contains(": counted"),
            "{carried}"
        );
    }
    let executed = net.text(8, &["execute", &committee, "1"]);
    assert!(
        executed.contains("#1 Joint BBQ was executed:\n  pay 500 ustake to "),
        "{executed}"
    );
    let funds: Vec<String> = [&committee, &oem, &swim]
        .iter()
        .map(|group| net.funds(group))
        .collect();
    assert_eq!(funds, ["0", "2600", "300"]);

    decide(
        &net,
        &swim,
        &[0, 1],
        &["leave", &swim, "--group", &committee],
    );
    let shown = net.text(0, &["group", "show", &committee]);
    assert!(
        shown.contains("2 Swim Buddies: ") && shown.contains("; left on "),
        "{shown}"
    );

    // The committee no longer has a seat for Swim Buddies, so joining again is only an application.
    assert_has(
        &decide(&net, &swim, &[0, 1], &join),
        &[
            &format!("applied to join “Committee” ({committee}), but is not a member yet."),
            &format!("--admit NAME=group:{swim}@LEAD-TIME"),
        ],
    );
}
