//! A group's logo.

use super::{Browser, Club};

const LOGO: &str = "RIFF0000WEBP a leaf";
/// A WebP file with a location in its EXIF chunk.
const PHOTO: &str = "RIFF\x20\0\0\0WEBPVP8 \x04\0\0\0leafEXIF\x08\0\0\x0048.8584N";

#[tokio::test]
async fn a_member_uploads_a_logo_that_anybody_sees() {
    let club = Club::open().await;
    let (page, mut eve) = (club.at("logo"), club.member("Eve").await);
    eve.open(&page).await;
    eve.attach("leaf.svg", "<svg/>")
        .await
        .shows(422, "isn&#39;t a PNG");
    let large = format!("{LOGO}{}", "x".repeat(100_000));
    eve.attach("leaf.webp", &large)
        .await
        .shows(422, "is 101 kB, and the limit is 100 kB");
    for _ in 0..2 {
        eve.attach("leaf.webp", LOGO)
            .await
            .shows(200, "Uploaded by Eve")
            .shows(200, "/logos/1");
    }

    let mut stranger = club.member("Mallory").await;
    stranger
        .open(&page)
        .await
        .attach("other.webp", LOGO)
        .await
        .shows(403, "aren&#39;t a member");
    let mut visitor = Browser::of(&club.relay, "a visitor").await;
    visitor.open("/groups").await.shows(200, "src=\"/logos/1\"");
    assert_eq!(visitor.open("/logos/1").await.html, LOGO);
    assert_eq!(visitor.headers["content-type"], "image/webp");

    // An attachment stays private, even if it is an image.
    eve.open(&club.at("proposals/1/talk"))
        .await
        .attach("receipt.webp", PHOTO)
        .await
        .shows(200, "/files/2");
    eve.open("/files/2")
        .await
        .shows(200, "leaf")
        .lacks("48.8584N");
    visitor.open("/logos/2").await.shows(404, "");
}

#[tokio::test]
async fn replacing_a_logo_notices_somebody_elses_and_erases_the_old_one() {
    let club = Club::open().await;
    let (mut eve, mut fay) = (club.member("Eve").await, club.member("Fay").await);
    eve.open(&club.at("logo"))
        .await
        .attach("leaf.webp", LOGO)
        .await;
    let csrf = fay.open(&club.at("logo")).await.cookies["folkmoot-csrf"].clone();
    for (seen, status, text) in [
        ("0", 409, "has just changed"),
        ("1", 200, "Uploaded by Fay"),
    ] {
        let fields = [("csrf", csrf.as_str()), ("replaces", seen)];
        fay.upload(&fields, "tree.webp", "RIFF0000WEBP a tree")
            .await
            .shows(status, text);
    }
    assert!(!club.stores("a leaf").await);
    fay.send("remove-logo2", &[])
        .await
        .shows(200, "Logo")
        .lacks("/logos/");
}
