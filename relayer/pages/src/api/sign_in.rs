//! Starts and ends a program's session. It is the same kind of session as a browser's, and is listed with them.

use axum::http::StatusCode;
use folkmoot_protocol::site::SignInChallenge;
use folkmoot_protocol::site_api::Done;
use folkmoot_protocol::site_api::sign_in::{
    CHALLENGE, ChallengeRequest, SIGN_IN, SIGN_OUT, SessionToken, SignedChallenge,
};
use folkmoot_runtime::sessions::Session;

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::signing::challenge::{self, Signer};
use crate::signing::create_session;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(CHALLENGE, form),
        operation!(SIGN_IN, sign_in),
        operation!(SIGN_OUT, sign_out),
    ]
}

async fn form(req: &RequestContext, input: ChallengeRequest) -> Result<SignInChallenge, Refusal> {
    let wallet = req
        .read_wallet(&input.wallet)
        .map_err(|fault| Refusal::new(StatusCode::BAD_REQUEST, "malformed").because(fault))?;
    challenge::create(req, Some(wallet)).await
}

async fn sign_in(req: &RequestContext, input: SignedChallenge) -> Result<SessionToken, Refusal> {
    let signer = challenge::redeem(req, &input.challenge, &input.signature).await?;
    let Signer::Known(wallet) = signer else {
        return Err(Refusal::forbidden("signature-foreign"));
    };
    let token = create_session(req, &wallet).await?;
    Ok(SessionToken { token })
}

async fn sign_out(req: &RequestContext, _: Done) -> Result<Done, Refusal> {
    let tokens = &req.site.tokens;
    tokens.take::<Session>(req.bearer(), req.clock()).await?;
    Ok(Done {})
}
