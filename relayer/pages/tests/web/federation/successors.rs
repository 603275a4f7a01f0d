//! A co-op changes its delegate, leaves or folds.

use harness::venture::Venture;
use serde_json::json;

use super::groups::{has_passed, offer_to_hikers};
use super::valley::{BAKERY, HIKERS, MILL, Valley, assert_refused};
use crate::remote_steps::save_page;
use crate::{Browser, DAY, between};

const SUCCESSORS_PAGE: &str = "/recover?as=delegate";
const ALL_DELEGATES: [&str; 3] = ["Bakery delegate", "Hikers delegate", "Mill delegate"];

async fn short_code(person: &mut Browser) -> String {
    person
        .open(SUCCESSORS_PAGE)
        .await
        .send("ask-guardians", &[])
        .await;
    let shown = between(
        &person.shows(200, "Read this code").html,
        "id=\"short-code\"",
        "</p>",
    );
    shown.rsplit('>').next().unwrap().to_owned()
}

fn form_of(valley: &Valley, coop: u32) -> String {
    valley.at(&format!("federation/hand-over?account={coop}"))
}

fn naming<'a>(name: &'a str, code: &'a str) -> [(&'a str, &'a str); 2] {
    [("successor-name", name), ("short-code", code)]
}

/// Both officers approve Nora for the Mill.
async fn officers_name_nora(site: &Venture, valley: &mut Valley) -> Browser {
    let mut nora = site.signed_in("Nora").await;
    let (form, code) = (form_of(valley, MILL), short_code(&mut nora).await);
    let fields = naming("Nora Reed", &code);
    site.act(&mut valley.cora, &form, "review", &fields).await;
    valley.cora.shows(200, "approved by Cora");
    nora.open(SUCCESSORS_PAGE)
        .await
        .shows(200, "A second one must enter your code");
    valley
        .tess
        .open("/")
        .await
        .shows(200, "Approve the new delegate of Mill");
    valley
        .tess
        .open(&form)
        .await
        .shows(200, "approved by Cora")
        .lacks(&code);
    save_page(&valley.tess, "handover-officer");
    site.act(&mut valley.tess, &form, "review", &fields).await;
    valley
        .tess
        .open("/")
        .await
        .lacks("Approve the new delegate");
    nora
}

#[tokio::test]
pub(crate) async fn a_delegate_hands_over_with_one_signature_and_the_coop_keeps_everything() {
    let (site, mut valley, ..) = Valley::founded().await;
    let [page, people, own_name] =
        ["federation", "seats", "federation/own-name"].map(|page| valley.at(page));
    let form = form_of(&valley, BAKERY);
    let (reference, debts) = (valley.reference(BAKERY).await, valley.debts().await);
    let office = [
        ("title", "Our secretary"),
        ("seat", "4"),
        ("role", "secretary"),
    ];
    valley.propose(&site, "propose/appoint", &office).await;
    valley.agree(&site, 0).await;
    valley
        .propose(&site, "propose/statement", &[("title", "Hold a fair")])
        .await;
    let dana = &mut valley.delegates[0];
    dana.open("/").await.shows(200, "Give your own name");
    dana.open(&own_name).await;
    save_page(dana, "delegate-name");
    dana.send("delegate-name", &[("own-delegate-name", "Dana Rye")])
        .await
        .shows(200, "Delegate: Dana Rye")
        .shows(200, "Bakery (Dana Rye)");
    save_page(dana, "federation-delegate");

    let mut dirk = site.signed_in("Dirk").await;
    let code = short_code(&mut dirk).await;
    save_page(&dirk, "successor");
    dana.open(&form).await.shows(200, "holds an office");
    save_page(dana, "handover");
    site.act(dana, &form, "review", &naming("Dirk Oat", &code))
        .await;
    let receipt = dana.path.clone();
    dana.open(&receipt)
        .await
        .shows(200, "The new delegate has taken over");
    dana.open(&page).await.shows(403, "");

    dirk.open(SUCCESSORS_PAGE)
        .await
        .shows(200, "You are the delegate of Bakery")
        .shows(200, "<summary>More options");
    dirk.open(&page)
        .await
        .shows(200, "Delegate: Dirk Oat")
        .shows(200, &reference)
        .lacks("Bakery (Dirk Oat)")
        .lacks("Dana");
    dirk.open("/my-data").await.lacks("dana@example.org");
    valley
        .tess
        .open(&people)
        .await
        .shows(200, "Bakery (Dirk Oat)")
        .lacks("Former");
    valley
        .tess
        .open("/")
        .await
        .shows(200, "Bakery has a new delegate");
    assert_eq!(valley.coops().await, ALL_DELEGATES);
    assert_eq!(valley.debts().await, debts);
    assert_eq!(site.view(&valley.address).await.proposals, 2);
    site.decide(&valley.address, &mut valley.delegates[1..2], "yes")
        .await;
    assert!(!has_passed(&site, &valley.address).await);
    site.decide(&valley.address, &mut [dirk], "yes").await;
    assert!(has_passed(&site, &valley.address).await);
}

#[tokio::test]
async fn two_officers_hand_over_after_a_wait_of_which_the_coop_is_told() {
    let (site, mut valley, ..) = Valley::founded().await;
    let page = valley.at("federation");
    site.club.mail().await;
    let mut nora = officers_name_nora(&site, &mut valley).await;
    let told = site.club.mail_for("Milo").await;
    assert!(
        told.contains("Your co-op is getting a new delegate"),
        "{told}"
    );
    valley.delegates[1]
        .open("/")
        .await
        .shows(200, "Two officers are giving your co-op a new delegate");
    nora.open(SUCCESSORS_PAGE)
        .await
        .shows(200, "Come back to this page")
        .lacks("Take over as");
    valley
        .tess
        .open(&page)
        .await
        .shows(200, "after the waiting period")
        .lacks("Nora");

    let (other, code) = (
        form_of(&valley, BAKERY),
        short_code(&mut site.signed_in("Dirk").await).await,
    );
    valley
        .cora
        .open(&other)
        .await
        .send("review", &naming("Dirk", &code))
        .await;
    assert!(
        valley.cora.main().contains("has to wait"),
        "{}",
        valley.cora.main()
    );

    site.wait(8 * DAY).await;
    let completion = format!("complete-recovery{}{MILL}", valley.address);
    site.act(&mut nora, SUCCESSORS_PAGE, &completion, &[]).await;
    nora.shows(200, "You are now your co-op");
    nora.open(&page).await.shows(200, "Delegate: Nora Reed");
    valley.delegates[1].open(&page).await.shows(403, "");
    assert_eq!(valley.coops().await, ALL_DELEGATES);
}

#[tokio::test]
async fn a_delegate_who_contests_the_officers_keeps_her_seat() {
    let (site, mut valley, ..) = Valley::founded().await;
    let mut nora = officers_name_nora(&site, &mut valley).await;
    let [own_page, contest] = ["seats/5", "do/contest-recovery"].map(|page| valley.at(page));
    let milo = &mut valley.delegates[1];
    milo.open(&own_page)
        .await
        .shows(200, "unless the present delegate contests it");
    site.act(milo, &contest, "review", &[]).await;
    site.wait(8 * DAY).await;
    nora.open(SUCCESSORS_PAGE)
        .await
        .shows(200, "has contested the handover")
        .lacks("Take over as");
    milo.open(&own_page).await.shows(200, "Mill");
}

#[tokio::test]
async fn only_the_delegate_or_officers_hand_over_and_never_to_a_member() {
    let (site, mut valley, ..) = Valley::founded().await;
    let (form, officers_seat) = (form_of(&valley, MILL), form_of(&valley, 2));
    valley.delegates[0]
        .open(&form)
        .await
        .shows(403, "can hand over its vote");
    valley
        .cora
        .open(&officers_seat)
        .await
        .shows(404, "no voting delegate");
    let members_code = short_code(&mut valley.tess).await;
    for signer in [&mut valley.cora, &mut valley.delegates[1]] {
        signer.open(&form).await;
        signer
            .send("review", &naming("Nora", "0000-0000-0000"))
            .await
            .shows(422, "No request has this code");
        signer.send("review", &naming("Tess", &members_code)).await;
        assert_eq!(signer.path, form, "{}", signer.main());
    }
    let strangers_page = valley.at("federation/own-name");
    site.signed_in("Mallory")
        .await
        .open(&strangers_page)
        .await
        .shows(403, "");
    valley.tess.open(&strangers_page).await.shows(403, "");
}

#[tokio::test]
async fn leaving_names_the_coop_and_offers_the_handover_first() {
    let (_site, mut valley, ..) = Valley::founded().await;
    let leave = valley.at("do/leave");
    let milo = &mut valley.delegates[1];
    milo.open(&leave)
        .await
        .shows(200, "Mill leaves the federation");
    save_page(milo, "coop-leaves");
    let before_button = between(milo.main(), "stepping down", "<button");
    assert!(before_button.contains("federation/hand-over?account=5"));
    milo.send("review", &[])
        .await
        .shows(200, "Take the co-op out")
        .shows(200, "Mill");
    valley
        .tess
        .open(&leave)
        .await
        .shows(200, "You leave immediately");
}

/// The founder, who keeps the list, and the chair end a co-op's membership.
async fn fold(site: &Venture, valley: &mut Valley, account: u32) {
    let changes = valley.at("member-list");
    let member = account.to_string();
    let mut founder = site.signed_in("Fern").await;
    founder
        .send_to(&changes, "end-membership", &[("member", &member)])
        .await;
    valley.cora.open(&changes).await;
    let request = between(&valley.cora.html, "name=\"request\" value=\"", "\"").to_owned();
    let answer = [("request", request.as_str()), ("button", "confirm")];
    valley
        .cora
        .send("answer-list", &answer)
        .await
        .shows(200, "Earlier changes");
}

async fn remove_by_task(site: &Venture, valley: &mut Valley, coop: &str) {
    let task = format!("Remove {coop}, which has left");
    let form = between(
        &valley.cora.open("/").await.shows(200, &task).html,
        "/federation/remove?",
        "\"",
    )
    .to_owned();
    let form = format!("federation/remove?{form}");
    let path = valley.at(&form);
    save_page(valley.cora.open(&path).await, "remove-coop");
    valley.propose(site, &form, &[]).await;
    valley.tess.open("/").await.lacks("/federation/remove?");
    Box::pin(site.decide(&valley.address, &mut valley.delegates[..2], "yes")).await;
    assert_eq!(site.view(&valley.address).await.electorate.seats, 2);
}

#[tokio::test]
async fn a_coop_that_has_folded_leaves_the_quorum_after_one_task() {
    let (site, mut valley, ..) = Valley::founded().await;
    let route = valley.api("federation/proposal");
    let removal = json!({ "remove_folded": { "account": HIKERS } });
    assert_refused(&valley.cora, &route, removal, "nobody-to-remove").await;
    fold(&site, &mut valley, HIKERS).await;
    assert_eq!(valley.coops().await[1], "Hikers left");
    let second_seat = json!({ "invite_delegate": { "coop": "Hikers", "delegate": "Hal" } });
    assert_refused(&valley.cora, &route, second_seat, "coop-is-member").await;
    remove_by_task(&site, &mut valley, "Hikers").await;
}

#[tokio::test]
async fn a_coop_that_voted_in_its_own_group_can_fold_too() {
    let (site, mut valley, mut hikers, _) = Valley::founded().await;
    let plan = offer_to_hikers(&site, &valley, &mut hikers[0]).await;
    Box::pin(site.agree(&mut hikers[1], &plan)).await;
    Box::pin(site.decide(&site.hikers, &mut hikers, "yes")).await;
    fold(&site, &mut valley, 7).await;
    assert_eq!(valley.coops().await[1], "Hikers left");
    hikers[2]
        .open("/")
        .await
        .shows(200, "have recorded that Hikers has left");
    remove_by_task(&site, &mut valley, "Hikers").await;
}
