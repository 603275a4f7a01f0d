//! Keeps special rules out of a group whose proposals a site of release 0.1.1 copies. That site couldn't parse them.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, GroupMsg};
use folkmoot_journal::Group;

use crate::context::Context;
use crate::error::Error;
use crate::membership::with_partners_at;
use crate::oversight::overseers;
use crate::remote::runs_old_release;

/// Applies [`require_readable`] to the proposal or new version in a message to `home`.
pub(crate) fn require_readable_act(
    cx: Context<'_>,
    home: &Group,
    act: &GroupMsg,
) -> Result<(), Error> {
    let (group, spec) = match act.base() {
        Some(ExecuteMsg::Amend { spec, .. }) => (Some(home), Some(spec)),
        Some(ExecuteMsg::AmendUpstream { group, spec, .. }) => (cx.chain.group(group), Some(spec)),
        Some(ExecuteMsg::ProposeUpstream { group, proposal }) => {
            (cx.chain.group(group), Some(proposal))
        }
        _ => (Some(home), act.proposal()),
    };
    group.zip(spec).map_or(Ok(()), |(group, spec)| {
        require_readable(cx, group, &spec.actions)
    })
}

/// Refuses a change of special rules until every partner's and overseer's site has reported its release.
/// Also refuses a new partner or overseer whose site couldn't read the rules in force.
pub(super) fn require_readable(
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
    for reader in readers {
        let Some(remote) = reader.remote() else {
            continue;
        };
        let link = cx.links.and_then(|links| links.status(&remote.proxy));
        if link.is_none_or(|link| link.partner_release.is_none()) {
            let name = cx.words.quoted(reader.name());
            return Err(Error::conflict("rules-need-newer-partner").because(name));
        }
    }
    Ok(())
}

/// An old site would show and recount decisions by the charter alone, and would block every change of the special rules.
fn require_newer_newcomer(cx: Context<'_>, group: &Group, address: &str) -> Result<(), Error> {
    let has_rules = !group.special_rules().is_empty();
    let Some(newcomer) = cx.chain.group(address).filter(|_| has_rules) else {
        return Ok(());
    };
    for reader in with_partners_at(cx.chain, newcomer, cx.now()) {
        if runs_old_release(cx, reader) {
            let name = cx.words.quoted(reader.name());
            return Err(Error::conflict("rules-need-newer-partner").because(name));
        }
    }
    Ok(())
}
