//! Getting back in with guardians or a decision. `tests/browser` tests recovery codes, which need JavaScript.

use super::coop::{Coop, LIST};
use super::{Browser, DAY, between, ethereum};

/// Signs in with a new key, and returns its browser and its short code.
pub(super) async fn new_phone(coop: &Coop) -> (Browser, String) {
    let mut phone = Browser::of(&coop.club.relay, "Ada's new phone").await;
    phone
        .sign_in("/my-data")
        .await
        .open("/recover")
        .await
        .send("ask-guardians", &[])
        .await;
    let code = between(&phone.html, "class=\"well secret center\">", "<").to_owned();
    (phone, code)
}

/// Reloads the receipt, which was still pending when it was first shown.
async fn receipt(browser: &mut Browser) -> &mut Browser {
    let path = browser.path.clone();
    browser.open(&path).await
}

async fn completes(coop: &Coop, phone: &mut Browser) {
    phone.open("/").await.shows(200, "has started");
    coop.wait(7 * DAY).await;
    phone
        .open("/")
        .await
        .send(&format!("complete-recovery{}2", coop.group), &[])
        .await;
    coop.club.while_polling(phone.sign()).await;
    receipt(phone)
        .await
        .shows(200, "set them up again")
        .shows(200, &coop.at("backup"));
    let reminder = "Set up a new recovery code";
    phone
        .open("/")
        .await
        .shows(200, "Ada Quill")
        .shows(200, reminder);
    let guardians = [("guardian-1", "3"), ("guardian-2", "4")];
    coop.act(phone, "backup", "name-guardians", &guardians)
        .await;
    phone.open("/").await.lacks(reminder);
}

#[tokio::test]
async fn two_guardians_who_heard_the_short_code_let_a_member_back_in() {
    let (coop, [mut ada, mut bo, mut cy]) = Coop::with_members("members").await;
    ada.open(&coop.at("backup"))
        .await
        .send("name-guardians", &[("guardian-1", "3")])
        .await;
    ada.shows(422, "at least two different members");
    coop.act(
        &mut ada,
        "backup",
        "name-guardians",
        &[("guardian-1", "3"), ("guardian-3", "4")],
    )
    .await;
    ada.open(&coop.at("seats/2"))
        .await
        .shows(200, "Guardians: Bo Marsh");
    coop.wait(7 * DAY).await;
    let ((mut phone, code), page) = (new_phone(&coop).await, "seats/2/restore");
    phone
        .lacks("Corner Shop")
        .open(&coop.at(page))
        .await
        .shows(403, "For members only");
    let wrong = [("short-code", "0000-0000-0000")];
    bo.open(&coop.at(page))
        .await
        .send("approve-recovery", &wrong)
        .await
        .shows(422, "No request has this code");

    coop.act(
        &mut bo,
        page,
        "approve-recovery",
        &[("short-code", &code.to_lowercase())],
    )
    .await;
    receipt(&mut bo)
        .await
        .shows(200, "1 of 2 approvals")
        .shows(200, "7 days");
    let warnings = coop.club.mail().await;
    let is_warning = |mail: &&String| mail.contains("To: ada@") && mail.contains(&code);
    assert_eq!(warnings.iter().filter(is_warning).count(), 1);
    assert!(
        !coop
            .club
            .mail()
            .await
            .iter()
            .any(|mail| mail.contains(&code))
    );
    coop.act(
        &mut cy,
        page,
        "approve-recovery",
        &[("short-code", &code.replace('-', " "))],
    )
    .await;
    completes(&coop, &mut phone).await;
    ada.open(&coop.at("seats"))
        .await
        .shows(403, "For members only");
}

#[tokio::test]
async fn a_member_without_guardians_gets_back_in_by_a_decision() {
    let (coop, mut members) = Coop::with_members("names").await;
    let (mut phone, code) = new_phone(&coop).await;
    let fields = [("short-code", code.as_str())];
    coop.act(
        &mut members[1],
        "seats/2/restore",
        "propose-recovery",
        &fields,
    )
    .await;
    members[2]
        .open(&coop.at("proposals/1"))
        .await
        .shows(200, "passkeys of Ada Quill")
        .lacks(&code);
    phone
        .open("/")
        .await
        .shows(200, "is deciding on your recovery");
    coop.passes(&mut members[1..], "").await;
    completes(&coop, &mut phone).await;
}

#[tokio::test]
async fn one_network_address_gets_a_limited_number_of_short_codes() {
    let coop = Coop::create("members", "").await;
    let names = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k"];
    let mut statuses = Vec::new();
    for name in names {
        let mut phone = Browser::of(&coop.club.relay, name).await;
        phone.sign_in("/my-data").await.open("/recover").await;
        statuses.push(phone.send("ask-guardians", &[]).await.status);
        assert_eq!(
            phone.headers.contains_key("retry-after"),
            phone.status == 429
        );
    }
    assert_eq!(statuses, [[200; 10].as_slice(), &[429]].concat());
}

#[tokio::test]
async fn approval_by_all_other_members_shows_its_numbers_but_not_the_code() {
    let (coop, [_, mut bo, mut cy]) = Coop::with_members("members").await;
    let ((mut phone, code), page) = (new_phone(&coop).await, "seats/2/restore");
    let (mut eve, key) = (
        coop.club.member("Eve").await,
        ethereum("Ada's new phone").address(),
    );
    bo.open(&coop.at(page))
        .await
        .shows(200, "(3 in all)")
        .shows(200, "90 days");
    assert!(
        between(&bo.html, "id=\"form-propose-recovery\"", "</button>")
            .contains("Ask the group to vote")
    );
    let fields = [
        ("short-code", code.as_str()),
        ("button", "approve-recovery"),
    ];
    for (member, count) in [(&mut bo, "1 of 3 approvals"), (&mut cy, "2 of 3 approvals")] {
        coop.act(member, page, "propose-recovery", &fields).await;
        receipt(member)
            .await
            .shows(200, count)
            .shows(200, "90 days");
        phone
            .open("/recover")
            .await
            .shows(200, count)
            .shows(200, &code);
        eve.open(&coop.at("seats/2"))
            .await
            .shows(200, count)
            .lacks(&code);
    }
    coop.act(&mut eve, page, "propose-recovery", &fields).await;
    receipt(&mut eve)
        .await
        .shows(200, "was started by all other members");
    bo.open(&coop.at("seats/2"))
        .await
        .shows(200, "was started by")
        .lacks(&code)
        .lacks(&key);

    // A browser that has used a recovery code polls its receipt with these parameters.
    let (receipt, _) = eve.path.split_once('?').unwrap();
    phone
        .open(&format!("{receipt}?paper=recovery-code&shown=old"))
        .await
        .shows(200, "Come back to");
}

#[tokio::test]
async fn a_newcomer_is_asked_for_a_backup_unless_her_passkey_is_synced() {
    let mut coop = Coop::create("members", LIST).await;
    let links = coop.mail_invitations(1, &[], 3).await;
    let mut with_passkey = coop.join(&links[0], "Ada").await;
    with_passkey.lacks("Create a recovery code");
    let mut with_wallet = coop.join(&links[1], "Bo's wallet").await;
    with_wallet.shows(200, "Create a recovery code");
}
