//! Comments under a proposal: replies, formatting, mentions and search.

use super::{Browser, Club, between};

#[tokio::test]
async fn a_reply_appears_under_its_comment_and_a_form_that_is_sent_twice_posts_once() {
    let club = Club::open().await;
    let (mut eve, mut fay) = (club.member("Eve").await, club.member("Fay").await);
    let proposal = club.at("proposals/1");
    for text in ["Is it **dry**? <i>", "Is it **dry**? <i>", "Something else"] {
        eve.open(&proposal)
            .await
            .send("post", &[("words", text)])
            .await;
    }
    assert_eq!(
        eve.html
            .matches("Is it <strong>dry</strong>? &#60;i&#62;")
            .count(),
        1,
        "{}",
        eve.html
    );

    let reply = [("words", "See https://example.org/tent"), ("reply-to", "1")];
    fay.open(&proposal).await.send("post", &reply).await;
    let replies = between(&fay.html, "id=\"comment-1\"", "id=\"comment-2\"");
    assert!(
        replies.contains("href=\"https://example.org/tent\""),
        "{replies}"
    );
}

#[tokio::test]
async fn long_replies_are_spread_over_small_pages() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let proposal = club.at("proposals/1");
    eve.open(&proposal)
        .await
        .send("post", &[("words", "Is it dry?")])
        .await;
    for number in 2..=8 {
        let reply = format!("Reply {number} {}", "\"".repeat(3_900));
        eve.send("post", &[("words", &reply), ("reply-to", "1")])
            .await
            .shows(200, "Is it dry?")
            .shows(200, &format!("Reply {number} "));
        assert!(eve.html.len() < 100_000, "{} bytes", eve.html.len());
    }
    eve.open(&proposal)
        .await
        .shows(200, "?posts=2#posts")
        .lacks("Reply 8");

    let delete = format!("/api/v1{}", club.at("comments/8/delete"));
    assert_eq!(eve.api_post(&delete, &serde_json::json!({})).await.0, 200);
    assert!(!club.stores("Reply 8").await);
}

#[tokio::test]
async fn only_signed_in_members_find_comments() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    eve.open(&club.at("proposals/1")).await;
    eve.send("post", &[("words", "The café has one")]).await;
    eve.open("/search?search=CAF%C3%89")
        .await
        .shows(200, "The café has one");
    eve.open("/search?search=tent")
        .await
        .shows(200, "&#62;Tent")
        .lacks("café");
    eve.open(&club.at("talk"))
        .await
        .shows(200, "The café has one");

    let unproven = Browser::of(&club.relay, "Fay").await;
    for mut visitor in [unproven, club.member("Mallory").await] {
        for page in [
            "/search?search=caf".to_owned(),
            club.at("proposals/1"),
            "/".to_owned(),
        ] {
            visitor.open(&page).await.shows(200, "").lacks("has one");
        }
    }
}

#[tokio::test]
async fn a_search_finds_a_comment_that_thousands_have_followed() {
    let club = Club::on_files().await;
    let mut eve = club.member("Eve").await;
    eve.open(&club.at("proposals/1/talk"))
        .await
        .send("post", &[("words", "Ask José first")])
        .await;
    let file = club.config.database.with_extension("pages.sqlite");
    let db = sqlx::SqlitePool::connect(file.to_str().unwrap())
        .await
        .unwrap();
    let more = sqlx::query(
        "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 6000) \
         INSERT INTO posts (grp, thread, seat, wallet, at, text, details, kind, seat_since, opening) \
         SELECT grp, thread, seat, wallet, at + i / 1500, 'Agreed', details, kind, seat_since, opening FROM posts, n",
    );
    assert_eq!(more.execute(&db).await.unwrap().rows_affected(), 6_000);
    eve.open("/search?search=jose")
        .await
        .shows(200, "Ask José first");
}

#[tokio::test]
async fn a_search_reads_any_script_and_treats_query_syntax_as_text() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let long = "z".repeat(90);
    let text =
        format!("Found: Ann’s Straße, ПАЛАТКА, 新しいiPhoneを買う 🎪 (a*b) or \"near\" {long}");
    eve.open(&club.at("proposals/1")).await;
    eve.send("post", &[("words", &text)]).await;
    for (typed, is_found) in [
        ("strasse ann's", true),
        ("палат", true),
        ("iphone 買う", true),
        ("🎪", true),
        ("(a*b) OR \"NEAR\"", true),
        (&long, true),
        ("う買", false),
        ("ann OR diesel", false),
        ("ann':* | 'x", false),
        ("\\", false),
    ] {
        let query = serde_urlencoded::to_string([("search", typed)]).unwrap();
        eve.open(&format!("/search?{query}")).await.shows(200, "");
        assert_eq!(eve.html.contains("Found:"), is_found, "{typed}");
    }
}

#[tokio::test]
async fn a_deleted_comment_leaves_no_word_in_the_search_index() {
    let club = Club::on_files().await;
    let (mut eve, proposal) = (club.member("Eve").await, club.at("proposals/1"));
    let is_on_disk = || {
        let bytes = std::fs::read(club.config.database.with_extension("pages.sqlite")).unwrap();
        String::from_utf8_lossy(&bytes).contains("uixotic")
    };
    for text in ["A quixotic plan", "A sound plan"] {
        eve.open(&proposal)
            .await
            .send("post", &[("words", text)])
            .await;
    }
    eve.open("/search?search=plan").await.shows(200, "quixotic");
    assert!(is_on_disk());
    eve.open(&proposal).await.send("delete1", &[]).await;
    assert!(!is_on_disk());
    eve.open("/search?search=plan")
        .await
        .shows(200, "A sound plan");
}
