//! `/api/v1/groups/{address}/proposals/{id}/…`: signed ballots.

mod batch_writer;
mod body;
mod checked;
mod form;
mod read_ahead;
mod submit;
mod validator;
mod voter;

use axum::http::StatusCode;
use folkmoot_protocol::intake::{Accepted, BallotForm, BallotRequest};

use super::endpoint::Endpoint;
pub(crate) use batch_writer::{BatchWriter, BatchWriterTask};
pub(super) use body::{WrittenWallet, wallet_of};
pub(super) use form::fill;
pub(crate) use read_ahead::ReadAhead;
pub(super) use submit::submit_one;

pub(super) fn endpoints() -> [Endpoint; 3] {
    [
        Endpoint::get(
            "/api/v1/groups/{group}/proposals/{proposal}/ballot-form",
            form::form_by_query,
        )
        .named(
            "ballotFormByQuery",
            "Get the message to sign for a vote. Prefer POST, because proxies log the choice in the URL",
        )
        .takes_query::<form::WantedByQuery>()
        .answers::<BallotForm>(StatusCode::OK),
        Endpoint::post(
            "/api/v1/groups/{group}/proposals/{proposal}/ballot-form",
            form::form,
        )
        .named("ballotForm", "Get the message to sign for a vote")
        .takes::<BallotRequest>()
        .answers::<BallotForm>(StatusCode::OK),
        Endpoint::post(
            "/api/v1/groups/{group}/proposals/{proposal}/ballots",
            submit::submit,
        )
        .named("handInBallots", "Send signed votes for submission")
        .takes::<body::Ballots>()
        .answers::<Accepted>(StatusCode::ACCEPTED),
    ]
}
