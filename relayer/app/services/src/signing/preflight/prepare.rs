//! Turns an action into an order that is sealed, checked and ready to be signed.

use folkmoot_api::ballot_box::Request;
use folkmoot_api::error::{RoleError, SpecialRuleError};
use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::Client;
use folkmoot_detail::Detail;
use folkmoot_journal::Group;
use folkmoot_protocol::intake::{GroupOrderRequest, OrderForm, Problem, Service};

use super::limits::check_texts;
use super::proposers::require_proposer;
use super::routes::PreparedAct;
use super::simulation::{Verdict, Warning, simulate};
use super::wording::{needs_upgrade, warning_sentence, with_names};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::proposer;
use crate::links::status::require_content;
use crate::signing::deciding::admissions::repeats_overturned_invitation;
use crate::signing::handover;
use crate::signing::seal::{conceal, require_sealed, texts_for};

/// The code of an error whose detail is the chain's log.
pub const WOULD_BE_REFUSED: &str = "would-be-refused";

pub struct Relayer<'a> {
    pub service: &'a dyn Service,
    pub node: &'a Client,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// Stores the private texts of an accepted action.
    Store,
    DryRun,
}

pub struct Checked {
    /// Has no signatures yet.
    pub order: SignedOrder,
    pub form: OrderForm,
    /// `None` if the order wasn't simulated.
    pub warnings: Option<Vec<Warning>>,
}

/// Seals an action for `wallet` to sign, and fails if the contract would refuse it. A refused action stores nothing.
pub async fn check(
    cx: Context<'_>,
    relayer: &Relayer<'_>,
    group: &Group,
    wallet: &Wallet,
    mut act: ExecuteMsg,
    mode: Mode,
) -> Result<Checked, Problem> {
    if matches!(act, ExecuteMsg::Delegate { .. }) {
        cx.mail_hints.only_caller();
    }
    crate::links::minimum_release::require_for_act(cx, group, &act)?;
    let texts = conceal(cx, group, &mut act);
    let checked = check_sealed(cx, relayer, group, wallet, act).await?;
    if mode == Mode::Store {
        texts.store().await?;
    }
    Ok(checked)
}

/// Like [`check`], for an action whose texts have been sealed already.
pub async fn check_sealed(
    cx: Context<'_>,
    relayer: &Relayer<'_>,
    group: &Group,
    wallet: &Wallet,
    act: ExecuteMsg,
) -> Result<Checked, Problem> {
    require_sealed(
        cx.registers,
        cx.chain,
        &texts_for(group.address(), act.clone()),
    )?;
    if repeats_overturned_invitation(cx, group, &act).await? {
        let reason = Detail::of_contract(&SpecialRuleError::AdmissionOverturned);
        return Err(Error::conflict(WOULD_BE_REFUSED).because(reason).into());
    }
    require_free_places(cx, group, &act)?;
    let mut request = GroupOrderRequest::new(wallet.key(), act);
    // A random number makes each order distinct, so a member can do the same thing twice.
    request.number = Some(u64::from(rand::random::<u32>()));
    let form = relayer
        .service
        .group_order_form(group.address(), &request)
        .await?;
    let order = form.unsigned_order(request);
    let verdict = simulate(relayer.node, group.address(), wallet, &order).await;
    let warnings = match verdict {
        Verdict::Refused(log) if needs_upgrade(&log) => {
            return Err(Error::conflict("would-need-upgrade").into());
        }
        Verdict::Refused(log) => {
            return Err(Error::conflict(WOULD_BE_REFUSED)
                .because(with_names(cx, &log))
                .into());
        }
        Verdict::Accepted(warnings) => Some(warnings),
        Verdict::Unchecked if order.act.proposal().is_some() && cx.member_of(group).is_ok() => {
            require_proposer(cx, group)?;
            None
        }
        Verdict::Unchecked => None,
    };
    Ok(Checked {
        order,
        form,
        warnings,
    })
}

/// Refuses to ask an office for an appointment that would pass at once, and then fail. A members' vote takes long enough for
/// a place to become free, so it only gets a warning.
fn require_free_places(cx: Context<'_>, group: &Group, act: &ExecuteMsg) -> Result<(), Error> {
    let ExecuteMsg::ProposeUnder(under) = act else {
        return Ok(());
    };
    let rule = group.special_rules().rule(&under.rule);
    if under.group.is_some() || rule.is_none_or(|rule| rule.office.is_none()) {
        return Ok(());
    }
    let changes = handover::changes(group, &under.proposal.actions, cx.now());
    let full = changes.iter().find(|one| !one.without_place.is_empty());
    match full.and_then(|change| handover::role_named(group, &change.role)) {
        Some(view) => {
            let reason = Detail::of_contract(&RoleError::Full {
                role: view.role.name.clone(),
                places: view.role.places,
            });
            Err(Error::conflict(WOULD_BE_REFUSED).because(reason))
        }
        None => Ok(()),
    }
}

/// Like [`check`], for a signed-in member's program, whose texts no form has validated. It also takes a vote, and
/// sends a proposal for a joint group through the member's own group.
pub async fn prepare(
    cx: Context<'_>,
    relayer: &Relayer<'_>,
    group: &Group,
    wallet: &Wallet,
    act: ExecuteMsg,
    mode: Mode,
) -> Result<PreparedAct, Problem> {
    let membership = proposer(cx.model, cx.wallet()?, group.address());
    let membership = membership.ok_or_else(Error::members_only)?;
    check_texts(&act).map_err(Problem::malformed)?;
    let act = match act {
        ExecuteMsg::Propose { proposal } => membership.proposal_message(proposal),
        _ if membership.is_direct() => act,
        ExecuteMsg::ProposeUnder(mut under) if under.group.is_none() => {
            // The contract checks that the caller is a representative, and that their group is a member.
            under.group = Some(group.address().to_owned());
            under.into()
        }
        _ => return Err(Error::members_only().into()),
    };
    let mut prepared = PreparedAct {
        group: membership.home.address().to_owned(),
        act,
        is_checked: false,
        warnings: Vec::new(),
        deciders: Vec::new(),
        why_members_decide: None,
    };
    if let ExecuteMsg::Vote { proposal, .. }
    | ExecuteMsg::BallotBox {
        proposal,
        request: Request::SecretVote { .. },
    } = &prepared.act
        && let Some(proposal) = group.proposal(*proposal)
    {
        require_content(cx, group, proposal)?;
    }
    if matches!(prepared.act, ExecuteMsg::Vote { .. }) {
        let texts = conceal(cx, group, &mut prepared.act);
        if mode == Mode::Store {
            texts.store().await?;
        }
        return Ok(prepared);
    }
    let checked = check(cx, relayer, membership.home, wallet, prepared.act, mode).await?;
    let warnings = checked.warnings.iter().flatten();
    prepared.warnings = warnings
        .map(|warning| warning_sentence(cx, warning))
        .collect();
    prepared.is_checked = checked.warnings.is_some();
    prepared.act = *checked.order.act;
    Ok(prepared)
}
