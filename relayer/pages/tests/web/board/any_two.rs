//! A board whose bills any two directors approve, and a proposer who votes with the same signature.

use folkmoot_services::founding::links::ANYBODY;
use harness::setup::Setup;
use harness::venture::books::{PAY, follow};
use harness::venture::{Venture, at};
use harness::world::World;
use serde_json::json;

use super::{
    BOARD_DECIDES, LIST, LUIS, MAYA, MEMBERS_DECIDE, PRIYA, Shop, TOM, WES, press, recipients,
    rules, send_filled_in,
};
use crate::complete_group::found_complete;
use crate::first_officers::site;
use crate::remote_steps::save_page;
use crate::rules_editor::{Answers, edit, open_part, review, try_edit};
use crate::{Browser, DAY};

const TICKED: &str = "name=\"also-vote\" checked";
const UNTICKED: &str = "name=\"also-vote\">";
const ANY_TWO: Answers = &[("rule-pay-by", "two")];
/// The first eight are directors.
const NAMES: [&str; 9] = [
    "Maya", "Luis", "Tom", "Priya", "Wes", "Kim", "Ivy", "Joe", "Zoe",
];
const ZOE: usize = 8;

impl Shop {
    /// Any two of eight directors pay $200 at a time, and $300 a month.
    async fn with_eight_directors() -> Self {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let mut list = "Name;Email;Role".to_owned();
            for (index, name) in NAMES.into_iter().enumerate() {
                let role = match index {
                    TOM => "Treasurer, board",
                    ZOE => "",
                    _ => "Board",
                };
                list += &format!("\n{name};{}@example.org;{role}", name.to_lowercase());
            }
            let dollars = |cents: &str| json!({ "amount": cents, "denom": "books~USD" });
            let total = json!({ "amount": dollars("30000"), "period": 30 * DAY });
            let rule = json!({ "name": "board", "office": "board", "each": dollars("20000"), "total": total, "period": 3 * DAY });
            let rules = json!([{ "any_two": rule }]).to_string();
            let site = site().await;
            let (group, mut members) = found_complete(&site, &[("rules", &rules)], &list).await;
            site.fund(&group, &mut members[TOM..]).await;
            Self {
                site,
                group,
                members,
            }
        };
        SETUP.copy(build).await
    }

    async fn bill(&mut self, member: usize, amount: &str) -> &mut Browser {
        let answers = [
            ("title", "Hinges"),
            ("amount", amount),
            ("supplier", "Hinge Ltd"),
        ];
        self.review(member, "payments/new?payee=supplier", &answers)
            .await
    }

    async fn votes(&mut self, voters: std::ops::Range<usize>, choice: &str) {
        let voters = &mut self.members[voters];
        self.site.decide(&self.group, voters, choice).await;
    }

    async fn status(&self, proposal: &str) -> String {
        let decision = self.get(proposal).await;
        decision["status"].as_str().unwrap().to_owned()
    }
}

#[tokio::test]
async fn a_directors_bill_takes_two_signatures_from_request_to_paid() {
    let mut shop = Shop::with_eight_directors().await;
    shop.site.club.mail().await;
    let maya = shop.bill(MAYA, "30").await;
    maya.shows(200, BOARD_DECIDES).shows(200, TICKED);
    maya.shows(200, "Any two Yes votes approve it");
    assert!(maya.text_to_sign().contains("and vote yes"));
    save_page(maya, "also-vote");
    let bill = shop.sign(MAYA).await;
    let receipt = shop.members[MAYA].path.clone();
    let maya = shop.members[MAYA].open(&receipt).await;
    maya.shows(200, "and voted Yes");
    let mails = shop.site.club.mail().await;
    assert!(!recipients(&mails, ": vote on").contains("maya"));

    let luis = follow(&mut shop.members[LUIS], "Hinges").await;
    luis.lacks("majority needed is only");
    luis.shows(200, "1 of 2 approvals").lacks("in favour");
    save_page(luis, "any-two-bill");
    shop.votes(LUIS..TOM, "yes").await;
    assert_eq!(shop.status(&bill).await, "executed");
    let tom = follow(&mut shop.members[TOM], PAY).await;
    let mark = harness::browser::form(tom, "mark-paid");
    let transfer = [("bank-reference", "Transfer 1")];
    tom.send(&mark, &transfer).await.shows(200, "");
    assert!(!tom.path.starts_with("/sign/"));
    shop.home(TOM).await.lacks(PAY);
}

#[tokio::test]
async fn two_of_five_to_eight_directors_approve_at_once_and_one_does_not() {
    let mut shop = Shop::with_eight_directors().await;
    for directors in (5..=8).rev() {
        shop.bill(MAYA, "10").await;
        let approved = shop.sign(MAYA).await;
        shop.votes(TOM..directors, "no").await;
        assert_eq!(shop.status(&approved).await, "open", "{directors}");
        shop.votes(LUIS..TOM, "yes").await;
        assert_eq!(shop.status(&approved).await, "executed", "{directors}");

        shop.bill(MAYA, "10").await;
        let unsupported = shop.sign(MAYA).await;
        shop.site.wait(3 * DAY).await;
        let status = shop.status(&unsupported).await;
        assert!(!["open", "executed"].contains(&status.as_str()), "{status}");

        let last = &mut shop.members[directors - 1];
        shop.site.resign(last, &shop.group, "board").await;
        shop.site.wait(1).await;
    }
    shop.bill(MAYA, "10").await.shows(200, MEMBERS_DECIDE);
}

#[tokio::test]
async fn two_directors_cannot_exceed_either_limit() {
    let mut shop = Shop::with_eight_directors().await;
    shop.bill(MAYA, "200").await;
    shop.sign(MAYA).await;
    shop.votes(LUIS..TOM, "yes").await;
    for (amount, reason) in [("200.01", "at most $200"), ("100.01", "only $100")] {
        let maya = shop.bill(MAYA, amount).await;
        maya.shows(200, MEMBERS_DECIDE)
            .shows(200, reason)
            .shows(200, UNTICKED);
        maya.send("decider0", &[("decided-by", "rule:board")])
            .await
            .shows(409, "Hinges");
    }
}

#[tokio::test]
async fn a_quorum_of_two_is_refused_for_vacancies_and_a_quorum_of_one_for_payments() {
    let mut shop = Shop::with_eight_directors().await;
    let maya = shop.page(MAYA, "propose/rule").await;
    maya.shows(200, "Any two directors").shows(200, "2 of 8");
    save_page(maya, "any-two-table");
    edit(maya, "special:board", &[]).await;
    maya.shows(200, "name=\"rules\" value=\"[]\"");
    #[rustfmt::skip]
    let refused: [(&str, Answers, u16, &str); 3] = [
        ("new-power", &[("rule-powers-vacancies", "on"), ("rule-quorum", "2/8")], 400, "at least half"),
        ("special:board", &[("rule-pay-by", "vote"), ("rule-quorum", "1/8")], 400, "at least two places"),
        (
            "new-power",
            &[("rule-office", "chair"), ("rule-powers-pay", "on"), ("rule-pay-each", "5"), ("rule-pay-total", "5"), ANY_TWO[0]],
            422,
            "at least 2 places",
        ),
    ];
    for (part, answers, status, reason) in refused {
        let maya = shop.page(MAYA, "propose/rule").await;
        try_edit(maya, part, answers).await;
        maya.shows(status, reason);
    }
}

#[tokio::test]
async fn a_payee_is_neither_offered_a_vote_on_her_expenses_nor_asked_for_one() {
    let mut shop = Shop::with_eight_directors().await;
    shop.site.club.mail().await;
    let expenses = [("title", "Stamps"), ("amount", "5")];
    let luis = shop.review(LUIS, "payments/new?payee=me", &expenses).await;
    luis.shows(200, BOARD_DECIDES).lacks("Also vote Yes");
    luis.send("own-vote", &[("also-vote", "on")]).await;
    assert!(!luis.text_to_sign().contains("vote yes"));
    shop.sign(LUIS).await;
    let mails = shop.site.club.mail().await;
    assert_eq!(recipients(&mails, ": vote on"), "ivy joe kim priya tom wes");
    shop.home(LUIS).await.lacks("Stamps");
    shop.home(MAYA).await.shows(200, "Stamps");
    shop.bill(ZOE, "5").await.lacks("Also vote Yes");
}

#[tokio::test]
async fn a_proposer_ticks_and_unticks_her_vote_and_keeps_it_when_others_decide() {
    let mut shop = Shop::open().await;
    let luis = shop.bill(LUIS, "30").await;
    let first = luis.shows(200, TICKED).path.clone();
    press(luis, "Ask the members instead")
        .await
        .shows(200, TICKED);
    assert!(luis.text_to_sign().contains("open a proposal and vote yes"));
    luis.send("own-vote", &[]).await.shows(200, UNTICKED);
    luis.shows(200, MEMBERS_DECIDE);
    let bill = shop.sign(LUIS).await;
    shop.page(LUIS, &bill).await.shows(200, "id=\"form-vote\"");
    // Back leads to the one request, which is now signed.
    let luis = shop.members[LUIS].open(&first).await;
    luis.shows(200, "You proposed").lacks("id=\"form-sign\"");

    let answers = [("title", "Open on Sundays"), ("who-decides", "major")];
    let priya = shop.review(PRIYA, "propose/statement", &answers).await;
    priya.shows(200, UNTICKED);
    send_filled_in(priya, "own-vote", &[("also-vote", "on")])
        .await
        .shows(200, TICKED)
        .shows(200, "under the rule “major”");
    let statement = shop.sign(PRIYA).await;
    let tally = &shop.get(&statement).await["result"]["tally"];
    assert_eq!(tally["seats"]["yes"], "1");

    // A rule change has a notice period, so nobody can vote on it yet.
    let wes = shop.page(WES, "propose/rule").await;
    edit(wes, "special:board", ANY_TWO).await;
    review(wes).await;
    wes.awaits_signature().lacks("Also vote Yes");
}

#[tokio::test]
async fn an_existing_board_gets_the_rule_which_then_follows_its_places() {
    let mut shop = Shop::open().await;
    let wes = shop.page(WES, "propose/rule").await;
    open_part(wes, "special:board").await;
    wes.shows(200, "even if all the others vote against");
    save_page(wes, "any-two-form");
    let wes = shop.page(WES, "propose/rule").await;
    edit(wes, "special:board", ANY_TWO).await;
    review(wes).await;
    shop.sign(WES).await;
    for places in [None, Some("5"), Some("4")] {
        if let Some(places) = places {
            shop.propose_places("board", places).await;
        }
        shop.site
            .decide_on_rules(&shop.group, &mut shop.members, "yes")
            .await;
        let rules = shop.get("rules").await;
        let row = &rules["table"][1];
        assert_eq!(row["passes_with"], "Any two directors", "{rules}");
        assert_eq!(row["quorum"], format!("2 of {}", places.unwrap_or("3")));
        let others = rules["table"][0]["matter"].as_str().unwrap();
        assert!(others.contains("expelling"), "{others}");
        assert!(!others.contains("payments"), "{others}");
    }

    shop.site
        .resign(&mut shop.members[TOM], &shop.group, "board")
        .await;
    shop.propose_places("board", "3").await;
    shop.site
        .decide_on_rules(&shop.group, &mut shop.members, "yes")
        .await;
    let expenses = [("title", "Stamps"), ("amount", "5")];
    shop.review(MAYA, "payments/new?payee=me", &expenses)
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(200, "who would receive the money");
}

#[tokio::test]
async fn a_group_on_the_previous_contract_is_offered_none_of_this() {
    let world = World::with_group_version(&["founder", "carrier"], "0.4.3").await;
    let site = Venture::in_world(world, vec![ANYBODY.to_owned()]).await;
    let (group, mut members) = found_complete(&site, &[("rules", &rules())], LIST).await;
    site.fund(&group, &mut members[TOM..]).await;
    let mut shop = Shop {
        site,
        group,
        members,
    };
    shop.bill(MAYA, "5")
        .await
        .shows(200, BOARD_DECIDES)
        .lacks("Also vote Yes");
    for (part, field) in [
        ("special:board", "rule-pay-by"),
        ("elections", "room-handover"),
    ] {
        let maya = shop.page(MAYA, "propose/rule").await;
        open_part(maya, part).await;
        maya.shows(200, "After a software update").lacks(field);
    }
    let edits = json!({ "edits": [{ "elect_in_room": true }, { "handover": true }] });
    let voting = json!({ "proposal": { "title": "A matter" }, "rule": "", "vote": true });
    let act = json!({ "act": { "propose_under": voting } });
    for (route, body) in [("rules/proposal", edits), ("prepare", act)] {
        let path = format!("/api/v1{}", at(&shop.group, route));
        let (_, refusal) = shop.members[MAYA].api_post(&path, &body).await;
        assert_eq!(refusal["type"], "/problems/would-need-upgrade", "{refusal}");
    }
}
