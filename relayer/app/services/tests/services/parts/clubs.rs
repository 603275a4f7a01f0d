//! The steps of the clubs in a venture. Amounts are in cents, and each club's first member acts for it.

use folkmoot_api::msg::ProposalSpec;
use folkmoot_rules::Choice;
use folkmoot_services::books::{
    self, Decision, ObligationSide, ObligationView, Order, Role, Status,
};
use folkmoot_services::preflight::Mode;
use folkmoot_services::secret::random_token;
use folkmoot_services::ventures;
use harness::builders::DAY;
use harness::club::{HIKERS, SWIMMERS};
use harness::site::{DefaultSite, input};
use harness::venture::Venture;
use serde_json::{Value, json};

pub const PADDLERS: [&str; 3] = ["Pia", "Pat", "Pip"];

#[derive(Clone, Copy)]
pub struct Participant<'a> {
    pub site: &'a DefaultSite,
    pub address: &'a str,
    pub members: [&'a str; 3],
    pub venture: &'a str,
}

/// Returns the Hikers and the Swimmers.
pub fn founders(venture: &Venture) -> [Participant<'_>; 2] {
    [(&venture.hikers, HIKERS), (&venture.swimmers, SWIMMERS)].map(|(address, members)| {
        Participant {
            site: &venture.club.site,
            address,
            members,
            venture: &venture.venture,
        }
    })
}

/// Has each club vote Yes on its newest proposal, and waits out any delay.
pub async fn pass(clubs: &[Participant<'_>]) {
    for club in clubs {
        Box::pin(club.site.decide(club.address, &club.members, Choice::Yes)).await;
    }
    clubs[0].site.wait(3 * DAY).await;
}

pub async fn spend(clubs: &[Participant<'_>], amount: u64) {
    Box::pin(
        clubs[0]
            .site
            .request_payment(clubs[0].members[0], clubs[0].venture, amount),
    )
    .await;
    pass(clubs).await;
}

/// Takes every listed step, and returns the clubs' own balances once no task is left.
pub async fn finish(clubs: &[Participant<'_>]) -> Vec<u64> {
    for _ in 0..20 {
        let mut has_worked = false;
        for club in clubs {
            for group in [club.address, club.venture] {
                has_worked |= Box::pin(club.work(group)).await;
            }
        }
        if !has_worked {
            break;
        }
    }
    let mut balances = Vec::new();
    for club in clubs {
        let tasks = club.site.tasks(club.members[0], club.address).await;
        let status = club.books(club.address).await;
        assert!(
            tasks.is_empty() && status.debts.is_empty() && status.differences.is_empty(),
            "{tasks:?} {status:#?}"
        );
        balances.push(status.balance.to_string().parse().unwrap());
    }
    balances
}

impl<'a> Participant<'a> {
    pub async fn found_paddlers(self) -> String {
        let address = Box::pin(self.site.add_club("Paddlers", &PADDLERS)).await;
        Box::pin(self.site.fund(&address, &PADDLERS)).await;
        address
    }

    pub const fn paddlers(self, address: &'a str) -> Self {
        Self {
            address,
            members: PADDLERS,
            ..self
        }
    }

    pub async fn books(self, group: &str) -> Status {
        Box::pin(self.site.books(self.members[0], group)).await
    }

    pub async fn refunds(self) -> Vec<u64> {
        let partners = self.books(self.venture).await.joint.unwrap().partners;
        partners
            .iter()
            .map(|partner| partner.refund.to_string().parse().unwrap())
            .collect()
    }

    pub async fn sign(self, order: Order) {
        Box::pin(self.site.sign(self.members[0], &order.group, order.message)).await;
    }

    /// Returns what the voters are told.
    pub async fn submit(self, group: &str, spec: ProposalSpec) -> String {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, group) = visit.in_group(group);
        let mut preview = String::new();
        for action in &spec.actions {
            preview.extend(
                Box::pin(books::unpaid_dues(cx, group, action))
                    .await
                    .unwrap(),
            );
            preview.extend(books::consequences(cx, group, action));
        }
        self.sign(books::propose(cx, group, spec).unwrap()).await;
        preview.replace(['\u{2068}', '\u{2069}'], "")
    }

    pub async fn propose(self, address: &str, decision: Decision) -> String {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, group) = visit.in_group(address);
        let spec = books::decision(cx, group, decision).await.unwrap();
        self.submit(address, spec).await
    }

    pub async fn leave(self) -> String {
        let preview = self
            .propose(
                self.address,
                Decision::Leave {
                    venture: self.venture.to_owned(),
                },
            )
            .await;
        pass(&[self]).await;
        preview
    }

    /// Makes the group's next proposal for a plan, if it needs one.
    pub async fn agree(self, address: &str, plan: &str) -> Option<String> {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, group) = visit.in_group(address);
        let spec = Box::pin(ventures::proposal(cx, self.site.host(), group, plan, None)).await;
        Some(self.submit(address, spec.ok()?).await)
    }

    pub async fn accept(self, address: &str, link: &str) -> ventures::Plan {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, group) = visit.in_group(address);
        let (_, secret) = link.rsplit_once('/').unwrap();
        Box::pin(ventures::accept(cx, self.site.host(), group, secret))
            .await
            .unwrap()
    }

    /// Joins with a share of $300, and returns what its voters are told.
    pub async fn join(self, partners: &[Participant<'_>]) -> String {
        let visit = self.site.visit("Hana").await;
        let (cx, joint) = visit.in_group(self.venture);
        let newcomer = input(json!({ "name": "Paddlers", "share": "30000" }));
        let issued = Box::pin(ventures::invite(
            cx,
            self.site.host(),
            joint,
            newcomer,
            None,
        ))
        .await
        .unwrap();
        let plan = self.accept(self.address, &issued.links[0].link).await;
        while partners[0].agree(self.venture, &plan.id).await.is_some() {
            pass(partners).await;
        }
        let preview = self.agree(self.address, &plan.id).await.unwrap();
        pass(&[self]).await;
        preview
    }

    /// Records income in the venture, or a charge if the amount is negative.
    pub async fn record(self, amount: i64, date: Option<&str>) {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, joint) = visit.in_group(self.venture);
        let new = json!({ "amount": amount.abs(), "description": "Tickets", "date": date });
        let draft = match amount {
            0.. => Box::pin(books::record_income(cx, joint, input(new), &random_token())).await,
            _ => Box::pin(books::record_charge(cx, joint, input(new), &random_token())).await,
        };
        self.sign(draft.unwrap().order).await;
    }

    pub async fn confirm(self, group: &str) {
        Box::pin(self.site.confirm(self.members[0], group)).await;
    }

    pub async fn discard(self, group: &str) {
        let id = self.books(group).await.to_confirm.remove(0).id;
        let visit = self.site.visit(self.members[0]).await;
        let (cx, group) = visit.in_group(group);
        let order = books::discard_with_reason(cx, group, &id, "Already recorded", Mode::Store);
        self.sign(Box::pin(order).await.unwrap()).await;
    }

    pub async fn record_debt(self, group: &str, id: &str) {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, group) = visit.in_group(group);
        self.sign(Box::pin(books::record_debt(cx, group, id)).await.unwrap())
            .await;
    }

    /// Marks its share as paid, and returns the share's ID.
    pub async fn mark_share(self) -> String {
        let id = self.books(self.address).await.debts.remove(0).id;
        self.record_debt(self.address, &id).await;
        id
    }

    pub async fn view(self, id: &str) -> ObligationView {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, club) = visit.in_group(self.address);
        Box::pin(books::obligation_view(cx, club, id))
            .await
            .unwrap()
    }

    /// Returns what is owed according to the payer and to the payee.
    pub async fn owed(self, id: &str) -> Vec<i64> {
        self.view(id)
            .await
            .sides
            .iter()
            .map(|side| side.owed)
            .collect()
    }

    pub async fn update(self, id: &str, step: Value) {
        let view = self.view(id).await;
        let side = view.sides.iter().find(|side| side.may_record).unwrap();
        let update =
            input(json!({ "id": id, "role": side.role, "version": side.version, "step": step }));
        let visit = self.site.visit(self.members[0]).await;
        let (cx, club) = visit.in_group(self.address);
        Box::pin(books::update_transfers(cx, club, &update))
            .await
            .unwrap();
    }

    pub async fn transfer(self, id: &str, amount: i64) {
        self.update(id, json!({ "record": { "amount": amount } }))
            .await;
    }

    /// Returns the balance that the books expect in the club's bank account.
    pub async fn expected_at_bank(self) -> i64 {
        let visit = self.site.visit(self.members[0]).await;
        let (cx, club) = visit.in_group(self.address);
        let file = format!(
            "Date,Description,Amount\n{},Fee,-0.01\n",
            books::date_of(cx, cx.now())
        );
        Box::pin(books::import_statement(cx, club, file.as_bytes()))
            .await
            .unwrap();
        self.books(self.address)
            .await
            .bank
            .unwrap()
            .expected_balance
    }

    /// Takes one step that these books list. Returns false if there is none.
    pub async fn work(self, address: &str) -> bool {
        let visit = self.site.visit(self.members[0]).await;
        let cx = visit.context();
        let Ok(group) = cx.group(address) else {
            return false;
        };
        let status = self.books(address).await;
        let chair = Box::pin(self.site.books(self.members[2], address)).await;
        if let Some(entry) = status.to_confirm.iter().find(|entry| entry.may_confirm) {
            Box::pin(self.site.confirm(self.members[0], address)).await;
            if entry.needs_decision {
                pass(&[self]).await;
            }
        } else if let Ok(draft) = Box::pin(books::joint_steps::correct_books(
            cx,
            group,
            &random_token(),
        ))
        .await
        {
            self.sign(draft.order).await;
        } else if chair.to_confirm.iter().any(|entry| entry.may_confirm) {
            Box::pin(self.site.confirm(self.members[2], address)).await;
        } else if let Some(payment) = status.to_pay.iter().find(|payment| payment.may_pay) {
            Box::pin(books::mark_paid(cx, group, &payment.id, "TX"))
                .await
                .unwrap();
        } else if let Some(debt) = status.debts.iter().find(|debt| debt.step.is_some()) {
            self.record_debt(address, &debt.id).await;
        } else if let Some(handover) = status.handovers.iter().find(|handover| handover.may_accept)
        {
            self.sign(
                Box::pin(books::accept_handover(cx, group, &handover.id))
                    .await
                    .unwrap(),
            )
            .await;
        } else {
            for view in &status.differences {
                if Box::pin(self.sort_out(view)).await {
                    return true;
                }
            }
            return false;
        }
        true
    }

    async fn sort_out(self, view: &ObligationView) -> bool {
        let Some(side) = view.sides.iter().find(|side| side.may_record) else {
            return false;
        };
        let visit = self.site.visit(self.members[0]).await;
        let (cx, club) = visit.in_group(self.address);
        let wanted = ObligationSide {
            id: view.id.clone(),
            role: side.role,
        };
        if side.may_propose_paying {
            self.sign(
                books::propose_paying_claim(cx, club, &wanted)
                    .await
                    .unwrap(),
            )
            .await;
            pass(&[self]).await;
        } else if side.owed != 0 && (side.role == Role::Payer || view.sides[0].owed == 0) {
            self.transfer(&view.id, side.owed).await;
        } else if side.to_enter != 0 {
            self.sign(
                books::enter_difference(cx, club, &wanted, &random_token())
                    .await
                    .unwrap()
                    .order,
            )
            .await;
        } else {
            return false;
        }
        true
    }
}
