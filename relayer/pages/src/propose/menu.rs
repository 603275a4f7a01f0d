//! The "New proposal" screen: the usual kinds, and the others that apply to the group under "More".

use askama::Template;
use folkmoot_api::msg::{HouseView, LinkState};
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::ventures::OversightSide;
use folkmoot_services::books::funding::can_start_round;
use folkmoot_services::committees;
use folkmoot_services::meetings::can_rescind;
use folkmoot_services::oversight::{ReviewState, state_as_team};
use folkmoot_services::remote::{self, LinkNews};
use folkmoot_services::ventures::check_ready;

use super::actions::KINDS;
use crate::discussion::threads;
use crate::members::list::can_admit_groups;
use crate::request::{Reply, RequestContext};
use crate::rules::keys;
use crate::ui::{Form, Icon, Page, Text};
use crate::{elections, paths};

/// The kinds that are shown first. A poll is not a proposal, but members look for it here.
const USUAL: [(&str, Icon); 7] = [
    ("statement", Icon::Vote),
    ("spend", Icon::Money),
    ("admit", Icon::Members),
    ("election", Icon::Person),
    ("poll", Icon::Comment),
    ("rule", Icon::Rules),
    ("document", Icon::Document),
];
/// Templates for common proposals, each with the form that it uses.
const TEMPLATES: [(&str, &str); 4] = [
    ("invoice", "spend"),
    ("expenses", "spend"),
    ("newcomer", "admit"),
    ("minutes", "document"),
];

/// The kinds that are of no use on a chain that runs only Folkmoot's own contracts.
const NEED_OTHER_CODE: [&str; 2] = ["upgrade", "call"];
/// The kinds that members can propose to a joint group on another site. The others need its own site's data.
const WORK_ACROSS_SITES: [&str; 12] = [
    "statement",
    "document",
    "poll",
    "spend",
    "rule",
    "charter",
    "rescind",
    "remove",
    "change",
    "leave-group",
    "withdraw-upstream",
    "dismiss-house",
];
/// The kinds whose forms choose among things that come and go.
const NEED_CHOICES: [&str; 5] = [
    "answer",
    "cancel-invitations",
    "rescind",
    "veto",
    "withdraw-upstream",
];

#[derive(Template)]
#[template(path = "screens/new_proposal.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    /// The link for changing only the words, when a proposal is being amended.
    reword: Option<Text>,
    /// Each link has its description as its note.
    usual: Vec<(Icon, Text)>,
    /// Further kinds, by topic.
    more: Vec<(String, Vec<Text>)>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let runs_other_code = crate::rules::updates::runs_other_code(req).await;
    let (group, words) = (req.group()?, &req.words);
    let amends = req
        .amended(group)
        .map(|_| ("amends", req.query_param("amends")));
    let thread = req.query.get(threads::PARAMETER);
    let source = amends.or(thread.map(|id| (threads::PARAMETER, id.as_str())));
    let meeting = req.query.get(paths::MEETING);
    let meeting = meeting.map(|id| (paths::MEETING, id.as_str()));
    let passed_on = Vec::from_iter(source.into_iter().chain(meeting));
    let link = |kind| {
        let form = req.propose_link(group, kind, &passed_on);
        match oversight_screen(group, kind).filter(|_| amends.is_none()) {
            Some(href) => Text::link(form.text, href),
            None => form,
        }
    };
    let usual = USUAL.into_iter().filter_map(|(kind, icon)| {
        let link = match kind {
            _ if !can_work(req, kind, group) => return None,
            "poll" | "election" if amends.is_some() => return None,
            "election" => req.link(
                "menu-hold-election",
                req.propose_link(group, "election", meeting.as_slice()).href,
            ),
            "poll" => req.link("menu-start-poll", paths::below(group.address(), "polls")),
            // A partner's member has no seat from which to send invitations.
            "admit"
                if amends.is_none() && req.seat_in(group).is_none() && req.belongs_to(group) =>
            {
                return None;
            }
            "admit" if amends.is_none() => {
                req.link("for-people", paths::below(group.address(), "invitations"))
            }
            kind => link(kind),
        };
        Some((icon, link.noted(words.term("menu", kind))))
    });
    let mut more = Vec::new();
    if amends.is_none() {
        let holder = Vec::from_iter(holder_form(req, group));
        more.push((req.t("forming-partners"), holder));
        more.push((req.t("topic-templates"), templates(req, group, meeting)));
    }
    for (topic, kinds) in KINDS {
        let kinds = kinds.iter().map(|(kind, _)| *kind);
        let kinds = kinds.filter(|kind| {
            (*kind == "admit" || USUAL.iter().all(|(usual, _)| usual != kind))
                && can_work(req, kind, group)
                && applies(kind, group)
                && has_choices(req, kind, group)
                && (runs_other_code || !NEED_OTHER_CODE.contains(kind))
        });
        more.push((req.t(topic), kinds.map(link).collect()));
    }
    more.retain(|(_, links)| !links.is_empty());
    let title = req.t(amends.map_or("page-propose", |_| "propose-amend"));
    let mut page = Page::new(req, title.clone());
    page.screen(&Screen {
        req,
        title,
        reword: amends.map(|_| link("reword")),
        usual: usual.collect(),
        more,
    });
    page.finish()
}

/// Links to the forms for common proposals. `meeting` is the query parameter to pass on.
fn templates(req: &RequestContext, group: &Group, meeting: Option<(&str, &str)>) -> Vec<Text> {
    let suitable = TEMPLATES
        .iter()
        .filter(|(_, kind)| can_work(req, kind, group));
    let links = suitable.map(|(name, kind)| {
        let [title, text] = ["template", "outline"].map(|part| req.words.term(part, name));
        let mut fields = vec![("title", title.as_str()), ("text", text.as_str())];
        if let Some(meeting) = meeting {
            fields.push(meeting);
        }
        let form = req.propose_link(group, kind, &fields);
        Text {
            text: title,
            ..form
        }
    });
    links.collect()
}

fn holder_form(req: &RequestContext, joint: &Group) -> Option<Text> {
    joint.joint_books()?;
    let has_choice = folkmoot_services::books::partners(req.services(), joint).len() > 1;
    has_choice.then(|| {
        req.link(
            "page-books-holder",
            paths::below(joint.address(), "books/holder"),
        )
    })
}

/// Oversight starts with a link for the other group, and not with a proposal.
fn oversight_screen(group: &Group, kind: &str) -> Option<String> {
    let side = match kind {
        "appoint-house" => OversightSide::Team,
        "become-house" => OversightSide::Overseer,
        _ => return None,
    };
    check_ready(group).ok()?;
    let query = [("group", group.address()), ("side", side.as_str())];
    Some(paths::with(paths::NEW_OVERSIGHT, &query))
}

/// Whether a kind of proposal suits a group's money and members.
fn can_work(req: &RequestContext, kind: &str, group: &Group) -> bool {
    match kind {
        _ if group.remote().is_some() && !WORK_ACROSS_SITES.contains(&kind) => false,
        "spend" => req.uses_coins(group) || req.books_denom(group).is_some(),
        "stake" | "pledge" | "take-stake" if has_only_remote_joint_groups(group) => false,
        "cycle" => req.uses_coins(group) || can_start_round(req.services(), group),
        "spend-several" | "give" | "stake" | "pledge" | "take-stake" => req.uses_coins(group),
        "subgroup" => req.uses_coins(group),
        "top-up" => {
            let mut all = committees::of(&req.chain, group);
            group.joint_books().is_none()
                && all.any(|committee| committees::can_be_topped_up(committee, req.now()))
        }
        "end-committee" => committees::parent_of(&req.chain, group).is_some(),
        "election" => elections::forms::has_only_people_as_voters(group) && has_people(group),
        "representative" | "committee" | "appoint" | "apprentice" | "become-house" => {
            has_people(group)
        }
        "meeting-rules" => elections::forms::has_only_people_as_voters(group) && has_people(group),
        keys::KIND => keys::are_of_interest(req, group),
        "admit-group" => can_admit_groups(group),
        "dismiss-house" => {
            let mut links = group.state.about.houses.iter();
            links.any(|link| can_be_dismissed(req, link))
        }
        _ => true,
    }
}

/// Coins don't cross sites.
fn has_only_remote_joint_groups(group: &Group) -> bool {
    let mut links = group.state.about.uplinks.iter();
    links.all(|link| group.proxy(&link.group).is_some())
}

/// A team can withdraw a request, but can't dismiss an oversight group that is still able to decide.
fn can_be_dismissed(req: &RequestContext, link: &HouseView) -> bool {
    let overseer = req.chain.group(&link.group);
    let proxy = req.chain.proxy(&link.group);
    let news = proxy.map(|proxy| remote::news(proxy, req.now()));
    let is_silent = news
        .iter()
        .flatten()
        .any(|news| matches!(news, LinkNews::Silent(_)));
    let has_ended = |overseer: &Group| {
        let is_known = overseer.remote().is_none_or(|remote| remote.is_described);
        is_known && committees::has_ended(overseer, req.now())
    };
    link.state != LinkState::Linked || is_silent || overseer.is_none_or(has_ended)
}

fn has_people(group: &Group) -> bool {
    group.state.seats.held().any(|seat| !seat.holder.is_group())
}

/// Whether a form would have something to choose.
fn has_choices(req: &RequestContext, kind: &str, group: &Group) -> bool {
    let mut forms = KINDS.iter().flat_map(|(_, kinds)| *kinds);
    let found = forms.find(|(name, _)| *name == kind && NEED_CHOICES.contains(name));
    found.is_none_or(|(_, read)| {
        let mut form = Form::new(req, "review");
        read(&mut form, group);
        !form.has_empty_choice()
    })
}

/// Whether a kind of proposal has anything to act on. The forms of the others still open at their addresses.
fn applies(kind: &str, group: &Group) -> bool {
    let about = &group.state.about;
    match kind {
        "rescind" => {
            group.approved().next().is_some()
                || group.unfinished().any(|motion| can_rescind(group, motion))
        }
        "cancel-invitations" => !group.batches().is_empty(),
        "settle-recovery" => crate::recovery::settlement::contested(group)
            .next()
            .is_some(),
        "appoint" => !about.roles.is_empty(),
        "apprentice" => about.roles.iter().any(|role| role.role.apprentice),
        "release" => {
            !about.representatives.is_empty()
                || about.roles.iter().any(|role| !role.holders.is_empty())
        }
        "representative" | "leave-group" => !about.uplinks.is_empty(),
        "stake" | "pledge" | "take-stake" => about
            .uplinks
            .iter()
            .any(|link| link.state == LinkState::Linked && group.proxy(&link.group).is_none()),
        "withdraw-upstream" => about
            .uplinks
            .iter()
            .any(|link| link.state == LinkState::Linked),
        "veto" | "end-review" => !about.reviewed.is_empty(),
        "answer" => !about.houses.is_empty(),
        "guard" => about
            .houses
            .iter()
            .any(|link| state_as_team(group, link) == ReviewState::NotInRules),
        _ => true,
    }
}
