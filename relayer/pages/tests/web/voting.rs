//! A passkey's vote, which the vote form's script casts with two posts.

use faults::{Fault, Gate, Proxy, Rule};
use folkmoot_group::msg::{BallotView, ProposalId, QueryMsg, SeatId};
use folkmoot_services::database::{Database, schema};
use serde_json::Value;

use super::coop::Coop;
use super::{Browser, DAY, devices, key_of};

const REASON: &str = "My son is allergic";
const NO: [(&str, &str); 2] = [("choice", "no"), ("reason", REASON)];

/// Returns the co-op with an open proposal, whose page Ada and Bo have open.
async fn open_proposal() -> (Coop, Browser, Browser) {
    let (coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    let title = [("title", "Keep bees")];
    coop.act(&mut ada, "propose/statement", "review", &title)
        .await;
    let page = page(&coop).await;
    ada.open(&page).await.shows(200, "id=\"form-vote\"");
    bo.open(&page).await;
    (coop, ada, bo)
}

/// Like [`open_proposal`], for Ada alone, on a site that reaches its node through a proxy.
async fn open_proposal_with_proxy() -> (Coop, Browser, Proxy) {
    let (mut coop, ada, _) = Box::pin(open_proposal()).await;
    let node = coop.club.world.chain.rpc_url();
    let proxy = Proxy::before(&node).await.unwrap();
    coop.club.config.nodes = vec![proxy.url()];
    coop.club = coop.club.restarted().await;
    let mut ada = ada.copy_for(&coop.club.relay);
    ada.open(&page(&coop).await)
        .await
        .shows(200, "id=\"form-vote\"");
    (coop, ada, proxy)
}

/// Applies a fault to the queries about the co-op, after a new block has emptied the relayer's query cache.
async fn disturb_queries(coop: &Coop, proxy: &Proxy, fault: Fault) {
    coop.wait(1).await;
    proxy.set(Rule::of(fault).only(&["abci_query"]).about(&coop.group));
}

async fn page(coop: &Coop) -> String {
    coop.at(&format!("proposals/{}", coop.view().await.proposals))
}

async fn adas_ballot(coop: &Coop) -> Option<BallotView> {
    let query = QueryMsg::Ballot {
        proposal: ProposalId(coop.view().await.proposals),
        seat: SeatId(2),
    };
    let client = &coop.club.world.client;
    client.smart(&coop.group, &query).await.unwrap()
}

/// Returns the stored signing requests or unsent forms, as JSON.
async fn stored(coop: &Coop, kind: &str) -> Vec<String> {
    let source = coop.club.config.pages_database().unwrap();
    let db = Database::open(source, &schema()).await.unwrap();
    let query = sqlx::query_scalar("SELECT body FROM tokens WHERE kind = $1 ORDER BY id");
    query.bind(kind).fetch_all(db.readers()).await.unwrap()
}

/// Returns when each hidden copy of [`REASON`] is deleted, in Unix seconds. 0 means never.
async fn reason_expiries(coop: &Coop) -> Vec<i64> {
    let source = coop.club.config.pages_database().unwrap();
    let db = Database::open(source, &schema()).await.unwrap();
    let query =
        sqlx::query_scalar("SELECT keep_until FROM private_texts WHERE hidden = 1 AND body = $1");
    query.bind(REASON).fetch_all(db.readers()).await.unwrap()
}

fn replace_field(post: &[(String, String)], name: &str, value: &str) -> Vec<(String, String)> {
    let mut post = post.to_vec();
    post.retain(|(field, _)| field != name);
    post.push((name.to_owned(), value.to_owned()));
    post
}

#[tokio::test]
async fn a_passkeys_vote_stores_no_signing_request_and_keeps_its_reason_off_the_chain() {
    let (coop, mut ada, mut bo) = open_proposal().await;
    let page = page(&coop).await;
    let before = stored(&coop, "signing").await;

    let answer = ada.prepare("vote1", &NO).await.json().unwrap();
    assert!(!answer.to_string().contains(REASON), "{answer}");
    let (_, texts) = bo.api_get(&coop.api("private-texts")).await;
    assert!(texts.to_string().contains("Keep bees"), "{texts}");
    assert!(!texts.to_string().contains(REASON), "{texts}");

    coop.club.while_polling(ada.sign()).await;
    ada.open(&page).await.shows(200, "You voted no");
    bo.open(&page).await.shows(200, REASON);
    let reason = adas_ballot(&coop).await.unwrap().reason;
    assert_eq!(answer["prepared"]["ballot"]["reason"], reason.as_str());
    assert_eq!(stored(&coop, "signing").await, before);
}

#[tokio::test]
async fn a_repeated_post_gets_the_same_receipt_even_after_voting_has_closed() {
    let (coop, mut ada, _) = open_proposal().await;
    let post = ada.prepare("vote1", &NO).await.signed_vote("Ada");
    let posted = coop.club.while_polling(ada.post_vote(&post)).await;
    let first = posted.json().unwrap();
    assert!(first["receipt"].is_string());

    for seconds in [1, 14 * DAY] {
        coop.wait(seconds).await;
        let again = ada.post_vote(&post).await.json().unwrap();
        assert_eq!(again["receipt"], first["receipt"]);
        assert_eq!(again["isCounted"], true);
    }
    let page = page(&coop).await;
    ada.open(&page).await.lacks("id=\"form-vote\"");
    assert_eq!(adas_ballot(&coop).await.unwrap().revision, 1);
}

#[tokio::test]
async fn a_refused_second_post_is_explained_and_casts_nothing() {
    let (coop, mut ada, _) = open_proposal().await;
    let answer = ada.prepare("vote1", &NO).await.json().unwrap();
    let post = ada.signed_vote("Ada");
    let expiries = reason_expiries(&coop).await;
    assert!(matches!(expiries[..], [1..=i64::MAX]), "{expiries:?}");
    let mut altered = answer["prepared"].clone();
    altered["ballot"]["choice"] = Value::from("yes");
    let refused = [
        (ada.signed_vote("Bo"), 403, "belongs to another account"),
        (
            replace_field(&post, "signature", ""),
            403,
            "another account",
        ),
        (
            replace_field(&post, "form", "vote2"),
            409,
            "has a new version",
        ),
        (
            replace_field(&post, "prepared-ballot", "{"),
            422,
            "prepared-ballot is malformed",
        ),
    ];
    for (post, status, text) in refused {
        ada.post_vote(&post).await.shows(status, text);
        ada.shows(status, "role=\"alert\"");
    }
    let altered = replace_field(&post, "prepared-ballot", &altered.to_string());
    assert!(ada.post_vote(&altered).await.html.contains("sign again"));

    coop.wait(14 * DAY).await;
    ada.post_vote(&post).await.shows(409, "Voting has closed");
    assert!(adas_ballot(&coop).await.is_none());
    assert_eq!(reason_expiries(&coop).await, expiries);
}

#[tokio::test]
async fn a_reason_has_an_expiry_while_the_first_post_waits_for_a_slow_node() {
    let (coop, mut ada, proxy) = Box::pin(open_proposal_with_proxy()).await;
    let gate = Gate::default();
    disturb_queries(&coop, &proxy, Fault::Held(gate.clone())).await;
    let meanwhile = async {
        gate.reached(1).await;
        // A timeout or a closed tab would end the request here.
        let expiries = reason_expiries(&coop).await;
        gate.open();
        expiries
    };
    let (_, expiries) = tokio::join!(ada.prepare("vote1", &NO), meanwhile);
    assert!(matches!(expiries[..], [1..=i64::MAX]), "{expiries:?}");

    coop.club.while_polling(ada.sign()).await;
    assert_eq!(adas_ballot(&coop).await.unwrap().revision, 1);
}

#[tokio::test]
async fn a_second_post_casts_nothing_while_the_node_is_stopped_and_can_be_repeated() {
    let (coop, mut ada, proxy) = Box::pin(open_proposal_with_proxy()).await;
    let post = ada.prepare("vote1", &NO).await.signed_vote("Ada");
    let expiries = reason_expiries(&coop).await;
    disturb_queries(&coop, &proxy, Fault::Gone).await;
    ada.post_vote(&post)
        .await
        .shows(503, "Try again in a minute")
        .shows(503, "role=\"alert\"");
    assert!(adas_ballot(&coop).await.is_none());
    assert_eq!(reason_expiries(&coop).await, expiries);

    proxy.clear();
    coop.club.while_polling(ada.post_vote(&post)).await;
    assert!(reason_expiries(&coop).await.is_empty());
    ada.open(&page(&coop).await)
        .await
        .shows(200, "You voted no")
        .shows(200, REASON);
}

#[tokio::test]
async fn a_session_that_ends_during_the_prompt_keeps_the_reason_but_not_the_choice() {
    let (coop, mut ada, _) = open_proposal().await;
    let post = ada.prepare("vote1", &NO).await.signed_vote("Ada");
    ada.cookies.remove("folkmoot-session");
    ada.post_vote(&post).await.shows(403, "card stack prompt");
    let [kept] = &stored(&coop, "unsent").await[..] else {
        panic!("expected one form");
    };
    assert!(kept.contains(REASON) && !kept.contains("choice"), "{kept}");
}

#[tokio::test]
async fn any_of_a_seats_passkeys_can_sign() {
    let (coop, mut ada, _) = open_proposal().await;
    devices::add(&coop, &mut ada, "Hana").await;
    ada.open(&page(&coop).await).await;
    let post = ada.prepare("vote1", &NO).await.signed_vote("Hana");
    coop.club.while_polling(ada.post_vote(&post)).await;
    assert_eq!(adas_ballot(&coop).await.unwrap().by, key_of("Hana"));
}

#[tokio::test]
async fn wallets_voting_cards_and_browsers_without_scripts_use_the_page_for_signing() {
    let (mut coop, mut ada, mut bo) = open_proposal().await;
    let page = page(&coop).await;
    coop.eve.open(&page).await.prepare("vote1", &NO).await;
    ada.send("vote1", &NO).await;

    bo.open("/wallet").await;
    bo.send("challenge", &[("wallet", &key_of("Bo"))]).await;
    let challenge = bo.json().unwrap();
    let signature = bo.sign_as("Bo", challenge["text"].as_str().unwrap());
    let with_card = [
        ("challenge", challenge["challenge"].as_str().unwrap()),
        ("signature", &signature.to_string()),
        ("card", "yes"),
    ];
    bo.send("connect", &with_card).await;
    bo.open(&page).await.prepare("vote1", &NO).await;

    for voter in [&mut coop.eve, &mut ada, &mut bo] {
        assert!(voter.path.starts_with("/sign/"), "{}", voter.path);
        coop.club.while_polling(voter.sign()).await;
        voter.open(&page).await.shows(200, "You voted no");
    }
}
