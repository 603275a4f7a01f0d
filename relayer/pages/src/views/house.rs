//! The oversight page, for both a house and the groups that it reviews.

use folkmoot_api::action::Action;
use folkmoot_api::charter::LaterStage;
use folkmoot_api::msg::ConcernView;
use folkmoot_journal::{Group, Notice};
use folkmoot_rules::{ReviewMode, Status};
use folkmoot_words::say;

use super::content;
use crate::request::{Reply, RequestContext};
use crate::ui::{Block, Page, Text};

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "house");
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
        req.model
            .group(&view.group)
            .and_then(|group| Some((group, group.proposal(view.proposal)?)))
    };
    let title = |one: &Notice| {
        reviewed(one).map_or_else(
            || req.words.foreign(&one.view.title).into(),
            |(group, it)| req.proposal_link(group, it),
        )
    };
    page.cards(notices.iter().filter(|one| one.is_open()), |page, one| {
        page.add(Block::Heading(
            title(one).noted(req.group_link(&one.view.group).text),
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
                let status = reviewed(one).map(|(_, proposal)| req.status(proposal.view.status));
                [
                    title(one),
                    req.group_link(&one.view.group),
                    status.unwrap_or_default(),
                    Text::of(one.view.concerns),
                    req.when(one.view.ends.at),
                ]
            },
        );
    }
    if !group.state.about.houses.is_empty() {
        referred(&mut page, group);
    }
    page.finish()
}

/// Lists the group's decisions that a house is reviewing.
fn referred(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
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
                req.proposal_link(group, one),
                req.group_link(house),
                req.when(until),
            ]
        },
    );
}

/// Shows a notice's review period, concerns and vetoes, with the actions that the visitor can take.
pub(super) fn notice(page: &mut Page<'_>, house: &Group, notice: &Notice) {
    let (req, words, view) = (page.req, &page.req.words, &notice.view);
    let blocks = view.ends.height.0.saturating_sub(req.model.now.height.0);
    let mirror = view
        .mirror
        .and_then(|id| house.proposal(id))
        .map(|mirror| ("ratification", req.proposal_link(house, mirror)));
    let vetoes = house.vetoes(&view.group, view.proposal).filter_map(|veto| {
        let [Action::Veto { ground, .. }] = veto.content.actions[..] else {
            return None;
        };
        let note = format!(
            "{}: {}",
            req.status(veto.view.status).text,
            words.term("ground", ground.as_str())
        );
        Some(("veto", req.proposal_link(house, veto).noted(note)))
    });
    page.facts(
        [("until", req.when(view.ends.at))]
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
    if notice.is_open() && view.mode == ReviewMode::Optimistic && req.seat_in(house).is_some() {
        let title = say!(words, "veto-title", proposal = view.proposal);
        page.buttons([
            req.action_link(house, "concern", &[("notice", &named)]),
            req.propose_link(house, "veto", &[("notice", &named), ("title", &title)]),
        ]);
    }
}

fn concern(page: &mut Page<'_>, house: &Group, notice: &Notice, concern: &ConcernView) {
    let req = page.req;
    let state = concern
        .withdrawn
        .then(|| say!(req.words, "objection-withdrawn"));
    page.facts([
        (
            "concern-of",
            req.seat_link(house, concern.seat)
                .noted(state.unwrap_or_else(|| req.words.instant(concern.at))),
        ),
        ("text", Text::quote(&concern.text)),
        (
            "answer",
            concern
                .answer
                .as_deref()
                .map_or_else(|| req.say("unanswered"), Text::quote),
        ),
    ]);
    if concern.withdrawn || !notice.is_open() {
        return;
    }
    let own = req.seat_in(house).filter(|own| own.seat == concern.seat);
    let reviewed = req
        .model
        .group(&notice.view.group)
        .filter(|group| concern.answer.is_none() && req.seat_in(group).is_some());
    let buttons = [
        own.map(|_| {
            req.action_link(
                house,
                "withdraw-concern",
                &[("notice", &notice_key(notice))],
            )
        }),
        reviewed.map(|group| {
            req.propose_link(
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
