//! Drafts the proposals that start, fund and end joint books, or that concern stakes.

use folkmoot_api::action::Action;
use folkmoot_api::joint_books::{BooksTerms, ShareRequest, split};
use folkmoot_api::msg::ProposalSpec;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::figures::require_free_shares;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::joint_groups_of;
use crate::books::common::access::{belongs_to, require_running, venture_denom};
use crate::books::common::decisions::{proposal_of, titled};
use crate::books::common::input::{check_amount, invalid};
use crate::books::common::types::Decision;
use crate::books::funding::proposals;
use crate::books::joint::shares::{self, partners, with_all_partners};

/// Returns the denomination in which a joint group could start books: the one that all its partners use.
pub fn partners_denom(cx: Context<'_>, joint: &Group) -> Result<String, Error> {
    if joint.joint_books().is_some() || joint.is_federation() {
        return Err(Error::conflict("books-started"));
    }
    let partners = partners(cx, joint).into_iter();
    let mut denoms = partners.map(|partner| venture_denom(cx, cx.chain.group(&partner.address)?));
    let first = denoms.next().flatten();
    let shared = first.filter(|first| denoms.all(|other| other.as_ref() == Some(first)));
    shared.ok_or_else(|| Error::conflict("no-shared-currency"))
}

/// Drafts a proposal in `group`, with a title in the caller's language.
pub async fn decision(
    cx: Context<'_>,
    group: &Group,
    decision: Decision,
) -> Result<ProposalSpec, Error> {
    if !belongs_to(cx, group) {
        return Err(Error::members_only());
    }
    match decision {
        Decision::StartBooks {
            account_holder,
            shares,
        } => start(cx, group, account_holder, shares),
        Decision::RequestShares { amount } => request_shares(cx, group, amount),
        Decision::PayShare { venture } => {
            let spec = pay_share(cx, group, venture)?;
            Box::pin(require_free_shares(cx, group, &spec.actions)).await?;
            Ok(spec)
        }
        Decision::StartRound { ends_at } => proposals::start_round(cx, group, ends_at).map(titled),
        Decision::AcceptStake { member } => proposals::accept_stake(cx, group, member).map(titled),
        Decision::Close {} => {
            require_running(cx, group)?;
            group
                .joint_books()
                .ok_or_else(|| Error::missing("no-joint-books"))?;
            let title = say!(cx.words, "books-title-close", venture = group.name());
            Ok(proposal_of(&title, Action::CloseVenture {}))
        }
        Decision::Leave { venture } => {
            let joint = joint_groups_of(cx.chain, group).find(|joint| joint.address() == venture);
            let joint = joint.ok_or_else(|| Error::missing("books-not-a-partner"))?;
            let title = say!(cx.words, "books-title-leave", venture = joint.name());
            Ok(proposal_of(&title, Action::Leave { group: venture }))
        }
    }
}

fn start(
    cx: Context<'_>,
    joint: &Group,
    account_holder: String,
    shares: Vec<ShareRequest>,
) -> Result<ProposalSpec, Error> {
    let books = joint.joint_books();
    let changes_holder =
        shares.is_empty() && books.is_some_and(|books| books.account_holder != account_holder);
    let denom = if changes_holder {
        require_running(cx, joint)?
    } else {
        partners_denom(cx, joint)?
    };
    let partners = partners(cx, joint);
    for address in shares
        .iter()
        .map(|share| &share.group)
        .chain([&account_holder])
    {
        if partners.iter().all(|partner| partner.address != *address) {
            return Err(invalid(detail!(
                "not-a-partner",
                group = format!("{address:?}")
            )));
        }
    }
    let title = match partners
        .iter()
        .find(|partner| partner.address == account_holder)
    {
        Some(holder) if changes_holder => {
            say!(cx.words, "books-title-holder", group = holder.name.as_str())
        }
        _ => say!(cx.words, "page-books-start"),
    };
    let terms = BooksTerms::new(denom, account_holder, shares);
    Ok(proposal_of(&title, Action::StartBooks(terms.into())))
}

fn request_shares(cx: Context<'_>, joint: &Group, total: u64) -> Result<ProposalSpec, Error> {
    require_running(cx, joint)?;
    check_amount(total)?;
    let books = with_all_partners(joint).ok_or_else(|| Error::missing("no-joint-books"))?;
    let mut partners = books.partners.clone();
    partners.retain(|partner| joint.state.seats.of(&partner.group).is_some());
    let weights = partners.iter().map(|partner| {
        let account = joint
            .accounts()
            .and_then(|accounts| accounts.current.partner(&partner.group));
        account
            .map_or(partner.paid_in, |account| account.weight)
            .u128()
    });
    let parts = partners
        .iter()
        .zip(split(total.into(), &weights.collect::<Vec<_>>()));
    let shares = parts
        .filter(|(_, part)| *part > 0)
        .map(|(partner, part)| ShareRequest::new(&partner.group, part))
        .collect();
    let amount = cx.words.money(&books.coin(total.into()));
    let title = say!(cx.words, "books-title-ask", amount = amount);
    let denom = books.denom;
    Ok(proposal_of(&title, Action::RequestShares { denom, shares }))
}

fn pay_share(cx: Context<'_>, partner: &Group, venture: String) -> Result<ProposalSpec, Error> {
    let mut requests = shares::requests(cx, partner).into_iter();
    let found = requests.find(|request| {
        request.venture.address == venture && request.partner.address == partner.address()
    });
    let request = found
        .filter(|request| request.may_propose)
        .ok_or_else(|| Error::missing("not-waiting"))?;
    let amount = request.money.coin();
    let title = say!(
        cx.words,
        "books-title-pay",
        amount = cx.words.money(&amount),
        venture = request.venture.name
    );
    Ok(proposal_of(
        &title,
        Action::PayShare {
            group: venture,
            amount,
        },
    ))
}
