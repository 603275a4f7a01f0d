//! Reading groups, members, proposals, ballots and the inbox over REST.

use serde_json::{Value, json};

use super::coop::Coop;
use super::{Browser, Club, DAY};

/// Follows the cursors of a list, and returns one field of every item. `path` must have a query.
pub(super) async fn column(reader: &Browser, path: &str, field: &str) -> Value {
    let mut values = Vec::new();
    let mut url = path.to_owned();
    loop {
        let (status, page) = reader.api_get(&url).await;
        assert_eq!(status, 200, "{url}: {page}");
        let items = page["items"].as_array().unwrap();
        values.extend(items.iter().map(|item| item[field].clone()));
        let Some(cursor) = page["next"].as_str() else {
            return Value::Array(values);
        };
        url = format!("{path}&cursor={cursor}");
    }
}

#[tokio::test]
async fn a_member_reads_a_private_group_page_by_page_and_an_outsider_reads_nothing() {
    let (coop, mut members) = Coop::with_members("members").await;
    let api = |route: &str| coop.api(route);
    for title in ["Open on Sundays", "Sell bread"] {
        let fields = [("title", title), ("text", "It is worth a try")];
        coop.act(&mut members[0], "propose/statement", "review", &fields)
            .await;
    }
    let eve = &coop.eve;
    let inbox = "/api/v1/inbox?limit=1";
    let titles = column(eve, inbox, "title").await;
    for title in ["Open on Sundays", "Sell bread"] {
        let all = titles.as_array().unwrap().iter();
        assert_eq!(all.filter(|found| *found == title).count(), 1, "{titles}");
    }
    let open = api("proposals?state=open&limit=1");
    assert_eq!(
        column(eve, &open, "title").await,
        json!(["Sell bread", "Open on Sundays"])
    );
    for member in &mut members {
        let ballot = [("choice", "yes"), ("reason", "Fresh every day")];
        coop.act(member, "proposals/2", "vote1", &ballot).await;
    }
    coop.wait(14 * DAY).await;

    assert_eq!(column(eve, &open, "title").await, json!([]));
    for (state, numbers) in [
        ("", json!([2, 1])),
        ("&state=passed", json!([2])),
        ("&state=failed", json!([1])),
    ] {
        let path = api(&format!("proposals?limit=1{state}"));
        assert_eq!(column(eve, &path, "proposal").await, numbers);
    }
    let (_, proposal) = eve.api_get(&api("proposals/2")).await;
    assert_eq!(proposal["text"]["stored"]["text"], "It is worth a try");
    assert_eq!(proposal["result"]["outcome"], "passed");
    assert_eq!(proposal["result"]["tally"]["seats"]["yes"], "3");
    let votes = api("proposals/2/votes?limit=2");
    assert_eq!(
        column(eve, &votes, "name").await,
        json!(["Ada Quill", "Bo Marsh", "Cy Núñez"])
    );
    assert_eq!(column(eve, &votes, "reason").await[2], "Fresh every day");

    coop.act(&mut members[1], "do/leave", "review", &[]).await;
    assert_eq!(
        column(eve, &api("members?limit=2"), "seat").await,
        json!([1, 2, 4])
    );
    assert_eq!(
        column(eve, &api("members?limit=3&former=true"), "name").await[2],
        "Bo Marsh"
    );
    let mut groups = column(eve, "/api/v1/groups?limit=1", "name").await;
    groups.as_array_mut().unwrap().sort_by_key(Value::to_string);
    assert_eq!(groups, json!(["Corner Shop", "club"]));

    let outsider = coop.club.member("Fay").await;
    let visitor = Browser::of(&coop.club.relay, "Eve").await;
    for route in [
        "",
        "/members",
        "/proposals",
        "/proposals/2",
        "/proposals/2/votes",
    ] {
        let path = format!("/api/v1/groups/{}{route}", coop.group);
        assert_eq!(eve.api_get(&path).await.0, 200, "{route}");
        for reader in [&outsider, &visitor, &members[1]] {
            assert_eq!(
                reader.api_get(&path).await.1["type"],
                "/problems/members-only",
                "{route}"
            );
        }
    }
    for query in ["limit=0", "cursor=x", "state=soon", "page=2"] {
        assert_eq!(
            eve.api_get(&api(&format!("proposals?{query}"))).await.0,
            400,
            "{query}"
        );
    }
}

#[tokio::test]
async fn anybody_reads_a_public_group_with_its_amounts_and_archived_ballots() {
    let club = Club::open().await;
    let api = |route: &str| format!("/api/v1{}", club.at(route));
    let visitor = Browser::of(&club.relay, "Zed").await;
    let (_, group) = visitor
        .api_get(&format!("/api/v1/groups/{}", club.group))
        .await;
    assert_eq!(
        group["common_fund"],
        json!([{ "denom": "ustake", "amount": "10000" }])
    );
    let (_, proposal) = visitor.api_get(&api("proposals/1")).await;
    assert!(
        proposal["actions"]
            .to_string()
            .contains(r#""amount":"1250""#),
        "{proposal}"
    );
    assert_eq!(visitor.api_get("/api/v1/inbox").await.0, 401);

    club.passes(1.into()).await;
    club.world.advance(3 * DAY).await;
    club.settles().await;
    let votes = api("proposals/1/votes?limit=1");
    assert_eq!(
        column(&visitor, &votes, "name").await,
        json!(["Ann", "Eve", "Fay"])
    );
    assert_eq!(
        column(&visitor, &votes, "cast").await[1],
        json!({ "choice": "yes" })
    );
}
