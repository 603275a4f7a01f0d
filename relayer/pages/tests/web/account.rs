//! The account screen, the sign screen and the receipt, and forms that are posted without a session.

use std::time::Duration;

use harness::browser::between;

use super::{Browser, Club, DAY, ethereum};

const IPHONE: &str =
    "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) Version/17.5 Safari/604.1";
const LAPTOP: &str = "Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0";

async fn device(club: &Club, name: &'static str, user_agent: &'static str) -> Browser {
    let mut browser = Browser::of(&club.relay, name).await;
    browser.user_agent = user_agent;
    browser.sign_in("/account").await;
    browser
}

async fn is_signed_in(browser: &mut Browser) -> bool {
    browser.open("/account").await.html.contains("This device")
}

/// Returns the text that a member sees before they open any fold.
fn unfolded_text(html: &str) -> String {
    let main = between(html, "<main", "</main>");
    let (before, _) = main.split_once("<details").unwrap();
    let pieces = before.split('<').filter_map(|tag| tag.split_once('>'));
    pieces.map(|(_, text)| text).collect()
}

#[tokio::test]
async fn a_member_sees_their_own_devices_and_signs_them_out() {
    let club = Club::open().await;
    let mut phone = device(&club, "Eve", IPHONE).await;
    let mut laptop = device(&club, "Eve", LAPTOP).await;
    laptop
        .shows(200, "<h1>Eve</h1>")
        .shows(200, "Firefox on Linux")
        .shows(200, "Safari on iPhone")
        .shows(200, &club.at("backup"));
    assert!(!unfolded_text(&laptop.html).contains(&ethereum("Eve").address()));
    let id = between(&laptop.html, "name=\"device\" value=\"", "\"").to_owned();
    let phone_only = [("device", id.as_str())];

    let mut fay = device(&club, "Fay", LAPTOP).await;
    let mut named = Browser::of(&club.relay, "Eve").await;
    for other in [&mut fay, &mut named] {
        assert!(!other.open("/account").await.html.contains("iPhone"));
        other.send("sign-out-device", &phone_only).await;
        assert!(is_signed_in(&mut phone).await);
    }

    let mut spare = device(&club, "Eve", "").await;
    laptop.send("sign-out-device", &phone_only).await;
    assert!(!is_signed_in(&mut phone).await && is_signed_in(&mut spare).await);
    laptop.shows(200, "Unknown device");
    let others = [("device", "others")];
    laptop.send("sign-out-device", &others).await;
    assert!(!is_signed_in(&mut spare).await);
    assert!(is_signed_in(&mut laptop).await && is_signed_in(&mut fay).await);
    laptop.send("forget", &[]).await.open("/account").await;
    assert_eq!(laptop.path, "/wallet?back=%2Faccount");
}

#[tokio::test]
async fn a_form_that_is_posted_after_the_session_has_expired_is_restored_but_not_sent() {
    const QUESTION: &str = "Who brings the ladder?";
    let (club, asked) = (Club::open().await, [("question", QUESTION)]);
    let (mut eve, mut fay) = (
        device(&club, "Eve", "").await,
        device(&club, "Fay", "").await,
    );
    eve.open(&club.at("threads/round")).await;
    club.waits(Duration::from_secs(30 * DAY)).await;
    eve.send("round", &asked).await.shows(403, "We have kept");
    let back = between(&eve.html, "id=\"form-sign-in\" action=\"", "\"").to_owned();
    assert!(
        !fay.sign_in(&back)
            .await
            .shows(200, "")
            .html
            .contains(QUESTION)
    );

    eve.sign_in(&back).await.shows(200, "been sent yet");
    assert!(between(&eve.html, "id=\"form-round\"", "</form>").contains(QUESTION));
    assert!(!fay.open(&club.at("talk")).await.html.contains(QUESTION));
    eve.send("round", &asked).await;
    fay.open(&club.at("talk")).await.shows(200, QUESTION);
    assert!(!eve.open(&back).await.html.contains("been sent yet"));
}

#[tokio::test]
async fn an_abstention_is_confirmed_in_a_proper_sentence() {
    let club = Club::open().await;
    let page = club.at("proposals/1");
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&page)
        .await
        .send("vote1", &[("choice", "abstain")])
        .await;
    let receipt = club.while_polling(eve.sign()).await.path.clone();
    eve.open(&receipt).await.shows(200, "You abstained on");
    eve.open(&page).await.shows(200, "You abstained.");
}

#[tokio::test]
async fn a_receipt_follows_the_vote_and_leads_to_the_next_proposal_without_showing_hashes() {
    let club = Club::open().await;
    let (world, group) = (&club.world, &club.group);
    world.propose("Ann", group, "A boat", vec![]).await;
    world.propose("Ann", group, "A shed", vec![]).await;
    club.settles().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("proposals/2")).await;
    eve.send("vote1", &[("choice", "yes")]).await;
    let sign_screen = unfolded_text(&eve.shows(200, "Confirm your vote").html);
    assert!(sign_screen.contains("A boat"), "{sign_screen}");

    let receipt = club.while_polling(eve.sign()).await.path.clone();
    eve.open(&receipt)
        .await
        .shows(200, "id=\"live\" data-state=\"counted\"")
        .shows(200, "Next: &#60;b&#62;Tent");
    let counted = unfolded_text(&eve.html);
    assert!(counted.contains("You voted yes on “A boat”."), "{counted}");
    for text in [sign_screen, counted] {
        let longest = text.split(|one: char| !one.is_alphanumeric()).map(str::len);
        assert!(
            longest.max() < Some(20) && !text.contains("block"),
            "{text}"
        );
    }
    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.open(&receipt).await.shows(200, "was: yes");
}
