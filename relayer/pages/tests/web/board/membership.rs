//! The board's admissions, suspensions and expulsions, and appeals against them.

use super::{
    BOARD_DECIDES, KIM, MAYA, MEMBERS_DECIDE, PRIYA, Shop, TOM, WES, recipients, send_filled_in,
};
use crate::DAY;

const APPEAL: &str = "propose/appeal?proposal=";

#[tokio::test]
pub(crate) async fn a_suspended_member_hears_of_her_expulsion_and_wins_her_appeal() {
    let mut shop = Shop::open().await;
    let suspend = "propose/suspend?voters-6=on";
    shop.page(MAYA, "seats/6").await.shows(200, suspend);
    shop.review(MAYA, suspend, &[])
        .await
        .shows(200, "7 days to appeal");
    shop.sign(MAYA).await;
    shop.vote("yes").await;
    let mails = shop.site.club.mail().await;
    assert_eq!(recipients(&mails, "decided to suspend your vote"), "kim");
    assert_eq!(
        recipients(&mails, "The board approved"),
        "luis priya tom wes"
    );
    shop.home(WES)
        .await
        .shows(200, "Suspend the voting rights of Kim Ode");
    assert_eq!(shop.get("members").await["items"][KIM]["standing"], "core");
    shop.site.wait(7 * DAY).await;
    shop.site.wait(1).await;
    assert_eq!(
        shop.get("members").await["items"][KIM]["standing"],
        "observer"
    );

    shop.review(MAYA, "propose/remove?seat=6", &[])
        .await
        .shows(200, BOARD_DECIDES);
    let expulsion = shop.sign(MAYA).await;
    shop.vote("yes").await;
    shop.home(KIM)
        .await
        .shows(200, "decided to end your membership");
    shop.site.wait(6 * DAY).await;
    shop.page(KIM, &expulsion).await.shows(200, APPEAL);
    shop.review(KIM, &format!("{APPEAL}2"), &[("text", "I was in hospital")])
        .await
        .shows(200, "Yes overturns");
    let appeal = shop.sign(KIM).await;
    shop.page(KIM, &appeal)
        .await
        .shows(200, "Appeal to the members: Remove Kim Ode")
        .lacks("do/withdraw");
    shop.site.wait(3 * DAY).await;
    shop.page(WES, &expulsion)
        .await
        .shows(200, "waits while the members vote")
        .lacks(APPEAL);
    shop.vote("yes").await;
    shop.site.wait(14 * DAY).await;
    shop.page(KIM, &expulsion)
        .await
        .shows(200, "overturned this decision");
    shop.review(MAYA, "propose/remove?seat=6", &[])
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(200, "appeal");
}

#[tokio::test]
async fn an_expulsion_takes_effect_after_a_lost_appeal_and_never_reaches_a_director() {
    let mut shop = Shop::open().await;
    shop.review(MAYA, "propose/remove?seat=2", &[])
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(200, "go to the officers");
    shop.review(MAYA, "propose/remove?seat=6", &[]).await;
    let expulsion = shop.sign(MAYA).await;
    shop.vote("yes").await;
    assert!(shop.get(&expulsion).await["appeal_until"].is_u64());
    shop.review(WES, &format!("{APPEAL}1"), &[]).await;
    shop.sign(WES).await;
    shop.home(KIM).await.shows(200, "An appeal has been made");
    shop.vote("no").await;
    shop.site.wait(14 * DAY).await;
    shop.site.wait(1).await;
    shop.page(WES, &expulsion)
        .await
        .shows(200, "The appeal failed");
    assert_eq!(shop.get(&expulsion).await["status"], "executed");
    assert_eq!(shop.site.view(&shop.group).await.electorate.seats, 5);
}

#[tokio::test]
async fn the_board_invites_up_to_its_yearly_number() {
    let mut shop = Shop::open().await;
    shop.page(MAYA, "invitations")
        .await
        .shows(200, "The board can admit up to 2 people");
    let two = [(
        "members",
        "Ivy Lane;ivy@example.org\nJo Reed;jo@example.org",
    )];
    shop.page(MAYA, "invitations")
        .await
        .send("invite", &two)
        .await
        .shows(200, BOARD_DECIDES);
    let admission = shop.sign(MAYA).await;
    shop.vote("yes").await;
    shop.page(PRIYA, &admission)
        .await
        .shows(200, "Ivy Lane")
        .shows(200, APPEAL);
    shop.page(MAYA, "invitations")
        .await
        .shows(200, "The group votes once");
    let third = [("members", "Lee Park;lee@example.org")];
    shop.page(MAYA, "invitations")
        .await
        .send("invite", &third)
        .await
        .shows(200, "yearly limit on admissions");
    shop.site.wait(7 * DAY).await;
    shop.site.wait(1).await;
    shop.page(MAYA, "invitations/2")
        .await
        .shows(200, "Email 2 invitations");
}

#[tokio::test]
pub(crate) async fn the_list_of_arrears_leads_to_suspending_votes_and_giving_them_back() {
    let mut shop = Shop::open().await;
    let dues = [("dues-amount", "10"), ("dues-from", "2026-01-01")];
    send_filled_in(shop.page(TOM, "dues").await, "set-dues", &dues)
        .await
        .shows(200, "voters-6=on");
    shop.page(WES, "dues").await.lacks("propose/suspend");
    shop.review(TOM, "propose/suspend", &[])
        .await
        .shows(422, "Choose 1 to 20 members");
    shop.review(
        TOM,
        "propose/suspend?voters-4=on&voters-5=on&voters-6=on",
        &[],
    )
    .await
    .shows(200, "which has 2 left");
    shop.review(TOM, "propose/suspend?voters-5=on&voters-6=on", &[])
        .await
        .shows(200, BOARD_DECIDES);
    shop.sign(TOM).await;
    shop.vote("yes").await;
    shop.site.wait(7 * DAY).await;
    shop.site.wait(1).await;
    assert_eq!(shop.site.view(&shop.group).await.electorate.seats, 4);
    shop.page(TOM, "dues").await.lacks("voters-6=on");

    let waiver = [
        ("balance-change", "waiver"),
        ("amount", "10"),
        ("correction-reason", "Hardship"),
    ];
    send_filled_in(
        shop.page(TOM, "dues/accounts/6").await,
        "change-balance",
        &waiver,
    )
    .await
    .shows(200, "");
    let restore = "propose/restore-vote?voters-6=on";
    shop.page(TOM, "dues")
        .await
        .shows(200, restore)
        .lacks("voters-5=on");
    shop.review(TOM, restore, &[])
        .await
        .shows(200, BOARD_DECIDES);
    shop.sign(TOM).await;
    shop.vote("yes").await;
    shop.site.wait(7 * DAY).await;
    shop.site.wait(1).await;
    assert_eq!(shop.get("members").await["items"][KIM]["standing"], "core");
}

#[tokio::test]
async fn an_overturned_invitation_goes_to_the_members_even_on_a_new_list() {
    let mut shop = Shop::open().await;
    shop.page(MAYA, "invitations")
        .await
        .send("invite", &[("members", "Ivy Lane;ivy@example.org")])
        .await;
    shop.sign(MAYA).await;
    shop.vote("yes").await;
    shop.review(WES, &format!("{APPEAL}1"), &[]).await;
    shop.sign(WES).await;
    shop.vote("yes").await;
    shop.site.wait(14 * DAY).await;

    shop.page(MAYA, "invitations")
        .await
        .send("invite", &[("members", "I. Lane;Ivy@example.org")])
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(200, "overturned this admission");
    shop.page(MAYA, "invitations")
        .await
        .send("invite", &[("members", "Jo Reed;jo@example.org")])
        .await
        .shows(200, BOARD_DECIDES);
}

#[tokio::test]
async fn the_form_for_an_expulsion_warns_that_the_board_can_admit_the_person_again() {
    let mut shop = Shop::open().await;
    let wes = shop.page(WES, "propose/remove?seat=2").await;
    wes.shows(200, "The board can admit this person again")
        .shows(200, "even after a recall")
        .shows(200, "appeal within 7 days");
    crate::remote_steps::save_page(wes, "expulsion");
}
