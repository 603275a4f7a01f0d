//! Forms for the actions that a member can take directly, without a vote.

use folkmoot_api::action::Action;
use folkmoot_api::charter::UPSTREAM;
use folkmoot_api::limits::{MAX_CONCERN, MAX_REASON};
use folkmoot_api::msg::{ExecuteMsg as Act, Resolution};
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::delegations::{all_votes, scope};
use folkmoot_words::say;

use super::actions::{notice, proposal, withdraw_upstream};
use crate::describe::status::can_be_withdrawn;
use crate::members::delegations::cap_error;
use crate::money::treasury::{claimant, is_payable};
use crate::register::Privacy;
use crate::ui::Form;

/// A form's name in the URL, and the function that builds and parses it.
pub(super) type Kind = (&'static str, fn(&mut Form<'_>, &Group) -> Option<Act>);

/// Actions that the member signs as an order.
#[rustfmt::skip]
pub(super) const ORDERS: &[Kind] = &[
    ("withdraw", |form, group| Some(Act::Withdraw { proposal: proposal(form, group, can_be_withdrawn)? })),
    ("withdraw-joint", withdraw_joint),
    ("resolve", resolve),
    ("concern", concern),
    ("withdraw-concern", |form, house| notice(form, house).map(|(group, proposal)| Act::WithdrawConcern { group, proposal })),
    ("delegate", delegate),
    ("undelegate", |_, _| Some(Act::Delegate { to: None, procedures: Vec::new(), until: 0 })),
    ("nominate", |form, group| form.role(group).zip(form.serving_seat(group)).map(|(role, seat)| Act::Nominate { role, seat })),
    ("object-nomination", object_nomination),
    ("resign", |form, group| Some(Act::Resign { role: Some(form.role(group)?) })),
    ("pass-turn", |form, group| Some(Act::Resign { role: Some(own_turn(form, group)?) })),
    ("spend-allowance", spend_allowance),
    ("pledge", |form, group| Some(Act::Pledge { amount: form.coin(group)? })),
    ("take-stake", |form, group| Some(Act::TakeStake { amount: form.coin(group)? })),
    ("pay-out", pay_out),
    ("keep-pay-out", |_, _| Some(Act::KeepPayOut {})),
    ("confirm-wallet", |form, group| Some(Act::ConfirmWallet { seat: form.seat(group, |seat| !seat.offered.is_empty())? })),
    ("drop-wallet", |form, group| Some(Act::DropWallet { wallet: form.own_key(group)? })),
    ("keep-wallet", |form, _| Some(Act::KeepWallet { wallet: form.linked_key()? })),
    ("keep-recovery-plan", |_, _| Some(Act::KeepRecoveryPlan {})),
    ("contest-recovery", |_, _| Some(Act::ContestRecovery {})),
    ("leave", |_, _| Some(Act::Leave {})),
];

/// Permissionless messages, which an order can't contain. The relayer sends them on request.
#[rustfmt::skip]
pub(super) const CALLS: &[Kind] = &[
    ("rotate", |form, group| Some(Act::Rotate { role: form.role(group)? })),
    ("start-turn", |form, group| Some(Act::Rotate { role: own_turn(form, group)? })),
    ("acclaim", |form, group| form.role(group).zip(form.serving_seat(group)).map(|(role, seat)| Act::Acclaim { role, seat })),
    ("settle", settle),
    ("pay-claim", pay_claim),
];

/// A choice among the rotating roles in which the visitor is next.
fn own_turn(form: &mut Form<'_>, group: &Group) -> Option<String> {
    let own = form.req.seat_in(group).map(|own| own.seat);
    let roles = group.state.about.roles.iter();
    let own_turns = roles.filter(|view| view.next.is_some() && view.next == own);
    form.name_among("role", own_turns.map(|view| view.role.name.as_str()))
}

fn pay_out(form: &mut Form<'_>, group: &Group) -> Option<Act> {
    form.never_prefill("to");
    let address = form.payee("to", group)?;
    Some(Act::NamePayOut { address })
}

fn withdraw_joint(form: &mut Form<'_>, own: &Group) -> Option<Act> {
    match withdraw_upstream(form, own)? {
        Action::WithdrawUpstream { group, proposal } => {
            Some(Act::WithdrawUpstream { group, proposal })
        }
        _ => None,
    }
}

fn resolve(form: &mut Form<'_>, group: &Group) -> Option<Act> {
    let proposal = proposal(form, group, Proposal::is_undecided);
    let resolution = form.term(
        "resolution",
        &[Resolution::Integrated, Resolution::Withdrawn],
        Resolution::as_str,
    );
    Some(Act::ResolveObjection {
        proposal: proposal?,
        resolution: resolution?,
    })
}

fn concern(form: &mut Form<'_>, house: &Group) -> Option<Act> {
    let notice = notice(form, house);
    let text = form.lines("concern", MAX_CONCERN);
    // A concern is as private as the group that it is about.
    let registers = &form.req.site.registers;
    let mut overseen = house.state.about.reviewed.iter();
    if overseen.any(|link| registers.profile(&link.group).privacy != Privacy::Members) {
        form.mark_public("public-concern");
    }
    let ((group, proposal), text) = notice.zip(text)?;
    Some(Act::RaiseConcern {
        group,
        proposal,
        text,
    })
}

fn delegate(form: &mut Form<'_>, group: &Group) -> Option<Act> {
    let req = form.req;
    let own = req.seat_in(group).map(|own| own.seat);
    let to = form.seat(group, |seat| {
        seat.standing.is_core() && req.can_serve(group, seat) && Some(seat.seat) != own
    });
    if let Some(error) = to.and_then(|to| cap_error(form.req, group, to)) {
        form.add_error("seat", error);
    }
    let until = form.last_day("until");
    let procedures = delegated_procedures(form, group);
    Some(Act::Delegate {
        to: Some(to?),
        procedures: procedures?,
        until: until?,
    })
}

/// Covers every vote, unless the member chooses less.
fn delegated_procedures(form: &mut Form<'_>, group: &Group) -> Option<Vec<String>> {
    const FIELD: &str = "procedure";
    const ALL: &str = "*all";
    let words = &form.req.words;
    let mut options = vec![
        (
            all_votes(group),
            ALL.to_owned(),
            say!(words, "delegated-all"),
        ),
        (Vec::new(), "*own".to_owned(), scope(words, &[])),
    ];
    let procedures = group.state.about.charter.charter.procedures.iter();
    for name in procedures
        .map(|procedure| procedure.name.as_str())
        .chain([UPSTREAM])
    {
        let only = vec![name.to_owned()];
        let label = scope(words, &only);
        options.push((only, name.to_owned(), label));
    }
    form.preset(FIELD, ALL);
    let chosen = form.choice(FIELD, options);
    form.describe_as("delegated-votes");
    if !form.raw(FIELD).is_empty() {
        return chosen;
    }
    form.replace_value(FIELD, ALL.to_owned());
    Some(all_votes(group))
}

fn object_nomination(form: &mut Form<'_>, group: &Group) -> Option<Act> {
    let (role, seat, reason) = (
        form.role(group),
        form.seat(group, |_| true),
        form.lines("reason", MAX_REASON),
    );
    Some(Act::ObjectNomination {
        role: role?,
        seat: seat?,
        reason: reason?,
    })
}

fn spend_allowance(form: &mut Form<'_>, group: &Group) -> Option<Act> {
    let (role, to, amount, reason) = (
        form.role(group),
        form.payee("to", group),
        form.coin(group),
        form.lines("reason", MAX_REASON),
    );
    let mut roles = group.state.about.roles.iter();
    let chosen = roles.find(|one| Some(&one.role.name) == role.as_ref());
    if let Some((left, amount)) = chosen
        .and_then(|one| one.allowance.as_ref())
        .zip(amount.as_ref())
        && (amount.denom != left.left.denom || amount.amount > left.left.amount)
    {
        let words = &form.req.words;
        let error = say!(
            words,
            "fault-overspent",
            left = words.money(&left.left),
            needed = words.money(amount)
        );
        form.add_error("amount", error);
    }
    Some(Act::SpendAllowance {
        role: role?,
        to: to?,
        amount: amount?,
        reason: reason?,
    })
}

fn settle(form: &mut Form<'_>, group: &Group) -> Option<Act> {
    let req = form.req;
    let all = group
        .state
        .treasury
        .stakes
        .iter()
        .flat_map(|(seat, stakes)| stakes.iter().map(|stake| (*seat, stake)));
    let ended = all.filter(|(_, stake)| {
        stake
            .committed
            .as_ref()
            .is_some_and(|part| part.ends_at <= req.now())
    });
    let options = ended.map(|(seat, stake)| {
        let label = format!(
            "{} · {}",
            req.seat_link(group, seat).text,
            req.words.denomination(&stake.denom)
        );
        (
            Act::Settle {
                seat,
                denom: stake.denom.clone(),
            },
            format!("{seat} {}", stake.denom),
            label,
        )
    });
    form.choice("seat", options)
}

fn pay_claim(form: &mut Form<'_>, group: &Group) -> Option<Act> {
    let req = form.req;
    let claims = group.state.treasury.claims.iter();
    let payable = claims.filter(|claim| is_payable(req, group, claim));
    let options = payable.map(|claim| {
        let (whose, denom) = (claim.claimant.clone(), claim.amount.denom.clone());
        let (value, label) = (
            format!("{whose} {denom}"),
            format!(
                "{} · {}",
                claimant(req, group, &whose).text,
                req.words.money(&claim.amount)
            ),
        );
        (
            Act::PayClaim {
                claimant: whose,
                denom,
            },
            value,
            label,
        )
    });
    form.choice("seat", options)
}
