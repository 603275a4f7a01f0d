//! Files in a proposal's thread.

use sha2::{Digest, Sha256};

use super::{Browser, Club};

const OFFER: &str = "<script>alert('An offer for a tent')</script>";

#[tokio::test]
async fn a_file_is_a_members_only_download_that_its_author_can_erase() {
    let club = Club::open().await;
    let (thread, mut eve) = (
        club.at("proposals/1/talk"),
        Browser::of(&club.relay, "Eve").await,
    );
    eve.sign_in(&thread).await.shows(200, "multipart/form-data");
    eve.attach_with("guessed", "offer.html", OFFER)
        .await
        .shows(403, "didn&#39;t come from this site");
    eve.attach("offer\u{202e}fdp.exe", OFFER)
        .await
        .shows(422, "Character 6");
    eve.attach("../<b>año;.html", OFFER)
        .await
        .shows(200, "<a href=\"/files/1\">&#60;b&#62;año;.html</a>")
        .shows(200, &hex::encode(Sha256::digest(OFFER)));

    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.open("/files/1").await.shows(200, "Sign in");
    assert_eq!(fay.sign_in("/files/1").await.html, OFFER);
    for (name, value) in [
        ("content-type", "application/octet-stream"),
        (
            "content-disposition",
            "attachment; filename*=UTF-8''%3Cb%3Ea%C3%B1o%3B.html",
        ),
        ("x-content-type-options", "nosniff"),
        ("cache-control", "no-store"),
    ] {
        assert_eq!(fay.headers[name], value);
    }
    fay.open(&thread)
        .await
        .send("delete1", &[])
        .await
        .shows(403, "Only the author");
    let mut stranger = Browser::of(&club.relay, "Mallory").await;
    stranger
        .sign_in("/files/1")
        .await
        .shows(403, "You aren&#39;t a member");
    stranger
        .open(&thread)
        .await
        .attach("a", "b")
        .await
        .shows(403, "You aren&#39;t a member");

    // Former members can read their own files, but nobody else's.
    fay.attach("mine.txt", "Fay's own")
        .await
        .shows(200, "/files/2");
    fay.open(&club.at("do/leave"))
        .await
        .send("review", &[])
        .await;
    club.while_polling(fay.sign()).await;
    fay.open("/files/1")
        .await
        .shows(403, "You aren&#39;t a member");
    fay.open("/my-words?format=json")
        .await
        .shows(200, "/files/2");
    fay.open("/files/2").await.shows(200, "Fay's own");

    assert!(club.stores(OFFER).await);
    eve.send("delete1", &[])
        .await
        .shows(200, "Deleted by its author");
    assert!(!club.stores(OFFER).await && !club.stores("año").await);
    eve.open("/files/1").await.shows(404, "Page not found");
}

#[tokio::test]
async fn uploads_are_limited_in_size_and_refused_for_non_members() {
    let club = Club::open().await;
    let (thread, mut eve) = (
        club.at("proposals/1/talk"),
        Browser::of(&club.relay, "Eve").await,
    );
    eve.open(&thread)
        .await
        .attach("a", &"x".repeat(70_000))
        .await
        .shows(413, "signed in as a member")
        .lacks("65536");
    eve.sign_in(&thread).await;
    eve.attach("a", "").await.shows(422, "This file is empty");
    eve.attach("a", &"x".repeat(2_000_001))
        .await
        .shows(422, "is 2.1 MB, and the limit is 2 MB");
    eve.attach("a", &"x".repeat(2_064_000))
        .await
        .shows(413, "the limit is 2 MB");
    // The last is the same form again, which stores nothing.
    for bytes in [2_000_000, 1, 2, 3, 4, 4] {
        eve.attach("a", &"x".repeat(bytes)).await.shows(200, "");
    }
    eve.attach("sixth", "x").await.shows(409, "6 &#62; 5");
    assert!(!eve.open(&thread).await.html.contains("sixth"));
    eve.send("delete2", &[])
        .await
        .attach("sixth", "x")
        .await
        .shows(200, "sixth");
}
