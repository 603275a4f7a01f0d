//! `/api/v1/groups/{address}/…`: signed orders, which cover everything a seat can do by transaction except voting.

mod form;
mod submit;
mod validator;

use axum::http::StatusCode;
use folkmoot_protocol::intake::{Accepted, OrderForm, OrderRequest};

use super::endpoint::Endpoint;
pub(super) use form::fill;
pub(super) use submit::submit_one;

pub(super) fn endpoints() -> [Endpoint; 2] {
    [
        Endpoint::post("/api/v1/groups/{group}/order-form", form::form)
            .named("orderForm", "Get the message to sign for an action")
            .takes::<OrderRequest>()
            .answers::<OrderForm>(StatusCode::OK),
        Endpoint::post("/api/v1/groups/{group}/orders", submit::submit)
            .named("handInOrders", "Send signed actions for submission")
            .takes::<submit::Orders>()
            .answers::<Accepted>(StatusCode::ACCEPTED),
    ]
}
