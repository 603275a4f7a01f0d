//! Lets a voter check the short code that a member has read to them. The page never shows the code, or voters could
//! approve the new passkey as guardians without having heard from the member.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_journal::Proposal;

use crate::recovery::has_code_of;
use crate::request::RequestContext;

#[derive(Template)]
#[template(path = "screens/code_check.html")]
pub(super) struct CodeCheck<'a> {
    req: &'a RequestContext,
    typed: &'a str,
    is_match: bool,
}

impl askama::filters::HtmlSafe for CodeCheck<'_> {}

impl<'a> CodeCheck<'a> {
    /// Returns `None` unless the proposal is pending and gives a seat a new key.
    pub(super) fn of(req: &'a RequestContext, proposal: &Proposal) -> Option<Self> {
        let keys = proposal
            .content
            .actions
            .iter()
            .filter_map(|action| match action {
                Action::RecoverSeat { wallet, .. } => Some(wallet),
                Action::SettleRecovery { wallet, .. } => wallet.as_ref(),
                _ => None,
            });
        let keys: Vec<_> = keys.collect();
        let typed = req.query_param("short-code");
        // One right code mustn't vouch for a second key in the same proposal.
        let is_match = keys.iter().all(|key| has_code_of(typed, key));
        (!keys.is_empty() && !proposal.view.status.is_final()).then_some(Self {
            req,
            typed,
            is_match,
        })
    }
}
