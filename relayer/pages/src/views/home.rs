//! The home page: what needs the member's attention across all their groups.

use cosmwasm_std::Coin;
use folkmoot_api::msg::{Claimant, SeatView};
use folkmoot_journal::{Group, InboxItem, Matter, Topic};
use folkmoot_words::{Words, say};

use crate::paths;
use crate::respond::{Answer, Reply};
use crate::ui::{Form, Page, Text};
use crate::visit::Visit;

pub(crate) fn show(visit: &Visit) -> Reply {
    let mut page = Page::named(visit, "home");
    crate::signing::warn_if_unsynced(&mut page);
    let key = visit
        .wallet
        .as_ref()
        .map(ToString::to_string)
        .unwrap_or_default();
    let mine: Vec<_> = visit.model.seats_of(&key).collect();
    let needs = visit.model.inbox(&key);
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
            holdings(visit, group, seat)
                .into_iter()
                .map(move |one| (group, one))
        });
        page.table(
            "mine",
            ["group", "what", "until"],
            held,
            |(group, (what, until))| {
                [
                    visit.group_link(group.address()),
                    what,
                    until.map(|at| visit.when(at)).unwrap_or_default(),
                ]
            },
        );
    }
    let mut groups: Vec<_> = visit.model.groups.values().collect();
    groups.sort_by_key(|group| group.name());
    page.table("groups", ["group", "members", "open"], groups, |group| {
        let open = group
            .proposals()
            .filter(|one| one.until().is_some())
            .count();
        [
            visit.group_link(group.address()),
            Text::of(group.state.about.group.core_seats),
            Text::of(open),
        ]
    });
    page.done()
}

fn inbox(page: &mut Page<'_>, needs: Vec<InboxItem<'_>>) {
    let visit = page.visit;
    page.table(
        "needs",
        ["what", "about", "group", "until"],
        needs,
        |need| {
            [
                visit.words.term("need", need.topic.as_str()).into(),
                subject(&visit.words, &need),
                visit.group_link(need.group.address()),
                (need.deadline(visit.model.now.at).map(|at| visit.when(at))).unwrap_or_default(),
            ]
        },
    );
}

fn welcome(page: &mut Page<'_>) {
    let visit = page.visit;
    page.say("welcome");
    if let Some(wallet) = &visit.wallet {
        page.say("no-seat-anywhere");
        page.text(Text::code(wallet));
    }
    let playground = visit
        .site
        .playground
        .get()
        .map(|_| visit.link("try-a-vote", "/playground"));
    page.buttons(
        playground
            .into_iter()
            .chain([visit.link("choose-wallet", "/wallet")]),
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
    let visit = page.visit;
    let seen: u64 = visit.cookie("seen").parse().unwrap_or_default();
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
        .map(|(at, ..)| (Form::about(visit, "seen", at), *at));
    page.table(
        "decided",
        ["proposal", "group", "status", "when"],
        new,
        |(at, group, proposal)| {
            [
                visit.proposal_link(group, proposal),
                visit.group_link(group.address()),
                visit.status(proposal.view.status),
                visit.when(at),
            ]
        },
    );
    match form {
        Some((form, at)) if form.is_sent() => page.attempt(Ok(Answer::Elsewhere(
            "/".to_owned(),
            vec![("seen", at.to_string())],
        ))),
        Some((form, _)) => page.form(form),
        None => {}
    }
}

/// Lists a seat and its roles, delegations, stakes and claims, each with its end time.
pub(super) fn holdings(visit: &Visit, group: &Group, seat: &SeatView) -> Vec<(Text, Option<u64>)> {
    let (words, id, about, treasury) = (
        visit.words.within(group.address()),
        seat.seat,
        &group.state.about,
        &group.state.treasury,
    );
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
        .filter(|given| given.until > visit.now() && [given.seat, given.to].contains(&id))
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
