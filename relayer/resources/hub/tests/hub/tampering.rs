//! How `folkmoot journal verify` detects tampering with a database.

use folkmoot_group::action::Action;
use folkmoot_hub::{Checkpoint, VerifyError, verify};
use folkmoot_journal::About;
use serde_json::json;

use super::cluster::{Cluster, run};

/// Replaces the server's checkpoints with this one.
async fn replace_checkpoints(cluster: &Cluster, checkpoint: Checkpoint) {
    let body = json!([checkpoint]);
    let change = format!("UPDATE bookmarks SET body = '{body}' WHERE id = 'checkpoints'");
    cluster.tamper(0, &change).await;
}

#[tokio::test]
async fn tampering_and_truncation_are_detected_offline() {
    let cluster = Cluster::shared().await;
    cluster.offer(1, "Van", "open").await;
    cluster.settle().await;
    let (hub, last) = (cluster.hub(0), cluster.hub(0).position());
    let check = async |kept| {
        verify(&hub.settings.database, &*hub.journal, kept)
            .await
            .map_err(|error| error.to_string())
    };
    let kept = check(Vec::new()).await.unwrap().checkpoints;
    assert_eq!(
        (kept.len(), kept[0].position, kept[0].seals.len()),
        (2, last, 3)
    );
    for statement in ["UPDATE log SET body = ''", "DELETE FROM log"] {
        assert!(
            run(&mut cluster.database(0).await, statement)
                .await
                .unwrap_err()
                .contains("append-only")
        );
    }
    for (change, found) in [
        (
            "UPDATE snapshots SET body = replace(body, '\"Van', '\"Car')",
            "does not match its events",
        ),
        (
            "UPDATE log SET body = replace(body, '\"Van', '\"Car')",
            "is not the one that was written",
        ),
        (
            &format!(
                "DELETE FROM log WHERE position = {last}; DELETE FROM snapshots WHERE position = {last}; DELETE FROM bookmarks"
            ),
            "is not what was signed",
        ),
    ] {
        cluster.tamper(0, change).await;
        assert!(
            check(kept.clone()).await.unwrap_err().ends_with(found),
            "{change}"
        );
    }
    assert!(
        check(Vec::new())
            .await
            .unwrap_err()
            .contains("no checkpoint")
    );
}

#[tokio::test]
async fn an_event_is_not_hidden_or_shown_by_the_columns_beside_it() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    cluster.offer(1, "Van", "internal").await;
    cluster.settle().await;
    let (hub, last) = (cluster.hub(0), cluster.hub(0).position());
    let check = || verify(&hub.settings.database, &*hub.journal, Vec::new());
    let texts = ["id", "aggregate_id", "event_type", "readers"].map(|column| {
        [
            format!("{column} = 'x' || {column}"),
            format!("{column} = substr({column}, 2)"),
        ]
    });
    let number = ["version = version + 1", "version = version - 1"].map(str::to_owned);
    let update = |change| format!("UPDATE log SET {change} WHERE position = {last}");
    for [change, back] in texts.into_iter().chain([number]) {
        cluster.tamper(0, &update(change)).await;
        let found = check().await;
        assert!(
            matches!(found, Err(VerifyError::Altered(at)) if at == last),
            "{back}: {found:?}"
        );
        cluster.tamper(0, &update(back)).await;
    }
    check().await.unwrap();
}

#[tokio::test]
async fn a_checkpoint_counts_only_by_an_account_of_its_group() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    cluster.settle().await;
    let hub = cluster.hub(0);
    let honest = hub.checkpoints().await.unwrap().remove(0);
    for signer in ["founder", "couriers's relayer"] {
        let forged = Checkpoint {
            seals: vec![cluster.seal(0, signer, &honest.statement()).await],
            ..honest.clone()
        };
        replace_checkpoints(&cluster, forged).await;
        let found = verify(&hub.settings.database, &*hub.journal, Vec::new()).await;
        assert!(
            matches!(found, Err(VerifyError::Stranger { .. })),
            "{signer}: {found:?}"
        );
    }
}

#[tokio::test]
async fn a_checkpoint_of_the_journal_does_not_vouch_for_the_commons() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    cluster.settle().await;
    let hub = cluster.hub(0);
    replace_checkpoints(&cluster, hub.checkpoints().await.unwrap().remove(1)).await;
    let found = verify(&hub.settings.database, &*hub.journal, Vec::new()).await;
    assert!(matches!(found, Err(VerifyError::Unsigned(_))), "{found:?}");
}

#[tokio::test]
async fn a_dismissed_accounts_checkpoints_count_only_if_stored_elsewhere() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let hub = cluster.hub(0);
    let about = About::kept(&*hub.journal, &cluster.groups[0])
        .await
        .unwrap();
    let mut charter = Box::new(about.unwrap().charter.charter.clone());
    charter.group_accounts = vec![cluster.world.address("founder")];
    cluster
        .decide(
            0,
            vec![Action::AmendCharter {
                version: 1,
                charter,
            }],
        )
        .await;
    cluster.settle().await;
    let check = |kept| verify(&hub.settings.database, &*hub.journal, kept);
    let mut signed = check(Vec::new()).await.unwrap().checkpoints.remove(0);
    signed.seals = vec![
        cluster
            .seal(0, "bakery's relayer", &signed.statement())
            .await,
    ];
    replace_checkpoints(&cluster, signed.clone()).await;
    let found = check(Vec::new()).await;
    assert!(matches!(found, Err(VerifyError::Dismissed)), "{found:?}");
    check(vec![signed]).await.unwrap();
}
