//! `/api/v1/groups/{address}/proposals/{id}/…`: signed ballots.

mod body;
mod booth;
mod form;
mod keep;
mod keeper;
mod submit;

use axum::http::StatusCode;

use super::Endpoint;
use super::receipts::Accepted;
pub(super) use body::{WrittenWallet, wallet_of};
pub(crate) use keeper::Keeper;

/// The paths below a proposal.
pub(super) fn endpoints() -> [Endpoint; 3] {
    [
        Endpoint::get(
            "/api/v1/groups/{group}/proposals/{proposal}/ballot-form",
            form::form_by_query,
        )
        .named(
            "ballotFormByQuery",
            "What a wallet signs for a ballot. Prefer POST: proxies log the choice in a URL",
        )
        .takes_query::<form::WantedByQuery>()
        .answers::<form::Form>(StatusCode::OK),
        Endpoint::post(
            "/api/v1/groups/{group}/proposals/{proposal}/ballot-form",
            form::form,
        )
        .named("ballotForm", "What a wallet signs for a ballot")
        .takes::<form::Wanted>()
        .answers::<form::Form>(StatusCode::OK),
        Endpoint::post(
            "/api/v1/groups/{group}/proposals/{proposal}/ballots",
            submit::submit,
        )
        .named("handInBallots", "Hands signed ballots in, to be carried")
        .takes::<body::Ballots>()
        .answers::<Accepted>(StatusCode::ACCEPTED),
    ]
}
