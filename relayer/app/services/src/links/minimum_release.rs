//! Refuses the proposals that a partner's site can't follow until it runs [`MINIMUM_RELEASE`].

use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;
use folkmoot_protocol::links::{LinkStatus, MINIMUM_RELEASE};

use super::overseers::overseers;
use super::status::NOTICE_PERIOD;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::with_partners_at;

/// Applies [`require_for_actions`] to the proposal or new version in a message to `home`, and checks a delegate's offer.
pub(crate) fn require_for_act(
    cx: Context<'_>,
    home: &Group,
    act: &ExecuteMsg,
) -> Result<(), Error> {
    if let ExecuteMsg::OfferSeat(seat) = act {
        for address in seat.holder.keys() {
            require_for_newcomer(cx, home, address)?;
        }
    }
    let (group, spec) = match act {
        ExecuteMsg::Amend { spec, .. } => (Some(home), Some(spec)),
        ExecuteMsg::AmendUpstream { group, spec, .. } => (cx.chain.group(group), Some(spec)),
        _ => match act.upstream_proposal() {
            Some((joint, spec)) => (cx.chain.group(joint), Some(spec)),
            None => (Some(home), act.proposal()),
        },
    };
    group.zip(spec).map_or(Ok(()), |(group, spec)| {
        require_for_actions(cx, group, &spec.actions)
    })
}

/// Checks a group's joint payments, its changes of special rules, and new partners and overseers who must read those.
pub(crate) fn require_for_actions(
    cx: Context<'_>,
    group: &Group,
    actions: &[Action],
) -> Result<(), Error> {
    for action in actions {
        match action {
            Action::Spend { .. } => require_for_payment(cx, group)?,
            Action::Contribute { group: payee, .. } | Action::PayShare { group: payee, .. } => {
                require_for_payment(cx, group)?;
                if let Some(payee) = cx.chain.group(payee) {
                    require_for_payment(cx, payee)?;
                }
            }
            Action::ChangeRules { changes, .. }
                if changes
                    .iter()
                    .any(|change| change.special_rules().is_some()) =>
            {
                let mut readers = with_partners_at(cx.chain, group, cx.now());
                readers.extend(overseers(cx.chain, group));
                require_for_rules(cx, &readers)?;
            }
            Action::AdmitSeat { seat } => {
                for address in seat.holder.keys() {
                    require_for_newcomer(cx, group, address)?;
                }
            }
            Action::AppointHouse { group: address, .. } => {
                require_for_newcomer(cx, group, address)?;
            }
            Action::ProposeUpstream { group, proposal } => {
                if let Some(joint) = cx.chain.group(group) {
                    require_for_actions(cx, joint, &proposal.actions)?;
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Refuses a payment into or out of joint books. A site that has gone silent doesn't count, because it may never be
/// upgraded, and removing its group takes months.
pub(crate) fn require_for_payment(cx: Context<'_>, joint: &Group) -> Result<(), Error> {
    if joint.joint_books().is_none() {
        return Ok(());
    }
    let is_recent = |heard_at: u64| NOTICE_PERIOD.after(heard_at) > cx.clock;
    for partner in with_partners_at(cx.chain, joint, cx.now()) {
        if let Some(link) = link_of(cx, partner)
            && link.last_heard.is_some_and(is_recent)
            && is_outdated(partner, &link)
        {
            return Err(refusal(cx, "payments-need-newer-partner", partner.name()));
        }
    }
    Ok(())
}

/// A site can't show the proposals of a group whose special rules it can't parse, so its members couldn't vote.
fn require_for_rules(cx: Context<'_>, readers: &[&Group]) -> Result<(), Error> {
    for reader in readers.iter().filter(|reader| reader.remote().is_some()) {
        let link = link_of(cx, reader);
        let is_outdated = link.as_ref().is_some_and(|link| is_outdated(reader, link));
        require_reader(cx, reader.name(), link.as_ref(), is_outdated)?;
    }
    Ok(())
}

fn require_reader(
    cx: Context<'_>,
    name: &str,
    link: Option<&LinkStatus>,
    is_outdated: bool,
) -> Result<(), Error> {
    if is_outdated {
        return Err(refusal(cx, "rules-need-newer-partner", name));
    }
    if link.is_none_or(|link| link.partner_release.is_none()) {
        return Err(Error::conflict("rules-partner-unheard").because(cx.words.quoted(name)));
    }
    Ok(())
}

/// Another site never learns who holds an office, so terms that continue until a successor is chosen don't affect it.
fn require_for_newcomer(cx: Context<'_>, group: &Group, address: &str) -> Result<(), Error> {
    let mut rules = group.special_rules().clone();
    rules.holdover.clear();
    if rules.is_empty() {
        return Ok(());
    }
    if let Some(newcomer) = cx.chain.group(address) {
        return require_for_rules(cx, &with_partners_at(cx.chain, newcomer, cx.now()));
    }
    // A group on another site has no copy until a proposal names its proxy.
    let link = cx.links.and_then(|links| links.status(address));
    link.map_or(Ok(()), |link| {
        require_reader(
            cx,
            &link.partner().name,
            Some(&link),
            link.has_outdated_partner(),
        )
    })
}

fn link_of(cx: Context<'_>, copy: &Group) -> Option<LinkStatus> {
    cx.links?.status(&copy.remote()?.proxy)
}

/// A group behind the link's partner may be on a third site, which never calls this one. Its summary speaks for it.
fn is_outdated(copy: &Group, link: &LinkStatus) -> bool {
    let behind = copy
        .remote()
        .filter(|remote| remote.proxy != copy.address());
    link.has_outdated_partner() || behind.is_some_and(|remote| !remote.has_minimum_release)
}

fn refusal(cx: Context<'_>, code: &'static str, name: &str) -> Error {
    let name = cx.words.quoted(name);
    Error::conflict(code).because(format!("{name} (Folkmoot ≥ {MINIMUM_RELEASE})"))
}
