//! A group that runs the released wasm of an earlier release, as on a network, votes to update it.

use folkmoot_api::msg::GroupView;
use folkmoot_founding::{FoundingError, StandardBox};
use folkmoot_group::contract::CONTRACT_VERSION;

use super::assembly::{NAMES, approves};
use super::elections::vote;
use super::{Action, Club, Config, Mailbox, QueryMsg, Site, World, charter, member, signer};

const EARLIER_BOX: &[u8] =
    include_bytes!("../../../host/embedded/releases/0.4.0/folkmoot_ballot_box.wasm");
const EQUIVALENT_BOX: &[u8] =
    include_bytes!("../../../host/embedded/releases/0.4.2/folkmoot_ballot_box.wasm");
const CURRENT_BOX: &[u8] = include_bytes!("../../../host/embedded/wasm/folkmoot_ballot_box.wasm");
const ACCOUNTS: [&str; 4] = ["founder", "carrier", "club's relayer", "Ann"];
const OFFERS: [&str; 2] = ["propose/software-update", "propose/new-ballot-box"];

async fn deploy_box(world: &World, wasm: &[u8]) -> String {
    let send = |message| async move {
        world.transact("founder", vec![message]).await;
        Ok::<_, FoundingError>(())
    };
    let founder = world.address("founder");
    StandardBox::new(wasm)
        .ensure(&world.client, &founder, send)
        .await
        .unwrap()
}

/// Creates a club whose first proposal has adopted bylaws with the earlier ballot box.
async fn club_in(world: World) -> Club {
    let ballot_box = deploy_box(&world, EARLIER_BOX).await;
    let seats = NAMES.map(signer).into_iter().chain([member("Ann")]);
    let mut rules = charter(3);
    rules
        .roles
        .push(serde_json::from_str(r#"{"name": "board", "places": 2}"#).unwrap());
    let group = world.create_group("club", rules, seats.collect()).await;
    let mut bylaws = folkmoot_presets::default_bylaws(&charter(3), &ballot_box);
    bylaws.notice_for.clear();
    bylaws.secret_elections = false;
    world
        .propose(
            "Ann",
            &group,
            "Bylaws",
            vec![Action::AdoptBylaws(Box::new(bylaws))],
        )
        .await;
    let config = Config {
        pages: Some(Site::default()),
        ..world.config("relay.db")
    };
    let club = Club::start(world, config, Mailbox::open(), group).await;
    approves(&club, 1).await;
    club
}

#[tokio::test]
async fn an_older_group_is_offered_the_contract_and_the_ballot_box_until_it_has_them() {
    let club = club_in(World::of_earlier_release(&ACCOUNTS).await).await;
    let overview = format!("/groups/{}", club.group);
    let mut eve = club.member("Eve").await;
    eve.open(&club.at("proposals/1"))
        .await
        .shows(200, "Bylaws")
        .lacks("false results");
    for (proposal, form) in (2..).zip(OFFERS) {
        eve.open(&overview).await.shows(200, form);
        eve.open(&club.at(form)).await;
        club.while_polling(eve.send("review", &[("title", "Update")]))
            .await
            .shows(200, "form-sign");
        club.while_polling(eve.sign()).await;
        eve.open(&overview)
            .await
            .shows(200, "See the proposal")
            .lacks(form);
        eve.open(&club.at(&format!("proposals/{proposal}")))
            .await
            .shows(200, "Update")
            .lacks("somebody you trust");
        approves(&club, proposal).await;
        eve.open(&overview)
            .await
            .lacks("See the proposal")
            .lacks(form);
        assert_eq!(eve.open(&club.at(form)).await.path, overview);
    }

    let client = &club.world.client;
    let view: GroupView = client
        .smart(&club.group, &QueryMsg::Group {})
        .await
        .unwrap();
    assert_eq!(view.contract, format!("folkmoot-group {CONTRACT_VERSION}"));
    let adopted: serde_json::Value = client
        .smart(&club.group, &QueryMsg::Bylaws {})
        .await
        .unwrap();
    let current = StandardBox::new(CURRENT_BOX)
        .find_current(client)
        .await
        .unwrap()
        .unwrap();
    assert_eq!(adopted["bylaws"]["ballot_box"], current);
}

#[tokio::test]
async fn voters_are_warned_of_an_update_to_other_code() {
    let club = club_in(World::of_earlier_release(&ACCOUNTS).await).await;
    club.world
        .propose(
            "Ann",
            &club.group,
            "Update",
            vec![Action::Upgrade { code_id: 2 }],
        )
        .await;
    club.settles().await;
    club.opens("Eve", "proposals/2")
        .await
        .shows(200, "full control of the group");
}

#[tokio::test]
async fn nothing_is_offered_where_the_binary_supplies_the_contracts() {
    let club = club_in(World::with(&ACCOUNTS).await).await;
    let mut eve = club.member("Eve").await;
    eve.open(&format!("/groups/{}", club.group)).await;
    eve.shows(200, "Bylaws").lacks(OFFERS[0]).lacks(OFFERS[1]);
}

#[tokio::test]
async fn new_bylaws_use_the_earlier_box_where_the_current_one_cannot_be_uploaded() {
    let world = World::of_earlier_release(&ACCOUNTS).await;
    let earlier = deploy_box(&world, EARLIER_BOX).await;
    let standard = StandardBox::new(CURRENT_BOX);
    let sender = world.address("Ann");
    let refuse = |_| async { Err(FoundingError::Refused("only validators upload".to_owned())) };
    assert_eq!(
        standard
            .ensure(&world.client, &sender, refuse)
            .await
            .unwrap(),
        earlier
    );
    assert!(
        standard
            .ensure_current(&world.client, &sender, refuse)
            .await
            .is_err()
    );
}

#[tokio::test]
async fn a_released_box_with_todays_rules_needs_no_replacement() {
    let world = World::of_earlier_release(&ACCOUNTS).await;
    let released = deploy_box(&world, EQUIVALENT_BOX).await;
    let standard = StandardBox::new(CURRENT_BOX);
    let client = &world.client;
    assert!(standard.runs_at(client, &released).await.unwrap());
    assert!(!standard.is_earlier_at(client, &released).await.unwrap());
    assert_eq!(deploy_box(&world, CURRENT_BOX).await, released);
}

#[tokio::test]
async fn an_election_and_its_run_off_finish_with_only_one_contract_updated() {
    for form in OFFERS {
        let club = club_in(World::of_earlier_release(&ACCOUNTS).await).await;
        let mut eve = club.member("Eve").await;
        eve.open(&club.at(form)).await;
        club.while_polling(eve.send("review", &[("title", "Update")]))
            .await;
        club.while_polling(eve.sign()).await;
        approves(&club, 2).await;
        let fields = [
            ("title", "Board"),
            ("places", "2"),
            ("voting-method", "up-to"),
        ];
        club.signs("Eve", "propose/election?role=board", "review", &fields)
            .await;
        for name in &NAMES[..3] {
            club.signs(name, "proposals/3", "stand", &[]).await;
        }
        club.skip(7).await;
        vote(&club, "proposals/3", &["12", "12", "13", "13", "1"]).await;
        club.skip(3).await;
        club.opens("Hal", "proposals/3")
            .await
            .shows(200, "Eve took office");
        vote(&club, "proposals/4", &["3"; 5]).await;
        club.skip(3).await;
        club.opens("Hal", "proposals/4")
            .await
            .shows(200, "Gus took office");
    }
}
