//! `/api/v1/groups/{address}/…`: signed orders, which cover everything a seat can do by transaction except voting.

mod form;
mod submit;
mod validator;

use axum::http::StatusCode;

use super::endpoint::Endpoint;
use super::receipts::Accepted;

pub(super) fn endpoints() -> [Endpoint; 2] {
    [
        Endpoint::post("/api/v1/groups/{group}/order-form", form::form)
            .named("orderForm", "Get the message to sign for an action")
            .takes::<form::Wanted>()
            .answers::<form::Form>(StatusCode::OK),
        Endpoint::post("/api/v1/groups/{group}/orders", submit::submit)
            .named("handInOrders", "Send signed actions for submission")
            .takes::<submit::Orders>()
            .answers::<Accepted>(StatusCode::ACCEPTED),
    ]
}
