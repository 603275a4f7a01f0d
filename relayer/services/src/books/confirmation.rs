//! Keeps an account holder from paying on the word of another site.

use cosmwasm_std::Uint256;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use folkmoot_words::say;

use super::store;
use super::types::{DebtStep, Status};
use crate::context::Context;
use crate::error::Error;
use crate::trust::approvals::Approvals;
use crate::trust::findings;

/// Decides which of a group's unmarked payments may be listed.
pub(super) struct Confirmation<'a>(Option<Approvals<'a>>);

impl<'a> Confirmation<'a> {
    /// A marked payment has used up its approval, even if the joint group's site has since dropped or renamed it.
    pub(super) async fn of(cx: Context<'a>, payer: &'a Group) -> Result<Self, Error> {
        let payer = cx.chain.group(payer.address()).unwrap_or(payer);
        let mut confirmation = Self(Approvals::of(cx.db, payer).await?);
        if confirmation.0.is_some() {
            for key in store::made(cx.db, payer.address()).await?.keys() {
                confirmation.take(key, None);
            }
        }
        Ok(confirmation)
    }

    /// Whether the payment with this key is confirmed. A confirmation covers one payment, in one currency.
    pub(super) fn take(&mut self, key: &str, denom: Option<&str>) -> bool {
        let Some(approvals) = &mut self.0 else {
            return true;
        };
        parse_key(key)
            .is_some_and(|(payee, proposal, amount)| approvals.take(proposal, payee, amount, denom))
    }
}

fn parse_key(key: &str) -> Option<(&str, ProposalId, Uint256)> {
    let mut parts = key.split('-');
    let payee = parts.next()?;
    let proposal = parts.nth(1)?.parse().ok()?;
    Some((payee, ProposalId(proposal), parts.next()?.parse().ok()?))
}

/// Warns about the transfers that rest on a flagged vote, or on another site's word alone.
pub(super) async fn add_warnings(cx: Context<'_>, status: &mut Status) -> Result<(), Error> {
    let words = cx.words;
    for payment in &mut status.to_pay {
        let payer = cx.chain.group(&payment.payer.address);
        let Some((payer, proposal)) = payer.zip(payment.proposal) else {
            continue;
        };
        let votes = findings::votes(cx, payer, proposal).await?;
        for vote in votes.iter().filter(|vote| vote.is_flagged) {
            let group = words.quoted(&vote.partner.name);
            prepend(
                &mut payment.warning,
                say!(words, "payment-vote-flagged", group = group),
            );
        }
    }
    for debt in &mut status.debts {
        let payer = cx.chain.group(&debt.payer.address);
        if debt.step == Some(DebtStep::Pay) && payer.is_some_and(|payer| payer.remote().is_some()) {
            prepend(&mut debt.warning, say!(words, "transfer-unconfirmed"));
        }
    }
    for handover in &mut status.handovers {
        let from = cx.chain.group(&handover.from.address);
        let venture = cx.chain.group(&handover.venture.address);
        if let Some(venture) = venture.filter(|_| from.is_some_and(|from| from.remote().is_none()))
            && let Some(mut approvals) = Approvals::of(cx.db, venture).await?
            && !approvals.take_handover(&handover.to.address, &handover.money.coin())
        {
            prepend(&mut handover.warning, say!(words, "transfer-unconfirmed"));
        }
    }
    Ok(())
}

fn prepend(warning: &mut Option<String>, sentence: String) {
    *warning = Some(match warning.take() {
        Some(earlier) => format!("{sentence} {earlier}"),
        None => sentence,
    });
}
