//! Transfers that are short, doubled, bounced or never made.

mod guards;
mod modelled_bank;
mod write_offs;

use cosmwasm_std::Uint256;
use folkmoot_rules::Choice;
use folkmoot_services::Error;
use folkmoot_services::books::{
    self, ObligationSide, ObligationView, Order, Role, SideView, TransferStep, TransferUpdate,
};
use folkmoot_services::preflight::Mode;
use folkmoot_services::secret::random_token;
use harness::club::{HIKERS, SWIMMERS};
use harness::site::{DefaultSite, input};
use harness::venture::Venture;
use serde_json::json;

use crate::ventures::{funded_venture, proposed_venture};

/// One club's side of an obligation. The first member acts as its treasurer.
#[derive(Clone, Copy)]
struct Party<'a> {
    site: &'a DefaultSite,
    club: &'a str,
    members: [&'a str; 3],
    id: &'a str,
    role: Role,
}

fn moved(amount: i64) -> TransferStep {
    input(json!({ "record": { "amount": amount } }))
}

async fn sign(site: &DefaultSite, name: &str, order: Order) {
    Box::pin(site.sign(name, &order.group, order.message)).await;
}

async fn record_debt(site: &DefaultSite, name: &str, group: &str, id: &str) -> Result<(), Error> {
    let visit = site.visit(name).await;
    let (cx, group) = visit.in_group(group);
    sign(site, name, books::record_debt(cx, group, id).await?).await;
    Ok(())
}

/// Has the Hikers approve a payment, and returns its obligation's ID.
async fn approve(
    site: &DefaultSite,
    hikers: &str,
    payee: serde_json::Value,
    amount: i64,
) -> String {
    let visit = site.visit("Hedy").await;
    let (cx, group) = visit.in_group(hikers);
    let request = input(json!({ "payee": payee, "amount": amount, "description": "Boats" }));
    sign(
        site,
        "Hedy",
        books::request_payment(cx, group, request).await.unwrap(),
    )
    .await;
    site.decide(hikers, &HIKERS, Choice::Yes).await;
    let payment = site.books("Hana", hikers).await.to_pay.pop().unwrap();
    Party::hikers(site, hikers, &payment.id, Role::Payer)
        .view()
        .await
        .id
}

impl<'a> Party<'a> {
    const fn hikers(site: &'a DefaultSite, club: &'a str, id: &'a str, role: Role) -> Self {
        Self {
            site,
            club,
            members: HIKERS,
            id,
            role,
        }
    }

    const fn swimmers(self, club: &'a str, role: Role) -> Self {
        Self {
            club,
            members: SWIMMERS,
            role,
            ..self
        }
    }

    async fn view(self) -> ObligationView {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, club) = visit.in_group(self.club);
        books::obligation_view(cx, club, self.id).await.unwrap()
    }

    async fn side(self) -> SideView {
        let mut sides = self.view().await.sides.into_iter();
        sides.find(|side| side.role == self.role).unwrap()
    }

    async fn send(self, name: &str, version: u32, step: TransferStep) -> Result<(), Error> {
        let visit = self.site.visit(name).await;
        let (cx, club) = visit.in_group(self.club);
        let update = TransferUpdate {
            id: self.id.to_owned(),
            role: self.role,
            version,
            step,
        };
        Box::pin(books::update_transfers(cx, club, &update)).await
    }

    async fn take(self, step: TransferStep) -> Result<(), Error> {
        self.send(self.members[0], self.side().await.version, step)
            .await
    }

    async fn settle(self) {
        self.take(input(json!({ "settle": { "reason": "In kind" } })))
            .await
            .unwrap();
        let side = self.side().await;
        assert_ne!(side.owed, 0, "one member can't settle it");
        let tasks = self.site.tasks(self.members[1], self.club).await;
        assert!(tasks.iter().any(|task| task == "confirm-settlement"));
        self.send(
            self.members[1],
            side.version,
            TransferStep::ConfirmSettlement {},
        )
        .await
        .unwrap();
    }

    fn wanted(self) -> ObligationSide {
        ObligationSide {
            id: self.id.to_owned(),
            role: self.role,
        }
    }

    async fn write_off(self, choice: Choice) -> Result<(), Error> {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, club) = visit.in_group(self.club);
        let order = books::propose_write_off(cx, club, &self.wanted()).await?;
        let spending = &json!(order.message)["propose"]["proposal"]["actions"][0]["spend"];
        if let Some(address) = spending["to"].as_str() {
            let visit = self.site.visit(self.members[0]).await;
            let effect = books::describe_adjustment(visit.context(), club, address, "$1").unwrap();
            assert_eq!(
                effect.starts_with("Write off"),
                self.role == Role::Payee,
                "{effect}"
            );
        }
        sign(self.site, self.members[0], order).await;
        self.site.decide(self.club, &self.members, choice).await;
        Ok(())
    }

    async fn enter_difference(self) {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, club) = visit.in_group(self.club);
        let draft = books::enter_difference(cx, club, &self.wanted(), &random_token()).await;
        sign(self.site, self.members[0], draft.unwrap().order).await;
        self.site.confirm(self.members[1], self.club).await;
    }
}

#[tokio::test]
async fn a_short_share_stays_owed_and_a_double_one_is_owed_back() {
    let Venture {
        club: site,
        hikers,
        swimmers,
        venture: address,
        ..
    } = proposed_venture().await;
    site.decide(&hikers, &HIKERS, Choice::Yes).await;
    site.decide(&swimmers, &SWIMMERS, Choice::Yes).await;
    let id = site.books("Sam", &swimmers).await.debts.remove(0).id;
    record_debt(&site, "Sam", &swimmers, &id).await.unwrap();
    let holder = Party::hikers(&site, &hikers, &id, Role::Payee);
    holder.take(moved(15_000)).await.unwrap();
    assert_eq!(holder.side().await.owed, 5_000);
    assert!(!site.books("Hana", &address).await.to_confirm[0].may_confirm);
    let seen = site.books("Sam", &swimmers).await.differences.remove(0);
    assert!(seen.progress.concat().contains("$150"), "{seen:?}");
    assert_eq!(
        holder.write_off(Choice::Yes).await.unwrap_err().code,
        "share-is-due"
    );
    let repeated = holder.send("Hana", 0, moved(15_000)).await;
    assert_eq!(repeated.unwrap_err().code, "transfers-changed");

    holder.take(moved(5_000)).await.unwrap();
    site.confirm("Hana", &address).await;
    assert!(!holder.view().await.is_open);
    holder.take(moved(20_000)).await.unwrap();
    assert_eq!(holder.side().await.owed, -20_000);
    assert_eq!(site.balance("Hana", &address).await, 20_000);
    let held = site.books("Hana", &hikers).await.held.remove(0);
    assert_eq!(held.money.amount, Uint256::from(40_000_u64));
}

#[tokio::test]
async fn a_higher_invoice_takes_one_joint_vote_and_tickets_go_to_the_venture() {
    let Venture {
        club: site,
        hikers,
        swimmers,
        venture: address,
        ..
    } = funded_venture().await;
    site.request_payment("Sam", &address, 50_000).await;
    site.decide(&hikers, &HIKERS, Choice::Yes).await;
    site.decide(&swimmers, &SWIMMERS, Choice::Yes).await;
    let id = site.books("Hana", &hikers).await.to_pay.remove(0).id;
    let holder = Party::hikers(&site, &hikers, &id, Role::Payer);
    holder.take(moved(54_000)).await.unwrap();
    holder.write_off(Choice::Yes).await.unwrap();
    site.decide(&swimmers, &SWIMMERS, Choice::Yes).await;
    assert_eq!(site.balance("Hana", &address).await, 6_000);
    assert!(site.tasks("Hana", &hikers).await.is_empty());

    let visit = site.visit("Hana").await;
    let (cx, club) = visit.in_group(&hikers);
    let file = "Date,Description,Amount\n2026-01-01,Lakeside,-540.00\n2026-01-01,SUMMER COMMITTEE TICKETS,300.00\n";
    books::import_statement(cx, club, file.as_bytes())
        .await
        .unwrap();
    let as_own = books::record_rows(cx, club, &input(json!({})), "key").await;
    assert_eq!(as_own.unwrap_err().code, "no-rows-chosen");
    let draft = books::record_rows(cx, club, &input(json!({ "books": address })), "key").await;
    sign(&site, "Hana", draft.unwrap().order).await;
    site.confirm("Sam", &address).await;
    assert_eq!(site.balance("Hana", &address).await, 36_000);
    let bank = site.books("Hana", &hikers).await.bank.unwrap();
    assert!(bank.agrees, "{bank:?}");
    assert_eq!(bank.expected_balance, 96_000);
}

#[tokio::test]
async fn each_part_of_a_handover_is_accepted_once() {
    let Venture {
        club: site,
        hikers,
        swimmers,
        venture: address,
        ..
    } = funded_venture().await;
    let visit = site.visit("Hana").await;
    let (cx, club) = visit.in_group(&hikers);
    let leave = books::decision(cx, club, books::Decision::Leave { venture: address })
        .await
        .unwrap();
    sign(&site, "Hana", books::propose(cx, club, leave).unwrap()).await;
    site.decide(&hikers, &HIKERS, Choice::Yes).await;
    site.wait(3 * harness::builders::DAY).await;
    let id = site.books("Sam", &swimmers).await.handovers.remove(0).id;
    let former = Party::hikers(&site, &hikers, &id, Role::Payer);
    let successor = former.swimmers(&swimmers, Role::Payee);
    for (amount, rest) in [(12_000, 8_000), (8_000, 0)] {
        for party in [former, successor] {
            party.take(moved(amount)).await.unwrap();
            assert_eq!(party.side().await.owed, rest);
        }
        let visit = site.visit("Sam").await;
        let (cx, club) = visit.in_group(&swimmers);
        let order = books::accept_handover(cx, club, &id).await;
        sign(&site, "Sam", order.unwrap()).await;
        let visit = site.visit("Sam").await;
        let (cx, club) = visit.in_group(&swimmers);
        let repeat = books::accept_handover(cx, club, &id).await.unwrap_err();
        assert_eq!(
            repeat.code,
            if rest > 0 {
                "transfers-incomplete"
            } else {
                "not-waiting"
            }
        );
    }
    assert!(!former.view().await.is_open);
    assert!(site.tasks("Sam", &swimmers).await.is_empty());
}

#[tokio::test]
async fn a_group_without_money_can_write_off_a_claim() {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    let id = approve(&site, &hikers, json!({ "group": swimmers }), 20_000).await;
    let creditor = Party::hikers(&site, &hikers, &id, Role::Payer).swimmers(&swimmers, Role::Payee);
    let visit = site.visit("Sam").await;
    let (cx, club) = visit.in_group(&swimmers);
    let entry = books::propose_write_off(cx, club, &creditor.wanted()).await;
    sign(&site, "Sam", entry.unwrap()).await;
    site.confirm("Sue", &swimmers).await;
    assert_eq!(creditor.side().await.owed, 20_000);
    creditor.write_off(Choice::Yes).await.unwrap();
    assert_eq!(site.balance("Sam", &swimmers).await, 0);
    assert!(site.tasks("Sam", &swimmers).await.is_empty());
}

#[tokio::test]
async fn equal_payments_between_two_groups_have_different_references() {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    let mut references = Vec::new();
    for _ in 0..2 {
        let id = approve(&site, &hikers, json!({ "group": swimmers }), 2_000).await;
        let debtor = Party::hikers(&site, &hikers, &id, Role::Payer);
        let reference = debtor
            .swimmers(&swimmers, Role::Payee)
            .view()
            .await
            .reference
            .unwrap();
        assert!(
            debtor
                .view()
                .await
                .bank_details
                .unwrap()
                .ends_with(&reference)
        );
        references.push(reference);
    }
    assert_ne!(references[0], references[1]);
}

async fn updates(site: &DefaultSite, name: &str, club: &str) -> String {
    let visit = site.visit(name).await;
    let (cx, club) = visit.in_group(club);
    format!("{:?}", books::updates(cx, club).await.unwrap())
}

#[tokio::test]
async fn a_member_is_notified_of_the_amount_that_she_is_still_owed() {
    let (site, hikers) = DefaultSite::with_club().await;
    site.fund(&hikers, &HIKERS).await;
    let id = approve(&site, &hikers, json!("me"), 4_200).await;
    assert_eq!(updates(&site, "Hugo", &hikers).await, "[]");
    let payer = Party::hikers(&site, &hikers, &id, Role::Payer);
    for (owed, amount) in [("$42", 2_400), ("$18", 1_800)] {
        assert!(updates(&site, "Hedy", &hikers).await.contains(owed));
        payer.take(moved(amount)).await.unwrap();
    }
    let news = updates(&site, "Hedy", &hikers).await;
    assert!(news.contains("$42 has been paid to you"), "{news}");
    assert!(!news.contains("You are owed"), "{news}");
}

#[tokio::test]
async fn a_recorder_reads_why_her_entry_was_discarded() {
    let Venture {
        club: site,
        hikers,
        swimmers,
        venture: address,
        ..
    } = funded_venture().await;
    for (name, checker, club, ledger) in [
        ("Sam", "Hana", &swimmers, &address),
        ("Hana", "Hugo", &hikers, &hikers),
    ] {
        site.record_income(name, ledger, 500, None).await;
        let id = site.books(checker, ledger).await.to_confirm.remove(0).id;
        let visit = site.visit(checker).await;
        let (cx, group) = visit.in_group(ledger);
        let order = books::discard_with_reason(cx, group, &id, "Never arrived", Mode::Store).await;
        assert_eq!(updates(&site, name, club).await, "[]");
        sign(&site, checker, order.unwrap()).await;
        assert!(updates(&site, name, club).await.contains("Never arrived"));
    }
    assert_eq!(updates(&site, "Hedy", &hikers).await, "[]");
}

#[tokio::test]
async fn a_settled_difference_is_not_announced_as_a_bank_charge() {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    let id = approve(&site, &hikers, json!({ "group": swimmers }), 20_000).await;
    let debtor = Party::hikers(&site, &hikers, &id, Role::Payer);
    let creditor = debtor.swimmers(&swimmers, Role::Payee);
    record_debt(&site, "Sam", &swimmers, &id).await.unwrap();
    site.confirm("Sue", &swimmers).await;
    creditor.take(moved(-5_000)).await.unwrap();
    creditor.settle().await;
    creditor.enter_difference().await;

    let visit = site.visit("Sol").await;
    let (cx, club) = visit.in_group(&swimmers);
    let title = books::announcements(cx, club)
        .await
        .unwrap()
        .remove(0)
        .title;
    for wanted in ["$50", "to settle a debt", "(Hikers)"] {
        assert!(title.contains(wanted), "{title}");
    }
}

#[tokio::test]
async fn a_partners_ordinary_payment_is_income_in_the_ventures_report() {
    let Venture {
        club: site,
        hikers,
        venture: address,
        ..
    } = funded_venture().await;
    let visit = site.visit("Hedy").await;
    let (cx, club) = visit.in_group(&hikers);
    let request =
        json!({ "payee": { "group": address }, "amount": 2_000, "description": "Tickets" });
    let order = books::request_payment(cx, club, input(request)).await;
    sign(&site, "Hedy", order.unwrap()).await;
    site.decide(&hikers, &HIKERS, Choice::Yes).await;
    let id = site.books("Hana", &address).await.debts.remove(0).id;
    record_debt(&site, "Hana", &address, &id).await.unwrap();
    site.confirm("Sam", &address).await;
    let visit = site.visit("Hana").await;
    let (cx, joint) = visit.in_group(&address);
    let query = books::ReportQuery::default();
    let report = books::year_report(cx, joint, &query).await.unwrap();
    assert_eq!([report.income, report.members_money], [2_000, 60_000]);
}
