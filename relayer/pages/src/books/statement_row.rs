//! The page on which the treasurer says what one row of a statement is.

use askama::Template;
use folkmoot_services::books::{self, RowChange, RowState, RowUpdate, StatementRow, StatementView};

use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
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
    let own = row.entries.iter().map(|entry| (entry, true));
    let others = view.open_entries.iter().filter(|entry| {
        entry.amount.signum() == row.amount.signum()
            && entry.amount.unsigned_abs() <= row.amount.unsigned_abs()
            && row.entries.iter().all(|own| own.id != entry.id)
    });
    let entries = own
        .chain(others.map(|entry| (entry, false)))
        .take(MAX_ENTRIES);
    Vec::from_iter(entries.map(|(entry, is_own)| {
        (
            entry.id.clone(),
            entry.id.clone(),
            entry.heading.clone(),
            is_own,
        )
    }))
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (cx, group) = (req.services(), req.group()?);
    let view = books::statement_view(cx, group).await?;
    let row = view.rows.iter().find(|row| row.id == req.segment("id"));
    let row = row.ok_or_else(|| Refusal::missing("no-such-row"))?;
    let mut page = Page::named(req, "statement-row");
    let mut forms = Vec::new();
    let mut change = None;
    if row.amount > 0 && row.state != RowState::Matched {
        let mut form = Form::new(req, "row-payer");
        form.preset(
            "payer",
            row.payer.map(|seat| seat.to_string()).unwrap_or_default(),
        );
        let payer = form.optional(|form| form.seat_in("payer", group, |_| true));
        change = form.submitted(Some(RowChange::Payer(payer)));
        forms.push(("statement-row-payer", form));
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
