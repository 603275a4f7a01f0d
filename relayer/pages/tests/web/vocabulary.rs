//! A club's screens use few special words, ask for no address or hash, and start with what matters.
//!
//! The glossary is the list of special words. Only those of its first table may appear outside **Verify**.

use std::collections::{BTreeMap, BTreeSet};

use harness::venture::{Venture, at};

use super::plain_words::{crawl, visible_text};
use super::rules_editor::{propose_edits, save_part};
use super::{DAY, between, key_of, meetings};

const GLOSSARY: &str = include_str!("../../../../docs/concepts/glossary.md");
const CLUB_WORDS: &str = "Words on a club's screens";
const OTHER_WORDS: [&str; 2] = ["Words that come with a feature", "Technical words"];
/// In the order of the glossary's columns.
const LANGUAGES: [&str; 2] = ["en", "es"];
const PERSONAL_PAGES: [&str; 4] = ["/", "/account", "/notifications", "/my-data"];
/// The fields that take an address or a hash.
const TECHNICAL_FIELDS: [&str; 6] = [
    "wallet",
    "hash",
    "to",
    "contract",
    "paying-account",
    "spare-key",
];

/// Returns the terms in one column of the glossary's table under a heading.
fn terms(heading: &str, column: usize) -> Vec<&'static str> {
    let section = between(GLOSSARY, &format!("## {heading}\n"), "\n## ");
    let rows = section.lines().filter(|line| line.starts_with('|')).skip(2);
    let cells = rows.map(|row| row.split('|').nth(column + 1).unwrap());
    let terms = cells.flat_map(|cell| cell.split(',')).map(str::trim);
    terms.filter(|term| !term.is_empty()).collect()
}

/// Returns a text's words in lower case, each with a space before it.
fn words_of(text: &str) -> String {
    let text = text.to_lowercase();
    let words = text.split(|character: char| !character.is_alphanumeric());
    let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
    format!(" {}", words.join(" "))
}

/// Returns the terms that a page shows, in the singular or the plural.
fn shown_terms(html: &str, terms: &[&'static str]) -> Vec<&'static str> {
    let text = words_of(&visible_text(html)) + " ";
    let mut shown = terms.to_vec();
    shown.retain(|term| {
        let term = words_of(term);
        let mut endings = ["", "s", "es"].into_iter();
        endings.any(|ending| text.contains(&format!("{term}{ending} ")))
    });
    shown
}

/// Returns the technical fields in which a page lets the member type, outside **Verify**.
fn typed_fields(html: &str) -> Vec<&'static str> {
    let mut parts = html.split("<summary>Verif");
    let mut outside = parts.next().unwrap().to_owned();
    outside.extend(parts.map(|part| part.split_once("</details>").unwrap().1));
    let tags = outside
        .split("<input")
        .skip(1)
        .map(|rest| between(rest, "", ">"));
    let text_inputs: String = tags.filter(|tag| !tag.contains(" type=")).collect();
    let mut typed = TECHNICAL_FIELDS.to_vec();
    typed.retain(|name| text_inputs.contains(&format!(" name=\"{name}\"")));
    typed
}

/// Returns the words of a page that are shown before any fold is opened.
fn unfolded_words(html: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut depth = 0;
    let parts = between(html, "<main", "</main>").split('<');
    for (tag, content) in parts.filter_map(|part| part.split_once('>')) {
        match tag.split(' ').next().unwrap() {
            "details" => depth += 1,
            "/details" => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            words.extend(content.split_whitespace());
        }
    }
    words
}

#[test]
fn the_checks_find_terms_and_fields_outside_verify() {
    let technical = terms("Technical words", 0);
    let fold = |label: &str| {
        format!(
            "<details><summary>{label}</summary>Checksums, score <input name=\"hash\"></details>"
        )
    };
    assert_eq!(shown_terms(&fold("More"), &technical), ["checksum"]);
    assert_eq!(typed_fields(&fold("More")), ["hash"]);
    assert_eq!(shown_terms(&fold("Verify"), &technical), [""; 0]);
    assert_eq!(typed_fields(&fold("Verify")), [""; 0]);
}

#[tokio::test]
async fn a_club_sees_only_its_own_special_words_and_is_asked_for_no_address() {
    let (site, mut members, _) = Venture::clubs().await;
    let club = &site.hikers;
    site.pay_supplier(club, &mut members, "Maps", "20").await;
    let start = site.club.world.now().await + 20 * DAY;
    meetings::call(&mut members[0], club, start).await;
    let request = [("title", "Boots"), ("amount", "30")];
    site.act(
        &mut members[1],
        &at(club, "payments/new"),
        "review",
        &request,
    )
    .await;

    let founder = &mut members[0];
    let (mut pages, _) = crawl(founder).await;
    for page in [
        "charter",
        "treasury",
        "seats/2",
        "proposals/2",
        "do/add-wallet",
    ] {
        assert!(pages.contains(&at(club, page)), "{page}");
    }
    pages.extend(PERSONAL_PAGES.map(str::to_owned));
    pages.extend(
        ["propose/document", "propose/change", "do/drop-wallet"].map(|page| at(club, page)),
    );

    let mut problems: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for (column, language) in LANGUAGES.into_iter().enumerate() {
        assert!(!terms(CLUB_WORDS, column).is_empty());
        let others = OTHER_WORDS.map(|heading| terms(heading, column)).concat();
        founder
            .cookies
            .insert("folkmoot-language".to_owned(), language.to_owned());
        for page in &pages {
            let html = &founder.open(page).await.html;
            if !html.contains("<main") {
                continue;
            }
            for found in [shown_terms(html, &others), typed_fields(html)].concat() {
                let place = format!("{language} {}", page.replace(club, "CLUB"));
                problems.entry(found).or_default().insert(place);
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[tokio::test]
async fn a_technical_field_appears_when_it_has_a_value_or_a_fault() {
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    let document = [
        ("title", "Plan"),
        ("document", "Plan"),
        ("uri", "https://example.org/plan"),
    ];
    hana.open(&at(&site.hikers, "propose/document")).await;
    hana.send("review", &document[..2])
        .await
        .shows(422, "Upload the document, or");
    assert_eq!(typed_fields(&hana.html), [""; 0]);
    hana.send("review", &document)
        .await
        .shows(422, "Enter 64 characters");
    assert_eq!(typed_fields(&hana.html), ["hash"]);

    hana.open(&at(&site.hikers, "do/add-wallet")).await;
    assert_eq!(typed_fields(&hana.html), [""; 0]);
    hana.open(&at(&site.hikers, "do/drop-wallet")).await;
    hana.shows(200, &key_of("Hana"))
        .shows(200, "you are using this one now");
}

#[tokio::test]
async fn the_rules_and_a_new_review_start_with_their_important_sentences() {
    let (site, [mut hana, ..], mut overseers) = Venture::clubs().await;
    hana.open(&at(&site.hikers, "charter")).await;
    super::remote_steps::save_page(&hana, "rules");
    let words = unfolded_words(&hana.html);
    let text = words.join(" ");
    assert!(words.len() < 200 && text.contains("Two thirds"), "{text}");
    let row = between(&text, "Rule changes and software updates", "Two thirds");
    assert!(row.contains("after a notice period of 7 days"), "{text}");
    assert!(text.contains("Voting on elections starts after"), "{text}");

    let terms = [("side", "overseer"), ("other", "Hikers")];
    let plan = site
        .plan_oversight(&mut overseers[0], &site.swimmers, &terms)
        .await;
    site.agree(&mut hana, &plan.links[0]).await;
    site.agree(&mut overseers[0], &plan.page).await;
    site.decide(&site.swimmers, &mut overseers, "yes").await;
    site.agree(&mut hana, &plan.page).await;
    let proposal = format!("proposals/{}", site.view(&site.hikers).await.proposals);
    hana.open(&at(&site.hikers, &proposal))
        .await
        .shows(200, "After:");
    let text = unfolded_words(&hana.html).join(" ");
    assert!(
        text.contains("has 14 days to veto") && !text.contains("After:"),
        "{text}"
    );

    let role = [
        ("rule-role-name", "guide"),
        ("places", "1"),
        ("filling", "decision"),
        ("term", "90"),
    ];
    save_part(hana.open(&at(&site.hikers, "propose/role")).await, &role).await;
    propose_edits(&site.club, &mut hana).await;
    let proposal = format!("proposals/{}", site.view(&site.hikers).await.proposals);
    hana.open(&at(&site.hikers, &proposal)).await;
    assert!(unfolded_words(&hana.html).contains(&"After:"));
}
