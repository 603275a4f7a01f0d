//! Keeps special rules out of a group whose proposals an older site copies, if that site couldn't parse them.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, GroupMsg};
use folkmoot_api::special_rules::{SpecialRules, Topic};
use folkmoot_journal::Group;
use folkmoot_protocol::links::LinkStatus;

use super::overseers::overseers;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::with_partners_at;

/// The releases that read special rules, but not [`Topic::Handover`]. Release 0.1.1 reads none, and reports no release.
const RELEASES_WITHOUT_HANDOVER: [&str; 2] = ["0.1.2", "0.1.3"];

fn has_handover(rules: &SpecialRules) -> bool {
    rules.rules.iter().any(|rule| rule.has(&Topic::Handover))
}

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

/// Refuses a change of special rules until every partner's and overseer's site has reported a release that reads them.
/// Also refuses a new partner or overseer whose site couldn't read the rules in force.
pub(crate) fn require_readable(
    cx: Context<'_>,
    group: &Group,
    actions: &[Action],
) -> Result<(), Error> {
    for action in actions {
        match action {
            Action::ChangeRules { changes, .. } => {
                for rules in changes.iter().filter_map(|change| change.special_rules()) {
                    require_newer_sites(cx, group, rules)?;
                }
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

fn require_newer_sites(cx: Context<'_>, group: &Group, rules: &SpecialRules) -> Result<(), Error> {
    let mut readers = with_partners_at(cx.chain, group, cx.now());
    readers.extend(overseers(cx.chain, group));
    readers
        .into_iter()
        .try_for_each(|reader| require_newer_site(cx, reader, rules))
}

fn require_newer_site(cx: Context<'_>, reader: &Group, rules: &SpecialRules) -> Result<(), Error> {
    let Some(remote) = reader.remote() else {
        return Ok(());
    };
    let link = cx.links.and_then(|links| links.status(&remote.proxy));
    require_release(cx, link.as_ref(), reader.name(), rules)?;
    let reads_rules = remote.reads_special_rules && (remote.reads_handover || !has_handover(rules));
    // A group behind the link's partner may be on a third site, which never calls this one.
    if remote.proxy != reader.address() && !reads_rules {
        return Err(
            Error::conflict("rules-need-newer-partner").because(cx.words.quoted(reader.name()))
        );
    }
    Ok(())
}

fn require_release(
    cx: Context<'_>,
    link: Option<&LinkStatus>,
    name: &str,
    rules: &SpecialRules,
) -> Result<(), Error> {
    let refusal = match link.and_then(|link| link.partner_release.as_deref()) {
        Some(release) if has_handover(rules) && RELEASES_WITHOUT_HANDOVER.contains(&release) => {
            Error::conflict("rules-need-newer-partner")
        }
        Some(_) => return Ok(()),
        None if link.is_some_and(LinkStatus::has_old_partner) => {
            Error::conflict("rules-need-newer-partner")
        }
        None => Error::conflict("rules-partner-unheard"),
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
        return readers.try_for_each(|reader| require_newer_site(cx, reader, &rules));
    }
    // A group on another site has no copy until a proposal names its proxy.
    let link = cx.links.and_then(|links| links.status(address));
    link.map_or(Ok(()), |link| {
        require_release(cx, Some(&link), &link.partner().name, &rules)
    })
}
