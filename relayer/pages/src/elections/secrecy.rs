//! Tells voters whom they rely on: the tellers, the booth's host and the ballot box.

use std::collections::BTreeSet;

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::{CeremonyView, VoteStage};
use folkmoot_api::bylaws::Tellers;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::describe::status;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Link, Page};

/// The card with the tellers, and the limits of secrecy.
#[derive(Template)]
#[template(path = "elections/secrecy.html")]
pub(crate) struct Secrecy<'a> {
    req: &'a RequestContext,
    summary: String,
    /// Each teller's avatar, name and progress.
    tellers: Vec<(Avatar, String, String)>,
    collusion: String,
    own_booth: Option<Link>,
    /// Leads a teller who was waiting to their next step.
    pub(super) next: Option<Link>,
}

impl askama::filters::HtmlSafe for Secrecy<'_> {}

impl<'a> Secrecy<'a> {
    pub(crate) fn of_vote(
        req: &'a RequestContext,
        group: &Group,
        proposal: &Proposal,
    ) -> Option<Self> {
        let tellers = proposal.tellers().filter(|_| status::is_secret(proposal))?;
        let (stage, silent) = (status::stage(proposal)?, silent_tellers(proposal));
        let progress = tellers.seats.iter().map(|seat| {
            req.t(match stage {
                _ if !silent.contains(seat) => "teller-counted",
                VoteStage::Notice | VoteStage::Voting => "teller-ready",
                VoteStage::Counting => "teller-awaited",
                VoteStage::NotCounted => "teller-silent",
                VoteStage::Counted | VoteStage::TooFewBallots => "teller-not-needed",
            })
        });
        let path = paths::proposal(group.address(), proposal.view.proposal);
        Some(Self {
            own_booth: (stage == VoteStage::Voting)
                .then(|| req.nav_link("page-booth", format!("{path}/booth"))),
            ..Self::new(req, group, tellers, progress)
        })
    }

    pub(super) fn of_ceremony(
        req: &'a RequestContext,
        group: &Group,
        ceremony: &CeremonyView,
    ) -> Self {
        let progress = ceremony
            .steps
            .iter()
            .map(|taken| match ceremony.next_step() {
                Some(_) => say!(req.words, "teller-steps", count = taken.len()),
                None => req.t("teller-ready"),
            });
        Self::new(req, group, &ceremony.tellers, progress)
    }

    fn new(
        req: &'a RequestContext,
        group: &Group,
        tellers: &Tellers,
        progress: impl Iterator<Item = String>,
    ) -> Self {
        let (count, rows) = (
            u32::from(tellers.threshold),
            tellers.seats.iter().zip(progress),
        );
        Self {
            req,
            summary: say!(
                req.words,
                "tellers-summary",
                count = count,
                all = tellers.seats.len()
            ),
            tellers: rows
                .map(|(seat, done)| {
                    (
                        req.person(group, *seat).0,
                        req.member_name(group, *seat),
                        done,
                    )
                })
                .collect(),
            collusion: say!(req.words, "secrecy-tellers", count = count),
            own_booth: None,
            next: None,
        }
    }
}

/// Returns the tellers who haven't counted this vote.
pub(super) fn silent_tellers(proposal: &Proposal) -> Vec<SeatId> {
    let shares = proposal.box_vote().map_or(&[][..], |vote| &vote.shares);
    let tellers = (0..=u8::MAX).zip(proposal.tellers().into_iter().flat_map(|all| &all.seats));
    let silent = tellers.filter(|(index, _)| shares.iter().all(|one| one.teller != *index));
    silent.map(|(_, seat)| *seat).collect()
}

/// Warns if a proposal adopts or uses a ballot box with other code, which could report any result.
pub(crate) async fn warn_of_other_box(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let req = page.req;
    let content = req
        .model
        .content(group, proposal)
        .map_or(&proposal.content, |(_, content)| content);
    let mut boxes = BTreeSet::from_iter(
        proposal
            .formalities()
            .map(|found| found.ballot_box.as_str()),
    );
    boxes.extend(content.actions.iter().filter_map(Action::ballot_box));
    boxes.remove("");
    for address in boxes {
        let key = match req.site.boxes.is_standard(address).await {
            Ok(true) => continue,
            Ok(false) => "box-not-standard",
            Err(_) => "box-unchecked",
        };
        page.warning(say!(req.words, key, address = req.words.foreign(address)));
    }
}
