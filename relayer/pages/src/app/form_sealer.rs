//! Seals the texts of the messages that programs ask to sign, through the relayer's forms or the commons.

use std::sync::{Arc, Weak};

use axum::http::request::Parts;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_services::Error;
use folkmoot_services::api_tokens::TokenAccess;
use folkmoot_services::seal::{require_sealed, seal_form, texts_for};
use folkmoot_words::Words;

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::site::{Pages, Site};

const SIGN_IN: &str = "this group keeps its texts on the site, which stores them only for a member: send a token from \
                       /api/v1/sign-in or /account/tokens as `Authorization: Bearer TOKEN`";

/// Replaces a private group's texts with references. It doesn't keep the web app alive.
#[derive(Clone)]
pub struct FormSealer(Weak<Site>);

impl Pages {
    /// Returns the sealer for the relayer's forms and the commons.
    pub fn form_sealer(&self) -> FormSealer {
        FormSealer(Arc::downgrade(&self.0))
    }
}

impl FormSealer {
    /// Has `fill` make the form for a message that `wallet` will sign in `group`. If the message has private texts, the
    /// request needs a credential of that wallet's member.
    pub async fn fill<T, F: Future<Output = Result<T, Problem>>>(
        &self,
        head: &Parts,
        (group, wallet): (&str, &str),
        act: ExecuteMsg,
        fill: impl FnOnce(ExecuteMsg) -> F,
    ) -> Result<T, Problem> {
        let Some(pages) = self.if_needed(group, &act).await? else {
            return fill(act).await;
        };
        let req = RequestContext::of_bearer(&pages, &mut head.clone()).await?;
        if req.signed_in().is_none() {
            return Err(Problem::new(Code::SignInRequired, SIGN_IN));
        }
        if let Some(grant) = &req.grant {
            req.services().require_covered(group)?;
            if grant.access < TokenAccess::Write {
                return Err(Refusal::forbidden("token-read-only").for_programs());
            }
        }
        seal_and_fill(&req, (group, wallet), act, fill).await
    }

    /// Seals a message for a wallet that the caller has authenticated.
    pub async fn seal(
        &self,
        group: &str,
        wallet: &str,
        act: ExecuteMsg,
    ) -> Result<ExecuteMsg, Problem> {
        let Some(pages) = self.if_needed(group, &act).await? else {
            return Ok(act);
        };
        let req = RequestContext::on_behalf_of(&pages.0, wallet, &Words::default()).await?;
        seal_and_fill(&req, (group, wallet), act, |act| {
            std::future::ready(Ok(act))
        })
        .await
    }

    /// Returns the web app if the message has a private text.
    async fn if_needed(&self, group: &str, act: &ExecuteMsg) -> Result<Option<Pages>, Refusal> {
        let pages = Pages(self.0.upgrade().ok_or_else(Refusal::try_later)?);
        let checked = pages.text_check().message(group, act.clone()).await;
        Ok(checked.is_err().then_some(pages))
    }
}

async fn seal_and_fill<T, F: Future<Output = Result<T, Problem>>>(
    req: &RequestContext,
    (group, wallet): (&str, &str),
    mut act: ExecuteMsg,
    fill: impl FnOnce(ExecuteMsg) -> F,
) -> Result<T, Problem> {
    let refused = |error: Error| Refusal::from(error).for_programs();
    let cx = req.services();
    let wallet = folkmoot_wallets::wallet_of(wallet)
        .map_err(|error| Problem::malformed(error.to_string()))?;
    let home = cx.group(group).map_err(refused)?;
    let texts = seal_form(cx, home, wallet.key(), &mut act).map_err(refused)?;
    require_sealed(cx.registers, cx.chain, &texts_for(group, act.clone())).map_err(refused)?;
    let form = fill(act).await?;
    texts.store().await.map_err(refused)?;
    Ok(form)
}
