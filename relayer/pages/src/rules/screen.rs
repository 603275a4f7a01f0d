//! The rules screen, which explains a group's charter.

use askama::Template;
use folkmoot_api::charter::{ElectorateKind, Procedure, Round, UPSTREAM};
use folkmoot_journal::Group;
use folkmoot_words::{Words, say};

use crate::describe::diff::Changes;
use crate::describe::preview::seated;
use crate::describe::review_state;
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, RuleSection, Sentence};

#[derive(Template)]
#[template(path = "screens/rules.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    version: String,
    voting: Vec<VotingRule>,
    others: Vec<RuleSection>,
    bylaws: Vec<String>,
    /// `None` in a group on another site, because the form needs its members.
    bylaws_form: Option<String>,
    /// False for a visitor from another group, such as an oversight group.
    may_change: bool,
    last_change: Option<Changes>,
}

struct VotingRule {
    heading: String,
    /// The few sentences that are shown above the fold.
    summary: String,
    /// Gives the name by which other rules refer to this one.
    name: Option<String>,
    lines: Vec<Sentence>,
    /// The address of the form that changes it.
    form: String,
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req
        .group()
        .or_else(|refusal| inviting_group(req).ok_or(refusal))?;
    let words = &req.words;
    let (about, charter) = (&group.state.about, &group.state.about.charter.charter);
    let procedures = (1..).zip(&charter.procedures);
    // The title that the explanation gives each voting rule, its heading here, its name and its summary.
    let editable = procedures.map(|(number, one)| {
        let title = words.procedure(number, one, None).title;
        (
            title,
            words.procedure_heading(number, one),
            one.name.as_str(),
            procedure_summary(words, one),
        )
    });
    let joint_summary = round_summary(words, &charter.upstream.round);
    let upstream = (
        req.t("upstream"),
        req.t("upstream"),
        UPSTREAM,
        joint_summary,
    );
    let editable: Vec<_> = editable.chain([upstream]).collect();
    let (mut voting, mut others) = (Vec::new(), Vec::new());
    for section in words.explain(charter, Some(seated(group))) {
        let section = RuleSection::new(words, section);
        match editable.iter().find(|(title, ..)| *title == section.title) {
            Some((_, heading, name, summary)) => voting.push(VotingRule {
                heading: heading.clone(),
                summary: summary.clone(),
                name: (*name != UPSTREAM)
                    .then(|| say!(words, "procedure-name", name = words.quoted_name(name))),
                form: req.propose_link(group, "rule", &[("procedure", name)]).href,
                lines: section.lines,
            }),
            None => others.push(section),
        }
    }
    let bylaws = group.bylaws().and_then(|state| state.bylaws.as_ref());
    let may_change = !req.only_reads(group);
    let mut page = Page::named(req, "charter");
    for warning in review_state::skipped_reviews(req, group) {
        page.warning(warning);
    }
    page.screen(&Screen {
        req,
        version: say!(words, "rules-version", version = about.charter.version),
        voting,
        others,
        bylaws: bylaws.map_or_else(|| vec![req.t("bylaws-none")], |bylaws| words.bylaws(bylaws)),
        bylaws_form: (may_change && group.remote().is_none())
            .then(|| req.propose_link(group, "bylaws", &[]).href),
        may_change,
        last_change: (about.earlier_charters.last())
            .map(|before| Changes::of_charter(words, &before.charter, charter)),
    });
    page.finish()
}

fn round_summary(words: &Words, round: &Round) -> String {
    let rule = words.rule(&round.rule);
    let time = words.time(round.period);
    say!(words, "wizard-voting", rule = rule, time = time)
}

fn procedure_summary(words: &Words, procedure: &Procedure) -> String {
    let mut sentences = Vec::new();
    if !matches!(procedure.electorate, ElectorateKind::CoreSeats) {
        sentences.push(say!(words, "rules-some-vote"));
    }
    sentences.extend(procedure.round().map(|round| round_summary(words, round)));
    if procedure.stages.len() > 1 {
        sentences.push(say!(words, "rules-more-stages"));
    }
    sentences.join(" ")
}

/// Returns the private group in the path, if it has invited one of the visitor's groups. They may read its rules.
fn inviting_group(req: &RequestContext) -> Option<&Group> {
    req.signed_in()?;
    let joint = req.chain.group(req.segment("group"))?;
    let mut memberships = req.memberships().into_iter();
    memberships
        .any(|membership| joint.state.seats.of(membership.group().address()).is_some())
        .then_some(joint)
}
