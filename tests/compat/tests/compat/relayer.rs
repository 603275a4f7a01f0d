//! Opens a relayer's folder that `deploy` made, and carries on. `relayer.sh` describes it.

use serde_json::Value;

use crate::installation::Installation;
use crate::release::Release;

fn json(installation: &Installation, line: &str) -> Value {
    objects(installation, line).pop().unwrap()
}

/// Runs a command, and returns the objects that it printed, one per line.
fn objects(installation: &Installation, line: &str) -> Vec<Value> {
    let home = if line.starts_with("relay ") {
        "relayer"
    } else {
        "operator"
    };
    let arguments: Vec<_> = line
        .split(' ')
        .chain(["--home", home])
        .map(str::to_owned)
        .collect();
    let output = installation.run(&arguments);
    assert!(output.status.success(), "{line}: {output:?}");
    let printed = serde_json::Deserializer::from_slice(&output.stdout).into_iter();
    printed.map(Result::unwrap).collect()
}

/// The chain and the relayer need worker threads, because this one blocks while a command runs.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_missed_job_stays_missed_and_the_manifest_and_the_fee_grants_still_work() {
    for release in Release::all_with("relayer") {
        let installation = Installation::of_deployment(&release).await;
        installation.settle().await;
        let missed = json(&installation, "relay duties --state missed");
        // Bakery and Farm each lost their vote.
        assert_eq!(missed["duties"].as_array().unwrap().len(), 2, "{missed}");
        let failed = json(&installation, "relay duties --state failed");
        assert_eq!(failed["duties"].as_array().unwrap().len(), 0, "{failed}");

        let manifest: Value =
            serde_json::from_str(&release.text("relayer/federation.manifest.json")).unwrap();
        let recorded = manifest["groups"].as_array().unwrap().iter();
        let recorded: Vec<_> = recorded
            .map(|group| group["address"].as_str().unwrap())
            .collect();
        let steps = objects(&installation, "deploy federation.toml --key ann");
        let found = steps
            .iter()
            .filter(|step| step["step"] == "group" && step["state"] == "before");
        let found: Vec<_> = found
            .map(|step| step["address"].as_str().unwrap())
            .collect();
        assert_eq!(found, recorded, "{steps:?}");
        let [bakery, farm, valley]: [&str; 3] = recorded.try_into().unwrap();

        // Each group's account has no coins, so only a fee grant can pay for its vote.
        json(
            &installation,
            &format!("propose {bakery} --upstream {valley} --title Feast --key ann"),
        );
        installation.settle().await;
        for group in [bakery, farm] {
            let newest = &json(&installation, &format!("group show {group}"))["group"]["proposals"];
            for key in ["ann", "ben"] {
                json(
                    &installation,
                    &format!("vote {group} {newest} yes --key {key}"),
                );
            }
        }
        installation.settle().await;
        let shown = json(&installation, &format!("group show {valley} --proposal 2"));
        assert_eq!(shown["proposal"]["status"], "executed", "{shown}");
        installation.stop().await;
    }
}
