//! Creating groups in the web app, and the limits that protect other people from a founder.

use super::{Browser, Club, DAY, between, ethereum};

#[tokio::test]
async fn an_authorised_user_founds_a_group_once_and_it_survives_a_lost_disk() {
    let mut club = Club::open().await;
    Browser::of(&club.relay, "Fay")
        .await
        .sign_in("/found/group")
        .await
        .shows(403, "permission to create groups");
    let (mut eve, wallet) = (
        Browser::of(&club.relay, "Eve").await,
        ethereum("Eve").address(),
    );
    let pasted =
        format!("Eve\t{wallet}\r\nJo\t0x7225d4d2712858B8730850318afb2b78a1c97a99\nEva; {wallet}");
    let answers = |members| {
        [
            ("stage", "money"),
            ("name", "Elm House"),
            ("privacy", "public"),
            ("preset", "housing-cooperative"),
            ("quorum", "60"),
            ("members", members),
        ]
    };
    eve.sign_in("/found/group")
        .await
        .send("plan", &answers(&pasted))
        .await;
    eve.shows(422, "Row 2, “Jo")
        .shows(422, "Check for typos")
        .shows(422, "The same address is in row 1");
    let answers = answers(pasted.lines().next().unwrap());
    eve.send("plan", &answers)
        .await
        .shows(200, "at least 60% of all eligible votes")
        .shows(200, "pays the fees");
    assert_eq!(club.world.transactions("carrier").await, 0);
    let confirmed = [&answers[..], &[("button", "found")]].concat();
    for _ in 0..2 {
        club.while_polling(eve.open("/found/group").await.send("plan", &confirmed))
            .await
            .shows(200, "has been created.");
    }
    // Two transactions store and instantiate the ballot box, and one creates the group.
    assert_eq!(club.world.transactions("carrier").await, 3);

    club.config.database.set_file_name("new disk.db");
    club = club.restarted_for(&[]).await;
    let is_served = async || {
        Browser::of(&club.relay, "Eve")
            .await
            .html
            .contains("Elm House")
    };
    club.world.until("it is served again", is_served).await;
}

#[tokio::test]
async fn a_venture_and_its_new_groups_share_a_plan_with_no_heir_by_default() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let members = format!("Eve;{}", ethereum("Eve").address());
    let mut back = "/found/joint?with=".to_owned();
    eve.sign_in(&back).await;
    for name in ["Mill", "Farm"] {
        eve.open(&format!("/found/group?back={back}"))
            .await
            .send(
                "add-partner",
                &[
                    ("stage", "money"),
                    ("name", name),
                    ("preset", "association"),
                    ("members", &members),
                ],
            )
            .await
            .shows(200, "created with the others");
        back = format!("{}.", eve.path);
    }
    let answers = |button| {
        [
            ("name", "Bread"),
            ("preset", "equal-partnership"),
            ("period", "30"),
            ("buffer", "2"),
            ("button", button),
        ]
    };
    eve.open(&format!("{back}expired"))
        .await
        .send("plan", &answers("found"))
        .await
        .shows(200, "no longer available");
    eve.open(&back)
        .await
        .send("plan", &answers("plan"))
        .await
        .shows(200, "so nobody would")
        .shows(
            200,
            "until more than half of its voting members have joined",
        );
    assert_eq!(eve.html.matches("will be created at").count(), 3);
    assert_eq!(club.world.transactions("carrier").await, 0);
    club.while_polling(eve.send("plan", &answers("found")))
        .await
        .shows(200, "Invitation for Mill");
    let mut stranger = Browser::of(&club.relay, "Fay").await;
    stranger
        .open(&eve.path)
        .await
        .shows(403, "For members only");
    stranger
        .open("/groups")
        .await
        .lacks("Bread")
        .lacks("Mill")
        .lacks("Farm");
    assert_eq!(club.world.transactions("carrier").await, 3);
    eve.open(&format!("/wallet?back={}", club.at("invitations")))
        .await
        .shows(200, "invited to “club”");
}

#[tokio::test]
async fn a_stranger_added_to_a_group_must_opt_in_to_its_mail_and_calendar() {
    for often in ["each", "digest"] {
        let club = Club::open().await;
        let mut fay = Browser::of(&club.relay, "Fay").await;
        fay.sign_in("/notifications")
            .await
            .send("calendar", &[])
            .await;
        let calendar = between(
            fay.html.split_once("<h2>Calendar").unwrap().1,
            "/members/",
            "?",
        );
        let calendar = format!("/members/{calendar}");
        let settings = [("mail", "fay@example.org"), ("often", often)];
        fay.send("subscribe", &settings).await;
        let token = between(&club.mailbox.new_mail()[0], "/mail/", ">").to_owned();
        fay.open(&format!("/mail/{token}/confirm"))
            .await
            .send("confirm-mail", &[])
            .await;

        let mut eve = Browser::of(&club.relay, "Eve").await;
        let members = format!(
            "Fay;{}\nAnn;{}",
            ethereum("Fay").address(),
            club.world.address("Ann")
        );
        let answers = [
            ("stage", "money"),
            ("name", "Spam"),
            ("privacy", "public"),
            ("preset", "association"),
            ("members", &members),
            ("heir", &club.group),
            ("button", "found"),
        ];
        club.while_polling(eve.sign_in("/found/group").await.send("plan", &answers))
            .await;
        let group = between(&eve.path, "/groups/", "/");
        club.world.advance(60).await;
        club.world.propose("Ann", group, "Buy", vec![]).await;
        assert!(!club.mail().await.concat().contains("Spam"));
        assert!(
            !fay.open(&calendar)
                .await
                .shows(200, "Tent")
                .html
                .contains("Spam")
        );

        fay.open("/notifications")
            .await
            .send(&format!("tell-too{group}"), &[])
            .await;
        club.world.advance(DAY).await;
        assert!(club.mail().await.concat().contains("Spam"));
        fay.open(&calendar).await.shows(200, "Spam");
    }
}

#[tokio::test]
async fn two_houses_have_one_plan_and_nothing_is_founded_before_it_is_confirmed() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let members = format!("Eve;{}", ethereum("Eve").address());
    eve.sign_in("/found/group")
        .await
        .open("/found/partnership")
        .await;
    for (name, preset) in [("Neighbours", "stakeholder-group"), ("Team", "cell")] {
        let link = format!(
            "/found/group?{}",
            between(&eve.html, "/found/group?", "\"").replace("&#38;", "&")
        );
        let answers = [
            ("stage", "money"),
            ("name", name),
            ("preset", preset),
            ("members", &members),
        ];
        eve.open(&link)
            .await
            .send("add-partner", &answers)
            .await
            .shows(200, "created with the others");
    }
    assert_eq!(eve.html.matches("will be created at").count(), 2);
    let confirmed = [("button", "found")];
    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.sign_in(&eve.path)
        .await
        .send("", &confirmed)
        .await
        .shows(403, "permission to create groups");
    assert_eq!(club.world.transactions("carrier").await, 0);
    club.while_polling(eve.send("", &confirmed))
        .await
        .shows(200, "done ✓")
        .shows(200, "Oversee another group");
    assert_eq!(club.world.transactions("carrier").await, 2);
    eve.open("/found/partnership?house=expired")
        .await
        .shows(200, "no longer available");
}

#[tokio::test]
async fn an_operator_drops_a_group_that_was_founded_on_the_pages_and_can_take_it_back() {
    let mut club = Club::open().await;
    let members = format!(
        "Eve;{}\nAnn;{}",
        ethereum("Eve").address(),
        club.world.address("Ann")
    );
    let answers = |name| {
        [
            ("privacy", "public"),
            ("stage", "money"),
            ("name", name),
            ("preset", "association"),
            ("members", &members),
            ("button", "found"),
        ]
    };
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in("/found/group").await;
    let mut groups = Vec::new();
    for name in ["Spam", "Elm House"] {
        club.while_polling(eve.open("/found/group").await.send("plan", &answers(name)))
            .await;
        groups.push(between(&eve.path, "/groups/", "/").to_owned());
    }
    let spam = &groups[0];
    club.world.propose("Ann", spam, "Buy", vec![]).await;
    let ballot = serde_json::json!({ "wallet": ethereum("Eve").address(), "choice": "yes" });
    let form = format!("/api/v1/groups/{spam}/proposals/1/ballot-form");
    for (dropped, status) in [(vec![spam.clone()], 404), (vec![], 200)] {
        club.config.pages.as_mut().unwrap().dropped = dropped.into_iter().collect();
        club = club.restarted_for(&[]).await;
        for group in groups
            .iter()
            .filter(|group| status == 200 || *group != spam)
        {
            let form = form.replace(spam, group);
            let is_hosted = async || {
                club.world.post(&club.relay, &form, &ballot).await.1["type"]
                    != "/problems/group-not-followed"
            };
            club.while_polling(club.world.until("it is hosted", is_hosted))
                .await;
        }
        assert_eq!(club.world.post(&club.relay, &form, &ballot).await.0, status);
        let mut eve = Browser::of(&club.relay, "Eve").await;
        assert_eq!(
            eve.shows(200, "Elm House").html.contains("Spam"),
            status == 200
        );
        eve.open(&format!("/groups/{spam}/proposals/1"))
            .await
            .shows(status, "");
        if status == 404 {
            eve.sign_in("/found/group")
                .await
                .send("plan", &answers("Spam"))
                .await;
            assert!(eve.html.contains("has dropped group"), "{}", eve.html);
        }
    }
}
