//! The cache of groups whose private texts are resolved.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_journal::{Follower, Group, Model, SqlStore};
use folkmoot_rules::{Choice, ProposalId};
use folkmoot_services::internal::CAPACITY;
use folkmoot_services::register::{Privacy, Profile, Readable, Registers};
use folkmoot_words::Language;
use harness::builders::{charter, member};
use harness::world::World;

/// Returns the model of a group with two proposals, before and after a vote on the second.
async fn around_a_vote() -> [Arc<Model>; 2] {
    let world = World::with(&["founder", "club's relayer", "Ann", "Bea", "Cy"]).await;
    let members = ["Ann", "Bea", "Cy"].map(member).into();
    let group = world.create_group("club", charter(3), members).await;
    world.propose("Ann", &group, "A tent", vec![]).await;
    let second = world.propose("Ann", &group, "A boat", vec![]).await;

    let store = SqlStore::open(&world.folder.path().join("journal"))
        .await
        .unwrap();
    let mut follower = Follower::open(Arc::new(store), world.client.clone(), 4)
        .await
        .unwrap();
    let groups = BTreeSet::from([group.clone()]);
    follower.catch_up(&groups).await.unwrap();
    let before = follower.model();
    world.vote("Bea", &group, second, Choice::Yes).await;
    follower.catch_up(&groups).await.unwrap();
    [before, follower.model()].map(Arc::new)
}

fn hiding_names(model: &Model) -> Registers {
    let profile = Profile {
        privacy: Privacy::Names,
        ..Profile::default()
    };
    let profiles = model
        .groups
        .keys()
        .map(|group| (group.clone(), profile.clone()));
    let registers = Registers::default();
    registers.replace_profiles(profiles.collect());
    registers
}

#[tokio::test]
async fn a_vote_copies_only_its_own_proposal() {
    let models = around_a_vote().await;
    let registers = hiding_names(&models[0]);
    let [before, after] = models.map(|model| {
        let view = registers.view(&model, &Readable::new(), Language::English);
        view.groups.values().next().unwrap().state.proposals.clone()
    });
    let [first, second] = [1, 2].map(ProposalId);
    assert!(Arc::ptr_eq(&before[&first], &after[&first]));
    assert_eq!(
        [before[&second].ballots.len(), after[&second].ballots.len()],
        [0, 1]
    );
}

#[tokio::test]
async fn a_site_with_many_private_groups_resolves_each_once_per_language() {
    let [model, _] = around_a_vote().await;
    let groups = (0..2 * CAPACITY).map(|number| {
        let mut group = Group::clone(model.groups.values().next().unwrap());
        Arc::make_mut(&mut group.state.about).group.address = number.to_string();
        (number.to_string(), Arc::new(group))
    });
    let model = Arc::new(Model {
        groups: groups.collect(),
        ..Model::default()
    });
    let registers = hiding_names(&model);
    let views = || Language::ALL.map(|language| registers.view(&model, &Readable::new(), language));
    for (first, second) in views().iter().zip(views()) {
        assert_eq!(first.groups.len(), 2 * CAPACITY);
        for (address, group) in &first.groups {
            assert!(
                Arc::ptr_eq(group, &second.groups[address]),
                "group {address} was resolved again"
            );
        }
    }
}
