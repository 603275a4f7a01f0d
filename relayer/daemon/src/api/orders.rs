//! `/api/v1/groups/{address}/…`: signed orders, which cover everything a seat can do by transaction except voting.

use axum::Json;
use axum::body::Bytes;
use axum::extract::rejection::PathRejection;
use axum::extract::{Extension, Path, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use folkmoot_engine::intake::{Orders, parse_json, parse_orders};
use folkmoot_protocol::intake::{Accepted, OrderForm, OrderRequest, Problem, Service};

use super::endpoint::Endpoint;
use super::middleware::Client;
use super::{ApiError, AppState, receipts};

pub(super) fn endpoints() -> [Endpoint; 2] {
    [
        Endpoint::post("/api/v1/groups/{group}/order-form", form)
            .named("orderForm", "Get the message to sign for an action")
            .takes::<OrderRequest>()
            .answers::<OrderForm>(StatusCode::OK),
        Endpoint::post("/api/v1/groups/{group}/orders", submit)
            .named("handInOrders", "Send signed actions for submission")
            .takes::<Orders>()
            .answers::<Accepted>(StatusCode::ACCEPTED),
    ]
}

async fn form(
    State(state): State<AppState>,
    path: Result<Path<String>, PathRejection>,
    body: Bytes,
) -> Result<Json<OrderForm>, ApiError> {
    let Path(group) = path?;
    let request = parse_json(&body).map_err(Problem::unreadable_request)?;
    Ok(Json(state.intake.order_form(&group, &request).await?))
}

async fn submit(
    State(state): State<AppState>,
    path: Result<Path<String>, PathRejection>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Response, ApiError> {
    let Path(group) = path?;
    let orders = parse_orders(&body)?;
    state.limiter.count_batch(client, &orders)?;
    let accepted = state.intake.submit_orders(&group, orders, &headers).await?;
    Ok(receipts::respond(accepted))
}
