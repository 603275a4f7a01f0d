//! Changes to a member's own keys, which take effect by time alone unless she cancels them.

use super::{Computer, Groups, PAYEE, assert_has, text};

#[test]
fn a_change_that_a_member_couldnt_cancel_moves_no_coins_and_starts_no_recovery() {
    let computer = Computer::trusted_on_day(-16);
    let groups = Groups::on(&computer);
    let site = &groups.site;
    let [cy, di, ed, spare] =
        ["cy", "di", "ed", "spare"].map(|name| text(&site.new_key(&[name])["address"]));
    let [code, new] =
        ["code", "new"].map(|name| text(&site.new_key(&[name, "--ethereum"])["address"]));
    let members = [("Cy", &cy), ("Di", &di), ("Ed", &ed)]
        .map(|(name, wallet)| format!("--member={name}={wallet}"));
    let group = groups.create("Savers", &members.each_ref().map(String::as_str));
    let run = |key: &str, command: &[&str]| site.run(&[command, &["--key", key]].concat());
    for name in ["Cy", "Di", "Ed"] {
        let stake = ["treasury", "stake", &group, "100ustake", "--for", name];
        run("operator", &stake).text();
    }
    run("cy", &["treasury", "pay-out", &group, PAYEE]).text();
    run("di", &["seat", "add-wallet", &group, &spare]).text();
    run("spare", &["seat", "confirm-wallet", &group, "Di"]).text();
    run("spare", &["seat", "drop-wallet", &group, &di]).text();
    run("ed", &["treasury", "pay-out", &group, PAYEE]).text();
    run("ed", &["treasury", "pay-out", &group, "--keep"]).text();
    run("ann", &["recovery", "plan", &group, "--code-key", &code]).text();
    computer.sleep_for_days(8);
    site.wait_until_ready();

    let take = ["treasury", "take", &group, "100ustake"];
    let recover = ["recovery", "use-code", &group, "Ann", &new];
    let held = [("cy", &take[..]), ("spare", &take), ("code", &recover)];
    for (key, command) in held {
        assert_has(&run(key, command).error(), &["during its waiting period"]);
    }
    run("ed", &take).text();

    computer.set_day(0);
    site.wait_until_ready();
    for (key, command) in held {
        run(key, command).text();
    }
}
