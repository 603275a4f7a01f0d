//! Validates how bookings and investments split their cost.

use std::collections::BTreeSet;

use super::context::Context;
use crate::{Refusal, Share, ensure};

impl Share {
    pub(crate) fn check(ctx: &Context<'_>, shares: &[Self]) -> Result<(), Refusal> {
        ensure!(
            !shares.is_empty() && shares.iter().all(|share| share.weight > 0),
            Invalid,
            "shares-empty"
        );
        let mut named = BTreeSet::new();
        for Self { cooperative, .. } in shares {
            ensure!(
                named.insert(cooperative),
                Invalid,
                "shares-repeat-cooperative",
                name = ctx.name_of(*cooperative)
            );
        }
        Ok(())
    }
}
