//! The home page: what needs the member's attention across all their groups.

use cosmwasm_std::Coin;
use folkmoot_api::msg::{Claimant, SeatView};
use folkmoot_journal::{Group, InboxItem, Matter, Topic};
use folkmoot_words::{Words, say};

use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Text};

pub(crate) fn show(req: &RequestContext) -> Reply {
    if req.wallet.is_none() {
        return super::landing::show(req);
    }
    let mut page = Page::named(req, "home");
    crate::signing::warn_if_unsynced(&mut page);
    let key = req
        .wallet
        .as_ref()
        .map(ToString::to_string)
        .unwrap_or_default();
    let mine: Vec<_> = req.model.seats_of(&key).collect();
    let needs = req.model.inbox(&key);
    if mine.is_empty() {
        // The new wallet of a recovery has no seat yet.
        if !needs.is_empty() {
            inbox(&mut page, needs);
        }
        welcome(&mut page);
    } else {
        for (group, _) in &mine {
            super::proposals::unreadable(&mut page, group);
        }
        inbox(&mut page, needs);
        decided(&mut page, &mine);
        let held = mine.iter().flat_map(|(group, seat)| {
            holdings(req, group, seat)
                .into_iter()
                .map(move |one| (group, one))
        });
        page.table(
            "mine",
            ["group", "what", "until"],
            held,
            |(group, (what, until))| {
                [
                    req.group_link(group.address()),
                    what,
                    until.map(|at| req.when(at)).unwrap_or_default(),
                ]
            },
        );
    }
    let mut groups: Vec<_> = req.model.groups.values().collect();
    groups.sort_by_key(|group| group.name());
    page.table("groups", ["group", "members", "open"], groups, |group| {
        let open = group
            .proposals()
            .filter(|one| one.until().is_some())
            .count();
        [
            req.group_link(group.address()),
            Text::of(group.state.about.group.core_seats),
            Text::of(open),
        ]
    });
    page.finish()
}

fn inbox(page: &mut Page<'_>, needs: Vec<InboxItem<'_>>) {
    let req = page.req;
    page.table(
        "needs",
        ["what", "about", "group", "until"],
        needs,
        |need| {
            [
                req.words.term("need", need.topic.as_str()).into(),
                subject(&req.words, &need),
                req.group_link(need.group.address()),
                (need.deadline(req.model.now.at).map(|at| req.when(at))).unwrap_or_default(),
            ]
        },
    );
}

fn welcome(page: &mut Page<'_>) {
    let req = page.req;
    page.say("welcome");
    if let Some(wallet) = &req.wallet {
        page.say("no-seat-anywhere");
        page.text(Text::code(wallet));
    }
    let playground = req
        .site
        .playground
        .get()
        .map(|_| req.link("try-a-vote", "/playground"));
    page.buttons(
        playground
            .into_iter()
            .chain([req.link("choose-wallet", "/wallet")]),
    );
}

/// Returns an inbox item's subject, linked to the page where the member can deal with it.
pub(crate) fn subject(words: &Words, need: &InboxItem<'_>) -> Text {
    let group = need.group.address();
    let path = match (need.proposal(), need.topic) {
        (Some(one), _) => paths::proposal(group, one.view.proposal),
        (_, Topic::Matter(Matter::Notice(_))) => paths::below(group, "house"),
        (_, Topic::Matter(Matter::Nomination(_))) => paths::below(group, "roles"),
        _ => paths::seat(group, need.seat),
    };
    Text::link(words.foreign(&need.subject()), path)
}

fn decided(page: &mut Page<'_>, mine: &[(&Group, &SeatView)]) {
    let req = page.req;
    let seen: u64 = req.cookie("seen").parse().unwrap_or_default();
    let groups = mine.iter().filter(|(_, seat)| seat.left_at.is_none());
    let all = groups.flat_map(|(group, _)| {
        group
            .proposals()
            .filter_map(move |one| Some((one.receipt.as_ref()?.decided_at, *group, one)))
    });
    let mut new: Vec<_> = all.filter(|(at, ..)| *at > seen).collect();
    new.sort_by_key(|(at, ..)| std::cmp::Reverse(*at));
    // The form's ID includes the latest decision's time, so decisions made after the page was shown aren't marked as
    // seen.
    let form = new
        .first()
        .map(|(at, ..)| (Form::about(req, "seen", at), *at));
    page.table(
        "decided",
        ["proposal", "group", "status", "when"],
        new,
        |(at, group, proposal)| {
            [
                req.proposal_link(group, proposal),
                req.group_link(group.address()),
                req.status(proposal.view.status),
                req.when(at),
            ]
        },
    );
    match form {
        Some((form, at)) if form.is_sent() => page.attempt(Ok(Answer::Redirect(
            "/".to_owned(),
            vec![("seen", at.to_string())],
        ))),
        Some((form, _)) => page.form(form),
        None => {}
    }
}

/// Lists a seat and its roles, delegations, stakes and claims, each with its end time.
pub(super) fn holdings(
    req: &RequestContext,
    group: &Group,
    seat: &SeatView,
) -> Vec<(Text, Option<u64>)> {
    let (words, id) = (req.words.within(group.address()), seat.seat);
    let (about, treasury) = (&group.state.about, &group.state.treasury);
    let mut all = Vec::new();
    let mut add = |text, page: &str, until| {
        all.push((Text::link(text, paths::below(group.address(), page)), until))
    };
    add(
        say!(words, "has-seat", seat = words.seat(id)),
        &format!("seats/{id}"),
        seat.left_at,
    );
    if about.representatives.contains(&id) {
        add(say!(words, "has-representation"), "seats", None);
    }
    for role in &about.roles {
        for holder in role.holders.iter().filter(|holder| holder.seat == id) {
            add(
                say!(words, "has-role", role = words.quoted(&role.role.name)),
                "roles",
                holder.until,
            );
        }
    }
    for given in about
        .delegations
        .iter()
        .filter(|given| given.until > req.now() && [given.seat, given.to].contains(&id))
    {
        let (key, other) = if given.seat == id {
            ("has-delegated", given.to)
        } else {
            ("has-delegator", given.seat)
        };
        add(
            say!(words, key, seat = words.seat(other)),
            "delegations",
            Some(given.until),
        );
    }
    for stake in treasury.stakes.get(&id).into_iter().flatten() {
        let coins = |amount| words.coin(&Coin::new(amount, &stake.denom));
        if !stake.free.is_zero() {
            add(
                say!(words, "has-stake", coins = coins(stake.free)),
                "treasury",
                None,
            );
        }
        if let Some(part) = &stake.committed {
            let share = coins(part.share);
            let said = say!(words, "has-share", coins = share, cycle = part.cycle);
            add(said, "treasury", Some(part.ends_at));
        }
    }
    for claim in treasury
        .claims
        .iter()
        .filter(|claim| claim.claimant == Claimant::Seat(id))
    {
        let said = say!(words, "has-claim", coins = words.coin(&claim.amount));
        add(said, "treasury", None);
    }
    all
}
