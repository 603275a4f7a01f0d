//! The steps that treasurers and members take in the tests of joint books.

use super::{Venture, at};
use crate::browser::{Browser, between, form, upload};
use crate::setup::Setup;
use crate::world::DAY;

pub const PAY_SHARE: &str = "Pay in your group&#39;s share";
pub const CONFIRM: &str = "Confirm an entry in the books";
pub const PAY: &str = "Make an approved payment";
pub const RECORD: &str = "Record a payment from another group";

/// Follows a task from the home page.
pub async fn follow<'b>(member: &'b mut Browser, task: &str) -> &'b mut Browser {
    let link = format!("\">{task}</a>");
    let (before, _) = member
        .open("/")
        .await
        .shows(200, &link)
        .html
        .split_once(&link)
        .unwrap();
    let path = before.rsplit_once("href=\"").unwrap().1.to_owned();
    member.open(&path).await
}

/// Marks the first payment under To do as paid.
pub async fn pay(treasurer: &mut Browser, heading: &str) {
    let mark = form(
        follow(treasurer, PAY).await.shows(200, heading),
        "mark-paid",
    );
    treasurer
        .send(&mark, &[("bank-reference", "TX-1")])
        .await
        .shows(200, "Marked as paid");
}

pub async fn today(treasurer: &mut Browser, group: &str) -> String {
    let field = between(
        &treasurer.open(&at(group, "books")).await.html,
        "name=\"date\"",
        ">",
    );
    between(field, "value=\"", "\"").to_owned()
}

/// Imports a statement with one transaction from today.
pub async fn import<'b>(
    treasurer: &'b mut Browser,
    club: &str,
    amount: &str,
    balance: &str,
) -> &'b mut Browser {
    let day = today(treasurer, club).await;
    let statement = format!("Date,Text,Amount,Balance\n{day},Transfer,{amount},{balance}\n");
    upload(treasurer, &[("form", "import-statement")], &statement).await;
    // One positive amount doesn't show which way the bank writes its signs.
    if treasurer.html.contains("form-answer-reader") {
        treasurer
            .send("answer-reader", &[("answer", "positive-is-in")])
            .await;
    }
    treasurer
}

pub async fn assert_bank_agrees(treasurer: &mut Browser, club: &str, amount: &str, balance: &str) {
    import(treasurer, club, amount, balance)
        .await
        .shows(200, "class=\"success\">The books agree with the bank");
}

pub async fn assert_balance(member: &mut Browser, group: &str, balance: &str) {
    let html = &member.open(&at(group, "treasury")).await.html;
    let figure = between(html, "class=\"num", "</");
    assert_eq!(figure.split_once('>').unwrap().1, balance);
}

/// Checks that a page names everything, outside the part that is for verifying.
#[track_caller]
pub fn assert_plain(browser: &Browser) {
    let main = between(&browser.html, "<main", "</main>");
    let unfolded = main
        .split("<details")
        .map(|part| part.rsplit("</details>").next().unwrap());
    for tag in unfolded.flat_map(|part| part.split('<')) {
        let text = tag.split_once('>').unwrap_or_default().1;
        for jargon in ["wasm1", "ustake", "books~", "private:"] {
            assert!(!text.contains(jargon), "{} shows {text:?}", browser.path);
        }
    }
}

impl Venture {
    /// Follows a task, sends the first form of a kind, and signs.
    pub async fn complete(&self, member: &mut Browser, task: &str, kind: &str) {
        assert_plain(follow(member, task).await);
        member.send(&form(member, kind), &[]).await;
        self.club.while_polling(member.sign()).await;
    }

    /// Returns the venture with both shares confirmed.
    pub async fn funded() -> (Self, [Browser; 3], [Browser; 3]) {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let (site, mut hikers, mut swimmers) = Box::pin(Self::running()).await;
            for (task, kind) in [(PAY_SHARE, "pay-share"), (CONFIRM, "confirm-entry")] {
                site.complete(&mut swimmers[0], task, kind).await;
                site.complete(&mut hikers[0], task, kind).await;
            }
            (site, hikers, swimmers)
        };
        SETUP.copy(build).await
    }

    /// Has a club pass its newest proposal, and waits out any delay.
    pub async fn pass_in(&self, club: &str, members: &mut [Browser; 3]) {
        self.decide(club, members, "yes").await;
        self.wait(3 * DAY).await;
    }

    pub async fn pass_jointly(&self, hikers: &mut [Browser; 3], swimmers: &mut [Browser; 3]) {
        self.decide(&self.hikers, hikers, "yes").await;
        self.pass_in(&self.swimmers, swimmers).await;
    }

    /// Approves $500 for a caterer, with an invoice.
    pub async fn approve_barbecue(&self, hikers: &mut [Browser; 3], swimmers: &mut [Browser; 3]) {
        let request = [
            ("form", "review"),
            ("title", "Barbecue"),
            ("amount", "500"),
            ("supplier", "Lakeside"),
            ("supplier-bank", "US12 3456"),
        ];
        let sam = swimmers[0].open(&at(&self.venture, "propose/spend")).await;
        upload(sam, &request, "the invoice")
            .await
            .shows(200, "Pay $500 to “Lakeside”");
        self.club.while_polling(sam.sign()).await;
        self.pass_jointly(hikers, swimmers).await;
    }

    pub async fn leave(&self, club: &str, members: &mut [Browser; 3], refund: &str) {
        let page = at(club, &format!("books/leave?venture={}", self.venture));
        let preview = format!("would get back {refund}.");
        let proposer = &mut members[0];
        proposer
            .open(&at(&self.venture, "treasury"))
            .await
            .shows(200, &page);
        proposer.open(&page).await.shows(200, &preview);
        proposer.send("review", &[]).await.shows(200, &preview);
        self.club.while_polling(proposer.sign()).await;
        self.pass_in(club, members).await;
    }

    /// Has the treasurer record another group's payment, and the chair confirm it.
    pub async fn receive(&self, members: &mut [Browser; 3]) {
        self.complete(&mut members[0], RECORD, "record-received")
            .await;
        self.complete(&mut members[2], CONFIRM, "confirm-entry")
            .await;
    }

    pub async fn record_tickets(&self, treasurer: &mut Browser, group: &str, amount: &str) {
        let day = today(treasurer, group).await;
        let fields = [
            ("amount", amount),
            ("income-for", "Tickets"),
            ("date", &day),
        ];
        self.act(treasurer, &at(group, "books"), "record-income", &fields)
            .await;
    }
}
