//! The tokens with which members' scripts call the REST API.

use std::time::Duration;

use folkmoot_group::action::Action;
use folkmoot_group::msg::SeatSpec;
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::SeatId;
use harness::venture::{BARBECUE, Venture};
use schemars::r#gen::SchemaGenerator;
use serde_json::{Value, json};

use super::api_groups::column;
use super::{Browser, Club, DAY, between, ethereum, signer};

/// The POST routes that change nothing.
const READING_POSTS: [&str; 1] = ["readTexts"];
/// The routes that name no group, and answer only about a token's own.
const FILTERED: [&str; 2] = ["listGroups", "listInbox"];

/// Returns a client whose only credential is a secret.
async fn script_with(club: &Club, secret: &str) -> Browser {
    let mut script = Browser::of(&club.relay, "Zed").await;
    script
        .cookies
        .insert("folkmoot-session".to_owned(), secret.to_owned());
    script
}

async fn script_of(club: &Club, member: &Browser, group: &str, access: &str) -> Browser {
    let path = format!("/api/v1/groups/{group}/tokens");
    let (status, created) = member
        .api_post(&path, &json!({ "name": "Report", "access": access }))
        .await;
    assert_eq!(status, 200, "{created}");
    script_with(club, created["secret"].as_str().unwrap()).await
}

async fn works(script: &Browser) -> bool {
    let (status, body) = script.api_get("/api/v1/groups").await;
    assert!([200, 401].contains(&status), "{body}");
    status == 200
}

/// An operation of the OpenAPI document.
struct Operation {
    id: String,
    path: String,
    is_get: bool,
    takes_token: bool,
}

impl Operation {
    /// Returns every operation on private data.
    fn all() -> Vec<Self> {
        let mut all = Vec::new();
        for (path, item) in folkmoot_pages::site_api_paths(&mut SchemaGenerator::default()) {
            all.extend(
                item.as_object()
                    .unwrap()
                    .iter()
                    .map(|(method, described)| Self {
                        id: described["operationId"].as_str().unwrap().to_owned(),
                        path: path.clone(),
                        is_get: method == "get",
                        takes_token: described["security"].to_string().contains("token"),
                    }),
            );
        }
        all
    }

    /// Returns the problem's type, or an empty string for a success.
    async fn call(&self, caller: &Browser, group: &str) -> String {
        let path = self.path.replace("{group}", group);
        let fill = |segment| {
            if str::starts_with(segment, '{') {
                "1"
            } else {
                segment
            }
        };
        let path = path.split('/').map(fill).collect::<Vec<_>>().join("/");
        let (status, body) = if self.is_get {
            caller.api_get(&path).await
        } else {
            // The body is valid for no route, so nothing changes.
            caller.api_post(&path, &json!(0)).await
        };
        let problem = body["type"].as_str().filter(|_| status >= 400);
        problem.unwrap_or_default().replace("/problems/", "")
    }
}

#[tokio::test]
async fn every_operation_holds_a_token_to_its_group_and_its_access() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let club = &site.club;
    let joint = site
        .submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    let comments = format!("/api/v1{joint}/comments");
    let mention = json!({ "text": "Who brings the coal?" });
    assert_eq!(swimmers[0].api_post(&comments, &mention).await.0, 200);
    let hana = &hikers[0];
    let reader = script_of(club, hana, &site.hikers, "read").await;
    let writer = script_of(club, hana, &site.hikers, "write").await;
    let joint_writer = script_of(club, hana, &site.venture, "write").await;

    let operations = Operation::all();
    assert!(operations.len() > 40);
    for operation in &operations {
        let id = operation.id.as_str();
        let names_group = operation.path.contains("{group}");
        let grants_or_erases = ["token", "erase", "delete", "signout"]
            .iter()
            .any(|word| id.to_lowercase().contains(word));
        let may_take_token = !grants_or_erases && (names_group || FILTERED.contains(&id));
        assert!(may_take_token || !operation.takes_token, "{id}");
        if !operation.takes_token {
            assert_eq!(
                operation.call(&writer, &site.hikers).await,
                "session-required",
                "{id}"
            );
            continue;
        }
        let as_member = operation.call(hana, &site.hikers).await;
        assert_eq!(
            operation.call(&writer, &site.hikers).await,
            as_member,
            "{id}"
        );
        let expected = if operation.is_get || READING_POSTS.contains(&id) {
            as_member.as_str()
        } else {
            "token-read-only"
        };
        assert_eq!(
            operation.call(&reader, &site.hikers).await,
            expected,
            "{id}"
        );
        // An office in the member's own club doesn't count for a token of the venture.
        let in_venture = operation.call(&joint_writer, &site.venture).await;
        if !matches!(in_venture.as_str(), "secretary-only" | "treasurer-only") {
            assert_eq!(
                in_venture,
                operation.call(hana, &site.venture).await,
                "{id}"
            );
        }
        if names_group {
            assert_eq!(
                operation.call(&writer, &site.venture).await,
                "token-other-group",
                "{id}"
            );
            assert_eq!(
                operation.call(&joint_writer, &site.hikers).await,
                "token-other-group",
                "{id}"
            );
        }
    }

    let groups = "/api/v1/groups?limit=1";
    assert_eq!(
        column(hana, groups, "name").await.as_array().unwrap().len(),
        2
    );
    assert_eq!(column(&reader, groups, "name").await, json!(["Hikers"]));
    assert_eq!(
        column(&joint_writer, groups, "name").await,
        json!(["Summer Committee"])
    );
    let inbox = async |caller: &Browser| {
        column(caller, "/api/v1/inbox?limit=9", "url")
            .await
            .to_string()
    };
    for (caller, has_own, has_joint) in [
        (hana, true, true),
        (&reader, true, false),
        (&joint_writer, false, true),
    ] {
        let urls = inbox(caller).await;
        assert_eq!(urls.contains(&site.hikers), has_own, "{urls}");
        assert_eq!(urls.contains(&site.venture), has_joint, "{urls}");
    }

    // The club's own vote shows what it is about, but the joint group's references are out of reach.
    let vote = format!("/api/v1{}", site.newest(&site.hikers).await);
    let (_, vote) = reader.api_get(&vote).await;
    assert_eq!(vote["title"], "A barbecue");
    assert_eq!(vote["text"]["stored"]["text"], "By the lake");
    let number = site.view(&site.venture).await.proposals;
    let on_chain = club.world.proposal(&site.venture, number.into()).await;
    let references = json!({ "references": [on_chain.title] });
    for (caller, group, can_read) in [
        (hana, &site.hikers, true),
        (&reader, &site.hikers, false),
        (&joint_writer, &site.venture, true),
    ] {
        let (_, texts) = caller
            .api_post(&format!("/api/v1/groups/{group}/texts"), &references)
            .await;
        assert_eq!(
            texts["texts"][&on_chain.title] == "A barbecue",
            can_read,
            "{texts}"
        );
    }
    assert_eq!(
        joint_writer
            .api_post(&comments, &json!({ "text": "I do" }))
            .await
            .0,
        200
    );
    assert!(
        hana.api_get(&comments)
            .await
            .1
            .to_string()
            .contains(r#""author":"Hana""#)
    );

    let swimmer = script_of(club, &swimmers[1], &site.venture, "read").await;
    site.swimmers_leave(&mut swimmers).await;
    assert!(!works(&swimmer).await);
}

#[tokio::test]
async fn a_member_creates_and_revokes_tokens_on_a_page_and_sees_each_secret_once() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    eve.open("/account").await.shows(200, "/account/tokens");
    let fields = |days| {
        [
            ("group", club.group.as_str()),
            ("token-name", "<b>Report"),
            ("token-access", "read"),
            ("token-days", days),
        ]
    };
    eve.open("/account/tokens")
        .await
        .shows(200, "You have no tokens");
    eve.send("create-token", &fields("367"))
        .await
        .shows(422, "366");
    eve.send("create-token", &fields("2"))
        .await
        .shows(200, "shown only once");
    let secret = format!(
        "folkmoot_token_{}",
        between(&eve.html, "folkmoot_token_", "<")
    );
    eve.open("/account/tokens")
        .await
        .shows(200, "&#60;b&#62;Report")
        .lacks(&secret);
    assert!(!club.stores(&secret).await);
    let id = between(&eve.html, "name=\"token\" value=\"", "\"").to_owned();

    let mut script = script_with(&club, &secret).await;
    assert!(works(&script).await);
    script
        .cookies
        .insert("folkmoot-wallet".to_owned(), ethereum("Eve").address());
    script.open("/account/tokens").await.lacks("62;Report");
    let mut fay = club.member("Fay").await;
    fay.open("/account/tokens").await.lacks("62;Report");
    fay.send("revoke-token", &[("token", &id)])
        .await
        .shows(404, "no such token");
    let mut stranger = Browser::of(&club.relay, "Zed").await;
    stranger.sign_in("/account/tokens").await;
    stranger
        .send("create-token", &fields("2"))
        .await
        .shows(403, "Only members");
    eve.send("revoke-token", &[("token", &id)])
        .await
        .shows(200, "You have no tokens");
    assert!(!works(&script).await);
    let public = format!("/api/v1{}", club.at("members"));
    assert_eq!(script.api_get(&public).await.0, 401);

    let path = format!("/api/v1{}", club.at("tokens"));
    for bad in [
        json!({ "name": "a\nb" }),
        json!({ "name": "" }),
        json!(["Report", "read", 1]),
        json!({ "name": "a", "days": 0 }),
    ] {
        assert_eq!(eve.api_post(&path, &bad).await.0, 400, "{bad}");
    }
    let mut created = Value::Null;
    for number in 0..20 {
        let token = json!({ "name": format!("Plain {number}") });
        created = eve.api_post(&path, &token).await.1;
    }
    assert_eq!(created["access"], "read");
    let lifetime =
        created["expires_at"].as_u64().unwrap() - created["created_at"].as_u64().unwrap();
    assert_eq!(lifetime, 90 * DAY);
    eve.send("create-token", &fields("2"))
        .await
        .shows(409, "can have 20 tokens");
    let script = script_with(&club, created["secret"].as_str().unwrap()).await;
    club.waits(Duration::from_secs(lifetime - 1)).await;
    assert!(works(&script).await);
    club.waits(Duration::from_secs(1)).await;
    assert!(!works(&script).await);
}

/// Signs an action of one's own, without a vote.
async fn acts(club: &Club, name: &'static str, page: &str, fields: &[(&str, &str)]) {
    let mut member = Browser::of(&club.relay, name).await;
    member.open(&club.at(page)).await;
    club.while_polling(member.send("review", fields).await.sign())
        .await;
}

#[tokio::test]
async fn a_token_does_not_return_after_a_freeze_or_with_its_key_or_its_member() {
    let club = Club::open().await;
    let wallets = ["Gil", "Gil's phone"].map(|name| Wallet::Ethereum(ethereum(name).address()));
    let gil = SeatSpec {
        holder: Holder::person(wallets.to_vec()),
        ..signer("Gil")
    };
    let script = async |name| script_of(&club, &club.member(name).await, &club.group, "read").await;
    let frozen = script("Bea").await;
    let unaffected = script("Eve").await;

    // The token isn't used during the freeze, and no cleanup runs.
    let seat = SeatId(4);
    let wallet = Wallet::Ethereum(ethereum("New phone").address());
    club.decides(vec![Action::RecoverSeat { seat, wallet }])
        .await;
    let path = format!("/api/v1{}", club.at("tokens"));
    let (_, problem) = club
        .member("Bea")
        .await
        .api_post(&path, &json!({ "name": "Late" }))
        .await;
    assert_eq!(problem["type"], "/problems/account-frozen");
    club.decides(vec![Action::SettleRecovery { seat, wallet: None }])
        .await;
    assert!(!works(&frozen).await);
    assert!(works(&script("Bea").await).await);

    club.decides(vec![Action::AdmitSeat { seat: gil.clone() }])
        .await;
    let laptop = script("Gil").await;
    let phone = script("Gil's phone").await;
    acts(
        &club,
        "Gil's phone",
        "do/drop-wallet",
        &[("wallet", wallets[1].key())],
    )
    .await;
    assert!(!works(&phone).await);
    assert!(works(&laptop).await);
    acts(&club, "Gil", "do/leave", &[]).await;
    club.decides(vec![Action::AdmitSeat { seat: gil }]).await;
    assert!(works(&script("Gil's phone").await).await);
    assert!(!works(&laptop).await && !works(&phone).await);
    club.relay.site().unwrap().clean_up().await;
    assert!(works(&unaffected).await);
}
