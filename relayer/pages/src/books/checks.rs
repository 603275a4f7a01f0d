//! The payments that another site reports, and that wait for two members.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::to_check::{self, PaymentToCheck};

use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, RequestContext};
use crate::ui::{Form, Text};

/// The payment's ID follows each of these in a form's ID.
const CONFIRM: &str = "confirm-payment";
const OBJECT: &str = "object-to-payment";

#[derive(Template)]
#[template(path = "screens/books_to_check.html")]
pub(super) struct ToCheck<'a> {
    req: &'a RequestContext,
    cards: Vec<Card<'a>>,
}

impl askama::filters::HtmlSafe for ToCheck<'_> {}

struct Card<'a> {
    payment: PaymentToCheck,
    decision: Option<Text>,
    form: Option<Form<'a>>,
}

impl<'a> ToCheck<'a> {
    pub(super) fn new(req: &'a RequestContext, payments: &[PaymentToCheck]) -> Self {
        let cards = payments.iter().map(|payment| card(req, payment)).collect();
        Self { req, cards }
    }
}

fn card<'a>(req: &'a RequestContext, payment: &PaymentToCheck) -> Card<'a> {
    let payer = &payment.payer.address;
    let proposal = payment
        .proposal
        .filter(|_| req.model.group(payer).is_some());
    let first = if payment.may_confirm { CONFIRM } else { OBJECT };
    let mut form = Form::about(req, first, &payment.id);
    if payment.may_confirm && payment.may_object {
        form.button(OBJECT);
    }
    Card {
        payment: payment.clone(),
        decision: proposal.map(|id| req.link("to-the-proposal", paths::proposal(payer, id))),
        form: (payment.may_confirm || payment.may_object).then_some(form),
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
