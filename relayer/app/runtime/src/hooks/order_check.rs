//! Answers the relayer when it asks whether a signed order would count something twice.

use std::sync::Arc;

use folkmoot_api::msg::SignedOrder;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::submission;
use folkmoot_words::Words;
use futures::future::BoxFuture;

use crate::error::Refusal;
use crate::future::boxed;
use crate::request::RequestContext;
use crate::site::{Pages, Site};

type Check = Box<
    dyn Fn(String, SignedOrder, Vec<SignedOrder>) -> BoxFuture<'static, Result<(), Problem>>
        + Send
        + Sync,
>;

impl Pages {
    /// Returns the function with which the relayer checks each new entry, proposal and payment.
    pub fn order_check(&self) -> Check {
        // The web app holds the relayer, so a strong pointer would keep both alive.
        let site = Arc::downgrade(&self.0);
        Box::new(move |group, order, waiting| {
            let site = site.upgrade();
            boxed(async move {
                let site = site.ok_or_else(Refusal::try_later)?;
                let checked = check(&site, &group, &order, &waiting).await;
                checked.map_err(Refusal::for_programs)
            })
        })
    }
}

async fn check(
    site: &Arc<Site>,
    group: &str,
    order: &SignedOrder,
    waiting: &[SignedOrder],
) -> Result<(), Refusal> {
    if keys_of(site, group, order).await?.is_empty() {
        return Ok(());
    }
    // An order that is no longer waiting may be in a block that the journal hasn't read.
    site.catch_up().await;
    let keys = keys_of(site, group, order).await?;
    for other in waiting {
        // This fails once the other order is on the chain, where the check above has seen it.
        let taken = keys_of(site, group, other).await.unwrap_or_default();
        if taken.iter().any(|key| keys.contains(key)) {
            return Err(Refusal::conflict("sent-meanwhile"));
        }
    }
    keys_of(site, group, order).await.map(drop)
}

/// Reads an order as its signer, because nobody else can read its records until it has been accepted.
async fn keys_of(
    site: &Arc<Site>,
    group: &str,
    order: &SignedOrder,
) -> Result<Vec<String>, Refusal> {
    let Some(signature) = order.signatures.first() else {
        return Ok(Vec::new());
    };
    let words = Words::default();
    let signer = RequestContext::on_behalf_of(site, signature.wallet.key(), &words).await?;
    let mut keys = submission::check(signer.services(), group, &order.act).await?;
    if let Some(hub) = site.commons() {
        let costs = hub.check_payment(group, &order.act);
        let repeated = |refusal: folkmoot_commons::Refusal| {
            Refusal::conflict("entry-recorded").because(refusal.detail)
        };
        keys.extend(costs.map_err(repeated)?);
    }
    Ok(keys)
}
