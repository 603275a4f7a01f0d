//! A member's page.

use std::collections::BTreeMap;

use askama::Template;
use folkmoot_api::charter::Delegating;
use folkmoot_api::msg::{KeysView, PendingChange, Recovery, RecoveryPlan, RecoveryState, SeatView};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::federation::handover::seat_to_hand_over;
use folkmoot_services::members::require_reader;
use folkmoot_words::say;

use super::ending::Ending;
use super::entry_card::seat_joined;
use super::holdings::holdings;
use crate::describe::cards::title_link;
use crate::error::Refusal;
use crate::paths;
use crate::recovery::{progress, short_code};
use crate::request::{Reply, RequestContext};
use crate::ui::{
    Avatar, Buttons, Chip, EmptyState, Facts, Icon, Page, Pager, ProposalCard, Text, Tone,
};

#[derive(Template)]
#[template(path = "screens/member.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    avatar: Avatar,
    name: String,
    summary: String,
    ending: Option<Ending<'a>>,
    pending: Vec<Pending>,
    votes: Vec<ProposalCard>,
    pager: Pager,
    no_votes: EmptyState,
    /// The page of a member that is a group.
    group: Option<Text>,
    holdings: Vec<(Text, Option<String>)>,
    actions_heading: String,
    actions: Buttons,
    changes: Buttons,
    recovery_plan: Option<String>,
    technical: Facts,
}

/// A change to the member's keys that is under way, and what can be done about it.
#[derive(Default)]
struct Pending {
    warnings: Vec<String>,
    actions: Buttons,
    /// Says how a recovery or an offer ends.
    help: Option<String>,
    /// The key that is being added or removed, which is folded away.
    key: Option<String>,
}

impl Pending {
    fn about(self, wallet: &Wallet) -> Self {
        let key = Some(wallet.key().to_owned());
        Self { key, ..self }
    }

    fn new(warning: String, action: Option<Text>) -> Self {
        Self {
            warnings: vec![warning],
            actions: Buttons::new(action),
            ..Self::default()
        }
    }
}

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
    let group = req.group()?;
    let words = &req.words;
    let seat = group.state.seats.get(req.id()?);
    let seat = seat.ok_or_else(|| Refusal::missing("no-such-path"))?;
    let list = require_reader(req.services(), group).ok();
    let name = req.name_with_delegate(group, seat.seat);
    let keys = group.state.seats.keys(seat.seat);
    let mut page = Page::new(req, name.clone());
    let is_own = req.seat_in(group).is_some_and(|own| own.seat == seat.seat);
    let holdings = holdings(req, group, seat);
    page.export("holds", ["what", "until"], &holdings, |(what, until)| {
        [
            what.clone(),
            until.map(|at| req.when(at)).unwrap_or_default(),
        ]
    });
    let until = |at| say!(words, "until", at = words.day(at, req.now()));
    let (votes, pager) = votes(&mut page, group, seat);
    let (avatar, below) = match &seat.holder {
        Holder::Group { address, .. } => (Avatar::group(&seat.name), Some(address)),
        _ => (Avatar::person(&seat.name), None),
    };
    let entry = list.as_ref().and_then(|list| list.get(seat.seat));
    // The wrong person's seat leads to the right person's entry.
    let entry = entry.filter(|entry| entry.account == seat.seat);
    let left_at = entry.map_or(seat.left_at, |entry| entry.left_at);
    let summary = [
        membership(req, seat, left_at),
        seat_joined(req, list.as_ref(), seat),
    ];
    let mut pending = wallet_changes(req, group, seat, is_own);
    pending.extend((keys.into_iter()).flat_map(|keys| key_changes(req, group, keys, is_own)));
    page.screen(&Screen {
        req,
        avatar: avatar.large(),
        name,
        summary: summary.join(" · "),
        ending: entry.and_then(|entry| Ending::of(req, group, &entry)),
        pending,
        votes,
        pager,
        no_votes: EmptyState {
            icon: Icon::Vote,
            text: req.t("member-no-votes"),
            action: None,
        },
        group: below
            .map(|address| req.group_link(address))
            .filter(|link| !link.href.is_empty()),
        // The first is the seat itself.
        holdings: (holdings.into_iter().skip(1))
            .map(|(what, at)| (what, at.map(until)))
            .collect(),
        actions_heading: req.t(if is_own {
            "member-manage"
        } else {
            "member-help"
        }),
        actions: actions(req, group, seat, is_own),
        changes: super::changes::offers(req, group, seat),
        recovery_plan: (keys.filter(|keys| !keys.plan.is_empty()))
            .map(|keys| words.recovery_plan(&keys.plan)),
        technical: req.facts([("wallet", words.holder(&seat.holder).into())]),
    });
    page.finish()
}

fn membership(req: &RequestContext, seat: &SeatView, left_at: Option<u64>) -> String {
    match left_at {
        Some(_) => req.t("member-former"),
        None if seat.standing.is_core() => say!(req.words, "member-voting", count = seat.weight),
        None => req.words.term("standing", seat.standing.as_str()),
    }
}

fn actions(req: &RequestContext, group: &Group, seat: &SeatView, is_own: bool) -> Buttons {
    let may_act = is_own && !group.is_frozen(seat.seat, req.now());
    let about = &group.state.about;
    // The About tab offers the first delegation.
    let may_delegate =
        about.charter.charter.delegation != Delegating::Nowhere && !about.delegations.is_empty();
    let actions = [
        ("delegate", may_delegate),
        ("add-wallet", true),
        ("drop-wallet", seat.holder.keys().len() > 1),
        ("pay-out", req.uses_coins(group)),
        ("leave", true),
    ];
    let actions =
        (actions.into_iter()).filter_map(|(kind, applies)| (may_act && applies).then_some(kind));
    let actions = actions.map(|kind| req.action_link(group, kind, &[]));
    let own_pages = [
        ("my-name", true),
        ("backup", true),
        ("bank-details", req.books_denom(group).is_some()),
    ]
    .into_iter();
    let own_pages = own_pages.filter(|(_, applies)| may_act && *applies);
    let own_pages = own_pages.map(|(name, _)| {
        Text::link(
            req.words.term("page", name),
            paths::below(group.address(), name),
        )
    });
    let is_person = seat.left_at.is_none() && matches!(seat.holder, Holder::Keys { .. });
    let restore = restore_link(req, group, seat.seat).filter(|_| is_person);
    let delegate = delegate_link(req, group, seat).filter(|_| is_person && may_delegate);
    let handover = handover_link(req, group, seat.seat);
    Buttons::new(
        own_pages
            .chain(handover)
            .chain(actions)
            .chain(delegate)
            .chain(restore),
    )
}

/// Returns the link with which another member lets this one vote for them.
fn delegate_link(req: &RequestContext, group: &Group, seat: &SeatView) -> Option<Text> {
    let own = req.seat_in(group)?;
    let are_voters = own.standing.is_core() && seat.standing.is_core();
    if own.seat == seat.seat || !are_voters || req.is_frozen_in(group) {
        return None;
    }
    let form = req.action_link(group, "delegate", &[("seat", &seat.seat.to_string())]);
    let name = req.member_name(group, seat.seat);
    Some(Text::link(
        say!(req.words, "member-delegate-to", name = name),
        form.href,
    ))
}

/// Links to the handover of a co-op's seat, if the visitor could sign it.
pub(crate) fn handover_link(req: &RequestContext, group: &Group, seat: SeatId) -> Option<Text> {
    seat_to_hand_over(req.services(), group, seat).ok()?;
    let path = paths::below(
        group.address(),
        &format!("federation/hand-over?account={seat}"),
    );
    Some(req.link("federation-form-hand-over", path))
}

/// Returns the link with which another member helps this one back in.
fn restore_link(req: &RequestContext, group: &Group, seat: SeatId) -> Option<Text> {
    let path = format!("{}/restore", paths::seat(group.address(), seat));
    (req.seat_in(group)?.seat != seat).then(|| req.link("restore-access", path))
}

/// Lists the wallets that are being added or removed.
fn wallet_changes(
    req: &RequestContext,
    group: &Group,
    seat: &SeatView,
    is_own: bool,
) -> Vec<Pending> {
    let words = &req.words;
    let offered = seat.offered.iter().map(|wallet| {
        let finish = is_own.then(|| req.link("device-finish", paths::DEVICES));
        let cancel =
            is_own.then(|| req.action_link(group, "drop-wallet", &[("wallet", wallet.key())]));
        let mut changes = group
            .state
            .seats
            .keys(seat.seat)
            .into_iter()
            .flat_map(|keys| &keys.pending);
        let offer = changes.find(
            |change| matches!(change, PendingChange::Offer { wallet: new, .. } if new == wallet),
        );
        Pending {
            warnings: vec![req.t("wallet-is-offered")],
            actions: Buttons::new(finish.into_iter().chain(cancel)),
            help: offer.map(|change| {
                say!(
                    words,
                    "wallet-offer-ends",
                    at = words.moment(change.until(), req.now())
                )
            }),
            key: None,
        }
        .about(wallet)
    });
    let dropped = seat.dropping.iter().map(|dropping| {
        let key = dropping.wallet.key();
        let at = req.until(dropping.from);
        Pending::new(
            say!(words, "wallet-is-dropped", at = at),
            Some(req.action_link(group, "keep-wallet", &[("wallet", key)])),
        )
        .about(&dropping.wallet)
    });
    offered.chain(dropped).collect()
}

/// Lists a recovery, its approvals and other delayed changes. The member gets a button to stop each.
fn key_changes(req: &RequestContext, group: &Group, keys: &KeysView, is_own: bool) -> Vec<Pending> {
    let words = req.words.within(group.address());
    let changes = keys.pending.iter().filter_map(|change| {
        let (warning, stop) = match change {
            // `wallet_changes` lists offers, because groups of earlier releases have them too.
            PendingChange::Offer { .. } => return None,
            PendingChange::Suspended { .. } => {
                return Some(Pending::new(words.pending_change(change), None));
            }
            PendingChange::Plan { plan, from } => {
                let at = words.moment(*from, req.now());
                let plan = new_plan(req, group, &keys.plan, plan);
                (
                    say!(words, "recovery-plan-from", at = at, plan = plan),
                    "keep-recovery-plan",
                )
            }
            PendingChange::PayOut { address, from } => {
                let to = words.foreign(address);
                let at = words.full_moment(*from);
                (
                    say!(words, "pending-pay-out", to = to, at = at),
                    "keep-pay-out",
                )
            }
        };
        Some(Pending::new(
            warning,
            is_own.then(|| req.action_link(group, stop, &[])),
        ))
    });
    let recoveries =
        (keys.recovery.iter()).map(|announced| recovery(req, group, keys, announced, is_own));
    recoveries
        .chain(approvals(req, group, keys, is_own))
        .chain(changes)
        .collect()
}

/// Names a plan's guardians, and says whether its recovery code changes.
fn new_plan(req: &RequestContext, group: &Group, old: &RecoveryPlan, new: &RecoveryPlan) -> String {
    let guardians = match new.guardians.as_slice() {
        [] => req.t("plan-none"),
        seats => req
            .words
            .list(seats.iter().map(|seat| req.member_name(group, *seat))),
    };
    let code = req.t(match &new.code {
        None => "plan-none",
        code if *code == old.code => "recovery-code-unchanged",
        Some(_) => "recovery-code-new",
    });
    say!(req.words, "plan-is", guardians = guardians, code = code)
}

/// Says who has approved each new key, and how many approvals it needs.
fn approvals(req: &RequestContext, group: &Group, keys: &KeysView, is_own: bool) -> Vec<Pending> {
    let mut by_key = BTreeMap::new();
    for approval in keys
        .approvals
        .iter()
        .filter(|approval| approval.until > req.now())
    {
        let (_, names) = by_key
            .entry(approval.wallet.key())
            .or_insert((&approval.wallet, Vec::new()));
        names.push(req.member_name(group, approval.seat));
    }
    let all = by_key.into_values().map(|(wallet, names)| {
        let who = say!(
            req.words,
            "recovery-approved-by",
            names = req.words.list(names)
        );
        let mut pending = Pending::new(who, restore_link(req, group, keys.seat));
        pending.warnings.extend(own_code(req, wallet, is_own));
        pending
            .warnings
            .extend(progress::approvals(req, group, keys.seat, wallet.key()));
        pending
    });
    all.collect()
}

/// Shows the short code only to the member. Anybody else could approve it without having heard it from them.
fn own_code(req: &RequestContext, wallet: &Wallet, is_own: bool) -> Option<String> {
    is_own.then(|| say!(req.words, "recovery-short-code", code = short_code(wallet)))
}

/// Says whether a recovery freezes the seat, and how it is settled or completed.
fn recovery(
    req: &RequestContext,
    group: &Group,
    KeysView { seat, plan, .. }: &KeysView,
    recovery: &Recovery,
    is_own: bool,
) -> Pending {
    let is_frozen = group.is_frozen(*seat, req.now());
    let is_open = is_own && recovery.state != RecoveryState::Upheld;
    // Calling a recovery off needs a contest by the very wallet that the code names.
    let has_several_wallets = group
        .state
        .seats
        .get(*seat)
        .is_some_and(|member| member.holder.keys().len() > 1);
    let may_call_off = is_open && recovery.contested_by_seat && !plan.is_empty();
    let may_contest = is_open && !recovery.contested_by_seat || may_call_off && has_several_wallets;
    let call_off = may_call_off.then(|| req.link("call-off-recovery", crate::recovery::lost::PATH));
    let contest = may_contest.then(|| req.action_link(group, "contest-recovery", &[]));
    let settle = (recovery.is_contested() && is_frozen)
        .then(|| req.propose_link(group, "settle-recovery", &[]));
    let mut pending = Pending {
        key: None,
        warnings: vec![crate::describe::recovery::started(req, recovery)],
        actions: Buttons::new(call_off.into_iter().chain(contest).chain(settle)),
        help: None,
    };
    (pending.warnings).extend(own_code(req, &recovery.wallet, is_own));
    (pending.warnings).extend(is_frozen.then(|| req.t("seat-frozen")));
    if !recovery.is_contested() {
        pending.help = Some(req.t("recovery-completed-by"));
    } else if may_call_off {
        pending.help = Some(req.t("recovery-how-to-call-off"));
    } else if is_frozen {
        pending.help = Some(req.t("recovery-how-to-settle"));
    }
    pending
}

/// Returns one page of the member's votes, newest first.
fn votes(page: &mut Page<'_>, group: &Group, seat: &SeatView) -> (Vec<ProposalCard>, Pager) {
    let req = page.req;
    let words = &page.req.words;
    let proposals = group.proposals().rev();
    let ballots =
        proposals.filter_map(|proposal| Some((proposal, group.ballot(proposal, seat.seat)?)));
    let ballots: Vec<_> = ballots.take(page.rows_needed("ballots")).collect();
    let columns = ["proposal", "vote", "reason"];
    page.export("ballots", columns, &ballots, |(proposal, ballot)| {
        [
            req.proposal_link(group, proposal),
            words
                .cast(&ballot.cast, proposal.view.ballot_options)
                .into(),
            Text::quote(&ballot.reason),
        ]
    });
    let (shown, pager) = page.paginate_lazily("ballots", ballots);
    let cards = shown.into_iter().map(|(proposal, ballot)| {
        let view = &proposal.view;
        let reason = Some(&ballot.reason).filter(|reason| !reason.is_empty());
        let details = [words.day(ballot.at, req.now())].into_iter();
        ProposalCard {
            details: details
                .chain(reason.map(|reason| words.quoted(reason)))
                .collect(),
            chip: Some(Chip::new(
                req.vote_label(&ballot.cast, view.ballot_options),
                Tone::Neutral,
            )),
            ..ProposalCard::new(title_link(req, group, proposal))
        }
    });
    (cards.collect(), pager)
}
