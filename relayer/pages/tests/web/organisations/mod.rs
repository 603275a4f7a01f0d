//! Seven kinds of organisation enter their own rules with forms alone, and decide by them.

mod setup;

pub(crate) use self::setup::Organisation;
use harness::venture::at;

use crate::rules_editor::Answers;

const STATEMENT: &str = "propose/statement";
const ORDINARY: &str = "procedure:ordinary";
const RULE_CHANGES: &str = "procedure:foundations";
const BY_MEMBERS: (&str, &str) = ("decided-by", "members");

/// Three directors with staggered terms, and three other members.
const WITH_BOARD: [&str; 6] = [
    "Treasurer, Board;2026-12-01",
    "Board;2027-12-01",
    "Board;2027-12-01",
    ";",
    ";",
    ";",
];

#[rustfmt::skip]
const BOARD_MANAGES: Answers = &[
    ("rule-powers-pay", "on"), ("rule-pay-each", "200"), ("rule-pay-total", "500"), ("rule-powers-statement", "on"),
    ("rule-powers-vacancies", "on"), ("rule-powers-officer-chair", "on"), ("rule-powers-officer-secretary", "on"),
    ("rule-powers-officer-treasurer", "on"),
];
#[rustfmt::skip]
const BOARD_EXPELS: Answers = &[
    ("rule-powers-expel", "on"), ("rule-powers-suspend", "on"), ("rule-vote-share", "2/3"), ("rule-vote-base", "all"),
];
const UNLESS_BLOCKED: Answers = &[
    ("rule-method", "consent"),
    ("rule-consent-days", "0"),
    ("rule-quorum", "0"),
    ("rule-days", "14"),
];

#[tokio::test]
async fn a_federation_whose_major_matters_need_most_members() {
    let most = ("rule-consent-yes", "50");
    #[rustfmt::skip]
    let forms: &[(&str, Answers)] = &[
        (ORDINARY, UNLESS_BLOCKED),
        ("new-rule", &[("rule-matter", "chosen"), ("rule-name", "Major"), most]),
        ("new-rule", &[("rule-matter", "admit"), most]),
        ("new-rule", &[("rule-matter", "Payments"), most]),
    ];
    let people = ["Treasurer;", ";", ";", ";"];
    let mut federation = Organisation::found("federation-with-dues", &people, forms).await;
    federation.fund().await;
    federation.propose(STATEMENT, &[]).await;
    assert_eq!(federation.result("-y", 14).await, "executed");
    federation
        .propose(STATEMENT, &[("decided-by", "rule:Major")])
        .await;
    assert_eq!(federation.result("-y", 14).await, "rejected");
    federation.pay("50").await;
    assert_eq!(federation.result("-y", 14).await, "rejected");
    federation.pay("50").await;
    assert_eq!(federation.result("-yy", 14).await, "executed");
}

#[tokio::test]
async fn a_network_that_works_by_consent_but_expels_by_vote() {
    #[rustfmt::skip]
    let forms: &[(&str, Answers)] = &[
        ("new-rule", &[("rule-matter", "expel"), ("rule-vote-share", "75")]),
        (ORDINARY, UNLESS_BLOCKED),
        ("new-rule", &[("rule-matter", "chosen"), ("rule-name", "Special"), ("rule-quorum", "75")]),
        ("role:board", &[("term", "1825")]),
        ("new-power", &[
            ("rule-powers-pay", "on"), ("rule-pay-each", "100"), ("rule-pay-total", "100"), ("rule-powers-admit", "on"),
            ("rule-powers-expel", "on"), ("rule-powers-officer-chair", "on"),
        ]),
    ];
    let mut network = Organisation::found("association", &WITH_BOARD, forms).await;
    network.propose(STATEMENT, &[]).await;
    assert_eq!(network.result("yyyb", 14).await, "blocked");
    network
        .propose(STATEMENT, &[("decided-by", "rule:Special")])
        .await;
    assert_eq!(network.result("yyyy", 14).await, "no_quorum");
    network
        .propose("propose/appoint", &[("role", "chair"), ("seat", "2")])
        .await;
    assert_eq!(network.result("yy", 0).await, "executed");
    network
        .propose("propose/remove", &[("seat", "6"), BY_MEMBERS])
        .await;
    assert_eq!(network.result("nyyyy", 7).await, "executed");
}

#[tokio::test]
async fn a_users_cooperative_without_a_quorum() {
    #[rustfmt::skip]
    let forms: &[(&str, Answers)] = &[
        (ORDINARY, &[("rule-quorum", "0"), ("rule-days", "6")]),
        (RULE_CHANGES, &[("rule-vote-share", "75%"), ("rule-quorum", "0"), ("rule-days", "10")]),
        ("new-role", &[("rule-role-name", "moderator"), ("places", "3")]),
    ];
    let mut coop = Organisation::found("association", &[";"; 4], forms).await;
    coop.has_rules(&["Moderator", "No quorum"]).await;
    coop.propose(STATEMENT, &[]).await;
    assert_eq!(coop.result("y", 6).await, "executed");
    coop.propose_bylaws(&[
        ("notice-days", "2"),
        ("counting-days", "3"),
        ("demand-percent", "10"),
        ("support-percent", "10"),
        ("max-proxies", "2"),
    ])
    .await;
    coop.wait(7).await;
    assert_eq!(coop.result("yyn", 10).await, "rejected");
}

#[tokio::test]
async fn a_worker_cooperative_that_admits_unanimously() {
    let quorum = ("rule-quorum", "60");
    #[rustfmt::skip]
    let forms: &[(&str, Answers)] = &[
        (ORDINARY, &[quorum]),
        (RULE_CHANGES, &[("rule-vote-share", "2/3"), quorum]),
        ("procedure:budget", &[("rule-vote-share", "50"), quorum]),
        ("new-rule", &[("rule-matter", "admit"), ("rule-vote-share", "100"), ("rule-vote-base", "all")]),
        ("new-rule", &[("rule-matter", "recall"), ("rule-vote-share", "2/3")]),
        ("role:board", &[("term", "730")]),
        ("new-power", BOARD_MANAGES),
        ("new-power", BOARD_EXPELS),
        ("meetings", &[("rule-callers-board", "on"), ("rule-notice", "10"), ("rule-demand-share", "20"), ("meeting-notice", "10")]),
        ("elections", &[("rule-delegation", "never"), ("notice-days", "10"), ("bylaw-elections", "on"), ("secret-for-statement", "on")]),
    ];
    let mut coop = Organisation::found("worker-cooperative", &WITH_BOARD, forms).await;
    coop.has_rules(&[
        "730 days, and continues",
        "60% (4 of 6)",
        "secret for elections and general decisions",
    ])
    .await;
    coop.fund().await;
    coop.pay("200").await;
    assert_eq!(coop.result("yy", 0).await, "executed");
    coop.pay("201").await;
    assert_eq!(coop.result("yyy", 7).await, "no_quorum");
    let key = crate::key_of("Gus");
    coop.propose(
        "propose/admit",
        &[("name", "Gus"), ("wallet", &key), ("standing", "core")],
    )
    .await;
    assert_eq!(coop.result("yyyyy", 7).await, "rejected");
}

#[tokio::test]
async fn a_cooperative_in_which_recalling_is_harder_than_electing() {
    #[rustfmt::skip]
    let forms: &[(&str, Answers)] = &[
        (ORDINARY, &[("rule-quorum", "50.01")]),
        (RULE_CHANGES, &[("rule-vote-share", "75"), ("rule-quorum", "50.01")]),
        ("new-rule", &[("rule-matter", "elect")]),
        ("new-rule", &[("rule-matter", "recall"), ("rule-vote-share", "2/3")]),
        ("role:board", &[("term", "730"), ("places", "4")]),
        ("new-power", BOARD_MANAGES),
        ("new-power", &[("rule-powers-expel", "on")]),
        ("meetings", &[("rule-callers-board", "on"), ("rule-notice", "30"), ("rule-demand-share", "5"), ("rule-demand-members", "250")]),
        ("elections", &[("rule-delegation", "never")]),
    ];
    let mut coop = Organisation::found("association", &WITH_BOARD, forms).await;
    coop.has_rules(&["or by 250 if that is fewer", "(4 of 6)"])
        .await;
    let dev = [("role", "board"), ("seat", "4"), BY_MEMBERS];
    coop.propose("propose/appoint", &dev).await;
    assert_eq!(coop.result("yyy-nn", 7).await, "executed");
    coop.propose("propose/release", &dev).await;
    assert_eq!(coop.result("yyy-nn", 7).await, "rejected");
}

#[tokio::test]
async fn a_housing_cooperative_that_votes_when_consensus_fails() {
    #[rustfmt::skip]
    let forms: &[(&str, Answers)] = &[
        ("new-rule", &[("rule-matter", "expel"), ("rule-vote-share", "2/3"), ("rule-vote-base", "all")]),
        (ORDINARY, &[("rule-method", "both"), ("rule-consent-days", "2")]),
        ("new-rule", &[("rule-matter", "admit")]),
        ("new-power", &[("rule-office", "secretary"), ("rule-powers-pay", "on"), ("rule-pay-each", "40"), ("rule-pay-total", "200")]),
    ];
    let people = ["Treasurer;", "Treasurer;", "Secretary;", ";", ";", ";"];
    let mut house = Organisation::found("housing-cooperative", &people, forms).await;
    house.fund().await;
    house.pay("40").await;
    assert_eq!(house.result("--y", 0).await, "executed");
    house.propose(STATEMENT, &[]).await;
    assert_eq!(house.result("yyb", 7).await, "resolving");
    house.wait(2).await;
    assert_eq!(house.result("yyn", 7).await, "executed");
    house.propose("propose/remove", &[("seat", "6")]).await;
    assert_eq!(house.result("yyy", 7).await, "rejected");

    let dues = at(&house.group, "dues");
    let rent = [
        ("dues-amount", "300"),
        ("dues-every", "four-weeks"),
        ("dues-from", "2026-02-01"),
    ];
    let treasurer = house.members[0].open(&dues).await;
    treasurer
        .send("set-dues", &rent)
        .await
        .shows(200, "every four weeks");
    // The third period begins on 29 March, three days before a monthly one would.
    let then: jiff::Timestamp = "2026-03-30T00:00:00Z".parse().unwrap();
    let now = house.site.club.world.now().await;
    house
        .site
        .wait(then.as_second().cast_unsigned() - now)
        .await;
    let mut tenant = house.site.signed_in("Dev").await;
    tenant.open(&dues).await.shows(200, "You owe €900");
}

#[tokio::test]
async fn a_consumer_cooperative_whose_motions_need_four_fifths() {
    #[rustfmt::skip]
    let forms: &[(&str, Answers)] = &[
        (ORDINARY, &[("rule-vote-share", "80"), ("rule-quorum", "20"), ("rule-quorum-cap", "40")]),
        ("new-rule", &[("rule-matter", "elect"), ("rule-vote-share", "50")]),
        ("new-rule", &[("rule-matter", "recall"), ("rule-vote-share", "75")]),
        ("role:board", &[("term", "1095")]),
        ("new-power", BOARD_MANAGES),
        ("new-power", BOARD_EXPELS),
        ("meetings", &[("rule-callers-board", "on"), ("rule-notice", "30"), ("rule-demand-share", "5")]),
    ];
    let mut coop = Organisation::found("consumer-cooperative", &WITH_BOARD, forms).await;
    coop.has_rules(&["20%, or 40 if fewer (2 of 6)"]).await;
    coop.propose(STATEMENT, &[BY_MEMBERS]).await;
    assert_eq!(coop.result("yyyn", 7).await, "rejected");
    coop.propose(STATEMENT, &[BY_MEMBERS]).await;
    assert_eq!(coop.result("yyyyn", 7).await, "executed");
    coop.propose("propose/remove", &[("seat", "6")]).await;
    assert_eq!(coop.result("yy", 1).await, "delayed");
    assert_eq!(coop.result("", 7).await, "executed");
}
