//! The payments that another site reports, and that wait for two members.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::books::routes::BooksItemId;
use folkmoot_services::books::to_check;

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(to_check::CONFIRM_PAYMENT, confirm),
        operation!(to_check::OBJECT_TO_PAYMENT, object),
    ]
}

async fn confirm(req: &RequestContext, payment: BooksItemId) -> Result<Done, Refusal> {
    to_check::confirm(req.services(), req.group()?, &payment.id).await?;
    Ok(Done {})
}

async fn object(req: &RequestContext, payment: BooksItemId) -> Result<Done, Refusal> {
    to_check::object(req.services(), req.group()?, &payment.id).await?;
    Ok(Done {})
}
