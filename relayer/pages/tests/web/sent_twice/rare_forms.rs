//! Repeats the forms about money and members that no other test takes to their success.

use harness::browser::{form, repeating};
use harness::venture::books::{pay, today};
use harness::venture::{Venture, at};
use serde_json::json;

use crate::books_steps::{Books, column};
use crate::complete_group::found_complete;
use crate::first_officers::site;
use crate::member_list::with_absent_members;
use crate::partner_checks::{funded_with_votes_by_members, request_payment};
use crate::recovery::ann_stakes;
use crate::two_sites::TwoSites;
use crate::{Browser, Club, DAY, between, ethereum};

/// Plays a story while its members repeat these forms.
fn play(forms: &[&'static str], story: impl Future<Output = ()>) {
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_all().build().unwrap();
    repeating(forms, || runtime.block_on(Box::pin(story)));
}

/// Returns a co-op that has approved a bill of €120, and the page of the bill's transfers.
async fn with_bill() -> (Books, String) {
    let mut books = Books::new().await;
    books.income(100_000, "2025-12-01", None).await;
    books.approve("Mill", 12_000).await;
    let id = books.get("Eve", "books").await["to_pay"][0]["id"].take();
    let page = format!("payments/transfers?id={}", id.as_str().unwrap());
    let page = books.coop.at(&page);
    (books, page)
}

#[test]
fn an_overpayment_is_approved_once() {
    play(&["transfer-paid", "transfer-approve-excess"], async {
        let (mut books, page) = with_bill().await;
        let day = today(&mut books.coop.eve, &books.coop.group).await;
        let eve = books.coop.eve.open(&page).await;
        let paid = [("amount", "130"), ("date", &*day)];
        eve.send(&form(eve, "transfer-paid"), &paid).await;
        eve.send(&form(eve, "transfer-approve-excess"), &[]).await;
        books.coop.club.while_polling(eve.sign()).await;
        books.pass().await;
        assert_eq!(books.coop.view().await.proposals, 2);
        assert_eq!(books.balance().await, "87000");
    });
}

#[test]
fn a_bill_is_settled_once() {
    play(&["transfer-settle", "transfer-agree"], async {
        let (mut books, page) = with_bill().await;
        let eve = books.coop.eve.open(&page).await;
        let reason = [("transfer-reason", "Paid with flour")];
        eve.send(&form(eve, "transfer-settle"), &reason).await;
        let bo = books.members[1].open(&page).await;
        bo.send(&form(bo, "transfer-agree"), &[]).await;
        assert_eq!(books.get("Eve", "books").await["to_pay"], json!([]));
        let all = books.get("Eve", "books/obligations").await;
        assert_eq!(
            all.to_string().matches("Paid with flour").count(),
            1,
            "{all}"
        );
    });
}

#[test]
fn dues_are_repaid_once() {
    play(&["repay-dues"], async {
        let mut books = Books::new().await;
        let rate = json!({ "amount": 1_000, "every": "year", "first_day": "2026-01-01" });
        books
            .post("Eve", "books/dues", json!({ "rate": rate }))
            .await;
        books.income(5_000, "2026-01-01", Some(2)).await;
        let mut eve = books.coop.eve.copy_for(&books.coop.club.relay);
        let amount = [("amount", "15")];
        books
            .coop
            .act(&mut eve, "dues/accounts/2", "repay-dues", &amount)
            .await;
        books.pass().await;
        assert_eq!(books.coop.view().await.proposals, 1);
        assert_eq!(books.balance().await, "3500");
    });
}

#[test]
fn a_stake_is_discarded_once() {
    play(&["discard-stake"], async {
        let Books {
            mut coop,
            mut members,
        } = Books::new().await;
        let amount = [("amount", "100")];
        coop.act(&mut members[0], "funding/pay-in", "review", &amount)
            .await;
        let money = coop.at("treasury");
        let waiting = coop.at("funding/waiting");
        let id = form(coop.eve.open(&money).await, "confirm-stake");
        let discard = id.replace("confirm-stake", "discard-stake");
        members[0].send_to(&waiting, &discard, &[]).await;
        coop.club.while_polling(members[0].sign()).await;
        coop.eve.open(&money).await.lacks("form-confirm-stake");
    });
}

#[test]
fn the_opening_figures_are_discarded_once() {
    play(&["discard-opening"], async {
        let list = "Name;Email;Office\nEve;eve@example.org;treasurer\nAda;ada@example.org;\nBo;bo@example.org;";
        let site = site().await;
        let (group, mut members) = found_complete(&site, &[("balance", "90")], list).await;
        let page = at(&group, "opening");
        let treasurer = members[0].open(&page).await;
        treasurer.shows(200, "form-enter-opening");
        treasurer.send("discard-opening", &[]).await.shows(200, "");
        treasurer.open(&page).await.lacks("form-enter-opening");
    });
}

#[test]
fn an_objection_to_a_payment_counts_once() {
    play(&["object-to-payment"], async {
        let (sites, (mut hikers, mut swimmers)) = Box::pin(funded_with_votes_by_members()).await;
        let TwoSites { town, country } = &sites;
        country.set_connected(false).await;
        request_payment(town, &mut hikers[0], &town.venture, "500").await;
        town.decide(&town.hikers, &mut hikers, "yes").await;
        sites.wait(15 * DAY).await;
        sites.wait(3 * DAY).await;
        country.set_connected(true).await;
        sites.wait(1).await;

        let page = at(&country.swimmers, "books");
        let sam = swimmers[0].open(&page).await;
        let id = form(sam, "confirm-payment").replace("confirm-payment", "object-to-payment");
        sam.send(&id, &[]).await.open(&page).await;
        assert_eq!(sam.main().matches("Objection from Sam").count(), 1);
    });
}

#[test]
fn a_payment_is_requested_once() {
    play(&["payments/new"], async {
        let mut books = Books::new().await;
        books.income(100_000, "2025-12-01", None).await;
        let request = [("title", "Maps"), ("amount", "42")];
        books
            .coop
            .act(&mut books.members[0], "payments/new", "review", &request)
            .await;
        books.pass().await;
        assert_eq!(books.coop.view().await.proposals, 1);
        assert_eq!(books.balance().await, "95800");
    });
}

#[test]
fn members_are_invited_again_once() {
    play(&["invite-members"], async {
        let (mut coop, _) = Box::pin(with_absent_members("members")).await;
        coop.wait(91 * DAY).await;
        let before = coop.view().await.proposals;
        let page = coop.at("member-list");
        let eve = coop.eve.open(&page).await;
        let start = "members-to-invite-";
        let tick = format!(
            "{start}{}",
            between(&eve.html, &format!("name=\"{start}"), "\"")
        );
        eve.send("invite-members", &[(tick.as_str(), "on")]).await;
        coop.club.while_polling(coop.eve.sign()).await;
        assert_eq!(coop.view().await.proposals, before + 1);
    });
}

#[test]
fn a_member_is_admitted_once() {
    play(&["propose/admit"], async {
        let mut books = Books::new().await;
        let key = ethereum("Nia").address();
        let newcomer = [("name", "Nia"), ("wallet", &*key), ("standing", "core")];
        books
            .coop
            .act(&mut books.members[0], "propose/admit", "review", &newcomer)
            .await;
        books.pass().await;
        assert_eq!(books.coop.view().await.proposals, 1);
        let members = books.get("Eve", "members").await;
        assert_eq!(column(&members["items"], "seat"), json!([1, 2, 3, 4, 5]));
    });
}

/// Ann signs with a Cosmos wallet, which this browser lacks. A repeat that led to a second text to sign would fail.
/// The forms that pay coins in, settle a cycle or pay a claim store nothing, because her wallet sends the transaction.
#[test]
fn each_form_about_coins_prepares_one_text_to_sign() {
    let forms = ["do/pledge", "do/take-stake", "do/pay-out"];
    play(&forms, async {
        let club = Club::open().await;
        ann_stakes(&club).await;
        let [wallet, other] = ["Ann", "founder"].map(|name| club.world.address(name));
        let mut ann = Browser::of(&club.relay, "Ann").await;
        ann.send_to("/wallet", "wallet", &[("wallet", &wallet)])
            .await;
        let answers = [("amount", "5"), ("denom", "ustake"), ("to", &*other)];
        for page in forms {
            ann.send_to(&club.at(page), "review", &answers).await;
            assert!(ann.path.starts_with("/sign/"), "{page}: {}", ann.main());
        }
    });
}

#[test]
fn a_debt_from_before_an_upgrade_is_confirmed_once() {
    play(&["confirm-debt"], async {
        let (site, mut hikers, mut swimmers) = Venture::funded().await;
        // With a later time, everything in this test is from before the upgrade.
        let upgrade = "INSERT INTO books_settings VALUES ('', 'balances-since', '4000000000')";
        site.club.writes(upgrade).await;
        site.leave(&site.swimmers, &mut swimmers, "$200").await;
        pay(&mut hikers[0], "Pay $200").await;
        site.act(
            &mut hikers[0],
            &at(&site.venture, "books/close"),
            "review",
            &[],
        )
        .await;
        site.pass_in(&site.hikers, &mut hikers).await;
        let charge = [
            ("amount", "90"),
            ("income-for", "Fee"),
            ("date", "2025-12-31"),
        ];
        site.act(
            &mut hikers[0],
            &at(&site.venture, "books"),
            "record-charge",
            &charge,
        )
        .await;
        let later = site.club.world.now().await + 30 * DAY;
        site.club.waits_until(later).await;

        let page = format!("books/balances/{}", site.venture);
        for (treasurer, club) in [
            (&mut hikers[0], &site.hikers),
            (&mut swimmers[0], &site.swimmers),
        ] {
            let id = form(treasurer.open(&at(club, &page)).await, "confirm-debt");
            treasurer.send(&id, &[]).await.lacks("form-confirm-debt");
        }
        swimmers[0].open("/").await.shows(200, "Settle your group");
    });
}
