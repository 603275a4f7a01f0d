//! The key that identifies an obligation in its payer's books. Decisions and other sites quote it, so it can't change.

use cosmwasm_std::Uint256;
use folkmoot_api::joint_books::payment_reference;
use folkmoot_journal::Movement;
use folkmoot_rules::ProposalId;

use super::amounts::saturated;

pub(crate) const HANDOVER: &str = "handover";
pub(crate) const DISCARD: &str = "discard";
pub(crate) const CLAIM: &str = "claim";

#[derive(Clone, Copy)]
pub(crate) struct PaymentPosition {
    /// The index in the group's movements.
    pub(crate) index: usize,
    /// The number of identical payments before it in the same block and proposal.
    pub(crate) repeat: usize,
}

/// Written as `PAYEE-HEIGHT-PROPOSAL-AMOUNT[-SUFFIX]`.
pub(crate) struct Key<'a> {
    pub(crate) payee: &'a str,
    pub(crate) height: u64,
    pub(crate) proposal: Option<ProposalId>,
    pub(crate) amount: Uint256,
    /// The number of identical payments before it in its block, or the name of a kind that isn't a payment.
    pub(crate) suffix: Option<&'a str>,
}

impl<'a> Key<'a> {
    pub(crate) fn parse(text: &'a str) -> Option<Self> {
        let mut parts = text.splitn(5, '-');
        let payee = parts.next()?;
        let height = parts.next()?.parse().ok()?;
        let proposal = proposal_of(parts.next()?.parse().ok()?);
        Some(Self {
            payee,
            height,
            proposal,
            amount: parts.next()?.parse().ok()?,
            suffix: parts.next(),
        })
    }

    /// Reverses [`Self::entry_reference`], and returns the payer too. Returns `None` for any other reference.
    pub(crate) fn of_entry(
        reference: &'a str,
        payee: &'a str,
        amount: Uint256,
    ) -> Option<(&'a str, Self)> {
        let mut parts = reference.splitn(4, '/');
        let payer = parts.next()?;
        let height = parts.next()?.parse().ok()?;
        let proposal = proposal_of(parts.next()?.parse().ok()?);
        let key = Self {
            payee,
            height,
            proposal,
            amount,
            suffix: parts.next(),
        };
        Some((payer, key))
    }

    /// Returns the amount in the currency's smallest unit.
    pub(crate) fn units(&self) -> i64 {
        saturated(self.amount)
    }

    /// Returns the reference of the entry with which a group confirms that the money has arrived.
    pub(crate) fn entry_reference(&self, payer: &str) -> String {
        let first = payment_reference(payer, self.height, self.proposal);
        match self.suffix {
            Some(suffix) => format!("{first}/{suffix}"),
            None => first,
        }
    }
}

/// A key has the number 0 if no proposal decided the payment, as with a payment from an allowance.
fn proposal_of(number: u64) -> Option<ProposalId> {
    (number > 0).then_some(ProposalId(number))
}

impl std::fmt::Display for Key<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let proposal = self.proposal.map_or(0, |id| id.0);
        write!(
            f,
            "{}-{}-{proposal}-{}",
            self.payee, self.height, self.amount
        )?;
        if let Some(suffix) = self.suffix {
            write!(f, "-{suffix}")?;
        }
        Ok(())
    }
}

/// Returns a payment's key. One request could be approved twice, so its record alone isn't enough.
pub(crate) fn key(payment: &Movement, position: PaymentPosition) -> String {
    let repeat = (position.repeat > 0).then(|| position.repeat.to_string());
    let key = Key {
        payee: &payment.other,
        height: payment.height,
        proposal: payment.proposal,
        amount: payment.coin.amount,
        suffix: repeat.as_deref(),
    };
    key.to_string()
}
