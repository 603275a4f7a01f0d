//! A joint decision, from the invitation to the vote in place.

use folkmoot_group::action::Action;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{ProposalSpec, SeatSpec, Standing, Text};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{Base, Rule, Seconds};
use harness::browser::save_page;
use harness::builders::spend;

use super::{Browser, Club, between, charter, member, signer};

/// Creates a joint group of the club and `others`, in which the club proposes a barbecue. Returns the proposal's path.
async fn barbecue(rules: CharterSpec, others: Vec<SeatSpec>) -> (Club, String) {
    let (club, joint) = invited(rules, others).await;
    join_and_propose(club, joint).await
}

/// Returns the club, and the address of a group that has offered it a seat.
async fn invited(rules: CharterSpec, others: Vec<SeatSpec>) -> (Club, String) {
    let mut club = Club::open().await;
    let lead_time = Seconds::days(3);
    let seat = SeatSpec {
        name: "club".to_owned(),
        holder: Holder::Group {
            address: club.group.clone(),
            lead_time,
        },
        standing: Standing::Core,
        weight: None,
    };
    let joint = club
        .world
        .create_group("cell", rules, [vec![seat], others].concat())
        .await;
    let own = club.group.clone();
    club = club
        .restarted_for(&[("club", &own), ("cell", &joint)])
        .await;
    club.settles().await;
    (club, joint)
}

async fn join_and_propose(club: Club, joint: String) -> (Club, String) {
    let lead_time = Seconds::days(3);
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open("/").await.shows(200, "Invitation to join cell");
    let form = club.at("propose/join?");
    assert!(eve.html.contains(&form), "{}", eve.html);

    let group = joint.clone();
    club.decides(vec![Action::Join { group, lead_time }]).await;
    eve.open("/").await.lacks("Invitation");
    let proposal = Box::new(ProposalSpec {
        title: "A barbecue".to_owned(),
        text: Text::None,
        actions: Vec::new(),
        parties: Vec::new(),
    });
    let group = joint.clone();
    club.decides(vec![Action::ProposeUpstream { group, proposal }])
        .await;
    club.settles().await;
    (club, format!("/groups/{joint}/proposals/1"))
}

#[tokio::test]
async fn a_vote_among_groups_counts_groups() {
    let mut rule = Rule::majority();
    if let Rule::Threshold(rule) = &mut rule {
        rule.base = Base::Eligible;
    }
    let (club, page) = barbecue(CharterSpec::simple(rule, Seconds::days(7)), Vec::new()).await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&page).await.shows(200, "of all groups in favour");
}

#[tokio::test]
async fn a_member_is_invited_gives_permission_and_votes_on_the_joint_groups_page() {
    let (club, page) = barbecue(charter(7), vec![member("Ann")]).await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("proposals/3"))
        .await
        .shows(200, "Step 1 of 2")
        .shows(200, &page);

    eve.open(&page)
        .await
        .shows(200, "You vote as a member of club")
        .shows(200, "including you")
        .lacks("is due by");
    let form = between(&eve.html, "id=\"form-vote\"", ">");
    eve.path = between(form, "action=\"", "\"").to_owned();
    assert_eq!(eve.path, club.at("proposals/4"));
    eve.send("vote1", &[("choice", "yes")]).await;
    club.while_polling(eve.sign()).await;
    eve.open(&page).await.shows(200, "You voted yes");
}

#[tokio::test]
async fn what_members_wrote_before_their_group_had_a_partner_stays_with_them() {
    let (club, joint) = invited(charter(7), vec![signer("Gus")]).await;
    let talk = format!("/groups/{joint}/talk");
    let mut gus = Browser::of(&club.relay, "Gus").await;
    let earlier = gus
        .sign_in(&talk)
        .await
        .send_at(
            "threads/round",
            "round",
            &[("question", "Do we trust them?")],
        )
        .await
        .path
        .clone();
    let (club, _) = join_and_propose(club, joint).await;
    gus.open(&talk)
        .await
        .shows(200, "Do we trust")
        .send_at(
            "threads/round",
            "round",
            &[("question", "Who brings what?")],
        )
        .await;
    let mut eve = club.member("Eve").await;
    eve.open(&talk)
        .await
        .shows(200, "Who brings what?")
        .lacks("Do we trust");
    eve.open(&earlier).await.shows(404, "Page not found");
}

#[tokio::test]
async fn a_new_joint_group_says_whom_it_waits_for() {
    let (club, joint) = invited(charter(7), vec![signer("Gus")]).await;
    let mut gus = Browser::of(&club.relay, "Gus").await;
    gus.open(&format!("/groups/{joint}"))
        .await
        .shows(200, "Waiting for club to join")
        .shows(200, "once one more has joined");
    save_page(&gus, "waiting-for-partner");
}

#[tokio::test]
async fn a_proposal_to_join_lists_the_payments_that_are_open_there() {
    let (club, joint) = invited(charter(7), vec![member("Ann"), signer("Gus")]).await;
    let world = &club.world;
    let payment = spend(&world.address("Ann"), 40);
    world.propose("Ann", &joint, "Fuel", vec![payment]).await;
    let join = Action::Join {
        group: joint,
        lead_time: Seconds::days(3),
    };
    let id = world.propose("Ann", &club.group, "Join", vec![join]).await;
    club.settles().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at(&format!("proposals/{id}")))
        .await
        .shows(200, "These payments are open in cell")
        .shows(200, "“Fuel”: €0.40");
    save_page(&eve, "join-with-open-payments");
}
