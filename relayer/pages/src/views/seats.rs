//! A member's page.

use folkmoot_api::msg::{KeysView, PendingChange, Recovery, RecoveryState, SeatView};
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::holdings::holdings;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, Text};

pub(super) fn standing(req: &RequestContext, group: &Group, seat: &SeatView) -> Text {
    let represents = group
        .state
        .about
        .representatives
        .contains(&seat.seat)
        .then(|| say!(req.words, "has-representation"));
    Text::from(req.words.term("standing", seat.standing.as_str()))
        .noted(represents.unwrap_or_default())
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let seat = group
        .state
        .seats
        .get(req.id()?)
        .ok_or_else(|| Refusal::missing("no-such-path"))?;
    let mut page = Page::new(req, req.seat_link(group, seat.seat).text);
    let holder = match &seat.holder {
        Holder::Group { address, .. } => ("group", req.group_link(address)),
        holder => ("wallet", words.holder(holder).into()),
    };
    page.facts([
        holder,
        ("standing", standing(req, group, seat)),
        ("weight", Text::of(seat.weight)),
        ("since", req.instant(seat.since)),
    ]);
    for wallet in &seat.offered {
        page.warning(say!(words, "wallet-is-offered", wallet = wallet.key()));
        page.buttons([req.action_link(
            group,
            "confirm-wallet",
            &[("seat", &seat.seat.to_string()), ("wallet", wallet.key())],
        )]);
    }
    if let Some(keys) = group.state.seats.keys(seat.seat) {
        pending(&mut page, group, keys);
    }
    for dropping in &seat.dropping {
        page.warning(say!(
            words,
            "wallet-is-dropped",
            wallet = dropping.wallet.key(),
            at = req.until(dropping.from)
        ));
        page.buttons([req.action_link(group, "keep-wallet", &[("wallet", dropping.wallet.key())])]);
    }
    let is_own = req.seat_in(group).is_some_and(|own| own.seat == seat.seat);
    if is_own && !group.is_frozen(seat.seat, req.now()) {
        page.buttons(
            [
                "add-wallet",
                "drop-wallet",
                "pay-out",
                "keep-pay-out",
                "leave",
            ]
            .map(|kind| req.action_link(group, kind, &[])),
        );
    }
    page.table(
        "holds",
        ["what", "until"],
        holdings(req, group, seat),
        |(what, until)| [what, until.map(|at| req.when(at)).unwrap_or_default()],
    );
    ballots(&mut page, group, seat);
    page.finish()
}

/// Says whether a recovery freezes the seat, and how it is settled or completed.
fn next_step(page: &mut Page<'_>, group: &Group, seat: SeatId, recovery: &Recovery) {
    let (req, address) = (page.req, group.address());
    let is_seat_frozen = group.is_frozen(seat, req.now());
    if is_seat_frozen {
        page.warning(say!(req.words, "seat-frozen"));
    }
    if !recovery.is_contested() {
        page.say("recovery-how-to-complete");
        page.text(Text::code(format!(
            "folkmoot recovery complete {address} {seat} --key NEW_KEY"
        )));
    } else if is_seat_frozen {
        page.say("recovery-how-to-settle");
        page.list(["--end", "--give-to WALLET"].map(|outcome| {
            Text::code(format!(
                "folkmoot recovery settle {address} {seat} {outcome}"
            ))
        }));
    }
}

/// Shows the recovery plan and the pending changes. The member gets a button to stop each change.
fn pending(page: &mut Page<'_>, group: &Group, keys: &KeysView) {
    let req = page.req;
    let words = req.words.within(group.address());
    let own = req.seat_in(group).filter(|own| own.seat == keys.seat);
    if let Some(recovery) = &keys.recovery {
        page.warning(words.recovery(recovery));
        if !recovery.contested_by_seat && recovery.state != RecoveryState::Upheld {
            page.buttons(own.map(|_| req.action_link(group, "contest-recovery", &[])));
        }
        next_step(page, group, keys.seat, recovery);
    }
    for approval in &keys.approvals {
        let (seat, wallet) = (
            words.seat(approval.seat),
            words.foreign(approval.wallet.key()),
        );
        page.warning(say!(
            words,
            "recovery-approved",
            seat = seat,
            wallet = wallet
        ));
    }
    if own.is_none() && !keys.approvals.is_empty() {
        let (address, seat) = (group.address(), keys.seat);
        page.say("recovery-how-to-approve");
        page.text(Text::code(format!(
            "folkmoot recovery approve {address} {seat} WALLET"
        )));
    }
    for change in &keys.pending {
        page.warning(words.pending_change(change));
        page.buttons(own.map(|_| match change {
            PendingChange::Offer { wallet, .. } => {
                req.action_link(group, "drop-wallet", &[("wallet", wallet.key())])
            }
            PendingChange::PayOut { .. } => req.action_link(group, "keep-pay-out", &[]),
            PendingChange::Plan { .. } => req.action_link(group, "keep-recovery-plan", &[]),
        }));
    }
    if !keys.plan.is_empty() {
        page.text(words.recovery_plan(&keys.plan));
    }
}

fn ballots(page: &mut Page<'_>, group: &Group, seat: &SeatView) {
    let (req, words) = (page.req, &page.req.words);
    let ballots = group
        .proposals()
        .rev()
        .filter_map(|proposal| Some((proposal, group.ballot(proposal, seat.seat)?)));
    page.table(
        "ballots",
        ["proposal", "vote", "reason"],
        ballots,
        |(proposal, ballot)| {
            [
                req.proposal_link(group, proposal),
                words
                    .cast(&ballot.cast, proposal.view.ballot_options)
                    .into(),
                Text::quote(&ballot.reason),
            ]
        },
    );
}
