//! Answers the relayer when it asks whether a signed order would count something twice.

use std::sync::Arc;

use folkmoot_api::msg::SignedOrder;
use folkmoot_services::{Error, submission};
use folkmoot_words::Words;

use crate::site::Site;

pub(super) async fn check(
    site: &Arc<Site>,
    group: &str,
    order: &SignedOrder,
    waiting: &[SignedOrder],
) -> Result<(), Error> {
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
            return Err(Error::conflict("sent-meanwhile"));
        }
    }
    keys_of(site, group, order).await.map(drop)
}

/// Reads an order as its signer, because nobody else can read its records until it has been accepted.
async fn keys_of(site: &Arc<Site>, group: &str, order: &SignedOrder) -> Result<Vec<String>, Error> {
    let Some(signature) = order.signatures.first() else {
        return Ok(Vec::new());
    };
    let words = Words::default();
    let signer = site.visit(signature.wallet.key(), &words).await?;
    let mut keys = submission::check(signer.context(), group, &order.act).await?;
    if let Some(hub) = site.commons() {
        let costs = hub.check_payment(group, &order.act);
        let repeated = |refusal: folkmoot_commons::Refusal| {
            Error::conflict("entry-recorded").because(refusal.detail)
        };
        keys.extend(costs.map_err(repeated)?);
    }
    Ok(keys)
}
