//! The page on which the treasurer says what one row of a statement is.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::{
    self, Role, RowChange, RowSelection, RowState, RowUpdate, StatementRow, StatementView,
    TransferStep, TransferUpdate,
};
use folkmoot_services::paging::PageQuery;
use folkmoot_services::register::members::MemberList;

use super::actions;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page};

/// The most entries that a row can be matched with on this page.
const MAX_ENTRIES: usize = 200;

#[derive(Template)]
#[template(path = "screens/statement_row.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    heading: &'a str,
    /// The key of each form's heading, and the form.
    forms: Vec<(&'static str, Form<'a>)>,
    back: String,
}

/// Returns a checkbox for each entry that the row is, or could be part of.
fn entries_to_match(
    view: &StatementView,
    row: &StatementRow,
) -> Vec<(String, String, String, bool)> {
    // Other rows share an opening balance or a batch.
    let own = row
        .entries
        .iter()
        .filter(|entry| {
            !row.is_in_opening && entry.amount.unsigned_abs() <= row.amount.unsigned_abs()
        })
        .map(|entry| (entry, true));
    let others = view.open_entries.iter().filter(|entry| {
        entry.amount.signum() == row.amount.signum()
            && entry.amount.unsigned_abs() <= row.amount.unsigned_abs()
            && row.entries.iter().all(|own| own.id != entry.id)
    });
    let entries = own
        .chain(others.map(|entry| (entry, false)))
        .take(MAX_ENTRIES);
    entries
        .map(|(entry, is_own)| {
            (
                entry.id.clone(),
                entry.id.clone(),
                entry.heading.clone(),
                is_own,
            )
        })
        .collect()
}

type Offered<'a> = Result<Option<(&'static str, Form<'a>)>, Refusal>;

/// Offers to record the row in the books of a joint group.
async fn in_other_books<'a>(page: &mut Page<'a>, group: &Group, row: &StatementRow) -> Offered<'a> {
    let req = page.req;
    let mut options = Vec::new();
    for venture in books::held_ventures(req.services(), group) {
        options.push((
            venture.address.clone(),
            venture.address,
            req.words.foreign(&venture.name),
        ));
    }
    if options.is_empty() {
        return Ok(None);
    }
    let mut form = Form::new(req, "row-books");
    let chosen = form.choice("row-books", options);
    if let Some(address) = form.submitted(chosen) {
        let selection = RowSelection {
            rows: Some(vec![row.id.clone()]),
            except: Vec::new(),
            charges: row.amount < 0,
            books: Some(address),
        };
        if let Some(reply) = actions::record_rows(req, group, &selection)
            .await
            .transpose()
        {
            page.attempt(reply);
        }
    }
    Ok(Some(("statement-row-books", form)))
}

/// Offers to record the row as a transfer for one of the latest obligations.
async fn as_transfer<'a>(page: &mut Page<'a>, group: &Group, row: &StatementRow) -> Offered<'a> {
    let req = page.req;
    let cx = req.services();
    let query = PageQuery {
        cursor: None,
        limit: None,
    };
    let mut options = Vec::new();
    for view in books::obligations_page(cx, group, &query).await?.items {
        let Some(side) = view
            .sides
            .iter()
            .find(|side| side.may_record && side.account_holder.address == group.address())
        else {
            continue;
        };
        let amount = match side.role {
            Role::Payer => row.amount.saturating_neg(),
            Role::Payee => row.amount,
        };
        if side.paid.saturating_add(amount) >= 0 {
            let step = TransferStep::Record {
                amount,
                date: Some(row.date.clone()),
                reference: String::new(),
            };
            let update = TransferUpdate {
                id: view.id.clone(),
                role: side.role,
                version: side.version,
                step,
            };
            options.push((
                update,
                format!("{}-{}", view.id, side.version),
                view.heading,
            ));
        }
    }
    if options.is_empty() {
        return Ok(None);
    }
    let mut form = Form::new(req, "row-transfer");
    if let Some((_, value, _)) = options
        .iter()
        .find(|(update, ..)| row.obligation.as_ref() == Some(&update.id))
    {
        form.preset("row-obligation", value);
    }
    let chosen = form.choice("row-obligation", options);
    if let Some(update) = form.submitted(chosen) {
        page.attempt(record_transfer(req, group, row, &update).await);
    }
    Ok(Some(("statement-row-transfer", form)))
}

async fn record_transfer(
    req: &RequestContext,
    group: &Group,
    row: &StatementRow,
    update: &TransferUpdate,
) -> Reply {
    books::update_transfers(req.services(), group, update).await?;
    // An earlier answer that the row is new would keep it from matching.
    let reset = RowUpdate {
        id: row.id.clone(),
        change: RowChange::Reset,
    };
    books::update_row(req.services(), group, &reset).await?;
    Ok(Answer::redirect(books::obligation_path(group, &update.id)))
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (cx, group) = (req.services(), req.group()?);
    let view = books::statement_view(cx, group).await?;
    let row = view.rows.iter().find(|row| row.id == req.segment("id"));
    let row = row.ok_or_else(|| Refusal::missing("no-such-row"))?;
    let mut page = Page::named(req, "statement-row");
    let mut forms = Vec::new();
    let mut change = None;
    if row.amount > 0 && row.state != RowState::Matched && row.obligation.is_none() {
        let mut form = Form::new(req, "row-payer");
        if let Some(number) = row.payer.or(row.suggested_payer) {
            form.preset(
                "payer",
                MemberList::of(cx, group).account(number).to_string(),
            );
        }
        let payer = form.optional(|form| form.listed_member("payer", group, |_| true));
        change = form.submitted(Some(RowChange::Payer(payer)));
        forms.push(("statement-row-payer", form));
    }
    if row.state == RowState::New {
        forms.extend(Box::pin(as_transfer(&mut page, group, row)).await?);
        forms.extend(Box::pin(in_other_books(&mut page, group, row)).await?);
    }
    let options = entries_to_match(&view, row);
    if !options.is_empty() {
        let mut form = Form::new(req, "row-match");
        let ids = form.checkboxes("row-entries", options);
        change = change.or(form.submitted(Some(RowChange::Matches(ids))));
        forms.push(("statement-row-match", form));
    }
    let (heading, id, other) = match row.state {
        RowState::Matched | RowState::Question => ("statement-row-new", "row-new", RowChange::New),
        RowState::LeftOut => ("statement-row-reset", "row-reset", RowChange::Reset),
        RowState::New | RowState::OpeningBalance => (
            "statement-row-leave-out",
            "row-leave-out",
            RowChange::LeaveOut,
        ),
    };
    let form = Form::new(req, id);
    change = change.or(form.submitted(Some(other)));
    forms.push((heading, form));
    let back = paths::below(group.address(), "statement");
    if let Some(change) = change {
        let update = RowUpdate {
            id: row.id.clone(),
            change,
        };
        page.redirect_after(
            books::update_row(cx, group, &update)
                .await
                .map(|()| back.clone()),
        );
    }
    for (_, form) in &forms {
        page.check(form);
    }
    page.screen(&Screen {
        req,
        heading: &row.heading,
        forms,
        back,
    });
    page.finish()
}
