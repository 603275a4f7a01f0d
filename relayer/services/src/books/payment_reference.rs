//! Parses the reference of an entry that confirms a payment between groups.

use folkmoot_rules::ProposalId;

/// The parts of `PAYER/HEIGHT/PROPOSAL[/REPEAT]`. [`folkmoot_api::joint_books::payment_reference`] writes the first
/// three, and `Transfer::of` adds the fourth.
pub(crate) struct PaymentReference<'a> {
    /// Any text. The parser doesn't check that it is an address.
    pub(crate) payer: &'a str,
    /// `None` for a payment without a proposal, such as a handover or a refund.
    pub(crate) proposal: Option<ProposalId>,
    /// Whether a fourth part follows, which distinguishes identical payments in one block.
    pub(crate) is_repeat: bool,
}

impl<'a> PaymentReference<'a> {
    /// Returns `None` for any other kind of reference.
    pub(crate) fn parse(reference: &'a str) -> Option<Self> {
        let mut parts = reference.split('/');
        let payer = parts.next()?;
        let _height: u64 = parts.next()?.parse().ok()?;
        let number: u64 = parts.next()?.parse().ok()?;
        Some(Self {
            payer,
            proposal: (number > 0).then_some(ProposalId(number)),
            is_repeat: parts.next().is_some(),
        })
    }
}
