//! The REST routes of the partners' balances.

use folkmoot_protocol::site_api::{Done, Route};

use super::view::VentureBalances;
use crate::books::common::bodies::BooksItemId;
use crate::signing::preflight::routes::PreparedAct;

pub const VIEW: Route<(), VentureBalances> = Route::get(
    "/api/v1/groups/{group}/books/balances/{id}",
    "ventureBalances",
    "Read the partners' balances with a venture, given the venture's address",
);

pub const CORRECT: Route<Done, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/correct",
    "correctJointBooks",
    "Prepare the entry that brings a venture's books to its free money",
);

pub const CONFIRM_DEBT: Route<BooksItemId, Done> = Route::post(
    "/api/v1/groups/{group}/books/balances/{id}/confirm",
    "confirmVentureDebt",
    "Confirm a debt that an upgrade created, given the former partner's address",
);
