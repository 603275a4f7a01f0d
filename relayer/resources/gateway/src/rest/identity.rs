//! Signing in, members and their personal data.

use axum::extract::State;
use axum::http::{StatusCode, Uri};
use folkmoot_commons::Caller;
use folkmoot_commons::wire::{Accepted, Challenge, Claimant, Grant, Personal, Tokens};
use folkmoot_hub::{RefusalQuery, Refused};

use super::extract::{Authenticated, HubState, Id, IdempotencyKey, Json, QueryParams, Reply};
use super::response::{created, page};
use super::strict::Strict;

/// Get a sign-in challenge for a wallet to sign
#[utoipa::path(post, path = "/api/v1/auth/challenge", security(()), request_body = Claimant, responses((status = OK, body = Challenge)))]
pub(super) async fn challenge(
    State(hub): HubState,
    Json(claimant): Json<Claimant>,
) -> Reply<Json<Challenge>> {
    Ok(Json(hub.challenge(&claimant.wallet)?))
}

/// Get or refresh an access token
#[utoipa::path(post, path = "/api/v1/auth/token", security(()), request_body = Grant, responses((status = OK, body = Tokens)))]
pub(super) async fn token(
    State(hub): HubState,
    Strict(grant): Strict<Grant>,
) -> Reply<Json<Tokens>> {
    Ok(Json(hub.grant(grant).await?))
}

/// Show the caller's cooperative and roles
#[utoipa::path(get, path = "/api/v1/me", responses((status = OK, body = Caller)))]
pub(super) async fn me(Authenticated(caller): Authenticated) -> Json<Caller> {
    Json(caller)
}

/// Register the caller as a member, or change their profile
#[utoipa::path(post, path = "/api/v1/members", params(IdempotencyKey), request_body = Personal, responses((status = CREATED, body = Accepted)))]
pub(super) async fn register_member(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    IdempotencyKey(key): IdempotencyKey,
    Json(personal): Json<Personal>,
) -> Reply {
    Ok(created(hub.enrol(&caller, &key, &personal).await?))
}

/// Show a member's email address and skills
#[utoipa::path(get, path = "/api/v1/members/{id}/profile", params(Id), responses((status = OK, body = Personal)))]
pub(super) async fn profile(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
) -> Reply<Json<Personal>> {
    Ok(Json(hub.personal(&caller, id).await?))
}

/// Permanently erase a member's email address and skills
#[utoipa::path(delete, path = "/api/v1/members/{id}/profile", params(Id), responses((status = NO_CONTENT)))]
pub(super) async fn erase_profile(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    Id(id): Id,
) -> Reply<StatusCode> {
    hub.erase(&caller, id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// List refusals, newest first
///
/// The `Link` header names the next page.
#[utoipa::path(get, path = "/api/v1/refusals", params(RefusalQuery), responses((status = OK, body = Vec<Refused>)))]
pub(super) async fn refusals(
    State(hub): HubState,
    Authenticated(caller): Authenticated,
    uri: Uri,
    QueryParams(query): QueryParams<RefusalQuery>,
) -> Reply {
    let (refusals, next) = hub.refusal_page(&caller, &query).await?;
    Ok(page(refusals, &uri, next))
}
