//! Forms that amend the charter of a group that has an oversight group.

use folkmoot_group::action::{Action, ActionKind, Bill};
use folkmoot_group::charter::{CharterSpec, Covers, Refer, Round, Stage};
use folkmoot_group::msg::{ContentView, ExecuteMsg, QueryMsg};
use folkmoot_rules::{Choice, Fallback, Resolving, ReviewMode, Rule, Seconds};
use harness::world::World;

use super::{Browser, Club, between, charter, member, signer};

async fn decide(world: &World, group: &str, action: Action) {
    let proposal = world
        .propose("Ann", group, "A decision", vec![action])
        .await;
    world.vote("Ann", group, proposal, Choice::Yes).await;
    world.advance(3 * super::DAY).await;
    world
        .call("Ann", group, &ExecuteMsg::Execute { proposal })
        .await
        .unwrap();
}

/// Returns a club whose first procedure includes a review, and the address of its oversight group.
async fn with_oversight(mut next: CharterSpec, mode: ReviewMode) -> (Club, String) {
    let mut club = Club::open().await;
    let (world, response_time) = (&club.world, Seconds::days(7));
    let cell = world
        .create_group("cell", charter(3), vec![member("Ann"), signer("Eve")])
        .await;
    let house = world
        .create_group("house", charter(3), vec![member("Ann")])
        .await;
    decide(
        world,
        &cell,
        Action::AppointHouse {
            group: house.clone(),
            response_time,
        },
    )
    .await;
    decide(
        world,
        &house,
        Action::BecomeHouse {
            group: cell.clone(),
            response_time,
        },
    )
    .await;
    next.procedures[0].stages.push(Stage::Refer(Refer {
        house: house.clone(),
        mode,
        window: Seconds::days(14),
        min_height_delta: 0,
    }));
    decide(
        world,
        &cell,
        Action::AmendCharter {
            version: 1,
            charter: Box::new(next),
        },
    )
    .await;
    club.config.database.set_file_name("cell.db");
    club = club.restarted_for(&[("cell", &cell)]).await;
    club.group = cell;
    club.settles().await;
    (club, house)
}

/// Proposes a charter through a form. Returns that charter's review modes for payments and for statements.
async fn proposed(club: &Club, kind: &str, field: (&str, &str)) -> [Option<ReviewMode>; 2] {
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at(&format!("propose/{kind}")))
        .await
        .send("review", &[("title", "Anew"), field])
        .await
        .shows(200, "<pre");
    let paper = eve.path.clone();
    club.while_polling(eve.sign()).await;
    eve.open(&paper).await.shows(200, "Done, in block");
    let proposal = between(&eve.html, "/proposals/", "\"").parse().unwrap();
    let content: ContentView = club
        .world
        .contract(&club.group)
        .client()
        .smart(&club.group, &QueryMsg::Content { proposal })
        .await
        .unwrap();
    let [Action::ChangeRules { changes, .. }] = &content.actions[..] else {
        panic!("{content:?}")
    };
    let current = club.world.contract(&club.group).charter().await.unwrap();
    let charter = folkmoot_api::changes::apply_rules(&current.charter, changes).unwrap();
    [ActionKind::Spend, ActionKind::Statement].map(|kind| {
        let (_, procedure) = charter.procedure_for(Some(kind), &Bill::default())?;
        Some(procedure.refers().next()?.mode)
    })
}

async fn with_oversight_of_payments() -> Club {
    let mut old = charter(3);
    old.procedures.push(old.procedures[0].clone());
    old.procedures[0].name = "payments".to_owned();
    old.procedures[0].covers = Covers::Kinds(vec![ActionKind::Spend]);
    with_oversight(old, ReviewMode::Ratify).await.0
}

#[tokio::test]
async fn the_preview_of_a_rule_change_shows_a_review_that_its_procedure_lacks() {
    let club = with_oversight_of_payments().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("propose/charter"))
        .await
        .send("review", &[("title", "New"), ("preset", "association")])
        .await
        .shows(200, "<pre");
    let requirements = between(&eve.html, "What it needs to pass", "</details>");
    assert!(requirements.contains("must then approve"), "{requirements}");
}

#[tokio::test]
async fn changing_the_charter_keeps_the_scope_of_oversight() {
    let club = with_oversight_of_payments().await;
    for preset in ["association", "housing-cooperative"] {
        assert_eq!(
            proposed(&club, "charter", ("preset", preset)).await,
            [Some(ReviewMode::Ratify), None]
        );
    }
}

#[tokio::test]
async fn a_house_that_only_heard_escalations_can_start_reviewing_payments() {
    let mut old = charter(3);
    old.procedures[0].stages = vec![Stage::Decide(Round {
        resolving: Some(Resolving {
            period: Seconds::days(2),
            fallback: Fallback::Escalate,
        }),
        ..Round::new(Rule::consensus(), Seconds::days(3))
    })];
    let (club, house) = with_oversight(old, ReviewMode::Escalate).await;
    assert_eq!(
        proposed(&club, "guard", ("group", &house)).await,
        [ReviewMode::Optimistic, ReviewMode::Escalate].map(Some)
    );
}
