//! Checks that a journal that follows a story live ends up with the same rows as one that is rebuilt from the
//! contracts.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::Client;
use folkmoot_journal::{Follower, Record, SqlStore};
use folkmoot_stories::{Host, Recorder, Rpc, Story};

type Failure = Box<dyn std::error::Error>;

async fn follows(tale: &str) -> Result<(), Failure> {
    let (host, folder, recorder) = (
        Rpc::embedded().await?,
        tempfile::tempdir()?,
        Recorder::default(),
    );
    let client = Client::connect(host.node_url()).await?;
    let mut follower = Follower::open(
        Arc::new(SqlStore::open(&folder.path().join("journal")).await?),
        client.clone(),
        4,
    )
    .await?;
    let mut story = std::pin::pin!(tale.parse::<&Story>()?.play(&host, &recorder));
    let groups = async || {
        client
            .contracts_by_code(host.setting().code_id)
            .await
            .map(FromIterator::from_iter)
    };
    // The result must be the same wherever the story is interrupted.
    while tokio::time::timeout(Duration::from_millis(500), &mut story)
        .await
        .ok()
        .transpose()?
        .is_none()
    {
        follower.catch_up(&groups().await?).await?;
    }
    let checked = follower.check(&groups().await?).await?;
    assert_eq!((checked.differences, checked.unread.len()), (vec![], 0));
    let (model, mut records) = (follower.model(), 0);
    for group in model.groups.values() {
        for proposal in group.proposals().filter(|one| one.receipt.is_some()) {
            let steps = &group
                .timeline(proposal.view.proposal)
                .ok_or("no timeline")?
                .steps;
            assert_eq!(
                steps.iter().filter(|step| step.decides()).count(),
                1,
                "{steps:?}"
            );
            Record::of(&model, group, proposal)
                .ok_or("no record")?
                .check()?;
            records += 1;
        }
    }
    assert!(records > 10, "{records}");
    Ok(())
}

#[tokio::test]
async fn it_follows_two_houses() -> Result<(), Failure> {
    follows("two-houses").await
}

#[tokio::test]
async fn it_follows_the_fellowship() -> Result<(), Failure> {
    follows("fellowship").await
}
