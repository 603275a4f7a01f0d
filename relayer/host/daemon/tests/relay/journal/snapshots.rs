//! A follower that resumes from a snapshot and archives ballots shows the same as one that replays every event.

use std::path::PathBuf;

use folkmoot_journal::{Proposal, Snapshot};

use super::*;

impl FollowedGroup {
    fn snapshot_file(&self) -> PathBuf {
        self.world.folder.path().join("snapshot")
    }

    fn save(&self, kept: &mut Kept) {
        let snapshot = kept.follower.snapshot();
        snapshot.write(&self.snapshot_file()).unwrap();
    }

    async fn resume(&self, file: &str) -> Kept {
        let mut kept = self.journal(file, &self.world.client).await;
        let snapshot = Snapshot::read(&self.snapshot_file()).ok();
        let (store, client) = (kept.store.clone(), self.world.client.clone());
        kept.follower = Follower::resume(store, client, 4, snapshot).await.unwrap();
        kept
    }

    /// Compares with a new journal that has read the whole chain.
    async fn assert_complete(&self, kept: &mut Kept) {
        let found = kept.group().await;
        let name = format!("new-{}", self.world.client.status().await.unwrap().hash);
        let expected = self.journal(&name, &self.world.client).await.group().await;
        assert_eq!(found.history.movements, expected.history.movements);
        assert_eq!(found.proposals().count(), expected.proposals().count());
        let unfinished = expected
            .proposals()
            .filter(|one| !one.view.status.is_final());
        assert_eq!(ids(found.unfinished()), ids(unfinished));
        for (one, plain) in found.proposals().zip(expected.proposals()) {
            let id = plain.view.proposal;
            assert_eq!(one.view, plain.view);
            assert_eq!(found.ballots(one), plain.ballots);
            assert_eq!(one.ballots.is_empty(), !one.is_undecided());
            let kinds = |group: &Group| -> Vec<_> {
                let steps = &group.timeline(id).unwrap().steps;
                steps.iter().map(|step| (step.kind, step.at)).collect()
            };
            assert_eq!(kinds(&found), kinds(&expected));
            for seat in (0..5).map(SeatId) {
                assert_eq!(found.ballot(one, seat).as_ref(), plain.ballot(seat));
                let cast = expected.timeline(id).unwrap().ballots.get(&seat);
                let last = cast.and_then(|cast| cast.last().copied());
                assert_eq!(found.ballot_transaction(id, seat), last);
            }
        }
        kept.assert_consistent().await;
    }
}

fn ids<'a>(proposals: impl Iterator<Item = &'a Proposal>) -> Vec<ProposalId> {
    proposals.map(|one| one.view.proposal).collect()
}

#[tokio::test]
async fn indexes_follow_a_proposal_that_ends_by_its_deadline() {
    let club = FollowedGroup::founded().await;
    let mut kept = club.resume("live").await;
    let open = club.world.propose("Ann", &club.group, "Open", vec![]).await;
    let old = club.pays(30).await;
    club.world.advance(600).await;
    let since = club.world.now().await;
    let recent = club.pays(5).await;
    let group = kept.group().await;
    assert_eq!(ids(group.unfinished()), [open]);
    assert_eq!(ids(group.changed_since(0)), [open, old, recent]);
    assert_eq!(ids(group.changed_since(since)), [open, recent]);
    assert_eq!(ids(group.decided_since(0)), [old, recent]);
    assert_eq!(ids(group.decided_since(since)), [recent]);
    let height = group.timeline(recent).unwrap().steps[0].height;
    assert_eq!(ids(group.changed_from_height(height)), [recent]);
    let last = group.history.movements.last().unwrap();
    assert_eq!(group.history.latest_movements().collect::<Vec<_>>(), [last]);

    let deadline = group.proposal(open).unwrap().view.deadline;
    club.world.advance(deadline - since).await;
    assert_eq!(kept.group().await.unfinished().count(), 0);
    assert_eq!(ids(group.unfinished()), [open], "a snapshot never changes");
}

#[tokio::test]
async fn a_program_can_edit_its_copy_of_a_group() {
    let club = FollowedGroup::founded().await;
    let open = club.world.propose("Ann", &club.group, "Open", vec![]).await;
    let mut kept = club.journal("plain", &club.world.client).await;
    let mut group = Group::clone(&*kept.group().await);
    assert_eq!(ids(group.unfinished()), [open]);
    let proposal = Arc::make_mut(group.state.proposals.get_mut(&open).unwrap());
    proposal.view.status = Status::Rejected;
    assert_eq!(group.unfinished().count(), 0);
}

#[tokio::test]
async fn a_start_replays_only_the_events_after_the_snapshot() {
    let club = FollowedGroup::founded().await;
    let mut kept = club.resume("live").await;
    club.pays(30).await;
    let open = club.world.propose("Ann", &club.group, "Open", vec![]).await;
    let vote = ExecuteMsg::Vote {
        proposal: open,
        choice: Choice::No,
        reason: Some("Too dear".into()),
    };
    club.world.call("Cy", &club.group, &vote).await.unwrap();
    kept.group().await;
    club.save(&mut kept);
    let saved = kept.follower.model().position;
    club.world.vote("Ann", &club.group, open, Choice::No).await;
    club.pays(5).await;
    club.assert_complete(&mut kept).await;

    let mut resumed = club.resume("live").await;
    let replayed = resumed.follower.events_since_snapshot();
    assert!(saved > 0 && replayed > 0);
    assert_eq!(saved + replayed, kept.follower.model().position);
    club.assert_complete(&mut resumed).await;
}

#[tokio::test]
async fn a_rollback_reaches_into_the_snapshot_and_the_archive() {
    let club = FollowedGroup::founded().await;
    let mut kept = club.resume("live").await;
    let proposal = club.world.propose("Ann", &club.group, "Open", vec![]).await;
    let vote = async |name, choice| club.world.vote(name, &club.group, proposal, choice).await;
    vote("Ann", Choice::Yes).await;
    kept.group().await;
    let before = club.world.snapshot().await;
    vote("Bea", Choice::Yes).await;
    club.pays(30).await;
    kept.group().await;
    club.save(&mut kept);
    club.world.roll_back(before).await;
    vote("Cy", Choice::No).await;

    let mut resumed = club.resume("live").await;
    resumed.follower.accept_rollback().await.unwrap();
    club.assert_complete(&mut resumed).await;
    club.assert_complete(&mut club.resume("live").await).await;
}

#[tokio::test]
async fn a_snapshot_of_another_journal_or_a_damaged_one_is_not_used() {
    let club = FollowedGroup::founded().await;
    let (mut first, mut second) = (club.resume("first").await, club.resume("second").await);
    first.group().await;
    club.pays(30).await;
    first.group().await;
    club.save(&mut first);
    club.pays(5).await;
    second.group().await;

    let mut resumed = club.resume("second").await;
    let all = resumed.follower.model().position;
    assert_eq!(resumed.follower.events_since_snapshot(), all);
    club.assert_complete(&mut resumed).await;

    let whole = std::fs::read_to_string(club.snapshot_file()).unwrap();
    let newer = whole.replacen(r#""version":"#, r#""version":99"#, 1);
    let header = whole.lines().next().unwrap();
    for damaged in [&newer, header, &whole[..whole.len() - 9], ""] {
        std::fs::write(club.snapshot_file(), damaged).unwrap();
        assert!(Snapshot::read(&club.snapshot_file()).is_err());
    }
}
