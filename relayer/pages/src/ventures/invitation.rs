//! The page that a partner's link opens. Reading it uses nothing up, so a mail scanner does no harm.

use askama::Template;
use folkmoot_api::books;
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::ventures::OversightSide;
use folkmoot_services::founding::links as founder_links;
use folkmoot_services::membership::Membership;
use folkmoot_services::remote;
use folkmoot_services::ventures::{self, INVITER, Invitation, Plan};
use folkmoot_words::say;

use super::components::{self, Terms, ask_to_vote, group_choice, propose};
use super::other_site;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Avatar, Form, Page, ProposalCard, waiting_notice};

#[derive(Template)]
#[template(path = "screens/venture_invitation.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    avatars: [Avatar; 2],
    heading: String,
    inviter: String,
    name: String,
    terms: Terms,
    sign_in: Option<String>,
    form: Option<Form<'a>>,
    /// The visitor's groups that could answer, apart from the form's.
    others: Vec<ProposalCard>,
    /// The reason why each of the visitor's groups can't answer.
    obstacles: Vec<String>,
    new_group: Option<String>,
    /// Asks for the address of the visitor's own site.
    other_site: Option<Form<'a>>,
    expiry: String,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    if !req.query_param("from").is_empty() {
        return other_site::arrive(req).await;
    }
    match ventures::invitation(req.services(), req.segment("token")).await {
        Ok(found) if found.is_answered => Ok(Answer::redirect(components::path(&found.plan))),
        Ok(found) => render(req, &found).await,
        Err(error) if error.code == "pairing-waiting" => other_site::wait(req),
        Err(error) => Err(error.into()),
    }
}

async fn render(req: &RequestContext, invitation: &Invitation) -> Reply {
    let words = &req.words;
    let plan = &invitation.plan;
    let inviter = plan.name_of(&req.chain, INVITER);
    let invited = plan.name_of(&req.chain, invitation.number);
    let heading = ventures::invitation_line(words, &req.chain, plan, invited);
    let mut page = Page::new(req, heading.clone());
    let (mut eligible, mut obstacles) = sort_groups(req, plan);
    obstacles.extend(answer_elsewhere(req, plan, invited));
    let form = match choose(req, &eligible, invited) {
        Some(index) => {
            Some(answer(&mut page, plan, invitation.number, eligible.remove(index)).await)
        }
        None => None,
    };
    let other_site = if plan.original.is_none() && ventures::can_pair(req.services()) {
        Some(other_site::ask_for_site(&mut page).await)
    } else {
        None
    };
    let identity = ventures::identity_of(words, &req.chain, plan, INVITER);
    let new_group = new_group_link(req, plan, invited).await?;
    let screen = Screen {
        req,
        avatars: [inviter, invited].map(|name| Avatar::group(name).large()),
        heading,
        inviter: format!(
            "{}: {}",
            words.foreign(inviter),
            identity.unwrap_or_default()
        ),
        name: ventures::title(words, &req.chain, plan),
        terms: Terms::of(req, plan),
        sign_in: req
            .signed_in()
            .is_none()
            .then(|| paths::wallet(req.local_url())),
        form,
        others: eligible
            .iter()
            .map(|group| group_choice(req, group))
            .collect(),
        obstacles,
        new_group,
        other_site,
        expiry: say!(
            words,
            "forming-expires",
            day = words.full_date(invitation.expires)
        ),
    };
    components::show(&mut page, &screen, false);
    page.finish()
}

fn candidates<'a>(req: &'a RequestContext, plan: &Plan) -> Vec<&'a Group> {
    let mut groups = ventures::own_groups(req.services());
    if plan.oversight.is_none() {
        groups.extend(ventures::groups_elsewhere(req.services()));
    }
    groups
}

/// Returns the visitor's groups that could answer, and a sentence about each that couldn't.
fn sort_groups<'a>(req: &'a RequestContext, plan: &Plan) -> (Vec<&'a Group>, Vec<String>) {
    let mut eligible = Vec::new();
    let mut obstacles = Vec::new();
    for group in candidates(req, plan) {
        match ventures::check_partner(req.services(), plan, group) {
            Ok(()) => eligible.push(group),
            Err(error) => {
                let reason = Refusal::from(error).sentence(&req.words);
                obstacles.push(format!("{}: {reason}", req.group_label(group)));
            }
        }
    }
    (eligible, obstacles)
}

/// Returns the visitor's group that has the invited name, whether or not they can answer for it.
fn named_group<'a>(req: &'a RequestContext, invited: &str) -> Option<&'a Group> {
    let memberships = req.memberships();
    let mut groups = memberships.iter().map(Membership::group);
    groups.find(|group| group.name().to_lowercase() == invited.to_lowercase())
}

/// Says who can answer for a joint group on another site, if this site can't forward the answer.
fn answer_elsewhere(req: &RequestContext, plan: &Plan, invited: &str) -> Option<String> {
    let words = &req.words;
    let named = named_group(req, invited)?;
    if candidates(req, plan)
        .iter()
        .any(|group| group.address() == named.address())
    {
        return None;
    }
    let site = remote::site_of(req.services(), named)?;
    Some(say!(
        words,
        "forming-answer-elsewhere",
        group = words.foreign(invited),
        site = words.foreign(&site)
    ))
}

/// Returns the index of the group that the visitor chose, of their only group, or of the only one with the invited name.
fn choose(req: &RequestContext, eligible: &[&Group], invited: &str) -> Option<usize> {
    let local = eligible.iter().filter(|group| group.remote().is_none());
    let is_only_choice = local.count() == 1 && named_group(req, invited).is_none();
    let is_meant = |group: &&Group| match req.query_param("group") {
        "" if is_only_choice => group.remote().is_none(),
        "" => group.name().to_lowercase() == invited.to_lowercase(),
        address => group.address() == address,
    };
    let first = eligible.iter().position(is_meant);
    first.filter(|_| first == eligible.iter().rposition(is_meant))
}

/// Shows and handles the form. The last partner to answer goes straight on to its proposal, unless another group votes first.
async fn answer<'a>(page: &mut Page<'a>, plan: &Plan, number: usize, group: &Group) -> Form<'a> {
    let req = page.req;
    // Across sites, the member first compares the fingerprint.
    let votes_second = plan.is_admission()
        || plan.side_of(number) == Some(OversightSide::Team)
        || plan.original.is_some()
        || group.remote().is_some();
    let can_vote = plan.unanswered() == 1 && !votes_second && waiting_notice(req, group).is_none();
    let mut form = Form::new(req, "agree");
    form.post_to(paths::with(req.uri.path(), &[("group", group.address())]));
    form.relabel(say!(
        req.words,
        "forming-answer",
        group = req.words.foreign(group.name())
    ));
    let chosen = can_vote
        .then(|| ask_to_vote(&mut form, plan, group))
        .flatten();
    if form.submitted(Some(())).is_some() {
        let accepted =
            ventures::accept(req.services(), &*req.site, group, req.segment("token")).await;
        page.attempt(match accepted {
            Ok(plan) if can_vote => propose(req, group, &plan, chosen).await,
            Ok(plan) => Ok(Answer::redirect(components::path(&plan))),
            Err(error) => Err(error.into()),
        });
    }
    page.check(&form);
    form
}

/// Returns the wizard that creates the invited group and then leads back here, if the host allows that.
async fn new_group_link(
    req: &RequestContext,
    plan: &Plan,
    name: &str,
) -> Result<Option<String>, Refusal> {
    let secret = req.segment("token");
    let wizard = if founder_links::is_usable(&req.site.db, secret, req.clock()).await? {
        format!("{}{secret}", founder_links::PATH)
    } else if req
        .signed_in()
        .is_some_and(|wallet| req.site.may_found(wallet))
    {
        "/found/group".to_owned()
    } else {
        return Ok(None);
    };
    let currency = plan
        .denom
        .as_deref()
        .and_then(books::currency)
        .unwrap_or_default();
    let query = [
        ("name", name),
        ("currency", currency),
        ("then", req.uri.path()),
    ];
    Ok(Some(paths::with(&wizard, &query)))
}
