//! A joint decision, from the invitation to the vote in place.

use folkmoot_group::action::Action;
use folkmoot_group::msg::{ProposalSpec, SeatSpec, Standing, Text};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::Seconds;

use super::{Browser, Club, between, charter, member};

#[tokio::test]
async fn a_member_is_invited_gives_permission_and_votes_on_the_joint_groups_page() {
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
        .create_group("cell", charter(7), vec![seat, member("Ann")])
        .await;
    club.relay.stop().await.unwrap();
    let groups = [("club", club.group.as_str()), ("cell", &joint)];
    club.relay = club.world.relay_from(&club.config, &groups).await;
    club.settles().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open("/").await.shows(200, "Invitation to join cell");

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
    let page = format!("/groups/{joint}/proposals/1");
    eve.open(&club.at("proposals/3"))
        .await
        .shows(200, "Step 1 of 2")
        .shows(200, &page);

    eve.open(&page)
        .await
        .shows(200, "You vote as a member of club")
        .shows(200, "including you");
    let form = between(&eve.html, "id=\"form-vote\"", ">");
    eve.path = between(form, "action=\"", "\"").to_owned();
    assert_eq!(eve.path, club.at("proposals/4"));
    eve.send("vote1", &[("choice", "yes")]).await;
    club.while_polling(eve.sign()).await;
    eve.open(&page).await.shows(200, "You voted yes");
}
