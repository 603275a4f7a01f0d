//! Deploying the ballot box, and telling it from look-alikes and from groups.

use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{InstantiateMsg, SeatSpec};
use folkmoot_chain::{instantiate2, store_code};
use folkmoot_embedded::BALLOT_BOX_WASM;
use folkmoot_founding::{Founding, FoundingError, StandardBox, all_groups};
use harness::builders::{charter, signer};
use harness::world::World;
use serde_json::json;

/// Returns the standard ballot box's address. The founder deploys it if the chain has none.
pub async fn deploy_box(world: &World) -> String {
    let send = |message| async move {
        world.transact("founder", vec![message]).await;
        Ok::<(), FoundingError>(())
    };
    let (standard, founder) = (StandardBox::new(BALLOT_BOX_WASM), world.address("founder"));
    standard
        .ensure(&world.client, &founder, send)
        .await
        .unwrap()
}

/// Like `World::create_group`, for a group that has bylaws from the start.
pub async fn create_group_with_bylaws(
    world: &World,
    name: &str,
    mut charter: CharterSpec,
    seats: Vec<SeatSpec>,
    bylaws: &Bylaws,
) -> String {
    let account = world.address(&format!("{name}'s relayer"));
    charter.group_accounts.push(account);
    let group = InstantiateMsg {
        name: name.to_owned(),
        charter,
        seats,
        founded: true,
    };
    let code = world.client.code_info(1).await.unwrap().unwrap();
    let founding = Founding {
        bylaws: Some(bylaws.clone()),
        ..Founding::new(group, world.address("founder"), code, String::new())
    };
    for batch in founding.batches(None).unwrap() {
        world.transact("founder", batch.messages).await;
    }
    founding.address().unwrap()
}

#[tokio::test]
async fn the_box_is_deployed_once_and_survives_a_restart() {
    let world = World::with(&["founder", "club's relayer"]).await;
    let standard = StandardBox::new(BALLOT_BOX_WASM);
    let club = world
        .create_group("club", charter(3), vec![signer("Ann")])
        .await;
    assert_eq!(standard.find(&world.client).await.unwrap(), None);
    let address = deploy_box(&world).await;

    let world = world.stopped().await.start().await;
    let client = &world.client;
    assert_eq!(deploy_box(&world).await, address);
    assert_eq!(world.transactions("founder").await, 3);
    assert!(standard.runs_at(client, &address).await.unwrap());
    assert!(!standard.runs_at(client, &club).await.unwrap());
    assert_eq!(all_groups(client).await.unwrap(), [club]);
}

#[tokio::test]
async fn another_accounts_box_is_used_unless_it_has_an_admin() {
    let world = World::with(&["founder", "Ann"]).await;
    let (client, ann) = (&world.client, world.address("Ann"));
    let create =
        |admin, salt| instantiate2(&ann, admin, 2, "box", &json!({}), Vec::new(), salt).unwrap();
    let upload = store_code(&ann, BALLOT_BOX_WASM.to_vec());
    world
        .transact("Ann", vec![upload, create(Some(&ann), b"1")])
        .await;
    let standard = StandardBox::new(BALLOT_BOX_WASM);
    let with_admin = client.contracts_by_code(2).await.unwrap().remove(0);
    assert!(!standard.runs_at(client, &with_admin).await.unwrap());
    assert_eq!(standard.find(client).await.unwrap(), None);

    world.transact("Ann", vec![create(None, b"2")]).await;
    assert_ne!(deploy_box(&world).await, with_admin);
    assert_eq!(world.transactions("founder").await, 0);
}
