//! New partner groups and subgroups keep their members' names off the chain.

use folkmoot_group::msg::SubgroupView;
use harness::browser::save_page;

use super::coop::Coop;
use super::{Browser, Club, key_of};

#[tokio::test]
async fn a_new_partner_is_members_only_by_default_even_if_its_founder_is_no_member() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let wizard = format!(
        "/found/group?back=/found/partnership%3Fhouse={}%26cell=",
        club.group
    );
    let first = [("name", "Mill"), ("preset", "cell"), ("stage", "group")];
    eve.open(&wizard)
        .await
        .send("add-partner", &first)
        .await
        .shows(200, "value=\"members\" checked");
    let members = format!("Ada Quill;{}", key_of("Ada"));
    let all = [
        first[0],
        first[1],
        ("stage", "money"),
        ("members", &members),
    ];
    eve.send("add-partner", &all).await.shows(200, "Ada Quill");
    club.while_polling(eve.send("", &[("button", "found")]))
        .await
        .shows(200, "Only their members can see them");
    save_page(&eve, "created-for-others");

    let mut ada = Browser::of(&club.relay, "Ada").await;
    ada.sign_in("/my-data").await;
    let (_, listed) = ada.api_get("/api/v1/groups").await;
    let mut groups = listed["items"].as_array().unwrap().iter();
    let mill = groups.find(|group| group["name"] == "Mill").unwrap()["address"]
        .as_str()
        .unwrap();
    let state = club.world.raw_state(mill).await;
    assert!(state.contains("Mill") && !state.contains("Quill"));
    let seats = format!("/groups/{mill}/seats");
    eve.open(&seats)
        .await
        .shows(403, "For members only")
        .lacks("Quill");
    ada.open(&seats).await.shows(200, "Ada Quill");
}

#[tokio::test]
async fn a_subgroup_inherits_privacy_and_its_members_can_erase_their_names() {
    let (coop, mut members) = Coop::with_members("members").await;
    let (club, list) = (&coop.club, format!("Ada Finch;{}", key_of("Ada")));
    let fields = [
        ("title", "A team"),
        ("name", "Buyers"),
        ("preset", "association"),
        ("members", &list),
    ];
    coop.act(&mut members[0], "propose/subgroup", "review", &fields)
        .await;
    members[1]
        .open(&coop.at("proposals/1"))
        .await
        .shows(200, "Ada Finch");
    coop.passes(&mut members, "").await;

    let query = serde_json::json!({ "subgroups": {} });
    let found: Vec<SubgroupView> = club.world.client.smart(&coop.group, &query).await.unwrap();
    let team = &found[0].group;
    for group in [&coop.group, team] {
        let state = club.world.raw_state(group).await;
        assert!(state.contains("Buyers") && !state.contains("Finch"));
    }
    let seats = format!("/groups/{team}/seats");
    let is_served = async || {
        Browser::of(&club.relay, "Fay")
            .await
            .open(&seats)
            .await
            .status
            != 404
    };
    club.while_polling(club.world.until("it is served", is_served))
        .await;
    let [ada, bo, _] = &mut members;
    bo.open(&seats).await.shows(403, "For members only");
    ada.open(&seats).await.shows(200, "Ada Finch");

    ada.open("/my-data")
        .await
        .send(&format!("erase-data{team}-1"), &[])
        .await;
    ada.open(&seats).await.shows(200, "Member 1").lacks("Finch");
    ada.open(&coop.at("privacy?download=texts"))
        .await
        .shows(200, "Quill")
        .lacks("Finch");
}
