//! The oversight page, for both a house and the groups that it reviews.

use folkmoot_api::action::Action;
use folkmoot_api::charter::LaterStage;
use folkmoot_api::msg::ConcernView;
use folkmoot_journal::{Group, Notice};
use folkmoot_rules::{ReviewMode, Status};
use folkmoot_words::say;

use super::content;
use crate::respond::Reply;
use crate::ui::{Block, Page, Text};
use crate::visit::Visit;

pub(crate) fn show(visit: &Visit) -> Reply {
    let group = visit.group()?;
    let mut page = Page::named(visit, "house");
    page.say("what-a-house-is");
    let mut notices: Vec<&Notice> = group.state.notices.iter().collect();
    notices.sort_by_key(|one| {
        if one.is_open() {
            (false, one.view.ends.at)
        } else {
            (true, u64::MAX - one.view.ends.at)
        }
    });
    let reviewed = |Notice { view, .. }: &Notice| {
        visit
            .model
            .group(&view.group)
            .and_then(|group| Some((group, group.proposal(view.proposal)?)))
    };
    let title = |one: &Notice| {
        reviewed(one).map_or_else(
            || visit.words.foreign(&one.view.title).into(),
            |(group, it)| visit.proposal_link(group, it),
        )
    };
    page.cards(notices.iter().filter(|one| one.is_open()), |page, one| {
        page.add(Block::Heading(
            title(one).noted(visit.group_link(&one.view.group).text),
        ));
        notice(page, group, one);
        if let Some((group, proposal)) = reviewed(one) {
            content::effects(page, group, proposal);
        }
    });
    if !group.state.about.reviewed.is_empty() {
        page.table(
            "notices",
            ["proposal", "group", "status", "concerns", "until"],
            notices,
            |one| {
                let status = reviewed(one).map(|(_, proposal)| visit.status(proposal.view.status));
                [
                    title(one),
                    visit.group_link(&one.view.group),
                    status.unwrap_or_default(),
                    Text::of(one.view.concerns),
                    visit.when(one.view.ends.at),
                ]
            },
        );
    }
    if !group.state.about.houses.is_empty() {
        referred(&mut page, group);
    }
    page.done()
}

/// Lists the group's decisions that a house is reviewing.
fn referred(page: &mut Page<'_>, group: &Group) {
    let visit = page.visit;
    let referred = group.proposals().filter_map(|one| {
        match (
            one.view.status,
            &one.view
                .stages
                .iter()
                .rfind(|stage| stage.begun.is_some())?
                .stage,
        ) {
            (Status::Referred { until }, LaterStage::Refer(refer)) => {
                Some((one, &refer.house, until))
            }
            _ => None,
        }
    });
    page.table(
        "referred",
        ["proposal", "house", "until"],
        referred,
        |(one, house, until)| {
            [
                visit.proposal_link(group, one),
                visit.group_link(house),
                visit.when(until),
            ]
        },
    );
}

/// Shows a notice's review period, concerns and vetoes, with the actions that the visitor can take.
pub(super) fn notice(page: &mut Page<'_>, house: &Group, notice: &Notice) {
    let (visit, words, view) = (page.visit, &page.visit.words, &notice.view);
    let blocks = view.ends.height.0.saturating_sub(visit.model.now.height.0);
    let mirror = view
        .mirror
        .and_then(|id| house.proposal(id))
        .map(|mirror| ("ratification", visit.proposal_link(house, mirror)));
    let vetoes = house.vetoes(&view.group, view.proposal).filter_map(|veto| {
        let [Action::Veto { ground, .. }] = veto.content.actions[..] else {
            return None;
        };
        let note = format!(
            "{}: {}",
            visit.status(veto.view.status).text,
            words.term("ground", ground.as_str())
        );
        Some(("veto", visit.proposal_link(house, veto).noted(note)))
    });
    page.facts(
        [("until", visit.when(view.ends.at))]
            .into_iter()
            .chain(mirror)
            .chain(vetoes),
    );
    if notice.is_open() && blocks > 0 {
        page.text(say!(words, "blocks-left", count = blocks));
    }
    if view.extended {
        page.say("window-extended");
    }
    let named = notice_key(notice);
    page.cards(&notice.concerns, |page, one| {
        concern(page, house, notice, one)
    });
    if notice.is_open() && view.mode == ReviewMode::Optimistic && visit.seat_in(house).is_some() {
        let title = say!(words, "veto-title", proposal = view.proposal);
        page.buttons([
            visit.doing(house, "concern", &[("notice", &named)]),
            visit.proposing(house, "veto", &[("notice", &named), ("title", &title)]),
        ]);
    }
}

fn concern(page: &mut Page<'_>, house: &Group, notice: &Notice, concern: &ConcernView) {
    let visit = page.visit;
    let state = concern
        .withdrawn
        .then(|| say!(visit.words, "objection-withdrawn"));
    page.facts([
        (
            "concern-of",
            visit
                .seat_link(house, concern.seat)
                .noted(state.unwrap_or_else(|| visit.words.instant(concern.at))),
        ),
        ("text", Text::quote(&concern.text)),
        (
            "answer",
            concern
                .answer
                .as_deref()
                .map_or_else(|| visit.say("unanswered"), Text::quote),
        ),
    ]);
    if concern.withdrawn || !notice.is_open() {
        return;
    }
    let own = visit.seat_in(house).filter(|own| own.seat == concern.seat);
    let reviewed = visit
        .model
        .group(&notice.view.group)
        .filter(|group| concern.answer.is_none() && visit.seat_in(group).is_some());
    let buttons = [
        own.map(|_| {
            visit.doing(
                house,
                "withdraw-concern",
                &[("notice", &notice_key(notice))],
            )
        }),
        reviewed.map(|group| {
            visit.proposing(
                group,
                "answer",
                &[("concern", &concern_key(house, notice, concern))],
            )
        }),
    ];
    page.buttons(buttons.into_iter().flatten());
}

/// Returns the form value that identifies a notice.
pub(crate) fn notice_key(Notice { view, .. }: &Notice) -> String {
    format!("{}-{}", view.group, view.proposal)
}

/// Returns the form value that identifies a concern.
pub(crate) fn concern_key(house: &Group, notice: &Notice, concern: &ConcernView) -> String {
    format!(
        "{}-{}-{}",
        house.address(),
        notice.view.proposal,
        concern.seat
    )
}
