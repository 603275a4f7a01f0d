//! Builds the proposals that change a federation's delegates and officers.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ProposalSpec, SeatSpec, Standing, Text};
use folkmoot_api::reserved;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use super::coops::{folded, list, require_federation, require_new_name};
use super::routes::{CoopState, FederationChange, NewDelegate};
use super::{conversion, votes};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::succession::account_in;
use crate::base::permissions::Operation;
use crate::books::titled;
use crate::governance::founding::{Person, check_name};
use crate::governance::invitations::propose_list;
use crate::signing::deciding::offices;

/// Returns the proposal for the caller to sign. If it invites somebody, the caller sends the link once it has passed.
pub async fn proposal(
    cx: Context<'_>,
    group: &Group,
    change: FederationChange,
) -> Result<ProposalSpec, Error> {
    if matches!(change, FederationChange::SetVotes(_)) {
        votes::require_proposer(cx, group)?;
    } else {
        cx.require(group, Operation::PlanVenture)?;
    }
    if !matches!(change, FederationChange::BecomeFederation { .. }) {
        require_federation(group)?;
    }
    match change {
        FederationChange::InviteDelegate(new) => invite_delegate(cx, group, new).await,
        FederationChange::InviteOfficer { name, email } => {
            let invitation = invite(cx, group, name, email, Standing::Contributor).await?;
            Ok(titled((
                say!(cx.words, "federation-title-officer"),
                vec![invitation],
            )))
        }
        FederationChange::Volunteer {} => volunteer(cx, group),
        FederationChange::SetVotes(wanted) => votes::proposal(cx, group, &wanted),
        FederationChange::RemoveFolded { account } => remove_folded(cx, group, account),
        FederationChange::BecomeFederation { currency } => {
            conversion::proposal(cx, group, currency)
        }
        FederationChange::BecomeOrdinaryGroup {} => {
            let title = say!(cx.words, "federation-title-end", group = group.name());
            Ok(titled((title, vec![reserved::end_federation()])))
        }
    }
}

async fn invite(
    cx: Context<'_>,
    group: &Group,
    name: String,
    email: Option<String>,
    standing: Standing,
) -> Result<Action, Error> {
    check_name(&name)?;
    let person = Person {
        name,
        email: email.unwrap_or_default(),
        standing,
    };
    let list = propose_list(cx, group, vec![person]).await?;
    Ok(Action::Invite(list.spec))
}

async fn invite_delegate(
    cx: Context<'_>,
    federation: &Group,
    new: NewDelegate,
) -> Result<ProposalSpec, Error> {
    check_name(&new.delegate)?;
    let (key, mut actions) = match new.account {
        Some(account) => (
            "federation-title-replace",
            vacate(cx, federation, account).await?,
        ),
        None => {
            require_new_name(cx, federation, &new.coop).await?;
            ("federation-title-admit", Vec::new())
        }
    };
    // The contract refuses the characters that isolate right-to-left text.
    let words = Words {
        isolates: false,
        ..cx.words.clone()
    };
    let title = say!(words, key, coop = new.coop.as_str());
    let text = say!(
        words,
        "federation-text-delegate",
        coop = new.coop.as_str(),
        name = new.delegate.as_str()
    );
    actions.push(invite(cx, federation, new.coop, new.email, Standing::Core).await?);
    actions.extend(new.account.map(reserved::same_member));
    Ok(ProposalSpec {
        text: Text::Stored(text),
        ..titled((title, actions))
    })
}

/// Returns the actions that end a co-op's present seat. It refuses while somebody else could still join for the co-op.
async fn vacate(
    cx: Context<'_>,
    federation: &Group,
    account: SeatId,
) -> Result<Vec<Action>, Error> {
    let coops = list(cx, federation).await?;
    let coop = coops.iter().find(|coop| coop.account == account);
    let coop = coop.ok_or_else(|| Error::missing("coop-unknown"))?;
    if coop.state == CoopState::Delegate {
        return Err(Error::conflict("delegate-needs-handover"));
    }
    if coop.batch.is_some() {
        return Err(Error::conflict("delegate-invited"));
    }
    if offices::pending(federation).any(|proposal| account_in(proposal) == Some(account)) {
        return Err(Error::conflict("delegate-proposed"));
    }
    // An invitation ends with its inviter's seat.
    if cx
        .member_of(federation)
        .is_ok_and(|own| own.seat == account)
    {
        return Err(Error::conflict("own-successor"));
    }
    if coop.votes == 0 && matches!(coop.state, CoopState::Left | CoopState::Expired) {
        require_new_name(cx, federation, &coop.name).await?;
    }
    // Removing a delegate also removes their offer to a group. A delegate who has resigned leaves the offer behind.
    let offer = federation
        .seat_offers()
        .iter()
        .rfind(|(delegate, _)| *delegate == account);
    let seats = std::iter::once(account).chain(offer.map(|(_, offered)| *offered));
    let held = seats
        .filter_map(|seat| federation.state.seats.get(seat))
        .find(|seat| seat.left_at.is_none());
    Ok(held
        .map(|held| Action::RemoveSeat { seat: held.seat })
        .into_iter()
        .collect())
}

fn remove_folded(cx: Context<'_>, federation: &Group, seat: SeatId) -> Result<ProposalSpec, Error> {
    let coop = federation.state.seats.get(seat);
    let coop = coop.filter(|_| folded(cx, federation).contains(&seat));
    let coop = coop.ok_or_else(|| Error::conflict("nobody-to-remove"))?;
    let title = say!(
        cx.words,
        "federation-title-remove",
        coop = coop.name.as_str()
    );
    Ok(titled((title, vec![Action::RemoveSeat { seat }])))
}

/// This needs no inviter, so it also works in a federation that has no people left.
fn volunteer(cx: Context<'_>, federation: &Group) -> Result<ProposalSpec, Error> {
    let own = cx.membership_in(federation)?;
    if own.is_direct() {
        return Err(Error::conflict("volunteer-has-seat"));
    }
    let seat = SeatSpec {
        name: own.seat.name.clone(),
        holder: own.seat.holder.clone(),
        standing: Standing::Contributor,
        weight: None,
    };
    let title = say!(cx.words, "federation-title-officer");
    Ok(titled((title, vec![Action::AdmitSeat { seat }])))
}
