//! No page of a private club, venture or federation shows the chain's terms outside **Verify**.

use std::collections::BTreeSet;

use harness::venture::{BARBECUE, Venture, at};

use super::{Browser, between};

/// The last is what a page says of a group that it can't find.
const JARGON: [&str; 5] = ["wasm1", "ustake", "books~", "private:", "hosted on another"];

/// Returns the text and the filled-in values that a page shows, without the folds whose label starts with "Verify" or
/// "Verificar".
pub(super) fn visible_text(html: &str) -> String {
    let mut text = String::new();
    let mut folds = Vec::new();
    for (tag, content) in html.split('<').filter_map(|part| part.split_once('>')) {
        match tag.split(' ').next().unwrap() {
            "details" => folds.push(false),
            "/details" => drop(folds.pop()),
            "summary" => *folds.last_mut().unwrap() = content.starts_with("Verif"),
            "script" => continue,
            _ => {}
        }
        if !folds.contains(&true) {
            if tag.starts_with("input") && !tag.contains("type=") && tag.contains("value=") {
                text.push_str(between(tag, "value=\"", "\""));
            }
            text.push(' ');
            text.push_str(content);
        }
    }
    text
}

pub(super) fn faults(html: &str) -> Vec<String> {
    let text = visible_text(html).to_lowercase();
    let words: Vec<_> = text.split_whitespace().collect();
    let is_number = |word: &str| word.starts_with(|first: char| first.is_ascii_digit());
    let found = words.windows(3).filter(|phrase| {
        let counts_blocks = is_number(phrase[0])
            && phrase[1..].iter().any(|word| word.starts_with("blocks"))
            || phrase[0] == "block" && is_number(phrase[1]);
        counts_blocks || JARGON.iter().any(|term| phrase.join(" ").contains(term))
    });
    found.map(|phrase| phrase.join(" ")).collect()
}

/// Opens every page of a group or a venture's plan that a member can reach from home. Returns their paths, and what is
/// wrong with them.
pub(super) async fn crawl(member: &mut Browser) -> (BTreeSet<String>, Vec<String>) {
    let mut seen = BTreeSet::new();
    let mut problems = Vec::new();
    let mut waiting = vec![("/".to_owned(), String::new())];
    while let Some((link, source)) = waiting.pop() {
        member.open(&link).await;
        if member.status != 200 {
            problems.push(format!("{link}: {} from {source}", member.status));
        }
        if !member.html.contains("<main") {
            continue;
        }
        problems.extend(
            faults(&member.html)
                .first()
                .map(|fault| format!("{link}: {fault}")),
        );
        for rest in member.html.split(" href=\"").skip(1) {
            let next = rest.split(['"', '#']).next().unwrap().replace("&#38;", "&");
            let is_page = (next.starts_with("/groups") || next.starts_with("/ventures"))
                && !next.contains("format=");
            if is_page && seen.insert(next.clone()) {
                waiting.push((next, link.clone()));
            }
        }
    }
    (seen, problems)
}

#[test]
fn the_crawler_overlooks_only_verify() {
    for text in [
        "Pay to wasm1abc",
        "for 992 more blocks",
        "counted in block 7 today",
        "Group name <input value=\"wasm1abc\">",
    ] {
        let folded = |label| format!("<details><summary>{label}</summary><p>{text}</p></details>");
        assert_ne!(faults(&folded("More")), [""; 0]);
        assert_eq!(faults(&folded("Verify")), [""; 0]);
    }
}

#[tokio::test]
async fn clubs_ventures_and_federations_are_shown_by_name() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let (league, club, mut rowers) = site.federate(&mut hikers, &mut swimmers).await;
    let oversight = [
        ("title", "Keep an eye on us"),
        ("group", "Rowers"),
        ("response-time", "14"),
    ];
    site.submit(&mut hikers[0], &site.hikers, "appoint-house", &oversight)
        .await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    site.submit(&mut rowers[0], &league, "statement", &BARBECUE)
        .await;
    site.both_agree(&mut hikers, &mut swimmers).await;
    site.decide(&club, &mut rowers, "yes").await;
    site.submit(&mut hikers[0], &league, "statement", &BARBECUE)
        .await;
    let payment = [
        ("title", "Oars"),
        ("amount", "20"),
        ("denom", "books~USD"),
        ("group", "Rowers"),
    ];
    site.act(
        &mut hikers[0],
        &at(&site.hikers, "payments/new?payee=group"),
        "review",
        &payment,
    )
    .await;
    site.decide(&site.hikers, &mut hikers, "yes").await;

    let (pages, mut problems) = crawl(&mut hikers[0]).await;
    for group in [&site.hikers, &site.venture, &league] {
        for page in [
            "proposals/1/record",
            "treasury",
            "polls",
            "propose/statement",
        ] {
            assert!(pages.contains(&at(group, page)), "{page}");
        }
    }
    site.swimmers_leave(&mut swimmers).await;
    for member in [&mut swimmers[1], &mut rowers[1]] {
        problems.extend(crawl(member).await.1);
    }
    let mut report = problems.join("\n");
    for (address, name) in [
        (&site.hikers, "HIKERS"),
        (&site.swimmers, "SWIMMERS"),
        (&club, "ROWERS"),
        (&site.venture, "VENTURE"),
        (&league, "LEAGUE"),
    ] {
        report = report.replace(address, name);
    }
    assert!(problems.is_empty(), "{report}");
}
