//! Replaces a private group's texts with references, in the messages that programs ask to sign.

use std::sync::Arc;

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::Error;
use folkmoot_services::api_tokens::TokenAccess;
use folkmoot_services::seal::{require_sealed, seal_form, texts_for};
use folkmoot_words::Words;

use crate::error::for_programs;
use crate::site::Site;
use crate::visit::Visit;

impl Site {
    pub async fn has_private_text(self: &Arc<Self>, group: &str, act: &ExecuteMsg) -> bool {
        self.text_check().message(group, act.clone()).await.is_err()
    }

    /// Seals a message for a wallet that the caller has authenticated.
    pub(crate) async fn seal(
        self: &Arc<Self>,
        group: &str,
        wallet: &str,
        act: ExecuteMsg,
    ) -> Result<ExecuteMsg, Problem> {
        if !self.has_private_text(group, &act).await {
            return Ok(act);
        }
        let visit = self.visit(wallet, &Words::default()).await?;
        let unchanged = |act| std::future::ready(Ok(act));
        visit.seal_and_fill(group, wallet, act, unchanged).await
    }
}

impl Visit {
    /// Has `fill` make the form for a sealed message that `wallet` will sign, and then stores the message's texts.
    pub async fn seal_and_fill<T, F: Future<Output = Result<T, Problem>>>(
        &self,
        group: &str,
        wallet: &str,
        mut act: ExecuteMsg,
        fill: impl FnOnce(ExecuteMsg) -> F,
    ) -> Result<T, Problem> {
        let cx = self.context();
        if let Some(grant) = &self.grant {
            cx.require_covered(group)?;
            if grant.access < TokenAccess::Write {
                return Err(for_programs(Error::forbidden("token-read-only")));
            }
        }
        let wallet = folkmoot_wallets::wallet_of(wallet)
            .map_err(|error| Problem::malformed(error.to_string()))?;
        let home = cx.group(group).map_err(for_programs)?;
        let texts = seal_form(cx, home, wallet.key(), &mut act).map_err(for_programs)?;
        require_sealed(cx.registers, cx.chain, &texts_for(group, act.clone()))
            .map_err(for_programs)?;
        let form = fill(act).await?;
        texts.store().await.map_err(for_programs)?;
        Ok(form)
    }
}
