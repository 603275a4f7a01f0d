//! The editor for the table of rules in an existing group, and its REST routes.

use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{Venture, at};
use serde_json::{Value, json};

use super::every_proposal::form::fill_in;
use super::two_sites::TwoSites;
use super::{Browser, Club, DAY, Secret, between};

pub(super) type Answers<'a> = &'a [(&'a str, &'a str)];

const EXPULSION: Answers = &[("rule-matter", "expel"), ("rule-vote-share", "62,5")];
const BOARD: Answers = &[
    ("rule-powers-pay", "on"),
    ("rule-pay-each", "100"),
    ("rule-pay-total", "250"),
];

/// Sends a form as the page shows it, apart from the answers. `button` is the name and value of the pressed button.
pub(super) async fn press(
    member: &mut Browser,
    form: &str,
    answers: Answers<'_>,
    button: (&str, &str),
) {
    member.shows(member.status, &format!("id=\"form-{form}\""));
    let html = between(&member.html, &format!("id=\"form-{form}\""), "</form>");
    for (name, _) in answers {
        assert!(
            html.contains(&format!("name=\"{name}\"")),
            "{form} has no {name}"
        );
    }
    let named = html.split_once("name=\"form\" value=\"");
    let id = named
        .map_or("", |(_, rest)| between(rest, "", "\""))
        .to_owned();
    let answers: Vec<_> = answers
        .iter()
        .map(|(name, value)| (name.to_string(), value.to_string()))
        .collect();
    let values = fill_in(&member.html, form, &answers).unwrap();
    let mut fields: Vec<_> = values
        .iter()
        .map(|(name, value)| (&**name, &**value))
        .collect();
    fields.push(button);
    member.send(&id, &fields).await;
}

pub(super) async fn open_part(member: &mut Browser, part: &str) {
    member.shows(200, &format!("name=\"edit-rules\" value=\"{part}\""));
    press(member, "edit-rules", &[], ("edit-rules", part)).await;
}

pub(super) async fn try_edit(member: &mut Browser, part: &str, answers: Answers<'_>) {
    open_part(member, part).await;
    press(member, "save-rule", answers, ("button", "save-rule")).await;
}

/// Changes one part, from the editor's table and back to it.
pub(super) async fn edit(member: &mut Browser, part: &str, answers: Answers<'_>) {
    try_edit(member, part, answers).await;
    member.shows(200, "Who decides what");
}

/// Saves the form of the part that the editor shows.
pub(super) async fn save_part(member: &mut Browser, answers: Answers<'_>) {
    press(member, "save-rule", answers, ("button", "save-rule")).await;
}

/// Saves the election rules, with only the checkboxes for bylaws that the answers tick.
pub(super) async fn save_bylaws(member: &mut Browser, answers: Answers<'_>) {
    let html = member.html.clone();
    let names = html.split(" name=\"").map(|rest| between(rest, "", "\""));
    let kinds = ["bylaw-", "notice-for-", "secret-for-"];
    let boxes = names.filter(|name| kinds.iter().any(|kind| name.starts_with(kind)));
    let all: Vec<_> = boxes
        .map(|name| (name, ""))
        .chain(answers.iter().copied())
        .collect();
    save_part(member, &all).await;
    member.shows(200, "Who decides what");
}

async fn remove(member: &mut Browser, part: &str) {
    open_part(member, part).await;
    press(member, "save-rule", &[], ("button", "remove-rule")).await;
}

pub(super) async fn review(member: &mut Browser) {
    press(member, "review", &[], ("button", "review")).await;
}

pub(super) async fn rules_of(member: &Browser, group: &str) -> Value {
    let (status, rules) = member
        .api_get(&format!("/api/v1{}", at(group, "rules")))
        .await;
    assert_eq!(status, 200, "{rules}");
    rules
}

fn matters(rules: &Value) -> Vec<&str> {
    let rows = rules["table"].as_array().unwrap().iter();
    rows.map(|row| row["matter"].as_str().unwrap()).collect()
}

/// Proposes the changes that the member's editor holds.
pub(super) async fn propose_edits(club: &Club, member: &mut Browser) {
    club.while_polling(review(member)).await;
    club.while_polling(member.sign()).await;
}

#[tokio::test]
async fn many_edits_become_one_proposal_that_shows_them_all() {
    let (site, mut hikers, _) = Venture::clubs().await;
    let club = &site.hikers;
    let hana = &mut hikers[0];
    hana.open(&at(club, "propose/rule"))
        .await
        .lacks("form-review");
    edit(hana, "new-power", BOARD).await;
    edit(hana, "role:board", &[("term", "1095")]).await;
    edit(hana, "new-rule", EXPULSION).await;
    edit(
        hana,
        "new-rule",
        &[
            ("rule-matter", "chosen"),
            ("rule-name", "<b>Major"),
            ("rule-vote-share", "4/7"),
        ],
    )
    .await;
    for limit in ["900", "300", "600"] {
        edit(
            hana,
            "new-rule",
            &[("rule-matter", "large-payments"), ("rule-above", limit)],
        )
        .await;
    }
    edit(
        hana,
        "procedure:ordinary",
        &[("rule-quorum", "0"), ("rule-quorum-cap", "40")],
    )
    .await;
    edit(
        hana,
        "meetings",
        &[
            ("rule-callers-board", "on"),
            ("rule-demand-share", "5"),
            ("rule-closing", "meeting"),
        ],
    )
    .await;
    edit(hana, "elections", &[("notice-days", "10")]).await;
    hana.shows(200, "never closes with a meeting")
        .lacks("<b>Major");
    review(hana).await;
    let expected = [
        "Up to $100 at a time, and $250 in all",
        "62.5%",
        "4/7",
        "There is no quorum",
        "40 of them",
        "demanded by at least 5%",
        "until they are replaced",
        "10 days",
    ];
    for text in expected {
        hana.shows(200, text).lacks("<b>Major");
    }
    site.club.while_polling(hana.sign()).await;
    site.decide_on_rules(club, &mut hikers, "yes").await;

    assert_eq!(site.view(club).await.proposals, 1);
    hikers[1].open(&at(club, "charter")).await;
    for text in expected {
        hikers[1].shows(200, text).lacks("<b>Major");
    }
    let rules = rules_of(&hikers[1], club).await;
    assert_eq!(
        matters(&rules),
        [
            "Everyday payments",
            "Recalling a director or an officer",
            "Expelling members and suspending a member's vote",
            "<b>Major",
            "Rule changes and software updates",
            "Payments above $900",
            "Payments above $600",
            "Payments above $300",
            "Everything else",
            "Voting on joint decisions"
        ]
    );
    assert_eq!(rules["table"][0]["quorum"], "Half (2 of 3)");
    assert_eq!(rules["rules"]["meetings"]["notice"], 14 * DAY);
}

#[tokio::test]
async fn a_form_that_is_sent_unchanged_changes_nothing_in_any_preset() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    for preset in [
        "consumer-cooperative",
        "consensus-community",
        "sociocratic-circle",
    ] {
        let answers = [("name", preset), ("preset", preset)];
        let (group, [mut member, ..]) = site
            .found("/found/group", &answers, ["Tia", "Tom", "Ty"])
            .await;
        let table = member.open(&at(&group, "propose/rule")).await.html.clone();
        let has_bylaws = rules_of(&member, &group).await["rules"]["bylaws"].is_object();
        for button in table.split("name=\"edit-rules\" value=\"").skip(1) {
            let part = between(button, "", "\"");
            if !part.starts_with("new-") && (part != "elections" || has_bylaws) {
                edit(&mut member, part, &[]).await;
                member.shows(200, "name=\"rules\" value=\"[]\"");
            }
        }
    }
}

#[tokio::test]
async fn a_plain_group_adopts_a_board_and_elections_at_once() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let (group, mut members) = site
        .found_plain_group("Circle", "consensus-community", ["Tia", "Tom", "Ty"])
        .await;
    let tia = members[0].open(&at(&group, "propose/rule")).await;
    assert!(rules_of(tia, &group).await["rules"]["bylaws"].is_null());
    edit(tia, "new-role", &[("built-in-role", "treasurer")]).await;
    edit(tia, "new-power", &[("rule-powers-officer-treasurer", "on")]).await;
    edit(tia, "new-power", &[("rule-powers-admit", "on")]).await;
    edit(tia, "elections", &[]).await;
    site.club.while_polling(review(tia)).await;
    let shown = super::plain_words::visible_text(between(&tia.html, "<main", "Sign another way"));
    assert!(
        shown.contains("“board” for") && !shown.contains("board 2"),
        "{shown}"
    );
    site.club.while_polling(tia.sign()).await;
    site.decide(&group, &mut members, "yes").await;
    site.wait(21 * DAY).await;
    let election = at(&group, "propose/election?role=board");
    review(members[0].open(&election).await).await;
    assert!(members[0].shows(200, "board").path.starts_with("/sign/"));
}

#[tokio::test]
async fn a_mistake_is_explained_and_loses_no_earlier_edit() {
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    hana.open(&at(&site.hikers, "propose/rule")).await;
    edit(&mut hana, "new-power", BOARD).await;
    #[rustfmt::skip]
    let mistakes: [(&str, Answers, u16, &str); 11] = [
        ("procedure:ordinary", &[("rule-vote-share", "101")], 422, "up to 100"),
        ("procedure:ordinary", &[("rule-vote-share", "0")], 422, "above 0%"),
        ("procedure:ordinary", &[("rule-quorum", "1/0")], 422, "such as 2/3"),
        ("procedure:ordinary", &[("rule-quorum-cap", "9")], 422, "from 10 to"),
        ("new-rule", &[("rule-name", "ordinary"), ("rule-matter", "chosen")], 422, "already in use"),
        ("new-power", &[("rule-days", "4")], 422, "at least one matter"),
        ("special:board", &[("rule-pay-each", "300")], 422, "$300, but is $250"),
        ("special:board", &[("rule-quorum", "1/3")], 400, "at least half"),
        ("special:recall", &[("rule-vote-share", "80")], 400, "75%"),
        ("role:board", &[("term", "2200")], 422, "2196"),
        ("meetings", &[("rule-notice", "9"), ("rule-callers-board", "on")], 422, "can demand one"),
    ];
    for (part, answers, status, explanation) in mistakes {
        try_edit(&mut hana, part, answers).await;
        hana.shows(status, explanation)
            .shows(status, &format!("value=\"{}\"", answers[0].1));
        press(&mut hana, "edit-rules", &[], ("edit-rules", "table")).await;
        hana.shows(200, "Up to $100 at a time");
    }
    edit(&mut hana, "special:board", &[("rule-powers-admit", "on")]).await;
    hana.shows(200, "at most 1 a year").lacks("sway a vote");
    edit(&mut hana, "special:board", &[("rule-people", "5")]).await;
    hana.shows(200, "sway a vote");

    remove(&mut hana, "special:recall").await;
    hana.shows(400, "75%");
    press(&mut hana, "edit-rules", &[], ("edit-rules", "table")).await;
    remove(&mut hana, "role:board").await;
    hana.shows(200, "form-review").lacks("Everyday payments");
    remove(&mut hana, "special:recall").await;
    hana.shows(200, "Who decides what").lacks("form-review");
}

#[tokio::test]
async fn a_second_editor_sees_the_conflict_and_then_builds_on_the_new_rules() {
    let (site, mut hikers, _) = Venture::clubs().await;
    let editor = at(&site.hikers, "propose/rule");
    let mut slow = site.signed_in("Hedy").await;
    edit(slow.open(&editor).await, "new-power", BOARD).await;
    edit(hikers[0].open(&editor).await, "new-rule", EXPULSION).await;
    review(&mut hikers[0]).await;
    hikers[0].shows(200, "Change the voting rule: Expelling members");
    site.club.while_polling(hikers[0].sign()).await;
    site.wait(1).await;
    edit(hikers[1].open(&editor).await, "new-power", BOARD).await;
    review(&mut hikers[1]).await;
    hikers[1].lacks("conflicts with proposal");
    let other_majority = &[("rule-matter", "expel"), ("rule-vote-share", "70")];
    edit(hikers[1].open(&editor).await, "new-rule", other_majority).await;
    review(&mut hikers[1]).await;
    hikers[1].shows(200, "conflicts with proposal");

    site.decide_on_rules(&site.hikers, &mut hikers, "yes").await;
    review(&mut slow).await;
    slow.shows(200, "changed while you were editing")
        .shows(200, "62.5%");
    review(&mut slow).await;
    site.club.while_polling(slow.sign()).await;
    site.decide_on_rules(&site.hikers, &mut hikers, "yes").await;
    let rules = rules_of(&hikers[0], &site.hikers).await;
    assert_eq!(
        matters(&rules)[..2],
        [
            "Everyday payments",
            "Expelling members and suspending a member's vote"
        ]
    );
}

#[tokio::test]
async fn a_program_edits_the_rules() {
    let (site, mut hikers, [stranger, ..]) = Venture::clubs().await;
    let route = |name| format!("/api/v1{}", at(&site.hikers, name));
    let edits = json!({ "edits": [{ "quorum_cap": 40 }, { "calling": { "callers": ["chair"], "demand_members": 25 } }] });
    assert_eq!(stranger.api_get(&route("rules")).await.0, 403);
    assert_eq!(
        stranger.api_post(&route("rules/proposal"), &edits).await.0,
        403
    );
    for (edit, problem) in [
        (json!({ "quorum_cap": null }), "rules-unchanged"),
        (json!({ "quorum_cap": 3 }), "rules-invalid"),
        (json!({ "remove_procedure": "ordinary" }), "rules-invalid"),
        (json!({ "remove_role": "baker" }), "baker"),
        (
            json!({ "calling": { "callers": ["chair"] } }),
            "rules-no-demand",
        ),
    ] {
        let (status, answer) = hikers[0]
            .api_post(&route("rules/proposal"), &json!({ "edits": [edit] }))
            .await;
        assert!(
            status >= 400 && answer.to_string().contains(problem),
            "{answer}"
        );
    }
    let (_, built) = hikers[0].api_post(&route("rules/proposal"), &edits).await;
    let act = json!({ "act": { "propose": { "proposal": built["proposal"] } } });
    let (_, prepared) = hikers[0].api_post(&route("prepare"), &act).await;
    super::books_api::submit(&site.club, &hikers[0], "Hana", &prepared).await;
    site.decide_on_rules(&site.hikers, &mut hikers, "yes").await;
    assert_eq!(rules_of(&hikers[0], &site.hikers).await, built["result"]);
}

/// Gives a site the state that it has while its partner runs 0.1.1, which reports no release.
async fn forget_partners_release(site: Venture) -> Venture {
    change_links(site, "UPDATE links SET partner_release = NULL").await
}

/// Runs a statement on the relayer's database while the site is stopped.
pub(super) async fn change_links(site: Venture, update: &'static str) -> Venture {
    site.restarted(async |_, config| match &config.postgres {
        Some(Secret(url)) => {
            let db = sqlx::PgPool::connect(url).await.unwrap();
            sqlx::query(update).execute(&db).await.unwrap();
        }
        None => {
            let db = sqlx::SqlitePool::connect(config.database.to_str().unwrap())
                .await
                .unwrap();
            sqlx::query(update).execute(&db).await.unwrap();
            db.close().await;
        }
    })
    .await
}

#[tokio::test]
async fn a_joint_group_gets_special_rules_only_once_its_partners_site_can_read_them() {
    let (mut sites, mut members) = Box::pin(TwoSites::with_venture()).await;
    sites.country.set_connected(false).await;
    sites.town = Box::pin(forget_partners_release(sites.town)).await;
    let TwoSites { town, country } = &sites;
    let hana = &mut members.0[0];
    edit(
        hana.open(&at(&town.hikers, "propose/rule")).await,
        "new-rule",
        EXPULSION,
    )
    .await;
    edit(
        hana.open(&at(&town.venture, "propose/rule")).await,
        "procedure:ordinary",
        &[("rule-quorum", "60")],
    )
    .await;
    try_edit(hana, "new-rule", EXPULSION).await;
    hana.shows(409, "needs a newer Folkmoot")
        .shows(409, "Swimmers");
    let change = json!({ "special_rules": { "from": {}, "to": { "calling": { "notice": DAY } } } });
    let proposal = json!({ "title": "Notice", "actions": [{ "change_rules": { "version": 1, "changes": [change] } }] });
    let act =
        json!({ "act": { "propose_upstream": { "group": town.venture, "proposal": proposal } } });
    let (_, refusal) = hana
        .api_post(&format!("/api/v1{}", at(&town.hikers, "prepare")), &act)
        .await;
    assert_eq!(refusal["type"], "/problems/rules-need-newer-partner");

    country.set_connected(true).await;
    sites.wait(1).await;
    press(hana, "save-rule", &[], ("button", "save-rule")).await;
    review(hana).await;
    town.club.while_polling(hana.sign()).await;
    sites.wait(1).await;
    sites.both_agree(&mut members).await;
    sites.wait(30 * DAY).await;
    sites
        .until(&mut members.1[0], &at(&country.venture, "charter"), "62.5%")
        .await;

    country.set_connected(false).await;
    let town = Box::pin(forget_partners_release(sites.town)).await;
    assert_swimmers_are_refused_as_newcomers(&town).await;
}

#[tokio::test]
async fn a_joint_group_gets_the_topic_handover_only_once_its_partners_site_has_the_minimum_release()
{
    let (mut sites, mut members) = Box::pin(TwoSites::with_venture()).await;
    let route = format!("/api/v1{}", at(&sites.town.venture, "rules/proposal"));
    let with_handover = json!({ "edits": [{ "elect_in_room": true }, { "handover": true }] });
    sites.country.set_connected(false).await;
    let as_0_1_3 = "UPDATE links SET partner_release = '0.1.3'";
    sites.town = Box::pin(change_links(sites.town, as_0_1_3)).await;
    let hana = &mut members.0[0];
    let (_, refusal) = hana.api_post(&route, &with_handover).await;
    assert_eq!(refusal["type"], "/problems/rules-need-newer-partner");

    sites.country.set_connected(true).await;
    sites.wait(1).await;
    let (_, built) = hana.api_post(&route, &with_handover).await;
    let upstream = json!({ "group": sites.town.venture, "proposal": built["proposal"] });
    let act = json!({ "act": { "propose_upstream": upstream } });
    let prepare = format!("/api/v1{}", at(&sites.town.hikers, "prepare"));
    let (_, prepared) = hana.api_post(&prepare, &act).await;
    super::books_api::submit(&sites.town.club, hana, "Hana", &prepared).await;
    sites.wait(1).await;
    sites.both_agree(&mut members).await;
    sites.wait(30 * DAY).await;

    sites.country.set_connected(false).await;
    let town = Box::pin(change_links(sites.town, as_0_1_3)).await;
    assert_swimmers_are_refused_as_newcomers(&town).await;
}

async fn assert_swimmers_are_refused_as_newcomers(town: &Venture) {
    let client = &town.club.world.client;
    let query = json!({ "seats": {} });
    let seats: Vec<Value> = client.smart(&town.venture, &query).await.unwrap();
    let seat = seats.iter().find(|seat| seat["name"] == "Swimmers");
    let holder = &seat.unwrap()["holder"];
    let hana = town.signed_in("Hana").await;
    let path = format!("/api/v1{}", at(&town.hikers, "prepare"));
    for action in [
        json!({ "admit_seat": { "seat": { "name": "Swimmers", "holder": holder, "standing": "core" } } }),
        json!({ "appoint_house": { "group": holder["group"]["address"], "response_time": DAY } }),
    ] {
        let proposal = json!({ "title": "Welcome", "actions": [action] });
        let act = json!({ "propose_upstream": { "group": town.venture, "proposal": proposal } });
        let (_, refusal) = hana.api_post(&path, &json!({ "act": act })).await;
        assert_eq!(refusal["type"], "/problems/rules-need-newer-partner");
    }
}

#[tokio::test]
async fn a_proportion_can_be_typed_as_bylaws_write_it() {
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    hana.open(&at(&site.hikers, "propose/rule")).await;
    for (part, field, typed, shown) in [
        ("procedure:ordinary", "rule-vote-share", "66 2/3%", "2/3"),
        ("procedure:ordinary", "rule-vote-share", "¾", "75%"),
        ("procedure:ordinary", "rule-vote-share", "66.67%", "2/3"),
        ("procedure:ordinary", "rule-quorum", "33⅓ %", "1/3"),
        ("procedure:ordinary", "rule-quorum", "50% + 1", "50.01%"),
        ("elections", "demand-percent", "12,5", "12.5"),
    ] {
        edit(&mut hana, part, &[(field, typed)]).await;
        open_part(&mut hana, part).await;
        hana.shows(200, &format!("value=\"{shown}\""));
        press(&mut hana, "edit-rules", &[], ("edit-rules", "table")).await;
    }
}
