//! The inbox's items about members' own money. The notice of a stake is what keeps two members from inventing one.

use cosmwasm_std::Coin;
use folkmoot_api::books::denom;
use folkmoot_api::funding::StakeStage;
use folkmoot_api::limits::STAKE_NOTICE_SECONDS;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_services::books::funding::{self, WaitingStake};
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use super::item::Item;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

/// Above this, one item announces all the stakes, so that none is pushed off the home page.
const MAX_NOTICES: usize = 5;

fn link(group: &Group, label: String, page: &str) -> Link {
    let href = paths::below(group.address(), page);
    Link { label, href }
}

pub(super) fn items(req: &RequestContext, group: &Group, seat: &SeatView) -> Vec<Item> {
    let cx = req.services();
    let keeps_books = || cx.may(group, Operation::KeepBooks);
    let waiting = funding::waiting_stakes(cx, group);
    let mut all = notices(req, group, &waiting);
    for stake in waiting.iter().filter(|stake| stake.proposal.is_none()) {
        let what = if stake.may_confirm {
            "confirm-stake"
        } else if stake.needs_decision && (stake.member == seat.seat || keeps_books()) {
            "decide-stake"
        } else {
            continue;
        };
        let key = format!("{}/{}", stake.member, stake.height);
        let link = link(group, stake.heading.clone(), "treasury#waiting-stakes");
        all.push(Item::chore(req, group, what, &key, link));
    }
    if funding::can_start_round(cx, group) && keeps_books() {
        let number = group.state.treasury.cycles.len().to_string();
        let link = link(group, req.t("funding-is-committed"), "funding/round");
        all.push(Item::chore(req, group, "start-round", &number, link));
    }
    all
}

/// Announces each stake that the member can contest, for as long as they can.
fn notices(req: &RequestContext, group: &Group, waiting: &[WaitingStake]) -> Vec<Item> {
    let words = &req.words;
    let running = waiting.iter().filter_map(|stake| match stake.stage {
        StakeStage::Confirmed { counts_at } if stake.may_contest => Some((counts_at, stake)),
        _ => None,
    });
    let mut running = Vec::from_iter(running);
    running.sort_by_key(|(counts_at, stake)| (*counts_at, stake.height));
    let item = |counts_at: u64, stake: &WaitingStake, label: String| {
        let key = format!(
            "stake/{}/{}/{}",
            group.address(),
            stake.member,
            stake.height
        );
        let link = link(group, label, "treasury#waiting-stakes");
        Item::update(
            req,
            group,
            key,
            link,
            counts_at.saturating_sub(STAKE_NOTICE_SECONDS),
        )
    };
    match running.last() {
        Some((counts_at, newest)) if running.len() > MAX_NOTICES => {
            let label = say!(words, "stakes-notice", count = running.len());
            vec![item(*counts_at, newest, label)]
        }
        _ => (running.iter())
            .map(|(counts_at, stake)| {
                item(
                    *counts_at,
                    stake,
                    format!("{}. {}", stake.heading, stake.note),
                )
            })
            .collect(),
    }
}

/// Returns an item for each group that the visitor has left, for as long as it owes them money.
pub(super) async fn after_leaving(req: &RequestContext) -> Vec<Item> {
    let cx = req.services();
    let Some(wallet) = cx.caller.wallet() else {
        return Vec::new();
    };
    let left = Vec::from_iter(
        (req.chain.seats_of(wallet)).filter_map(|(group, seat)| Some((group, seat.left_at?))),
    );
    let mut all = Vec::new();
    for (group, left_at) in left {
        let own = funding::own_money(cx, group.address())
            .await
            .unwrap_or_default();
        let total = own.total().saturating_add(own.waiting);
        if !total.is_zero() {
            let amount = req.words.money(&Coin::new(total, denom(&own.currency)));
            let label = say!(req.words, "own-still-owed", amount = amount);
            let key = format!("owed/{}/{left_at}", group.address());
            all.push(Item::update(
                req,
                group,
                key,
                link(group, label, "own-money"),
                left_at,
            ));
        }
    }
    all
}
