//! The steps in the books that are waiting for the caller.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::task_details::{add_how_to_pay, approved_payment, entry_title, reminder_id, row_name};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::books::accounts;
use crate::books::accounts::Directory;
use crate::books::balances::load::balances_of;
use crate::books::balances::notes;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers;
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::{acts_for, denom, keeper, own_partners};
use crate::books::common::custody::{bank_of, is_same, joint_groups};
use crate::books::common::types::DebtStep;
use crate::books::common::unreadable;
use crate::books::debts::list as obligations;
use crate::books::debts::views::{heading, may_confirm_settlement, obligation_path, parties};
use crate::books::joint::shares;
use crate::books::joint_steps::{corrections, handover_steps, to_check};
use crate::books::ledger::records::{Payer, payer_of};
use crate::books::ledger::{lines, purpose};
use crate::books::obligations::debtor;
use crate::books::obligations::obligation::Obligation;
use crate::books::payments::paying::Due;
use crate::books::payments::{bank_details, cancelling, debts};
use crate::books::recording::entries;

struct Tasks<'a> {
    cx: Context<'a>,
    home: &'a Group,
    directory: Directory<'a>,
    all: Vec<Notice>,
}

/// Returns the tasks that come with the caller's seat in a group, including those in its joint groups' books.
pub async fn tasks(cx: Context<'_>, home: &Group) -> Result<Vec<Notice>, Error> {
    let words = cx.words;
    let seat = cx.member_of(home)?;
    if denom(cx, home).is_none() {
        return Ok(Vec::new());
    }
    let mut tasks = Tasks {
        cx,
        home,
        directory: Directory::new(cx, home),
        all: Vec::new(),
    };
    if keeper(cx, home, Operation::KeepBooks).is_some() {
        Box::pin(tasks.of_treasurer()).await?;
    } else if home.joint_books().is_none() {
        Box::pin(tasks.of_member()).await?;
    }
    for dues in Box::pin(accounts::payable_dues(cx, home)).await? {
        tasks.pay(&dues);
    }
    if cx.may(home, Operation::KeepBooks) {
        Box::pin(tasks.pay_remote_ventures_dues()).await?;
    }
    let mut all = tasks.all;
    all.extend(Box::pin(accounts::review_tasks(cx, home)).await?);
    if cx.may(home, Operation::KeepBooks)
        && let Some(warning) = unreadable::warning(cx, home.address()).await?
    {
        let path = paths::below(home.address(), "books");
        all.push(Notice::need(cx, home, "check-figures", "", warning, path));
    }
    if let Some(from) = bank_details::announced_change(cx, home, seat).await? {
        let about = say!(words, "backup-from", at = words.moment(from, cx.now()));
        let path = paths::below(home.address(), "bank-details");
        all.push(Notice::need(
            cx,
            home,
            "bank-details",
            &from.to_string(),
            about,
            path,
        ));
    }
    Ok(all)
}

impl Tasks<'_> {
    /// Adds a step in the books of `group`. Members read the message `need-<what>`.
    fn add(&mut self, what: &str, group: &Group, id: &str, amount: &Coin) {
        let words = self.cx.words;
        let amount = words.money(amount);
        let (page, about) = if is_same(group, self.home) {
            ("books", amount)
        } else {
            (
                "treasury",
                format!("{amount} · {}", words.foreign(group.name())),
            )
        };
        let path = paths::below(group.address(), page);
        self.all
            .push(Notice::need(self.cx, self.home, what, id, about, path));
        self.lead_to_row(id);
    }

    /// Makes the last task open its own row. The task's key keeps the page's plain path.
    fn lead_to_row(&mut self, id: &str) {
        if let Some(task) = self.all.last_mut() {
            task.path = format!("{}?open={}#opened", task.path, row_name(id));
        }
    }

    /// Says what the last task's money is for.
    fn add_title(&mut self, title: Option<String>) {
        let title = title.filter(|title| !title.is_empty());
        if let Some((task, title)) = self.all.last_mut().zip(title) {
            task.details.push(self.cx.words.foreign(&title));
        }
    }

    /// Adds a step on an obligation's own page.
    fn add_for(&mut self, what: &str, obligation: &Obligation<'_>, id: i64, amount: &Coin) {
        let path = obligation_path(self.home, &obligation.id());
        let about = self.cx.words.money(amount);
        let mut task = Notice::need(self.cx, self.home, what, &id.to_string(), about, path);
        task.details
            .push(heading(self.cx, &self.directory, obligation));
        self.all.push(task);
        self.name_payee(obligation);
    }

    /// Asks for the transfer of whatever is still owed. Mail remembers each kind's name, ID and path, so they can't change.
    fn pay(&mut self, obligation: &Obligation<'_>) {
        let Self { cx, home, .. } = *self;
        let owed = match obligation.member {
            // A member has no side, and so the payee's figures count.
            Some(_) => obligation.sides.first().map_or(0, Side::owed),
            None => obligation.to_pay(),
        };
        if owed <= 0 {
            return;
        }
        let page = |name| paths::below(home.address(), name);
        let (what, group, id, path) = match &obligation.member {
            Some(member) if is_same(obligation.payer, home) => {
                ("pay-dues", home, reminder_id(member), page("dues"))
            }
            Some(member) => {
                let path = accounts::account_path(obligation.payer, member.account);
                (
                    "pay-group-dues",
                    obligation.payer,
                    reminder_id(member),
                    path,
                )
            }
            None if obligation.handover.is_some() => {
                ("hand-over", home, obligation.id(), page("books"))
            }
            // A balance that has grown is a new task, which is mailed again.
            None if obligation.is_balance => {
                let id = format!("{}-{}", obligation.id(), obligation.amount.amount);
                ("pay", home, id, page("books"))
            }
            None => ("pay", home, obligation.payment_id(), page("books")),
        };
        let amount = cx.words.money(&obligation.coin(owed));
        self.all
            .push(Notice::need(cx, group, what, &id, amount, path));
        self.name_payee(obligation);
        if obligation.member.is_none() {
            self.describe_payment(obligation);
        }
        if let Some((member, task)) = obligation.member.as_ref().zip(self.all.last_mut()) {
            add_how_to_pay(cx, member, task);
            task.details
                .extend(approved_payment(cx, obligation.payer, member));
        }
    }

    /// Adds a payment's title and payee to the last task, and makes the task open the payment's row.
    fn describe_payment(&mut self, obligation: &Obligation<'_>) {
        let cx = self.cx;
        let line = obligation
            .position
            .map(|position| lines::payment(cx, obligation.payer, position));
        self.add_title(line.and_then(|line| line.description));
        let (_, payee) = parties(cx, &self.directory, obligation);
        if let Some(task) = self.all.last_mut() {
            task.details.push(payee);
        }
        let id = match obligation.handover {
            Some(_) => obligation.id(),
            None => obligation.payment_id(),
        };
        self.lead_to_row(&id);
    }

    /// Asks an account holder to pay the dues of its ventures on other sites. Those sites send only the creditor's name and
    /// the amount, so there is no obligation or account to link to.
    async fn pay_remote_ventures_dues(&mut self) -> Result<(), Error> {
        let Self { cx, home, .. } = *self;
        for joint in joint_groups(cx.model).collect::<Vec<_>>() {
            if joint.remote().is_none() || !is_same(bank_of(cx.chain, joint), home) {
                continue;
            }
            let balances = balances_of(cx, joint).await?;
            for (index, dues) in balances.unpaid_dues.iter().enumerate() {
                // A different amount is a new task, which is mailed again.
                let id = format!("{index}-{}", dues.owed);
                let amount = Coin::new(dues.owed, &dues.denom);
                self.add("pay-group-dues", joint, &id, &amount);
                let creditor = cx.words.foreign(&dues.creditor);
                let payee = say!(cx.words, "mail-payee", name = creditor);
                if let Some(task) = self.all.last_mut() {
                    task.details.push(payee.clone());
                    task.mail.facts.push(payee);
                }
            }
        }
        Ok(())
    }

    /// Adds an obligation's payee to the mail of the last task.
    fn name_payee(&mut self, obligation: &Obligation<'_>) {
        let (_, payee) = parties(self.cx, &self.directory, obligation);
        if let Some(task) = self.all.last_mut() {
            task.mail
                .facts
                .push(say!(self.cx.words, "mail-payee", name = payee));
        }
    }

    async fn of_member(&mut self) -> Result<(), Error> {
        let Self { cx, home, .. } = *self;
        let has_debts = home.history.pending_entries().any(|recorded| {
            matches!(
                payer_of(cx, &recorded.entry.reference),
                Some(Payer::Known(_))
            )
        });
        let open = if has_debts
            || to_check::pays_for_other_site(cx, home)
            || transfers::has_settlements(cx.db, home.address()).await?
        {
            obligations::open(cx, home).await?
        } else {
            Vec::new()
        };
        self.confirm_entries(home, &open);
        self.all.extend(to_check::notices(cx, home, &open).await?);
        self.confirm_settlements(&open).await
    }

    async fn of_treasurer(&mut self) -> Result<(), Error> {
        let Self { cx, home, .. } = *self;
        let open = obligations::open(cx, home).await?;
        self.in_books(home, &open);
        self.all.extend(to_check::notices(cx, home, &open).await?);
        self.all.extend(debtor::of_creditors(cx, home, &open));
        for joint in joint_groups(cx.model).collect::<Vec<_>>() {
            // Somebody who keeps the books of two partners gets the joint group's tasks once.
            let first = own_partners(cx, joint).first().copied();
            if first.is_some_and(|partner| is_same(bank_of(cx.chain, partner), home)) {
                self.in_books(joint, &obligations::open(cx, joint).await?);
                self.correct_books(joint).await?;
            }
        }
        for obligation in open.iter().filter(|obligation| !obligation.is_withheld()) {
            self.at_bank(obligation);
        }
        for payment in cancelling::to_return(cx, home).await? {
            self.add("return-payment", home, &payment.id, &payment.money.coin());
        }
        self.confirm_settlements(&open).await
    }

    async fn correct_books(&mut self, joint: &Group) -> Result<(), Error> {
        let cx = self.cx;
        let balances = balances_of(cx, joint).await?;
        if let Some(entry) =
            corrections::next_entry(cx, joint, &balances).filter(|_| acts_for(cx, joint))
        {
            let id = format!("{}-{}", joint.history.entries().len(), entry.total());
            let about = cx.words.foreign(joint.name());
            let path = notes::path(joint, joint.address());
            self.all.push(Notice::need(
                cx,
                self.home,
                "correct-books",
                &id,
                about,
                path,
            ));
        }
        Ok(())
    }

    fn confirm_entries(&mut self, group: &Group, open: &[Obligation<'_>]) {
        for (books, recorded) in entries::waiting(self.cx, group) {
            // The last partners of closed books get this task from those books.
            let is_repeat = !is_same(books, group) && !own_partners(self.cx, books).is_empty();
            if !is_repeat
                && entries::is_asked(self.cx, books, recorded)
                && !entries::is_premature(open, recorded)
            {
                self.add(
                    "confirm-entry",
                    group,
                    &recorded.entry.reference,
                    &recorded.entry.amount,
                );
                self.add_title(entry_title(self.cx, books, &recorded.entry));
            }
        }
    }

    async fn confirm_settlements(&mut self, open: &[Obligation<'_>]) -> Result<(), Error> {
        for obligation in open {
            for side in &obligation.sides {
                if is_same(side.bank, self.home) && may_confirm_settlement(self.cx, side).await? {
                    self.add_for(
                        "confirm-settlement",
                        obligation,
                        side.next_number.into(),
                        &obligation.amount,
                    );
                }
            }
        }
        Ok(())
    }

    fn in_books(&mut self, group: &Group, open: &[Obligation<'_>]) {
        let cx = self.cx;
        self.confirm_entries(group, open);
        for obligation in open
            .iter()
            .filter(|obligation| obligation.payee_address() == group.address())
        {
            // A share waits for its payer, until a treasurer has recorded a transfer.
            let is_sent = obligation.kind != ObligationKind::Share
                || obligation.sides.iter().any(|side| side.is_stated);
            let is_paid = obligation
                .side(Role::Payer)
                .is_some_and(|side| side.is_stated && side.owed() <= 0);
            let what = match debts::step(cx, group, obligation) {
                Some((DebtStep::Pay, _)) if !is_paid => "pay-share",
                Some((DebtStep::Pay, _)) => "record-share",

                Some((DebtStep::Receive, _))
                    if obligation
                        .awaited_entry()
                        .is_some_and(|entry| entry.reversal) =>
                {
                    "reverse-share"
                }
                Some((DebtStep::Receive, _)) if is_sent => "record-debt",
                _ => continue,
            };
            let rest = obligation.coin(obligation.side(Role::Payee).map_or(0, Side::owed));
            let amount = obligation
                .awaited_entry()
                .map_or(&rest, |entry| &entry.amount);
            self.add(what, group, &obligation.id(), amount);
            let position = obligation.position;
            let found = position.and_then(|found| purpose::of_payment(cx, obligation.payer, found));
            self.add_title(found.map(|found| found.title));
            self.name_payee(obligation);
        }
        for request in shares::requests(cx, group) {
            let partner = cx.chain.group(&request.partner.address);
            let is_asked =
                partner.is_some_and(|partner| !is_same(partner, group) && acts_for(cx, partner));
            if is_asked && request.proposal.is_none() {
                let id = format!(
                    "{}-{}",
                    request.partner.address,
                    group.history.shares_requested_height()
                );
                self.add("answer-share-request", group, &id, &request.money.coin());
            }
        }
    }

    fn at_bank(&mut self, obligation: &Obligation<'_>) {
        let home = self.home;
        let due = Due::of(home, obligation);
        if due.as_ref().is_some_and(Due::awaits_settlement) {
            return;
        }
        if due.is_some() || obligation.open_balance(Role::Payer, home).is_some() {
            return self.pay(obligation);
        }
        let awaits_handover = obligation.handover.is_some() && obligation.awaited_entry().is_some();
        for side in obligation
            .sides
            .iter()
            .filter(|side| is_same(side.bank, home))
        {
            if side.role == Role::Payee
                && let Some(part) = handover_steps::arrived_part(self.cx, obligation)
            {
                let id = format!("{}-{}", obligation.id(), side.paid());
                self.add("accept-handover", home, &id, &part.amount);
            }
            // A debtor hears that too little or too much has arrived, even if its own figures are in order.
            let claimed = obligation
                .sides
                .iter()
                .filter(|other| {
                    !side.is_ended
                        && other.is_stated
                        && obligation.open_balance(other.role, other.group).is_none()
                })
                .find(|other| other.owed() < 0 || (other.role == Role::Payee && other.owed() > 0));
            if let Some(open) = Some(side)
                .filter(|side| obligation.differs(side))
                .or(claimed)
            {
                let amount = open.owed().saturating_add(open.to_enter());
                self.add_for(
                    if obligation.is_balance {
                        "settle-balance"
                    } else {
                        "settle-difference"
                    },
                    obligation,
                    amount,
                    &obligation.coin(amount),
                );
            } else if awaits_handover && side.role == Role::Payee {
                self.add(
                    "accept-handover",
                    home,
                    &obligation.id(),
                    &obligation.amount,
                );
            } else if obligation.handover.is_some() && side.owed() > 0 {
                self.pay(obligation);
            }
        }
    }
}
