//! While the web app's database fails, a member is asked to try again, and is never told that she is signed out.

use super::Club;
use super::coop::Coop;

const TRY_AGAIN: &str = "Try again in a minute";

async fn rename_table(club: &Club, from: &str, to: &str) {
    let source = club.config.pages_database().unwrap();
    let sql = format!("ALTER TABLE {from} RENAME TO {to}");
    source.connect(&sql).await.unwrap();
}

#[tokio::test]
async fn private_pages_answer_503_and_keep_what_was_typed() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let talk = club.at("proposals/1/talk");
    rename_table(&club, "tokens", "unreachable").await;

    for page in ["/wallet", "/account", &talk] {
        eve.open(page).await.shows(503, TRY_AGAIN);
        eve.lacks("signed out").lacks("Sign in");
    }
    eve.send("post", &[("words", "Is it waterproof?")]).await;
    eve.shows(503, TRY_AGAIN).shows(503, "Is it waterproof?");
    eve.lacks("signed out");
    super::remote_steps::save_page(&eve, "database-down");
    eve.open(&club.at("proposals/1")).await;
    eve.shows(200, "only public information").lacks("Sign in");

    let path = format!("/api/v1/groups/{}/members", club.group);
    let (status, problem) = eve.api_get(&path).await;
    assert_eq!(status, 503, "{problem}");
    for field in ["title", "detail"] {
        assert!(
            problem[field].as_str().unwrap().contains(TRY_AGAIN),
            "{problem}"
        );
    }

    rename_table(&club, "unreachable", "tokens").await;
    eve.send_to(&talk, "post", &[("words", "Is it waterproof?")])
        .await;
    eve.shows(200, "Is it waterproof?");
}

#[tokio::test]
async fn a_member_of_a_private_group_is_not_taken_for_a_stranger() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let group = format!("/groups/{}", coop.group);
    rename_table(&coop.club, "tokens", "unreachable").await;
    for page in ["/", &group, &format!("{group}/proposals/1")] {
        ada.open(page).await.shows(503, TRY_AGAIN);
        ada.lacks("signed out").lacks("members only");
    }
    rename_table(&coop.club, "unreachable", "tokens").await;
    ada.open(&group).await.shows(200, "");
}
