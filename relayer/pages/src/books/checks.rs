//! The payments that another site reports, and that wait for two members.

use folkmoot_journal::Group;
use folkmoot_services::books::to_check::{self, PaymentToCheck};

use super::row::Row;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, RequestContext};
use crate::ui::Form;

/// The payment's ID follows each of these in a form's ID.
const CONFIRM: &str = "confirm-payment";
const OBJECT: &str = "object-to-payment";

pub(super) fn row<'a>(req: &'a RequestContext, payment: &PaymentToCheck) -> Row<'a> {
    let payer = &payment.payer.address;
    let proposal = payment
        .proposal
        .filter(|_| req.model.group(payer).is_some());
    let first = if payment.may_confirm { CONFIRM } else { OBJECT };
    let mut form = Form::about(req, first, &payment.id);
    if payment.may_confirm && payment.may_object {
        form.button(OBJECT);
    }
    let decision = proposal.map(|id| req.link("to-the-proposal", paths::proposal(payer, id)));
    Row {
        items: payment.details.clone(),
        note: Some(req.t("to-check-about")),
        warning: payment.warning.clone(),
        is_open: payment.may_confirm,
        is_own: payment.may_confirm,
        form: (payment.may_confirm || payment.may_object).then_some(form),
        links: decision.into_iter().collect(),
        ..Row::new(req, &payment.id, payment.heading.clone())
    }
}

/// Returns `None` unless one of its forms was posted.
pub(super) async fn handle(req: &RequestContext, group: &Group) -> Result<Option<Answer>, Refusal> {
    let form = req.form_value("form");
    let Some(id) = form.strip_prefix(CONFIRM).or(form.strip_prefix(OBJECT)) else {
        return Ok(None);
    };
    if form.starts_with(OBJECT) || req.form_value("button") == OBJECT {
        to_check::object(req.services(), group, id).await?;
    } else {
        to_check::confirm(req.services(), group, id).await?;
    }
    Ok(Some(Answer::redirect(req.uri.path())))
}
