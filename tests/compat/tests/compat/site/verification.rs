//! `folkmoot verify` accepts what a release made, and catches an edited database on either side of an upgrade.

use std::collections::BTreeSet;

use folkmoot_embedded::{ballot_box_code, group_code};
use folkmoot_group::contract::CONTRACT_VERSION;
use folkmoot_localnet::{NativeCode, ReplayError, replay};
use test_support::effort::cases;

use super::hosted::Hosted;

const RECEIPTS: &str = "files/ballot-receipt.json files/order-receipt.json";

/// The checks that catch an edit are the same for every release, so a quick run edits only one site.
fn sites_to_edit() -> impl Iterator<Item = Hosted> {
    Hosted::with_older_contracts().take(cases(1, usize::MAX))
}

fn edit_chain(site: &Hosted, statement: &str) {
    let database = rusqlite::Connection::open(site.home().chain_file()).unwrap();
    assert!(database.execute(statement, []).unwrap() > 0, "{statement}");
}

/// Renames a member in a contract's own storage, and keeps the record readable.
fn rename_member(site: &Hosted) {
    edit_chain(
        site,
        "UPDATE state SET value = unhex(replace(hex(value), hex('Cleo'), hex('Theo'))) \
         WHERE instr(key, CAST('contract_data' AS BLOB)) AND instr(value, CAST('Cleo' AS BLOB))",
    );
}

fn upgrade(site: &mut Hosted) {
    site.start();
    site.stop();
}

#[track_caller]
fn assert_refused(site: &Hosted, reason: &str) {
    site.run("site export edited.gz");
    let error = site.attempt("verify --chain edited.gz").unwrap_err();
    assert!(error.contains(reason), "{error}");
    std::fs::remove_file(site.path("edited.gz")).unwrap();
}

#[test]
fn a_released_export_and_its_receipts_verify_although_a_step_is_now_refused() {
    for site in Hosted::all() {
        site.run(&format!("verify --chain files/chain.export {RECEIPTS}"));
        if site.release.commit == "6a8c008" {
            let export = site.release.bytes("site/files/chain.export");
            // Today's rules, under the version that the export names.
            let group = NativeCode {
                version: "0.4.0".to_owned(),
                ..group_code()
            };
            let releases = [vec![group, ballot_box_code()]];
            let today = replay(export.as_slice(), &releases, &BTreeSet::new());
            assert!(
                matches!(&today, Err(ReplayError::Diverged { reason, .. }) if !reason.contains("site's state")),
                "{today:?}"
            );
        }
    }
}

#[test]
fn receipts_from_both_sides_of_an_upgrade_verify_and_a_restart_adds_no_checkpoint() {
    for mut site in Hosted::with_older_contracts() {
        upgrade(&mut site);
        site.start();
        let receipt = site.run("propose @club --title Picnic --key eve --json");
        std::fs::write(site.path("new.json"), receipt).unwrap();
        site.run("site export now.gz");
        let report = site.run(&format!("verify --chain now.gz new.json {RECEIPTS}"));
        assert_eq!(report.matches("and it is.").count(), 3, "{report}");
        let upgraded = format!("upgraded to contract {CONTRACT_VERSION}");
        assert_eq!(report.matches(&upgraded).count(), 1, "{report}");
    }
}

#[test]
fn an_edit_before_the_upgrade_is_caught_and_the_upgrade_does_not_hide_it() {
    for mut site in sites_to_edit() {
        rename_member(&site);
        assert_refused(&site, "the site's state is not what");
        upgrade(&mut site);
        assert_refused(&site, "the site's state before its upgrade is not what");
    }
}

#[test]
fn an_edit_after_the_upgrade_is_caught_whatever_the_checkpoint_claims() {
    for mut site in sites_to_edit() {
        upgrade(&mut site);
        rename_member(&site);
        assert_refused(&site, "the site's state is not what");
        for (field, value, reason) in [
            (
                "versions.\"folkmoot-group\"",
                "'9.0.0'",
                "ran folkmoot-group 9.0.0",
            ),
            (
                "versions.\"folkmoot-group\"",
                "'0.3.0'",
                "can't go back to 0.3.0",
            ),
            ("height", "999999", "out of order"),
        ] {
            edit_chain(
                &site,
                &format!(
                    "UPDATE meta SET value = json_set(value, '$[0].{field}', {value}) WHERE key = 'checkpoints'"
                ),
            );
            assert_refused(&site, reason);
        }
    }
}

#[test]
fn released_counts_verify_with_the_same_result_offline_and_on_the_upgraded_site() {
    for mut site in Hosted::all() {
        site.start();
        // Under the box of 6a8c008, a tie for last place sent every place to the run-off.
        let (before_run_off, in_run_off) = match site.release.commit.as_str() {
            "6a8c008" => (vec![], vec![2, 3]),
            _ => (vec![1], vec![2]),
        };
        for (file, group, proposal, winners) in [
            ("secret", "@grocery", 3, vec![4]),
            ("tied", "@club", 3, before_run_off),
            ("run-off", "@club", 4, in_run_off),
        ] {
            let saved = site.json(&format!("verify files/{file}-count.json"));
            let live = site.json(&format!("verify --group {group} --proposal {proposal}"));
            assert_eq!(saved["files"][0]["count"], live);
            assert_eq!(
                live["election"]["result"]["elected"],
                serde_json::json!(winners),
                "{live}"
            );
        }
    }
}
