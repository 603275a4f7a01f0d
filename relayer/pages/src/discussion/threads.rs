//! The pages for threads and announcements, and the proposal that a thread can become.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_journal::Group;
use folkmoot_services::deletion::delete_post;
use folkmoot_services::discussion::comments::readers_of;
use folkmoot_services::discussion::files::{NewFile, of_announcement, start_thread_with};
use folkmoot_services::discussion::threads::routes::NewThread;
use folkmoot_services::discussion::threads::{self, Activity, MAX_TEXT, Thread};
use folkmoot_services::discussion::{is_own, topics};
use folkmoot_services::groups::state;
use folkmoot_services::member_names::is_member_name;
use folkmoot_services::permissions::Operation;
use folkmoot_services::proposal_content;
use folkmoot_services::register::members::MemberList;
use folkmoot_services::subscriptions::{contact, reach};
use folkmoot_words::say;

use super::files::{self, Attachment, Destination};
use super::kinds;
use super::tasks::TaskCard;
use super::thread::Discussion;
use crate::describe::authors::{Names, shown_title};
use crate::describe::{cards, tasks};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::{
    Chip, Form, FormScreen, Link, Page, Pager, ProposalCard, Prose, Text, Tone, UnreachedMembers,
};

/// The query parameter with which a proposal's form names the thread that it came from.
pub(crate) const PARAMETER: &str = "thread";

#[derive(Template)]
#[template(path = "screens/thread.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    chip: Option<Chip>,
    byline: String,
    unreached: Option<UnreachedMembers>,
    task: Option<TaskCard<'a>>,
    text: Option<Prose>,
    /// The file that was sent with an announcement.
    enclosure: Option<Attachment>,
    /// Deletes that file.
    remove_enclosure: Option<Form<'a>>,
    /// The proposals that came from the thread.
    proposals: Vec<ProposalCard>,
    /// The links to a plain motion, and to the other kinds of proposal.
    propose: Option<(Link, Link)>,
    discussion: Discussion<'a>,
    upload: Form<'a>,
    is_announcement: bool,
    delete: Option<Form<'a>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Discussion,
    Announcement,
}

pub(crate) async fn start(req: &RequestContext) -> Reply {
    compose(req, Purpose::Discussion).await
}

pub(crate) async fn announce(req: &RequestContext) -> Reply {
    compose(req, Purpose::Announcement).await
}

async fn compose(req: &RequestContext, purpose: Purpose) -> Reply {
    let group = req.group()?;
    let (name, about) = match purpose {
        Purpose::Discussion => ("thread", "about-thread"),
        Purpose::Announcement if req.site.outbox.is_enabled() => {
            ("announcement", "about-announcement")
        }
        Purpose::Announcement => ("announcement", "about-unmailed-announcement"),
    };
    let mut page = Page::named(req, name);
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let mut form = Form::new(req, name);
    let title = form.line("title", MAX_TITLE);
    let text = form.lines("text", MAX_TEXT);
    form.describe_as("thread-text");
    let mut intro = vec![Text::from(req.t(about))];
    let mut file_name = None;
    if purpose == Purpose::Announcement {
        file_name = files::enclosure(&mut form);
        intro.extend(about_list(req, group).await?);
    }
    if let Some((title, text)) = form.submitted(title.zip(text)) {
        let thread = NewThread {
            title,
            text,
            is_announcement: purpose == Purpose::Announcement,
        };
        let started = match &file_name {
            Some(name) => {
                let content = &req.file;
                let file = NewFile { name, content };
                Box::pin(start_thread_with(req.services(), group, thread, file)).await
            }
            None => threads::start(req.services(), group, thread).await,
        };
        let next = started.map(|id| paths::thread(group.address(), id));
        page.attempt_form(&mut form, next.map(Answer::redirect));
    }
    intro.push(readers_of(req.services(), group, "").into());
    let mut screen = FormScreen::new(form).intro(intro);
    screen.tabs = kinds::tabs(req, group, name);
    screen.show_on(&mut page);
    page.finish()
}

/// Says how the caller's announcement reaches the members who haven't signed in, if there are any.
async fn about_list(req: &RequestContext, group: &Group) -> Result<Vec<Text>, Refusal> {
    let cx = req.services();
    if MemberList::of(cx, group).without_seats().next().is_none() {
        return Ok(Vec::new());
    }
    if !req.site.outbox.is_enabled() {
        return Ok(vec![req.t("about-printed-announcement").into()]);
    }
    if !threads::may_announce_to_list(cx, group) {
        return Ok(vec![req.t("about-members-announcement").into()]);
    }
    let mut about = vec![Text::from(req.t("about-officers-announcement"))];
    if contact::reply_address(cx.db, group.address())
        .await?
        .is_none()
    {
        about.push(if cx.may(group, Operation::DownloadRegister) {
            let page = paths::below(group.address(), "reply-address");
            req.link("reply-address-set", page)
        } else {
            req.t("reply-address-missing").into()
        });
    }
    Ok(about)
}

pub(crate) async fn start_round(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::new(req, req.t("submit-round"));
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let mut form = Form::new(req, "round");
    let question = form.line("question", MAX_TITLE);
    if let Some(question) = form.submitted(question) {
        let opened = topics::open_round(req.services(), group, &question).await;
        page.redirect_after(opened.map(|id| paths::topic(group.address(), id)));
    }
    let mut screen = FormScreen::new(form).intro([req.t("how-rounds-go")]);
    screen.tabs = kinds::tabs(req, group, "round");
    screen.show_on(&mut page);
    page.finish()
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "talk");
    let Some(visitor) = require_author(&mut page, group).await? else {
        return page.finish();
    };
    let thread = threads::read(req.services(), group, req.id()?).await?;
    let post = &thread.post;
    let delete = Form::new(req, "delete-thread");
    if delete.is_sent() {
        delete_post(req.services(), post.id).await?;
        return Ok(Answer::redirect(paths::below(group.address(), "talk")));
    }
    let title = shown_title(req, thread.title());
    let mut page = Page::new(req, title.clone());
    let name = Names::of(req, group, &[post]).await?.full(&post.author());
    let day = req.words.day(post.at, req.clock());
    let proposals = threads::proposals_from(req.services(), group, &thread).await?;
    state::load_in(req.services(), group, &proposals).await?;
    let proposals = proposals
        .into_iter()
        .map(|proposal| cards::with_details(req, group, proposal, Vec::new()));
    let proposals: Vec<_> = proposals.collect();
    let text = Some(thread.text()).filter(|text| !text.is_empty());
    let text = text.map(|text| Prose::formatted(text, &|name| is_member_name(group, name)));
    let unreached = reach::of_announcement(req.services(), group, &thread).await?;
    let path = paths::thread(group.address(), post.id);
    let file = of_announcement(req.services(), group, &thread).await?;
    let mut discussion = Discussion::of_post(&mut page, group, &visitor, post).await?;
    let file = file.filter(|file| discussion.leave_out(file.id));
    let own_file = file.as_ref().filter(|file| is_own(req.services(), file));
    let screen = Screen {
        req,
        unreached: unreached.map(|found| UnreachedMembers::new(&mut page, group, &path, &found)),
        is_announcement: thread.is_announcement(),
        task: Box::pin(TaskCard::of(&mut page, group, &thread)).await,
        title,
        chip: chip(req, group, &thread),
        byline: say!(req.words, "started-by", name = name, day = day),
        text,
        enclosure: file.as_ref().and_then(|file| Attachment::of(req, file)),
        remove_enclosure: own_file.map(|file| {
            let mut form = Form::about(req, "delete", file.id);
            form.relabel(req.t("delete-enclosure"));
            form
        }),
        proposals,
        propose: propose_links(req, group, &thread),
        discussion,
        upload: files::upload_form(&mut page, group, Destination::Thread(post.id)).await,
        delete: (!thread.is_deleted() && is_own(req.services(), post)).then_some(delete),
    };
    page.screen(&screen);
    page.finish()
}

fn chip(req: &RequestContext, group: &Group, thread: &Thread) -> Option<Chip> {
    if let Some(task) = thread.task() {
        return Some(tasks::chip(req, group, &task));
    }
    let chip = || Chip::new(req.t("is-announcement"), Tone::Warn);
    thread.is_announcement().then(chip)
}

/// The links have only the thread's ID, because its private text must not appear in a URL.
fn propose_links(req: &RequestContext, group: &Group, thread: &Thread) -> Option<(Link, Link)> {
    if thread.task().is_some() || thread.is_announcement() {
        return None;
    }
    req.proposer_in(group).ok()?;
    let id = thread.post.id.to_string();
    let link = |label, page| {
        let path = paths::below(group.address(), page);
        req.nav_link(label, paths::with(&path, &[(PARAMETER, &id)]))
    };
    Some((
        link("thread-propose", "propose/statement"),
        link("thread-propose-other", "propose"),
    ))
}

/// Returns one page of a group's threads, with the latest activity first.
pub(super) async fn cards(
    page: &mut Page<'_>,
    group: &Group,
) -> Result<(Vec<ProposalCard>, Pager), Refusal> {
    let req = page.req;
    let all = threads::by_activity(req.services(), group).await?;
    let posts: Vec<_> = all.iter().map(|(thread, _)| &thread.post).collect();
    let names = Names::of(req, group, &posts).await?;
    page.export(
        "threads",
        ["title", "member", "when"],
        &all,
        |(thread, _)| {
            let Link { label, href } = link(req, group, thread);
            [
                Text::link(label, href),
                names.exported(&thread.post.author()),
                req.instant(thread.post.at),
            ]
        },
    );
    let (shown, pager) = page.paginate("threads", all);
    let cards = shown
        .iter()
        .map(|(thread, activity)| card(req, group, &names, thread, activity));
    Ok((cards.collect(), pager))
}

/// Returns the threads with the latest activity, each with its time in Unix seconds.
pub(crate) async fn latest(
    req: &RequestContext,
    group: &Group,
    limit: usize,
) -> Result<Vec<(u64, ProposalCard)>, Refusal> {
    let mut latest = threads::by_activity(req.services(), group).await?;
    latest.truncate(limit);
    let posts: Vec<_> = latest.iter().map(|(thread, _)| &thread.post).collect();
    let names = Names::of(req, group, &posts).await?;
    let dated = latest.iter().map(|(thread, activity)| {
        (
            activity.latest_at,
            card(req, group, &names, thread, activity),
        )
    });
    Ok(dated.collect())
}

fn link(req: &RequestContext, group: &Group, thread: &Thread) -> Link {
    Link {
        label: shown_title(req, thread.title()),
        href: paths::thread(group.address(), thread.post.id),
    }
}

fn card(
    req: &RequestContext,
    group: &Group,
    names: &Names<'_>,
    thread: &Thread,
    activity: &Activity,
) -> ProposalCard {
    let author = thread.post.author();
    let mut details = match thread.task() {
        Some(task) => tasks::facts(req, group, &task),
        None => vec![names.full(&author)],
    };
    details.push(say!(req.words, "thread-replies", count = activity.replies));
    details.push(req.words.day(activity.latest_at, req.clock()));
    ProposalCard {
        avatar: Some(names.avatar(&author)),
        details,
        chip: chip(req, group, thread),
        ..ProposalCard::new(link(req, group, thread))
    }
}

/// Prefills a proposal form from the thread that the query names, if any.
pub(crate) async fn fill_in(form: &mut Form<'_>, group: &Group) -> Result<(), Refusal> {
    let req = form.req;
    if let Ok(id) = req.query_param(PARAMETER).parse() {
        let thread = threads::read(req.services(), group, id).await?;
        form.preset("title", thread.title());
        form.preset("text", thread.text());
        if let Some(coin) = thread.task().and_then(|task| task.amount) {
            form.preset("amount", req.words.amount(coin.amount, &coin.denom));
        }
    }
    Ok(())
}

/// Links the proposal that is being prepared to the thread that the query names, if any.
pub(crate) async fn note_proposal(
    req: &RequestContext,
    group: &Group,
    title: &str,
    spec: Option<&ProposalSpec>,
) -> Result<(), Refusal> {
    if let Ok(id) = req.query_param(PARAMETER).parse() {
        let is_draft = req.form_value("button") == "draft";
        let hash = spec.and_then(proposal_content::of_spec);
        threads::note_proposal(req.services(), group, id, title, hash, is_draft).await?;
    }
    Ok(())
}
