//! A board binds its cooperative only within its powers.

use folkmoot_api::charter::Round;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_commons::Proof;
use folkmoot_rules::{Choice, ProposalId, Rule, Seconds, Status};
use serde_json::json;

use super::cluster::{Cluster, NAMES};

/// Gives the first cooperative a board of one, which can only make statements.
async fn add_board(cluster: &Cluster) {
    let round = Round::new(Rule::majority(), Seconds::days(3));
    let rules = [
        SpecialRule::for_members("recall", vec![Topic::Recall], round.clone()),
        SpecialRule::for_office("board", "board", vec![Topic::Statement], round),
    ];
    let changes = json!([
        { "role": { "name": "board" } },
        { "special_rules": { "from": {}, "to": { "rules": rules } } },
    ]);
    for action in [
        json!({ "change_rules": { "version": 1, "changes": changes } }),
        json!({ "appoint": { "seat": 1, "role": "board" } }),
    ] {
        let action = serde_json::from_value(action).unwrap();
        cluster.decide(0, vec![action]).await;
    }
}

/// Whether the hub accepts the first cooperative's newest proposal as its approval of the terms with this hash.
async fn is_approval(cluster: &Cluster, sha256: &str) -> bool {
    let contract = cluster.world.contract(&cluster.groups[0]);
    let proposal = contract.group().await.unwrap().proposals;
    let receipt = contract.receipt(ProposalId(proposal)).await.unwrap();
    let proof = Proof {
        cooperative: cluster.ids[0],
        group: receipt.group,
        proposal,
        version: receipt.version,
        content_hash: receipt.content_hash.to_hex(),
        document: "terms".to_owned(),
        document_version: None,
        sha256: sha256.to_owned(),
        height: receipt.height.unwrap().0,
    };
    cluster.hub(0).holds(&proof, None).await.unwrap()
}

#[tokio::test]
async fn a_board_that_makes_statements_approves_no_terms() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    add_board(&cluster).await;
    let (world, name, group) = (&cluster.world, NAMES[0], &cluster.groups[0]);
    let ask_board = async |proposal: &ProposalSpec| {
        let message = json!({ "propose_under": { "proposal": proposal, "rule": "board" } });
        world.call_json(name, group, &message).await
    };
    let id = cluster.exchange(0, 1).await;
    let adoption = cluster.proposal(0, id).unwrap();
    assert!(ask_board(&adoption).await.is_err());

    let statement = ProposalSpec {
        text: Text::Linked {
            uri: format!("https://example.org/commons/{id}"),
            sha256: [7; 32].into(),
        },
        actions: Vec::new(),
        ..adoption
    };
    ask_board(&statement).await.unwrap();
    let proposal = ProposalId(world.contract(group).group().await.unwrap().proposals);
    world.vote(name, group, proposal, Choice::Yes).await;
    // A relayer may have executed the proposal already.
    let execute = ExecuteMsg::Execute { proposal };
    drop(world.call(name, group, &execute).await);
    let view = world.proposal(group, proposal).await;
    assert_eq!(view.status, Status::Executed);
    let sha256 = "07".repeat(32);
    assert!(!is_approval(&cluster, &sha256).await);

    cluster.pass_proposal(0, statement).await;
    assert!(is_approval(&cluster, &sha256).await);
}
