//! The rules screen, proposals that change rules, and the menu of proposals.

use folkmoot_api::changes::{ProcedureSetting, RuleChange, merge_rules};
use folkmoot_group::action::Action;
use folkmoot_presets::{Preset, Setting, deciding};
use folkmoot_protocol::changes::{bylaws_action, charter_action};
use folkmoot_rules::{Choice, ProposalId, Ratio, Rule, Seconds};
use folkmoot_words::{Language, Words};

use super::coop::{Coop, LIST};
use super::remote_steps::save_page;
use super::rules_editor::{edit, propose_edits, review};
use super::{Browser, CharterSpec, Club, between, charter, spend};

const ORDINARY: &str = "procedure:ordinary";

#[tokio::test]
async fn an_edit_of_a_rule_changes_only_what_was_edited() {
    let mut saved = charter(3);
    let round = deciding(&mut saved.procedures[0]).unwrap();
    let Rule::Threshold(rule) = &mut round.rule else {
        panic!("{:?}", round.rule)
    };
    rule.quorum = Ratio::new(1, 3).unwrap();
    let club = Club::with_charter(saved.clone()).await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("propose/rule")).await;

    let part = format!("procedure:{}", saved.procedures[0].name);
    edit(&mut eve, &part, &[("rule-days", "5")]).await;
    propose_edits(&club, &mut eve).await;
    let changes = vec![RuleChange::Procedure {
        name: saved.procedures[0].name.clone(),
        set: ProcedureSetting::Period(Seconds::days(5)),
    }];
    assert_eq!(
        club.actions_of(2).await,
        [Action::ChangeRules {
            version: 1,
            changes
        }]
    );
}

#[tokio::test]
async fn a_changed_rule_is_headed_by_what_it_decides() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    eve.open(&club.at("propose/rule")).await;
    edit(&mut eve, ORDINARY, &[("rule-quorum", "25")]).await;
    review(&mut eve).await;
    eve.shows(200, "class=\"lead\">Everything")
        .lacks("ordinary: everything");
    save_page(&eve, "rule-change");
}

#[tokio::test]
async fn independent_rule_changes_both_apply_and_a_conflict_is_shown_before_signing() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let role = [("rule-role-name", "stewards"), ("places", "3")];
    for (part, answers) in [
        (ORDINARY, &[("rule-quorum", "25")][..]),
        ("new-role", &role),
    ] {
        edit(eve.open(&club.at("propose/rule")).await, part, answers).await;
        review(&mut eve).await;
        eve.shows(200, "Change these rules").lacks("conflicts with");
        club.while_polling(eve.sign()).await;
        club.settles().await;
    }
    eve.open(&club.at("propose/rule")).await;
    edit(&mut eve, ORDINARY, &[("rule-quorum", "75")]).await;
    review(&mut eve).await;
    eve.shows(200, "conflicts with proposal")
        .shows(200, "/proposals/2")
        .lacks("/proposals/3");
    club.while_polling(eve.sign()).await;
    club.settles().await;
    eve.open(&club.at("proposals/2"))
        .await
        .shows(200, "conflicts with proposal");
    for proposal in [3, 2] {
        club.world
            .vote("Ann", &club.group, ProposalId(proposal), Choice::Yes)
            .await;
        club.world
            .cast(
                &club.relay,
                "Fay",
                &club.group,
                ProposalId(proposal),
                Choice::Yes,
            )
            .await;
    }
    club.waits(std::time::Duration::from_secs(60)).await;
    club.skip(3).await;
    eve.open(&club.at("charter"))
        .await
        .shows(200, "tewards")
        .shows(200, "25%");
}

#[tokio::test]
async fn named_changes_turn_any_preset_into_any_other_except_on_an_older_contract() {
    let club = Club::open().await;
    let mut group = club.world.contract(&club.group).group_view().await.unwrap();
    let mut current = club.world.contract(&club.group).charter().await.unwrap();
    let charters: Vec<_> = Preset::all()
        .map(|preset| preset.charter(&Setting::default()))
        .collect();
    for old in &charters {
        current.charter = old.clone();
        for new in charters
            .iter()
            .filter(|new| *new != old && (old.roles.is_empty() || new.roles.is_empty()))
        {
            let Action::ChangeRules { changes, .. } = charter_action(&group, &current, new.clone())
            else {
                panic!("no named changes lead from {old:?} to {new:?}")
            };
            assert_eq!(
                merge_rules(old.clone(), old.clone(), &changes).as_ref(),
                Ok(new)
            );
            for language in Language::ALL {
                let words = Words {
                    language,
                    ..Words::default()
                };
                let text = words.rule_changes(&changes).join(" ");
                assert!(!text.contains("set-") && !text.contains('{'), "{text}");
            }
        }
    }
    group.contract = "folkmoot-group 0.4.0".into();
    assert!(matches!(
        charter_action(&group, &current, charter(3)),
        Action::AmendCharter { .. }
    ));
    let old = folkmoot_presets::default_bylaws(&charter(3), "box");
    let mut new = old.clone();
    new.recusal = false;
    assert!(matches!(
        bylaws_action(&group, Some(&old), new),
        Action::AdoptBylaws(_)
    ));
}

#[tokio::test]
async fn the_pages_offer_only_the_proposals_that_apply() {
    for (club, has_roles) in [
        (Club::open().await, false),
        (Club::with_a_treasurer().await, true),
    ] {
        let mut eve = club.member("Eve").await;
        eve.open(&club.at("about"))
            .await
            .shows(200, "propose/document")
            .lacks("propose/leave-group");
        eve.open(&club.at("seats/1"))
            .await
            .shows(200, "propose/remove");
        assert_eq!(eve.html.contains("propose/appoint?"), has_roles);
    }
}

/// Returns the page's text without the folds that verify something.
fn unfolded_text(browser: &Browser) -> String {
    let mut parts = between(&browser.html, "<main", "</main>").split("<summary>Verify");
    let mut html = parts.next().unwrap().to_owned();
    html.extend(parts.map(|part| part.split_once("</details>").unwrap().1));
    html.split('<')
        .filter_map(|tag| Some(tag.split_once('>')?.1))
        .collect()
}

#[tokio::test]
async fn rules_health_and_diffs_fold_their_addresses() {
    let club = Club::open().await;
    let outsider = club.world.address("founder");
    let rules = CharterSpec {
        heir: Some(outsider.clone()),
        ..charter(3)
    };
    let actions = vec![
        spend(&outsider, 500),
        Action::AmendCharter {
            version: 1,
            charter: rules.into(),
        },
    ];
    club.decides(actions).await;
    let mut eve = club.member("Eve").await;
    for (page, text) in [
        ("charter", "paid to the address below."),
        ("proposals/2", "paid to the address below."),
        ("health", "utside account"),
    ] {
        let shown = unfolded_text(eve.open(&club.at(page)).await.shows(200, &outsider));
        assert!(shown.contains(text), "{page}: {shown}");
        // A proposal's page has further addresses in nested folds.
        assert!(
            page == "proposals/2" || !shown.contains("wasm1"),
            "{page}: {shown}"
        );
    }
    let export = club.at("health?table=concentration&format=json");
    eve.open(&export).await.shows(200, &outsider);
}

#[tokio::test]
async fn a_presets_rules_follow_the_readers_language() {
    let mut coop = Coop::create("members", LIST).await;
    let (rules, roles) = (coop.at("charter"), coop.at("roles"));
    let eve = &mut coop.eve;
    eve.open(&rules)
        .await
        .shows(200, "€100")
        .lacks("100.00 EUR");
    eve.cookies
        .insert("folkmoot-language".to_owned(), "es".to_owned());
    for page in [rules, roles] {
        let shown = unfolded_text(eve.open(&page).await.shows(200, "tesorería"));
        for english in ["treasurer", "budget", "ordinary", "hours"] {
            assert!(!shown.contains(english), "{english}: {shown}");
        }
    }
}

#[test]
fn every_presets_texts_are_translated_and_no_others() {
    let spanish = Words {
        language: Language::Spanish,
        ..Words::default()
    };
    for preset in Preset::all() {
        let charter = preset.charter(&Setting::default());
        let roles = charter
            .roles
            .iter()
            .flat_map(|role| [&role.name, &role.duties, &role.commitment]);
        let texts = roles.chain(charter.procedures.iter().map(|one| &one.name));
        for text in texts.filter(|text| !["", "veto"].contains(&text.as_str())) {
            assert_ne!(&spanish.preset_text(text), text, "{preset}");
        }
    }
    for own in ["Chair", "own-matters", "baker"] {
        assert_eq!(spanish.preset_text(own), own);
    }
}
