//! A board can't redirect the group's income against a member's objection.

use harness::browser::form;

use super::*;
use crate::bank_accounts::set_account;

#[tokio::test]
async fn only_the_members_decide_on_a_disputed_bank_account() {
    const TITLE: &str = "Use the bank account with the code ";
    let mut shop = Shop::open().await;
    let [tom, maya] = shop.members.get_disjoint_mut([TOM, MAYA]).unwrap();
    for details in ["First Bank 111", "Second Bank 222"] {
        set_account(tom, maya, &shop.group, details).await;
    }
    let wes = shop.page(WES, "bank-account").await;
    wes.send(&form(wes, "object-to-account"), &[]).await;
    wes.send(&form(wes, "propose-account"), &[]).await;
    wes.shows(200, MEMBERS_DECIDE).lacks("Ask the board");
    let code = &wes.html.split_once(TITLE).unwrap().1[..8];
    let title = format!("{TITLE}{code}");

    let answers = [("title", title.as_str())];
    let tom = shop.review(TOM, "propose/statement", &answers).await;
    tom.shows(200, BOARD_DECIDES);
    shop.sign(TOM).await;
    shop.vote("yes").await;
    shop.page(TOM, "bank-account").await.lacks("apply-account");

    let wes = shop.page(WES, "bank-account").await;
    wes.send(&form(wes, "propose-account"), &[]).await;
    shop.sign(WES).await;
    shop.vote("yes").await;
    let tom = shop.page(TOM, "bank-account").await;
    tom.shows(200, "apply-account");
}
