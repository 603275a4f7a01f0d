//! `/api/v1/groups/{address}/…`: signed orders, which cover everything a seat can do by transaction except voting.

use axum::Json;
use axum::body::Bytes;
use axum::extract::rejection::PathRejection;
use axum::extract::{Extension, Path, State};
use axum::http::HeaderMap;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_engine::intake::{Intake, parse_json, parse_orders};
use folkmoot_protocol::intake::{GroupOrderRequest, Problem, Service};
use futures::FutureExt;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::middleware::Client;
use super::{Api, ApiError, receipts};
use crate::extension::{FillForm, FormRequest};

pub(super) fn routes() -> OpenApiRouter<Api> {
    OpenApiRouter::new()
        .routes(routes!(form))
        .routes(routes!(submit))
}

#[utoipa::path(
    post,
    path = "/api/v1/groups/{group}/order-form",
    operation_id = "orderForm",
    summary = "Get the message to sign for an action",
    params(
        ("group" = String, Path, description = "The address of the group's contract."),
    ),
    request_body = ref("#/components/schemas/OrderWanted"),
    responses((status = 200, description = "OK", body = ref("#/components/schemas/OrderForm"))),
)]
async fn form(
    State(state): State<Api>,
    path: Result<Path<String>, PathRejection>,
    head: Parts,
    body: Bytes,
) -> Result<Response, ApiError> {
    let Path(group) = path?;
    let request: GroupOrderRequest = parse_json(&body).map_err(Problem::unreadable_request)?;
    let wanted = FormRequest {
        head: &head,
        group: &group,
        wallet: &request.wallet,
        act: (*request.act).clone(),
    };
    let filler: FillForm<'_> = Box::new(|act| fill(&state.intake, &group, &request, act).boxed());
    Ok(state.extension.form(wanted, filler).await?)
}

async fn fill(
    intake: &Intake,
    group: &str,
    request: &GroupOrderRequest,
    act: ExecuteMsg,
) -> Result<Response, Problem> {
    let mut request = request.clone();
    *request.act = act;
    let form = intake.group_order_form(group, &request).await?;
    Ok(Json(form).into_response())
}

#[utoipa::path(
    post,
    path = "/api/v1/groups/{group}/orders",
    operation_id = "handInOrders",
    summary = "Send signed actions for submission",
    params(
        ("group" = String, Path, description = "The address of the group's contract."),
    ),
    request_body = ref("#/components/schemas/Orders"),
    responses((status = 202, description = "Accepted", body = ref("#/components/schemas/Accepted"))),
)]
async fn submit(
    State(state): State<Api>,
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
