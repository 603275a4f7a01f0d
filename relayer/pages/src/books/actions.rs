//! Carries out the form that was posted to the books, before a screen is built.
//!
//! Permission is checked before the fields, so that a member without the role learns that first.

use folkmoot_journal::Group;
use folkmoot_services::books::{self, Debt, DraftEntry, Role, RowSelection, Status};
use folkmoot_services::preflight::Mode;

use super::forms;
use super::orders::{entry_summary, sign};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, RequestContext};

/// `Ok(None)` if no form was posted, or if its fields have errors. The screen is then shown.
pub(super) type Outcome = Result<Option<Answer>, Refusal>;

pub(crate) async fn handle(req: &RequestContext, group: &Group, status: &Status) -> Outcome {
    if let Some(answer) = super::checks::handle(req, group).await? {
        return Ok(Some(answer));
    }
    let form = req.form_value("form");
    match form {
        "" => Ok(None),
        forms::RECORD_INCOME => record_income(req, group).await,
        forms::FIGURES_CHECKED => {
            books::unreadable::dismiss(req.services(), group).await?;
            Ok(Some(Answer::redirect(req.uri.path())))
        }
        forms::REVERSE => reverse(req, group).await,
        forms::IMPORT_STATEMENT => import_statement(req, group).await,
        forms::RECORD_CHARGE => record_charge(req, group).await,
        forms::RECORD_MISSING => record_rows(req, group, &RowSelection::default()).await,
        _ => {
            if let Some(payment) = form.strip_prefix(forms::MARK_PAID) {
                mark_paid(req, group, payment).await
            } else if let Some(payment) = form.strip_prefix(forms::RETURN_PAYMENT) {
                let draft =
                    books::return_payment(req.services(), group, payment, &req.csrf).await?;
                sign_entry(req, draft, "submit-return-payment").await
            } else {
                take_step(req, group, status).await
            }
        }
    }
}

pub(super) async fn record_rows(
    req: &RequestContext,
    group: &Group,
    selection: &RowSelection,
) -> Outcome {
    let draft = books::record_rows(req.services(), group, selection, &req.csrf).await?;
    let name = if selection.charges {
        "submit-record-charge"
    } else {
        "submit-record-income"
    };
    sign_entry(req, draft, name).await
}

/// `name` is the key of the signing page's subject.
pub(super) async fn sign_entry(req: &RequestContext, draft: DraftEntry, name: &str) -> Outcome {
    let mut summary = entry_summary(req, &draft.entry.amount, &draft.details);
    summary.extend(draft.warning.map(|warning| ("repeated-receipt", warning)));
    sign(req, Ok(draft.order), name, summary).await.map(Some)
}

async fn record_charge(req: &RequestContext, group: &Group) -> Outcome {
    books::require_recorder(req.services(), group)?;
    let Some(charge) = forms::charge(req, group).1 else {
        return Ok(None);
    };
    let draft = books::record_charge(req.services(), group, charge, &req.csrf).await?;
    sign_entry(req, draft, "submit-record-charge").await
}

async fn record_income(req: &RequestContext, group: &Group) -> Outcome {
    books::require_recorder(req.services(), group)?;
    let lacks_opening = books::opening_entry::is_missing(req.services(), group).await?;
    let Some(income) = forms::income(req, group, lacks_opening, true).1 else {
        return Ok(None);
    };
    let draft = books::record_income(req.services(), group, income, &req.csrf).await?;
    sign_entry(req, draft, "submit-record-income").await
}

async fn reverse(req: &RequestContext, group: &Group) -> Outcome {
    books::require_recorder(req.services(), group)?;
    let Some(id) = forms::reversal(req, group, Vec::new()).and_then(|(_, chosen)| chosen) else {
        return Ok(None);
    };
    let draft = books::reverse_income(req.services(), group, &id, &req.csrf).await?;
    sign_entry(req, draft, "submit-reverse").await
}

pub(super) async fn import_statement(req: &RequestContext, group: &Group) -> Outcome {
    books::require_statement(req.services(), group)?;
    let Some(content) = forms::statement(req).1 else {
        return Ok(None);
    };
    books::import_statement(req.services(), group, content).await?;
    Ok(Some(Answer::redirect(paths::below(
        group.address(),
        "statement",
    ))))
}

async fn mark_paid(req: &RequestContext, group: &Group, payment: &str) -> Outcome {
    books::require_payer(req.services(), group, payment).await?;
    let Some(reference) = forms::mark_paid(req, payment).1 else {
        return Ok(None);
    };
    books::mark_paid(req.services(), group, payment, &reference).await?;
    Ok(Some(Answer::redirect(format!(
        "{}?paid=yes",
        req.uri.path()
    ))))
}

/// The entry that closes a written-off debt is for the whole amount, so its details say how much of that has arrived.
async fn debt_details(
    req: &RequestContext,
    group: &Group,
    debt: &Debt,
) -> Result<Vec<String>, Refusal> {
    let mut details = vec![debt.heading.clone()];
    if debt.is_written_off {
        let view = books::obligation_view(req.services(), group, &debt.id).await?;
        let sides = view.sides.into_iter();
        let received = sides.filter(|side| side.role == Role::Payee);
        details.extend(received.flat_map(|side| side.rows).map(|row| row.heading));
        details.push(req.t("adjustment-close-debt-about"));
    }
    Ok(details)
}

/// Handles the form of a waiting entry, a debt or a handover.
async fn take_step(req: &RequestContext, group: &Group, status: &Status) -> Outcome {
    let cx = req.services();
    for entry in &status.to_confirm {
        let confirms = forms::confirm(req, entry).is_sent();
        let reason = forms::confirm(req, entry).text(forms::DISCARD_REASON);
        forms::check_discard_reason(req, &reason)?;
        let discards = req.form_value("button") == forms::DISCARD_ENTRY;
        let (order, name) = if confirms && !discards {
            (
                books::confirm_entry(cx, group, &entry.id).await,
                "submit-confirm-entry",
            )
        } else if confirms || forms::discard(req, entry).is_sent() {
            (
                books::discard_with_reason(cx, group, &entry.id, &reason, Mode::Store).await,
                "submit-discard-entry",
            )
        } else {
            continue;
        };
        let summary = entry_summary(req, &entry.money.coin(), &entry.details);
        return sign(req, order, name, summary).await.map(Some);
    }
    for debt in &status.debts {
        // A member without the role is offered no step, and may have posted either form.
        if req.form_value("form").ends_with(&debt.id) {
            let details = Box::pin(debt_details(req, group, debt)).await?;
            let order = books::record_debt(cx, group, &debt.id).await;
            let summary = entry_summary(req, &debt.money.coin(), &details);
            let (name, _) = forms::debt_wording(debt);
            return sign(req, order, name, summary).await.map(Some);
        }
    }
    for handover in &status.handovers {
        if forms::handover(req, &handover.id).is_sent() {
            let order = books::accept_handover(cx, group, &handover.id).await;
            let heading = std::slice::from_ref(&handover.heading);
            let summary = entry_summary(req, &handover.money.coin(), heading);
            return sign(req, order, "need-accept-handover", summary)
                .await
                .map(Some);
        }
    }
    Ok(None)
}
