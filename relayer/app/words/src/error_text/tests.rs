//! Checks that the catalogs have every error, and how errors are shown.

use std::path::Path;

use regex::Regex;

use super::*;
use crate::error_template::TEMPLATES;

fn sources(path: &Path) -> String {
    match std::fs::read_dir(path) {
        Ok(all) => all.map(|one| sources(&one.unwrap().path())).collect(),
        Err(_) => std::fs::read_to_string(path).unwrap(),
    }
}

#[test]
fn the_catalogs_have_each_error_of_the_contracts() {
    let known: Vec<_> = TEMPLATES.iter().map(|one| one.words.join("{}")).collect();
    let [said, continued, placeholder] = [
        r#"(?s)#\[error\(\s*"((?:[^"\\]|\\.)*)""#,
        r"\\\n\s*|\\",
        r"\{[^}]*\}",
    ]
    .map(|pattern| Regex::new(pattern).unwrap());
    let source = [
        "../../../contracts/api/src",
        "../../../contracts/ballot-box/src",
        "../../../contracts/rules/src",
    ]
    .map(|path| sources(path.as_ref()))
    .concat();
    let mut texts: Vec<_> = said
        .captures_iter(&source)
        .map(|found| {
            placeholder
                .replace_all(&continued.replace_all(&found[1], ""), "{}")
                .into_owned()
        })
        .collect();
    assert!(texts.len() > 250);
    // A template with hardly any literal text would match everything.
    texts.retain(|text| text.matches(char::is_alphabetic).count() > 3);
    // An amount and its denomination can be one variable in a catalog.
    texts.retain(|text| !known.contains(text) && !known.contains(&text.replace("{}{}", "{}")));
    assert_eq!(texts, [""; 0], "these are missing in locales/*/reasons.ftl");
}

#[test]
fn each_reason_is_recognised_inside_a_chain_error() {
    let spanish = Words {
        language: Language::Spanish,
        ..Words::default()
    };
    for one in TEMPLATES.iter() {
        let log = format!(
            "failed to execute message; message index: 0: {}: execute wasm contract failed",
            one.words.join("7")
        );
        let (time, number) = (spanish.full_moment(7), "7".to_owned());
        let value = |name: &str| -> &dyn Argument {
            if name.ends_with("_at") {
                &time
            } else {
                &number
            }
        };
        let arguments: Vec<_> = one
            .variables
            .iter()
            .map(|name| (*name, value(name)))
            .collect();
        assert_eq!(
            spanish.translate(&Reason::Text(unwrapped(&log)), MAX_DEPTH),
            Some(spanish.message(&one.key, &arguments))
        );
    }
    assert_eq!(
        spanish.reason_for_members("out of gas"),
        ("out of gas".to_owned(), Language::English)
    );
}

#[test]
fn each_plain_message_rewords_an_error_however_the_chain_wraps_it() {
    let words = Words::default();
    let lines = Language::English.lines();
    for (key, _) in lines.filter_map(|line| line.strip_prefix("plain-why-")?.split_once(" =")) {
        let template = TEMPLATES.iter().find(|one| one.key == format!("why-{key}"));
        let error = template.expect(key).words.join("7");
        let (plain, _) = words.reason_for_members(&error);
        assert!(
            plain.ends_with('.') && !plain.contains('{'),
            "{key}: {plain}"
        );
        for prefix in [
            "reply: ",
            "the chain would refuse it: dispatch: submessages: reply: ",
        ] {
            assert_eq!(
                words.reason_for_members(format!("{prefix}{error}")).0,
                plain
            );
        }
    }
    assert_eq!(
        words.reason("'My reply: no' is taken"),
        "'My reply: no' is taken"
    );
}

#[test]
fn a_code_reads_like_the_sentence_of_an_older_contract() {
    for code in [
        "proposal.delayed proposal=3 until=1800000000 now=1700000000",
        r#"treasury.insufficient_funds fund=(fund.free_stake seat=4) there=0 asked=4250 denom="books~EUR""#,
        r#"permission.may_not_propose seat=2 procedure="money" only=(proposers.role role="Cook")"#,
        r#"wallet.malformed wallet="a" reason="kind: Other, error: Wrong bech32 prefix""#,
        r#"text.invalid what="title" fault=(text.invisible_character sign=8238 place=2)"#,
        r#"bylaws.ballot_box_refused reason="the vote is not secret""#,
    ] {
        let log = format!("message index: 0: {code}: execute wasm contract failed");
        let old_log = with_sentence(&log);
        assert_ne!(log, old_log);
        for language in Language::ALL {
            let words = Words {
                language,
                ..Words::default()
            };
            assert_eq!(
                words.reason_for_members(&log),
                words.reason_for_members(&old_log)
            );
            assert_eq!(words.reason(&log), words.reason(&old_log));
        }
    }
}

#[test]
fn a_value_that_looks_like_another_error_stays_as_it_is() {
    let name = "x' ended at 1: execute wasm contract failed: seat.gone seat=2";
    let spanish = Words {
        language: Language::Spanish,
        ..Words::default()
    };
    let log = format!("group.ended name=\"{name}\" sunset=5 now=9");
    let (shown, _) = spanish.reason_for_members(log);
    assert!(
        shown.starts_with(&format!("el grupo «{name}» terminó")),
        "{shown}"
    );
}

#[test]
fn a_lack_of_funds_is_shown_in_the_groups_currency() {
    let plain = |error: &str| Words::default().reason_for_members(error).0;
    assert!(
        plain("reply: the common fund has 0 books~EUR, 4250 are asked for")
            .starts_with("This needs €42.50, but the books have €0 available. Record")
    );
    assert_eq!(
        plain("the free stake of seat 4 has 4000 ustake, 4001 are asked for"),
        "This needs 4,001 ustake, but only 4,000 ustake is available."
    );
    assert_eq!(
        plain("1050 books~EUR is more than the books can hold, which is 1000"),
        "€10.50 is too large to record. The limit is €10."
    );
}

#[test]
fn members_get_times_and_money_in_their_own_formats() {
    let words = Words {
        denominations: ["ueur:6:EUR".parse().unwrap()].into(),
        ..Words::default()
    };
    let error =
        "role 'Cook' may spend 12500000ueur until 1800000000 (unix seconds), not 13000000ueur";
    let (shown, _) = words.reason_for_members(error);
    let expected = "€12.50 until 15 January 2027, 8 am UTC, not €13";
    assert!(shown.contains(expected), "{shown}");
}

#[test]
fn the_code_for_insufficient_funds_is_explained() {
    let words = |language| Words {
        language,
        ..Words::default()
    };
    assert_eq!(
        words(Language::English).reason(INSUFFICIENT_FUNDS),
        "there are not enough funds for this payment"
    );
    assert_eq!(
        words(Language::Spanish)
            .reason_for_members(INSUFFICIENT_FUNDS)
            .0,
        "no hay fondos suficientes para este pago"
    );
    for other in ["codespace: wasm, code: 5", "codespace: sdk, code: 50"] {
        assert_eq!(words(Language::English).reason(other), other);
    }
}

#[test]
fn times_become_dates_and_other_numbers_stay() {
    for (reason, result) in [
        (
            "proposal 3 rests until 9 (unix seconds), it is 7",
            "proposal 3 rests until <9>, it is <7>",
        ),
        (
            "ends after 1 and by 5 (unix seconds), not at 6",
            "ends after <1> and by <5>, not at <6>",
        ),
        (
            "may spend 4 until 9 (unix seconds), not 5",
            "may spend 4 until <9>, not 5",
        ),
        ("only blocks after 4", "only blocks after 4"),
    ] {
        assert_eq!(dated(reason, |at| format!("<{at}>")), result);
    }
}
