//! Who may call a meeting, its notice, and the members' demand for one.

use harness::venture::at;
use serde_json::{Value, json};

use super::DAY;
use super::organisations::Organisation;
use super::rules_editor::Answers;

const CHAIR: usize = 0;
const BEN: usize = 1;
const CLEO: usize = 2;
const DEV: usize = 3;
const TASK: &str = "Call the meeting that members have demanded";

/// The chair calls meetings with ten days' notice, and two of the four members can demand one.
async fn club() -> Organisation {
    let rule: Answers = &[
        ("rule-callers-chair", "on"),
        ("rule-notice", "10"),
        ("rule-demand-share", "75"),
        ("rule-demand-members", "2"),
    ];
    Box::pin(Organisation::found(
        "association",
        &["Chair;", ";", ";", ";"],
        &[("meetings", rule)],
    ))
    .await
}

impl Organisation {
    async fn post(&self, member: usize, route: &str, body: Value) -> Value {
        let path = format!("/api/v1{}", at(&self.group, route));
        self.members[member].api_post(&path, &body).await.1
    }

    async fn in_days(&self, days: u64) -> u64 {
        self.site.club.world.now().await + days * DAY
    }

    async fn call(&self, member: usize, days: u64, demand: &Value) -> Value {
        let meeting =
            json!({ "title": "Picnic", "at": self.in_days(days).await, "demand": demand });
        self.post(member, "meetings", meeting).await
    }
}

#[track_caller]
fn assert_refused(answer: &Value, code: &str) {
    assert_eq!(answer["type"], format!("/problems/{code}"), "{answer}");
}

#[tokio::test]
async fn only_the_chair_calls_a_meeting_with_notice_until_she_resigns() {
    let mut club = club().await;
    let none = &Value::Null;
    assert_refused(&club.call(BEN, 11, none).await, "may-not-call-meeting");
    assert_refused(&club.call(CHAIR, 9, none).await, "meeting-notice-too-short");
    let meeting = club.call(CHAIR, 11, none).await;
    let change = format!("meetings/{}/change", meeting["id"]);
    let sooner = json!({ "at": club.in_days(2).await });
    assert_refused(
        &club.post(CHAIR, &change, sooner).await,
        "meeting-notice-too-short",
    );

    let resign = at(&club.group, "do/resign");
    club.site
        .act(
            &mut club.members[CHAIR],
            &resign,
            "review",
            &[("role", "chair")],
        )
        .await;
    club.wait(0).await;
    assert_eq!(club.call(BEN, 12, none).await["title"], "Picnic");
}

#[tokio::test]
async fn members_demand_and_call_a_meeting_that_the_chair_cannot_stop() {
    let mut club = club().await;
    let now = club.in_days(0).await;
    let time = |days: u64| {
        jiff::Timestamp::from_second((now + days * DAY).cast_signed())
            .unwrap()
            .to_string()
    };
    let ben = &mut club.members[BEN];
    ben.open(&at(&club.group, "meetings"))
        .await
        .lacks("id=\"form-meeting\"");
    let demand = [("title", "<i>Rent"), ("agenda-topics", "The <i>increase")];
    ben.send("demand-meeting", &demand)
        .await
        .shows(200, "Supporters: 1. Needed: 2")
        .lacks("<i>");
    let page = ben.path.clone();
    ben.send("meeting", &[("when", &time(11))])
        .await
        .shows(409, "enough others");

    let cleo = &mut club.members[CLEO];
    cleo.open("/")
        .await
        .shows(200, "Members are demanding a meeting");
    cleo.open(&page).await.send("support-demand", &[]).await;
    cleo.send("withdraw-support", &[])
        .await
        .shows(200, "Supporters: 1.");
    cleo.send("support-demand", &[])
        .await
        .shows(200, "Supporters: 2.");
    cleo.open("/").await.shows(200, TASK);
    cleo.open(&page)
        .await
        .send("meeting", &[("when", &time(9))])
        .await
        .shows(422, "more notice");
    cleo.send("meeting", &[("when", &time(11))])
        .await
        .shows(200, "increase");
    let meeting = format!("meetings/{}", cleo.path.rsplit('/').next().unwrap());

    club.members[BEN].open("/").await.lacks(TASK);
    club.members[BEN]
        .open(&page)
        .await
        .shows(200, "has been called")
        .lacks("id=\"form-meeting\"");
    for (step, body) in [
        ("cancel", json!({})),
        ("change", json!({ "at": now + 300 * DAY })),
        ("agenda", json!({ "items": [] })),
    ] {
        assert_refused(
            &club.post(CHAIR, &format!("{meeting}/{step}"), body).await,
            "meeting-not-editable",
        );
    }
    club.post(CLEO, &format!("{meeting}/cancel"), json!({}))
        .await;
    club.members[BEN].open("/").await.shows(200, TASK);
}

#[tokio::test]
async fn opponents_cannot_use_up_a_demand_and_it_ends_in_time() {
    let club = club().await;
    let demand = club
        .post(BEN, "meeting-demands", json!({ "title": "Rent" }))
        .await;
    let id = &demand["id"];
    let support = format!("meeting-demands/{id}/support");
    assert_eq!(club.post(BEN, &support, json!({})).await["supporters"], 1);
    for (opponent, days) in [(CHAIR, 11), (DEV, 300)] {
        club.post(opponent, &support, json!({})).await;
        assert_eq!(club.call(opponent, days, id).await["title"], "Rent");
    }
    assert_refused(&club.call(CLEO, 12, id).await, "demand-not-callable");
    assert_eq!(club.call(BEN, 12, id).await["title"], "Rent");
    assert_refused(&club.call(BEN, 13, id).await, "demand-not-callable");

    let stranger = club.site.signed_in("Mallory").await;
    let list = format!("/api/v1{}", at(&club.group, "meeting-demands"));
    assert_eq!(stranger.api_get(&list).await.0, 403);
    club.wait(121).await;
    let ben = club.site.signed_in("Ben").await;
    assert_eq!(ben.api_get(&list).await.1["items"], json!([]));
}

#[tokio::test]
async fn a_demand_is_deleted_only_while_nobody_else_supports_it() {
    let mut club = club().await;
    let demand = club
        .post(BEN, "meeting-demands", json!({ "title": "Rent" }))
        .await;
    let page = format!("meeting-demands/{}", demand["id"]);
    let delete = format!("meetings/{}/delete", demand["id"]);
    club.post(CLEO, &format!("{page}/support"), json!({})).await;
    assert_refused(
        &club.post(BEN, &delete, json!({})).await,
        "demand-has-supporters",
    );
    let ben = &mut club.members[BEN];
    ben.cookies
        .insert("folkmoot-language".to_owned(), "es".to_owned());
    ben.open("/my-words")
        .await
        .send(&format!("delete{}", demand["id"]), &[])
        .await
        .shows(409, "Otros miembros apoyan");

    let cleo = club.members[CLEO].open(&at(&club.group, &page)).await;
    cleo.shows(200, "Supporters: 2.");
    cleo.send("withdraw-support", &[]).await;
    assert_eq!(club.post(BEN, &delete, json!({})).await, json!({}));
    let list = format!("/api/v1{}", at(&club.group, "meeting-demands"));
    assert_eq!(club.members[BEN].api_get(&list).await.1["items"], json!([]));
}
