//! The list of a group's obligations, and the page on which a treasurer records what really moved for one of them.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_journal::Group;
use folkmoot_services::books::{
    self, DebtStep, ObligationKind, ObligationSide, ObligationView, Role, RowState, SideView,
    StatementRow, TransferStep, TransferUpdate,
};
use folkmoot_services::paging::PageQuery;
use folkmoot_words::say;

use super::actions::sign_entry;
use super::forms::past_day;
use super::orders::sign;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page};

#[derive(Template)]
#[template(path = "screens/transfers.html")]
struct List<'a> {
    req: &'a RequestContext,
    /// Each obligation, with the path of its page.
    items: Vec<(ObligationView, String)>,
    older: Option<String>,
}

#[derive(Template)]
#[template(path = "screens/obligation.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    view: &'a ObligationView,
    sections: Vec<Section<'a>>,
    balances: Option<String>,
    /// The page on which the visitor enters the payment in the books, if that is the next step.
    entry_path: Option<String>,
    back: String,
}

/// One side's rows and forms.
struct Section<'a> {
    heading: String,
    side: &'a SideView,
    offers: Vec<Offer<'a>>,
    /// The step that one of the forms has submitted.
    posted: Option<Posted>,
}

struct Offer<'a> {
    heading: String,
    about: String,
    is_open: bool,
    form: Form<'a>,
}

enum Posted {
    Step(TransferStep),
    WriteOff,
    PayClaim,
    Difference,
}

impl<'a> Section<'a> {
    fn new(req: &'a RequestContext, view: &ObligationView, side: &'a SideView) -> Self {
        let holder = req.words.quoted(&side.account_holder.name);
        let mut section = Self {
            heading: say!(req.words, "transfer-account", group = holder),
            side,
            offers: Vec::new(),
            posted: None,
        };
        if side.may_confirm_settlement {
            section.offer(req, "transfer-agree", true, |_| {
                Some(Posted::Step(TransferStep::ConfirmSettlement {}))
            });
        }
        if side.may_propose_paying {
            section.offer(req, "pay-claim", true, |_| Some(Posted::PayClaim));
        } else if side.may_record {
            section.offer_transfers(req, &view.money.coin().denom);
        }
        let rows = side.rows.iter().filter(|row| row.may_take_back);
        let rows: Vec<_> = rows
            .map(|row| (row.number, row.number.to_string(), row.heading.clone()))
            .collect();
        if !rows.is_empty() {
            section.offer(req, "transfer-take-back", false, |form| {
                let number = form.choice("transfer-row", rows);
                let reason = match view.kind {
                    ObligationKind::Dues => form.line("correction-reason", MAX_TITLE)?,
                    _ => String::new(),
                };
                Some(Posted::Step(TransferStep::TakeBack {
                    number: number?,
                    reason,
                }))
            });
        }
        if side.may_write_off {
            let name = match side.role {
                Role::Payer => "transfer-approve-excess",
                Role::Payee => "transfer-write-off",
            };
            section.offer(req, name, false, |_| Some(Posted::WriteOff));
        }
        if side.may_settle {
            section.offer(req, "transfer-settle", false, |form| {
                let reason = form.line("transfer-reason", MAX_TITLE)?;
                Some(Posted::Step(TransferStep::Settle { reason }))
            });
        }
        section
    }

    fn offer_transfers(&mut self, req: &'a RequestContext, denom: &str) {
        let side = self.side;
        if side.to_enter != 0 {
            self.offer(req, "transfer-enter", true, |_| Some(Posted::Difference));
        }
        if let Some(amount) = side.set_off {
            self.offer(req, "transfer-set-off", true, |_| {
                Some(Posted::Step(TransferStep::SetOff {}))
            });
            if let Some(offer) = self.offers.last_mut() {
                let amount = req.words.money(&Coin::new(amount.unsigned_abs(), denom));
                offer.heading = say!(req.words, "transfer-set-off-amount", amount = amount);
            }
        }
        if !side.earlier.is_empty() {
            let options = side
                .earlier
                .iter()
                .map(|other| (other.id.clone(), other.id.clone(), other.heading.clone()));
            self.offer(req, "transfer-count", true, |form| {
                let id = form.choice("transfer-earlier", options)?;
                Some(Posted::Step(TransferStep::CountEarlier { id }))
            });
        }
        let name = match side.role {
            Role::Payer => "transfer-paid",
            Role::Payee => "transfer-arrived",
        };
        self.offer(req, name, side.owed > 0, |form| {
            preset_from_row(form, side.owed, denom);
            transfer(form, denom, 1)
        });
        if side.paid > 0 {
            if let Some(offer) = self.offers.last_mut() {
                let counted = req.words.money(&Coin::new(side.paid.unsigned_abs(), denom));
                offer.about = say!(req.words, "transfer-already-counted", amount = counted);
            }
            self.offer(req, "transfer-back", side.owed < 0, |form| {
                preset_from_row(form, side.owed.saturating_neg(), denom);
                transfer(form, denom, -1)
            });
        }
    }

    fn offer(
        &mut self,
        req: &'a RequestContext,
        name: &'static str,
        is_open: bool,
        fields: impl FnOnce(&mut Form<'a>) -> Option<Posted>,
    ) {
        // With the version in its ID, a form that is sent twice matches nothing the second time.
        let role = match self.side.role {
            Role::Payer => "payer",
            Role::Payee => "payee",
        };
        let mut form = Form::about(req, name, format!("-{role}-{}", self.side.version));
        let read = fields(&mut form);
        if let Some(posted) = form.submitted(read) {
            self.posted = Some(posted);
        }
        self.offers.push(Offer {
            heading: req.words.term("offer", name),
            about: req.words.term("about", name),
            is_open: is_open || form.is_in_use(),
            form,
        });
    }
}

/// Returns the path of the form for the unrecorded transfer that a statement's row matches, if there is one.
pub(super) fn path_for_row(group: &Group, row: &StatementRow) -> Option<String> {
    let id = row.obligation.as_ref()?;
    let amount = row.amount.unsigned_abs().to_string();
    let query = [
        ("id", id.as_str()),
        ("amount", &amount),
        ("date", &row.date),
    ];
    let path = paths::with(&paths::below(group.address(), "payments/transfers"), &query);
    (row.state == RowState::Matched).then_some(path)
}

/// Fills in the amount and the date from [`path_for_row`]. The row may also include money that is already recorded.
fn preset_from_row(form: &mut Form<'_>, owed: i64, denom: &str) {
    let req = form.req;
    let in_row: i64 = req.query_param("amount").parse().unwrap_or(0);
    let amount = in_row.min(owed);
    if amount > 0 {
        form.preset("amount", req.words.amount(amount.cast_unsigned(), denom));
        form.preset("date", req.query_param("date"));
    }
}

/// Returns the page on which the visitor can enter money that has arrived. It may belong to a venture of the group.
async fn entry_path(
    req: &RequestContext,
    group: &Group,
    view: &ObligationView,
) -> Result<Option<String>, Refusal> {
    let has_arrived =
        |side: &SideView| side.role == Role::Payee && side.may_record && side.owed <= 0;
    if !view.is_open || !view.sides.iter().any(has_arrived) {
        return Ok(None);
    }
    let cx = req.services();
    let held = books::held_ventures(cx, group);
    let ventures = held
        .iter()
        .filter_map(|venture| req.model.group(&venture.address));
    let candidates: Vec<_> = std::iter::once(group).chain(ventures).collect();
    for payee in candidates {
        let debts = books::status(cx, payee).await?.debts;
        let debt = debts.iter().find(|debt| debt.id == view.id);
        if debt.is_some_and(|debt| debt.step == Some(DebtStep::Receive)) {
            return Ok(Some(paths::below(payee.address(), "books#debts")));
        }
    }
    Ok(None)
}

fn transfer(form: &mut Form<'_>, denom: &str, sign: i64) -> Option<Posted> {
    let amount = form.booked_amount(denom);
    let date = past_day(form);
    let reference = form.optional(|form| form.line("transfer-reference", MAX_NAME));
    Some(Posted::Step(TransferStep::Record {
        amount: amount?.cast_signed() * sign,
        date,
        reference: reference.unwrap_or_default(),
    }))
}

async fn carry_out(
    req: &RequestContext,
    group: &Group,
    id: &str,
    side: &SideView,
    posted: Posted,
) -> Reply {
    let cx = req.services();
    let wanted = ObligationSide {
        id: id.to_owned(),
        role: side.role,
    };
    let here = Answer::redirect(books::obligation_path(group, id));
    match posted {
        Posted::Step(step) => {
            let update = TransferUpdate {
                id: wanted.id,
                role: side.role,
                version: side.version,
                step,
            };
            books::update_transfers(cx, group, &update).await?;
            Ok(here)
        }
        Posted::WriteOff => {
            let order = books::propose_write_off(cx, group, &wanted).await;
            sign(req, order, "transfer-enter-claim", Vec::new()).await
        }
        Posted::PayClaim => {
            let order = books::propose_paying_claim(cx, group, &wanted).await;
            sign(req, order, "page-propose", Vec::new()).await
        }
        Posted::Difference => {
            let draft = books::enter_difference(cx, group, &wanted, &req.csrf).await?;
            Ok(sign_entry(req, draft, "submit-transfer-enter")
                .await?
                .unwrap_or(here))
        }
    }
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let id = req.query_param("id");
    if id.is_empty() {
        return list(req, group).await;
    }
    let view = books::obligation_view(req.services(), group, id).await?;
    let entry_path = Box::pin(entry_path(req, group, &view)).await?;
    let mut page = Page::named(req, "transfers");
    let mut sections = Vec::new();
    let mut is_stale = !req.form_value("form").is_empty();
    for side in &view.sides {
        let mut section = Section::new(req, &view, side);
        if let Some(posted) = section.posted.take() {
            page.attempt(Box::pin(carry_out(req, group, id, side, posted)).await);
        }
        for offer in &section.offers {
            page.check(&offer.form);
            is_stale &= !offer.form.is_sent();
        }
        sections.push(section);
    }
    if is_stale {
        page.refusal(&folkmoot_services::Error::conflict("transfers-changed").into());
    }
    page.screen(&Screen {
        req,
        view: &view,
        sections,
        balances: view
            .is_balance
            .then(|| books::balances::path(group, &view.payer.address)),
        entry_path,
        back: paths::below(group.address(), "books"),
    });
    page.finish()
}

async fn list(req: &RequestContext, group: &Group) -> Reply {
    let query = PageQuery {
        cursor: Some(req.query_param("after").to_owned()).filter(|cursor| !cursor.is_empty()),
        limit: None,
    };
    let found = books::obligations_page(req.services(), group, &query).await?;
    let items = found.items.into_iter().map(|view| {
        let path = books::obligation_path(group, &view.id);
        (view, path)
    });
    let mut page = Page::named(req, "transfers");
    page.screen(&List {
        req,
        items: items.collect(),
        older: found
            .next
            .map(|cursor| paths::with(req.uri.path(), &[("after", &cursor)])),
    });
    page.finish()
}
