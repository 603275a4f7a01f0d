//! Off-chain text from members is either escaped or rejected with a reason.

use harness::browser::Browser;

use super::Club;

const MARKUP: &str = "\"></textarea><img src=x> 👩‍🌾";

#[tokio::test]
async fn discussion_input_cannot_forge_page_content() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in(&club.at("talk")).await;
    let meeting = [
        ("when", "2026-02-01T19:30"),
        ("link", "https://meet.example.org/x"),
    ];
    // Each case has a page, a form, a field, whether the field is multi-line, and the form's other fields.
    for (page, form, field, has_lines, others) in [
        ("threads/round", "round", "question", false, &[][..]),
        ("talk/1", "post", "words", true, &[]),
        ("proposals/1/talk", "post", "words", true, &[]),
        ("meetings", "meeting", "title", false, &meeting),
        (
            "propose/statement",
            "review",
            "title",
            false,
            &[("button", "draft")],
        ),
    ] {
        let lines = if has_lines { "\nAnn (1): yes" } else { "" };
        // These pages accept uploads, so there the field exceeds its limit before the request does.
        let has_uploads = page.ends_with("/talk") || page.starts_with("threads/");
        let too_long = if has_uploads { 422 } else { 413 };
        for (text, status) in [
            ("x".repeat(100_000), too_long),
            ("Pay\u{202e}01".to_owned(), 422),
            (format!("{MARKUP}{lines}"), 200),
        ] {
            let fields = [&[(field, text.as_str())], others].concat();
            eve.open(&club.at(page)).await.send(form, &fields).await;
            assert_eq!(eve.status, status, "{page} {form}");
            assert!(!eve.html.contains("<img src=x"), "{page} {form}");
        }
        eve.shows(200, "img src=x");
    }
}
