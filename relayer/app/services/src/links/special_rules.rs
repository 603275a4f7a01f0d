//! Keeps special rules out of a group whose proposals a site of release 0.1.1 copies. That site couldn't parse them.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, GroupMsg};
use folkmoot_journal::Group;
use folkmoot_protocol::links::LinkStatus;

use super::overseers::overseers;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::with_partners_at;

/// Applies [`require_readable`] to the proposal or new version in a message to `home`, and to a delegate's offer.
pub(crate) fn require_readable_act(
    cx: Context<'_>,
    home: &Group,
    act: &GroupMsg,
) -> Result<(), Error> {
    if let GroupMsg::OfferSeat(seat) = act {
        for address in seat.holder.keys() {
            require_newer_newcomer(cx, home, address)?;
        }
    }
    let (group, spec) = match act.base() {
        Some(ExecuteMsg::Amend { spec, .. }) => (Some(home), Some(spec)),
        Some(ExecuteMsg::AmendUpstream { group, spec, .. }) => (cx.chain.group(group), Some(spec)),
        _ => match act.upstream_proposal() {
            Some((joint, spec)) => (cx.chain.group(joint), Some(spec)),
            None => (Some(home), act.proposal()),
        },
    };
    group.zip(spec).map_or(Ok(()), |(group, spec)| {
        require_readable(cx, group, &spec.actions)
    })
}

/// Refuses a change of special rules until every partner's and overseer's site has reported its release.
/// Also refuses a new partner or overseer whose site couldn't read the rules in force.
pub(crate) fn require_readable(
    cx: Context<'_>,
    group: &Group,
    actions: &[Action],
) -> Result<(), Error> {
    for action in actions {
        match action {
            Action::ChangeRules { changes, .. }
                if changes
                    .iter()
                    .any(|change| change.special_rules().is_some()) =>
            {
                require_newer_sites(cx, group)?;
            }
            Action::AdmitSeat { seat } => {
                for address in seat.holder.keys() {
                    require_newer_newcomer(cx, group, address)?;
                }
            }
            Action::AppointHouse { group: address, .. } => {
                require_newer_newcomer(cx, group, address)?;
            }
            Action::ProposeUpstream { group, proposal } => {
                if let Some(joint) = cx.chain.group(group) {
                    require_readable(cx, joint, &proposal.actions)?;
                }
            }
            _ => {}
        }
    }
    Ok(())
}

fn require_newer_sites(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    let mut readers = with_partners_at(cx.chain, group, cx.now());
    readers.extend(overseers(cx.chain, group));
    readers
        .into_iter()
        .try_for_each(|reader| require_newer_site(cx, reader))
}

fn require_newer_site(cx: Context<'_>, reader: &Group) -> Result<(), Error> {
    let Some(remote) = reader.remote() else {
        return Ok(());
    };
    let link = cx.links.and_then(|links| links.status(&remote.proxy));
    require_release(cx, link.as_ref(), reader.name())?;
    // A group behind the link's partner may be on a third site, which never calls this one.
    if remote.proxy != reader.address() && !remote.reads_special_rules {
        return Err(
            Error::conflict("rules-need-newer-partner").because(cx.words.quoted(reader.name()))
        );
    }
    Ok(())
}

fn require_release(cx: Context<'_>, link: Option<&LinkStatus>, name: &str) -> Result<(), Error> {
    let refusal = match link {
        Some(link) if link.partner_release.is_some() => return Ok(()),
        Some(link) if link.has_old_partner() => Error::conflict("rules-need-newer-partner"),
        _ => Error::conflict("rules-partner-unheard"),
    };
    Err(refusal.because(cx.words.quoted(name)))
}

/// An old site would recount decisions by the charter alone, and let anybody call a meeting. It never learns who holds
/// an office, so terms that continue until a successor is chosen don't affect it.
fn require_newer_newcomer(cx: Context<'_>, group: &Group, address: &str) -> Result<(), Error> {
    let mut rules = group.special_rules().clone();
    rules.holdover.clear();
    if rules.is_empty() {
        return Ok(());
    }
    if let Some(newcomer) = cx.chain.group(address) {
        let mut readers = with_partners_at(cx.chain, newcomer, cx.now()).into_iter();
        return readers.try_for_each(|reader| require_newer_site(cx, reader));
    }
    // A group on another site has no copy until a proposal names its proxy.
    let link = cx.links.and_then(|links| links.status(address));
    link.map_or(Ok(()), |link| {
        require_release(cx, Some(&link), &link.partner().name)
    })
}
