//! The page on which a payee cancels their payment, or a member proposes to cancel one.

use folkmoot_services::books;

use super::orders::sign;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, FormScreen, Page};

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (cx, group, id) = (req.services(), req.group()?, req.query_param("id"));
    let status = books::status(cx, group).await?;
    let due = status.to_pay.iter().find(|payment| payment.id == id);
    let cancelled = status.to_return.iter().find(|payment| payment.id == id);
    let (mut intro, is_payee) = match (due, cancelled) {
        (Some(payment), _) => {
            let description = req.words.foreign(&payment.description);
            (
                vec![format!("{} · {description}", payment.heading)],
                payment.may_cancel,
            )
        }
        (None, Some(payment)) => (vec![payment.heading.clone()], false),
        (None, None) => return Err(Refusal::missing("not-waiting")),
    };
    let mut page = Page::named(req, "cancel-payment");
    let form = Form::new(
        req,
        if is_payee {
            "cancel-payment"
        } else {
            "vote-on-cancelling"
        },
    );
    if is_payee {
        intro.push(req.t("cancel-about-payee"));
    } else {
        intro.push(req.t("cancel-about-vote"));
        intro.extend(req.proposing_note(group));
    }
    if form.is_sent() && is_payee {
        let next = paths::below(group.address(), "books?cancelled=yes");
        page.redirect_after(books::cancel_own(cx, group, id).await.map(|()| next));
    } else if form.is_sent() {
        let order = books::propose_cancellation(cx, group, id).await;
        page.attempt(sign(req, order, "page-propose", Vec::new()).await);
    }
    FormScreen::new(form).intro(intro).show_on(&mut page);
    page.finish()
}
