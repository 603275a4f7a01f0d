//! Notices about members' own money. The notice of a stake is what keeps two members from inventing one.

use cosmwasm_std::Coin;
use folkmoot_api::books::denom;
use folkmoot_api::funding::StakeStage;
use folkmoot_api::limits::STAKE_NOTICE_SECONDS;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::books::funding::{self, WaitingStake};

/// Above this, one notice announces all the stakes, so that none is pushed off the home page.
const MAX_NOTICES: usize = 5;

const WAITING_STAKES: &str = "treasury#waiting-stakes";

pub(super) fn notices(cx: Context<'_>, group: &Group, seat: &SeatView) -> Vec<Notice> {
    let keeps_books = || cx.may(group, Operation::KeepBooks);
    let waiting = funding::waiting_stakes(cx, group);
    let mut all = contestable(cx, group, &waiting);
    for stake in waiting.iter().filter(|stake| stake.proposal.is_none()) {
        if let StakeStage::Confirmed { counts_at } = stake.stage {
            cx.note_deadline(counts_at);
        }
        let what = if stake.may_confirm {
            "confirm-stake"
        } else if stake.needs_decision
            && !stake.joins_round
            && (stake.member == seat.seat || keeps_books())
        {
            "decide-stake"
        } else {
            continue;
        };
        let key = format!("{}/{}", stake.member, stake.height);
        let path = paths::below(group.address(), WAITING_STAKES);
        all.push(Notice::need(
            cx,
            group,
            what,
            &key,
            stake.heading.clone(),
            path,
        ));
    }
    if funding::can_start_round(cx, group) && keeps_books() {
        let number = group.state.treasury.cycles.len().to_string();
        let about = say!(cx.words, "funding-is-committed");
        let path = paths::below(group.address(), "funding/round");
        all.push(Notice::need(cx, group, "start-round", &number, about, path));
    }
    all
}

/// Announces each stake that the member can contest, for as long as they can.
fn contestable(cx: Context<'_>, group: &Group, waiting: &[WaitingStake]) -> Vec<Notice> {
    let words = cx.words;
    let running = waiting.iter().filter_map(|stake| match stake.stage {
        StakeStage::Confirmed { counts_at } if stake.may_contest => Some((counts_at, stake)),
        _ => None,
    });
    let mut running: Vec<_> = running.collect();
    running.sort_by_key(|(counts_at, stake)| (*counts_at, stake.height));
    let notice = |counts_at: u64, stake: &WaitingStake, label: String| {
        let key = format!(
            "stake/{}/{}/{}",
            group.address(),
            stake.member,
            stake.height
        );
        let path = paths::below(group.address(), WAITING_STAKES);
        Notice::update(
            cx,
            group,
            key,
            label,
            path,
            counts_at.saturating_sub(STAKE_NOTICE_SECONDS),
        )
        .urgent(say!(words, "mail-subject-stake"))
    };
    match running.last() {
        Some((counts_at, newest)) if running.len() > MAX_NOTICES => {
            let label = say!(words, "stakes-notice", count = running.len());
            vec![notice(*counts_at, newest, label)]
        }
        _ => (running.iter())
            .map(|(counts_at, stake)| {
                notice(
                    *counts_at,
                    stake,
                    format!("{}. {}", stake.heading, stake.note),
                )
            })
            .collect(),
    }
}

/// Returns a notice for each group that the caller has left, for as long as it owes them money.
pub(super) async fn after_leaving(cx: Context<'_>) -> Vec<Notice> {
    let Some(wallet) = cx.caller.wallet() else {
        return Vec::new();
    };
    let left: Vec<_> = (cx.chain.seats_of(wallet))
        .filter_map(|(group, seat)| Some((group, seat.left_at?)))
        .collect();
    let mut all = Vec::new();
    for (group, left_at) in left {
        let own = funding::own_money(cx, group.address())
            .await
            .unwrap_or_default();
        let total = own.total().saturating_add(own.waiting);
        if !total.is_zero() {
            let amount = cx.words.money(&Coin::new(total, denom(&own.currency)));
            let label = say!(cx.words, "own-still-owed", amount = amount);
            let key = format!("owed/{}/{left_at}", group.address());
            all.push(Notice::update(
                cx,
                group,
                key,
                label,
                paths::below(group.address(), "own-money"),
                left_at,
            ));
        }
    }
    all
}
