//! The members of private partners discuss, poll, meet and draft in their joint groups.

use folkmoot_protocol::minutes::signed_text;
use folkmoot_rules::SeatId;
use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{BARBECUE, Venture, at};
use serde_json::json;

use super::{DAY, between, key_of};

#[tokio::test]
async fn partners_share_one_discussion_and_each_keeps_its_own() {
    let (site, [mut hana, mut hugo, _], [_, mut sue, _]) = Venture::running().await;
    let joint = site
        .submit(&mut hana, &site.venture, "statement", &BARBECUE)
        .await;
    let own = site.newest(&site.hikers).await;
    hugo.open(&own)
        .await
        .shows(200, "Only the members of Hikers")
        .send("post", &[("words", "They eat a lot")])
        .await;
    hugo.open(&joint)
        .await
        .shows(200, "now Hikers and Swimmers, can read this with your name")
        .send("post", &[("words", "Any tofu?")])
        .await
        .shows(200, "With all partners (1)")
        .shows(200, "Only Hikers (1)");
    sue.open(&joint)
        .await
        .shows(200, "<strong>Hugo</strong>")
        .shows(200, "Only Swimmers (0)")
        .lacks("They eat")
        .lacks("Hedy");

    // Hugo and Sue are both member 2, each in their own club.
    let id = between(&sue.html, "id=\"comment-", "\"").to_owned();
    sue.send(&format!("delete{id}"), &[])
        .await
        .shows(403, "Only the author");
    sue.send("post", &[("words", "Plenty of it"), ("reply-to", &id)])
        .await;
    hugo.open("/").await.shows(200, "Sue (Swimmers): ");
    sue.open("/search?search=tofu")
        .await
        .shows(200, "Hugo (Hikers)");
    sue.open("/search?search=eat").await.lacks("They eat");

    hugo.open(&format!("{joint}/talk"))
        .await
        .attach("menu.txt", "Grilled leeks")
        .await;
    let file = format!("/files/{}", between(&hugo.html, "/files/", "\""));
    sue.open(&file).await.shows(200, "Grilled leeks");
    site.signed_in("Zed")
        .await
        .open(&file)
        .await
        .shows(403, "a member");
    hana.open(&at(&site.venture, "move?download=archive"))
        .await
        .shows(200, "Any tofu?")
        .lacks("They eat");

    hugo.open("/my-words?format=json")
        .await
        .shows(200, "Any tofu?")
        .shows(200, "menu.txt");
    hugo.open("/my-data")
        .await
        .send(&format!("erase-data{}-2", site.hikers), &[])
        .await
        .shows(200, "has been erased");
    for text in ["Any tofu?", "Grilled leeks"] {
        assert!(!site.club.stores(text).await, "{text}");
    }
    sue.open(&joint)
        .await
        .shows(200, "Plenty of it")
        .lacks("Hugo");
}

#[tokio::test]
async fn programs_comment_with_the_same_permissions() {
    let (site, [mut hana, ..], [sam, ..]) = Venture::running().await;
    let joint = site
        .submit(&mut hana, &site.venture, "statement", &BARBECUE)
        .await;
    let shared = format!("/api/v1{joint}/comments");
    let own = format!("/api/v1{}/comments", site.newest(&site.hikers).await);
    let question = json!({ "text": "Any tofu?" });
    let (_, internal) = hana.api_post(&own, &question).await;
    let (status, posted) = hana.api_post(&shared, &question).await;
    assert_eq!(status, 200, "{posted}");
    assert_eq!(hana.api_post(&shared, &question).await.1, posted);
    sam.api_post(&shared, &json!({ "text": "Yes", "reply_to": posted["id"] }))
        .await;
    for (comment, reason) in [
        (json!({ "text": " " }), "this one has 0"),
        (
            json!({ "text": "x".repeat(4_001) }),
            "1 to 4000 bytes, and this one has 4001",
        ),
        (json!({ "text": "a\u{202e}b" }), "character 2"),
        (
            json!({ "text": "Yes", "reply_to": internal["id"] }),
            "has no comment",
        ),
    ] {
        let (status, problem) = sam.api_post(&shared, &comment).await;
        assert!(
            status == 400 && problem.to_string().contains(reason),
            "{problem}"
        );
    }
    let (_, listed) = sam.api_get(&shared).await;
    let comments = listed["comments"].as_array().unwrap().iter();
    let found: Vec<_> = comments
        .map(|comment| {
            json!([
                comment["author"],
                comment["author_group"],
                comment["reply_to"]
            ])
        })
        .collect();
    assert_eq!(
        found,
        [
            json!(["Hana", "Hikers", null]),
            json!(["Sam", "Swimmers", posted["id"]])
        ]
    );

    let stranger = site.signed_in("Zed").await;
    for (caller, path) in [(&sam, &own), (&stranger, &shared)] {
        assert_eq!(caller.api_get(path).await.0, 403);
        assert_eq!(caller.api_post(path, &question).await.0, 403);
    }
    assert_eq!(sam.api_get(&shared.replace("/1/", "/9/")).await.0, 404);
}

#[tokio::test]
async fn polls_and_rounds_count_each_member_of_each_partner() {
    let (site, [mut hana, ..], mut swimmers) = Venture::running().await;
    let sam = &mut swimmers[0];
    let fields = [
        ("poll-question", "Which day?"),
        ("choices", "Friday\nSunday"),
        ("period", "30"),
    ];
    let poll = hana
        .open(&at(&site.venture, "polls"))
        .await
        .send("poll", &fields)
        .await
        .path
        .clone();
    hana.send("answer", &[("poll-answer", "0")])
        .await
        .shows(200, "1 of 6");
    sam.open("/").await.shows(200, "Which day?");
    sam.open(&poll)
        .await
        .shows(200, "Hana (Hikers)")
        .send("answer", &[("poll-answer", "1")])
        .await
        .shows(200, "2 of 6");
    sam.open("/").await.lacks("Which day?");

    hana.open(&at(&site.venture, "talk"))
        .await
        .send_at("threads/round", "round", &[("question", "How was it?")])
        .await;
    sam.open(&hana.path).await;
    for member in [&mut hana, sam] {
        member
            .send("post", &[("words", "Fine")])
            .await
            .shows(200, "Fine")
            .lacks("Hedy");
        member
            .send("post", &[("words", "Also")])
            .await
            .shows(409, "spoken");
    }
    site.swimmers_leave(&mut swimmers).await;
    hana.open(&poll).await.shows(200, "1 of 3");
}

#[tokio::test]
async fn members_of_two_partners_sign_a_joint_meetings_minutes() {
    let (site, [mut hana, ..], [mut sam, ..]) = Venture::running().await;
    let talk = at(&site.venture, "talk");
    hana.open(&talk)
        .await
        .send_at(
            "meetings",
            "meeting",
            &[("title", "Planning"), ("when", "2026-01-03T19:30")],
        )
        .await;
    let meeting = at(
        &site.venture,
        &format!("meetings/{}", between(&hana.html, "/meetings/", "\"")),
    );
    sam.open("/").await.shows(200, "Planning");
    sam.open(&talk)
        .await
        .send_at("threads/round", "round", &[("question", "Who comes?")])
        .await;
    site.wait(4 * DAY).await;

    let chair = format!("{}-1", site.hikers);
    let secretary = format!("{}-1", site.swimmers);
    hana.open(&meeting)
        .await
        .shows(200, "Hedy (Hikers)")
        .lacks("Sol (");
    hana.send(
        "minutes",
        &[
            ("chair", &chair),
            ("secretary", &format!("{}-3", site.swimmers)),
        ],
    )
    .await
    .shows(422, "")
    .lacks("Sol (");
    hana.send("minutes", &[("chair", &chair), ("secretary", &secretary)])
        .await
        .shows(200, "Secretary of the meeting: Sam (Swimmers)");
    for signer in [&mut hana, &mut sam] {
        signer.open("/").await.shows(200, "Sign the minutes");
        signer
            .open(&meeting)
            .await
            .send("sign-minutes", &[])
            .await
            .sign()
            .await
            .shows(200, "Planning")
            .lacks("form-sign-minutes");
    }
    hana.send("minutes", &[])
        .await
        .shows(403, "until its minutes are signed");

    // `folkmoot verify` rebuilds each signed text from these fields.
    let (_, file) = hana.api_get(&format!("/api/v1{meeting}/minutes")).await;
    let text = file["text"].as_str().unwrap();
    for (office, home) in [("chair", &site.hikers), ("secretary", &site.swimmers)] {
        assert_eq!(file[office]["home"], *home);
        let message = signed_text(home, SeatId(1), office, text);
        assert_eq!(file[office]["message"], message);
    }
}

#[tokio::test]
async fn a_large_partners_members_are_named_as_signers_by_typing() {
    let mut site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let people = ["Hana", "Hugo", "Hedy"];
    let row = |name: &str, standing| format!("{name};{};{standing}", key_of(name));
    let voters = people.map(|name| row(name, "core"));
    let observers = (4..=90).map(|number| row(&format!("Walker {number}"), "observer"));
    let list = voters
        .into_iter()
        .chain(observers)
        .collect::<Vec<_>>()
        .join("\n");
    let fields = [("name", "Hikers"), ("members", list.as_str())];
    let (address, mut hikers) = site.found("/found/group", &fields, people).await;
    site.fund(&address, &mut hikers).await;
    site.hikers = address;
    let (address, mut swimmers) = site.add_club("Swimmers", ["Sam", "Sue", "Sol"]).await;
    site.swimmers = address;
    site.agree_on_terms(&mut hikers, &mut swimmers).await;

    let hana = &mut hikers[0];
    let meeting = [("title", "Planning"), ("when", "2026-01-03T19:30")];
    hana.open(&at(&site.venture, "talk"))
        .await
        .send_at("meetings", "meeting", &meeting)
        .await;
    site.wait(4 * DAY).await;
    hana.open(&at(&site.venture, "meetings/1"))
        .await
        .shows(200, "Hugo (Hikers) #2")
        // The roll call lists her own club, without the club's name.
        .lacks("Walker 90 (Hikers)");
    hana.send(
        "minutes",
        &[("chair", "Hugo (Hikers) #2"), ("secretary", "Sol")],
    )
    .await
    .shows(422, "");
    let unknown = json!({ "chair": { "seat": 1, "home": site.hikers }, "secretary": { "seat": 3, "home": site.swimmers } });
    let (status, problem) = hana
        .api_post(
            &format!("/api/v1{}", at(&site.venture, "meetings/1/minutes")),
            &unknown,
        )
        .await;
    assert_eq!(status, 400, "{problem}");
    hana.send(
        "minutes",
        &[("chair", "Hugo (Hikers) #2"), ("secretary", "walker 90")],
    )
    .await
    .shows(200, "Secretary of the meeting: Walker 90 (Hikers)")
    .shows(200, "value=\"Walker 90 (Hikers) #90\"");
}

#[tokio::test]
async fn a_draft_reaches_a_federation_and_is_readable_at_each_level() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let (league, club, mut rowers) = site.federate(&mut hikers, &mut swimmers).await;
    let fields = [
        ("title", "Quiet mornings"),
        ("document", "Lake rules"),
        ("text", "No engines before nine"),
    ];
    let hugo = &mut hikers[1];
    hugo.open(&at(&league, "propose/document"))
        .await
        .shows(200, "then votes on whether to pass it on")
        .send("review", &[&fields[..], &[("button", "draft")]].concat())
        .await;
    rowers[1].open("/").await.shows(200, "New draft");
    rowers[1]
        .open(&hugo.path)
        .await
        .shows(200, "Hugo (Hikers)")
        .lacks("Edit and submit");
    rowers[0]
        .open(&hugo.path)
        .await
        .shows(200, "Edit and submit");

    // The club votes on proposing it, then the venture does, and then the federation decides.
    site.submit(hugo, &league, "document", &fields).await;
    for round in 0..3 {
        let vote = site.decide(&site.hikers, &mut hikers, "yes").await;
        hikers[2]
            .open(&vote)
            .await
            .shows(200, "Quiet mornings")
            .shows(200, "No engines before nine");
        if round > 0 {
            site.decide(&site.swimmers, &mut swimmers, "yes").await;
        }
    }
    hikers[2]
        .shows(200, "With all partners (0)")
        .shows(200, "Only Summer Committee (0)")
        .shows(200, "Only Hikers (0)");
    site.decide(&club, &mut rowers, "yes").await;
    swimmers[2]
        .open(&at(&league, "about"))
        .await
        .shows(200, "Lake rules");
    for group in [&site.hikers, &site.venture, &league] {
        let state = site.club.world.raw_state(group).await;
        assert!(!state.contains("Quiet mornings") && !state.contains("No engines"));
    }

    let vote = site.newest(&site.swimmers).await;
    site.swimmers_leave(&mut swimmers).await;
    swimmers[2]
        .open(&vote)
        .await
        .shows(200, "No engines before nine");
    swimmers[2]
        .open(&at(&league, "talk"))
        .await
        .shows(403, "For members only");
}

#[tokio::test]
async fn the_last_partners_keep_a_closed_ventures_titles_and_discussion() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let joint = site
        .submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    hikers[1]
        .open(&joint)
        .await
        .send("post", &[("words", "Any tofu?")])
        .await;
    site.both_agree(&mut hikers, &mut swimmers).await;
    let own_vote = site.newest(&site.swimmers).await;
    site.act(
        &mut hikers[0],
        &at(&site.venture, "books/close"),
        "review",
        &[],
    )
    .await;
    site.pass_jointly(&mut hikers, &mut swimmers).await;

    let sue = &mut swimmers[1];
    sue.open("/")
        .await
        .shows(200, "Summer Committee has ended")
        .lacks("private or erased");
    sue.open(&own_vote)
        .await
        .shows(200, "A barbecue")
        .shows(200, "With all partners (1)")
        .lacks("private or erased");
    sue.open(&joint)
        .await
        .shows(200, "Any tofu?")
        .shows(200, "now Hikers and Swimmers, can read this")
        .send("post", &[("words", "Thank you all")])
        .await;
    sue.open(&format!("/groups/{}", site.venture))
        .await
        .shows(200, "has ended")
        .lacks("/propose");
    hikers[1].open(&joint).await.shows(200, "Thank you all");
    site.signed_in("Zed")
        .await
        .open(&joint)
        .await
        .lacks("Any tofu?");
}
