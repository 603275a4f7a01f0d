//! Signing in with a member's key.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::route::{Done, Route};
use crate::site::SignInChallenge;

pub const CHALLENGE: Route<ChallengeRequest, SignInChallenge> = Route::post(
    "/api/v1/sign-in-form",
    "signInForm",
    "Get the message to sign in order to sign in",
)
.public();

pub const SIGN_IN: Route<SignedChallenge, SessionToken> = Route::post(
    "/api/v1/sign-in",
    "signIn",
    "Exchange a signed message for a session token",
)
.public();

pub const SIGN_OUT: Route<Done, Done> =
    Route::post("/api/v1/sign-out", "signOut", "End the session");

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ChallengeRequest {
    /// A wallet's address, or a passkey's public key.
    pub wallet: String,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SignedChallenge {
    pub challenge: String,
    /// The wallet's response, unchanged.
    pub signature: Value,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct SessionToken {
    /// Send it as `Authorization: Bearer TOKEN`.
    pub token: String,
}
