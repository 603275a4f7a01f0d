//! Creates, lists and revokes the tokens for scripts.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::api_tokens;
use folkmoot_services::api_tokens::routes::{self, ApiTokens, CreatedApiToken, NewApiToken};

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::CREATE, create),
        operation!(routes::LIST, list),
        operation!(routes::REVOKE, revoke),
    ]
}

async fn create(req: &RequestContext, input: NewApiToken) -> Result<CreatedApiToken, Refusal> {
    Ok(api_tokens::create(req.services(), req.group()?, input).await?)
}

async fn list(req: &RequestContext, (): ()) -> Result<ApiTokens, Refusal> {
    let tokens = api_tokens::list(req.services()).await?;
    Ok(ApiTokens { tokens })
}

async fn revoke(req: &RequestContext, _: Done) -> Result<Done, Refusal> {
    api_tokens::revoke(req.services(), req.segment("id")).await?;
    Ok(Done {})
}
