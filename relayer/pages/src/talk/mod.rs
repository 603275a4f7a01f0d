//! Discussion: comments, sharing rounds, drafts, meetings, files and polls. Only signed-in members can read them, and
//! they are never written to the chain or to a log.

mod anchors;
pub(crate) mod files;
pub(crate) mod polls;
mod store;

use folkmoot_api::limits::{MAX_TITLE, MAX_URI};
use folkmoot_api::msg::ProposalSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

pub(crate) use anchors::anchor_older_posts;
pub(crate) use store::Talk;
pub use store::TalkError;
use store::{Kind, Post};

use crate::intake::Refusal;
use crate::paths;
use crate::respond::{Answer, Reply};
use crate::signing::require_sign_in;
use crate::ui::{Control, Filled, Form, Page, Text};
use crate::views::content;
use crate::visit::Visit;

/// The thread that holds a group's sharing rounds and drafts.
const TOPICS: &str = "topics";
const MEETINGS: &str = "meetings";
/// The longest comment, in bytes.
const MAX_WORDS: usize = 4_000;

/// Returns the signed-in member's seat. Without a session, it adds the sign-in form and returns `None`.
fn speaker(page: &mut Page<'_>, group: &Group) -> Result<Option<SeatId>, Refusal> {
    let seat = |wallet| {
        group
            .state
            .seats
            .of(wallet)
            .map(|seat| seat.seat)
            .ok_or_else(|| Refusal::forbidden("not-a-member"))
    };
    require_sign_in(page).map(seat).transpose()
}

/// Builds a post by the signed-in member.
fn post(
    visit: &Visit,
    group: &Group,
    thread: &str,
    kind: Kind,
    text: String,
    details: String,
) -> Result<Post, Refusal> {
    let wallet = visit
        .signed_in()
        .ok_or_else(|| Refusal::forbidden("signed-out"))?;
    let seat = group
        .state
        .seats
        .of(wallet)
        .ok_or_else(|| Refusal::forbidden("not-a-member"))?;
    Ok(Post {
        id: 0,
        group: group.address().to_owned(),
        thread: thread.to_owned(),
        seat: seat.seat.0,
        wallet: wallet.to_owned(),
        at: visit.clock(),
        text,
        details,
        kind,
        seat_since: anchors::seat_since(group, seat.seat),
        opening: anchors::opening(group, thread),
    })
}

async fn add(
    visit: &Visit,
    group: &Group,
    thread: &str,
    kind: Kind,
    text: String,
    details: String,
) -> Result<i64, Refusal> {
    let post = post(visit, group, thread, kind, text, details)?;
    visit.site.talk.add(&post).await
}

fn path_of(group: &Group, topic: i64) -> String {
    paths::below(group.address(), &format!("talk/{topic}"))
}

/// Lists a group's sharing rounds, drafts and meetings.
pub(crate) async fn index(visit: &Visit) -> Reply {
    let group = visit.group()?;
    let mut page = Page::named(visit, "talk");
    page.say("talk-is-private");
    if speaker(&mut page, group)?.is_none() {
        return page.done();
    }
    page.buttons([visit.link("page-polls", paths::below(group.address(), "polls"))]);
    let topics = visit.site.talk.thread(group, TOPICS).await?;
    for (id, kind) in [("drafts", Kind::Draft), ("rounds", Kind::Round)] {
        let shown = topics
            .iter()
            .rev()
            .filter(|one| one.kind == kind && (kind == Kind::Round || !one.text.is_empty()));
        page.table(id, ["title", "member", "when"], shown, |one| {
            [
                Text::link(title(visit, one), path_of(group, one.id)),
                visit.seat_link(group, SeatId(one.seat)),
                visit.instant(one.at),
            ]
        });
    }
    let mut form = Form::new(visit, "round");
    let question = form.line("question", MAX_TITLE);
    if let Some(question) = form.taken(question) {
        page.attempt(
            add(visit, group, TOPICS, Kind::Round, question, String::new())
                .await
                .map(|id| Answer::at(path_of(group, id))),
        );
    }
    page.form(form);
    announcements(&mut page, group).await?;
    page.text(visit.link("page-my-words", "/my-words"));
    page.done()
}

/// A meeting that a member has announced.
pub(crate) struct Meeting {
    pub(crate) id: i64,
    pub(crate) title: String,
    /// Unix seconds.
    pub(crate) at: u64,
    pub(crate) link: String,
}

/// Returns a group's meetings in chronological order.
pub(crate) async fn meetings(visit: &Visit, group: &Group) -> Result<Vec<Meeting>, Refusal> {
    let meeting = |post: Post| {
        serde_json::from_str(&post.details)
            .ok()
            .map(|(at, link)| Meeting {
                id: post.id,
                title: post.text,
                at,
                link,
            })
    };
    let mut all: Vec<_> = visit
        .site
        .talk
        .thread(group, MEETINGS)
        .await?
        .into_iter()
        .filter_map(meeting)
        .collect();
    all.sort_by_key(|one| one.at);
    Ok(all)
}

async fn announcements(page: &mut Page<'_>, group: &Group) -> Result<(), Refusal> {
    let (visit, words) = (page.visit, &page.visit.words);
    let all = meetings(visit, group).await?;
    page.table(
        "meetings",
        ["title", "when", "link"],
        all.iter().rev(),
        |one| {
            [
                words.foreign(&one.title).into(),
                visit.when(one.at),
                Text::uri(&one.link),
            ]
        },
    );
    page.heading("announce-meeting");
    let mut form = Form::new(visit, "meeting");
    let (title, details) = (
        form.line("title", MAX_TITLE),
        form.instant("when", Control::Minute)
            .zip(form.line("link", MAX_URI)),
    );
    if !form.raw("link").starts_with("https://") {
        form.fault("link", say!(words, "fault-link"));
    }
    if let Some((title, details)) = form.taken(title.zip(details)) {
        page.attempt(
            add(
                visit,
                group,
                MEETINGS,
                Kind::Meeting,
                title,
                serde_json::json!(details).to_string(),
            )
            .await
            .map(|_| Answer::at(visit.here())),
        );
    }
    page.form(form);
    Ok(())
}

fn title(visit: &Visit, topic: &Post) -> String {
    if topic.text.is_empty() {
        say!(visit.words, "deleted")
    } else {
        visit.words.foreign(&topic.text)
    }
}

/// The largest draft in bytes, including its saved form.
const MAX_DRAFT: usize = 64_000;

/// Shares a draft proposal with the group, and redirects to it.
pub(crate) async fn share_draft(visit: &Visit, group: &Group, spec: ProposalSpec) -> Reply {
    let draft = serde_json::json!([spec, Filled::shared(visit)]).to_string();
    if draft.len() > MAX_DRAFT {
        return Err(Refusal::forbidden("refused").because(format!(
            "a draft may take {MAX_DRAFT} bytes; this one takes {}",
            draft.len()
        )));
    }
    Ok(Answer::at(path_of(
        group,
        add(visit, group, TOPICS, Kind::Draft, spec.title, draft).await?,
    )))
}

/// Shows a sharing round or a draft.
pub(crate) async fn topic(visit: &Visit) -> Reply {
    let group = visit.group()?;
    let mut page = Page::named(visit, "talk");
    let Some(seat) = speaker(&mut page, group)? else {
        return page.done();
    };
    let topic = visit.site.talk.get(visit.id()?).await?;
    if !topic.belongs_to(group) || topic.thread != TOPICS {
        return Err(Refusal::missing("no-such-path"));
    }
    let mut page = Page::new(visit, title(visit, &topic));
    page.facts([("member", visit.seat_link(group, SeatId(topic.seat)))]);
    if let Ok((spec, filled)) = serde_json::from_str::<(ProposalSpec, Filled)>(&topic.details) {
        page.warning(say!(visit.words, "is-a-draft"));
        content::preview(&mut page, group, &spec);
        if is_own(visit, &topic) {
            page.form(filled.again(visit, "open-draft"));
            page.form(Form::about(visit, "delete", topic.id));
        }
    }
    let kind = if topic.kind == Kind::Round {
        Kind::Share
    } else {
        Kind::Remark
    };
    let posts = conversation(&mut page, group, seat, &topic.id.to_string(), kind).await?;
    if kind == Kind::Share {
        order(&mut page, group, SeatId(topic.seat), &posts);
    }
    page.done()
}

/// Shows the speaking order, starting with the member who opened the round. It isn't enforced, so absent members delay
/// nobody.
fn order(page: &mut Page<'_>, group: &Group, first: SeatId, posts: &[Post]) {
    let visit = page.visit;
    let people = group
        .state
        .seats
        .held()
        .filter(|seat| matches!(seat.holder, Holder::Keys { .. }));
    let mut circle: Vec<SeatId> = people.map(|seat| seat.seat).collect();
    circle.sort_by_key(|seat| *seat < first);
    let has_spoken = |seat: &SeatId| posts.iter().any(|post| post.seat == seat.0);
    let next = circle.iter().copied().find(|seat| !has_spoken(seat));
    page.table("circle", ["member", "status"], circle, |seat| {
        let state = match has_spoken(&seat) {
            true => visit.say("has-spoken"),
            false if Some(seat) == next => visit.say("col-next"),
            false => Text::default(),
        };
        [visit.seat_link(group, seat), state]
    });
}

/// Shows the discussion of a proposal.
pub(crate) async fn thread(visit: &Visit) -> Reply {
    let (group, proposal) = visit.proposal()?;
    let mut page = Page::named(visit, "talk");
    page.facts([("proposal", visit.proposal_link(group, proposal))]);
    page.say("talk-is-private");
    if let Some(seat) = speaker(&mut page, group)? {
        let thread = anchors::thread_of(proposal.view.proposal);
        conversation(&mut page, group, seat, &thread, Kind::Remark).await?;
        files::attach(&mut page, group, &thread).await;
    }
    page.done()
}

async fn conversation(
    page: &mut Page<'_>,
    group: &Group,
    seat: SeatId,
    thread: &str,
    kind: Kind,
) -> Result<Vec<Post>, Refusal> {
    let visit = page.visit;
    erase(page).await?;
    let posts = visit.site.talk.thread(group, thread).await?;
    if kind == Kind::Share {
        page.say("how-rounds-go");
    }
    show(page, &posts, |post| {
        visit.seat_link(group, SeatId(post.seat))
    });
    let mut form = Form::new(visit, "post");
    let words = form.lines("words", MAX_WORDS);
    if let Some(words) = form.taken(words) {
        page.attempt(
            add(visit, group, thread, kind, words, String::new())
                .await
                .map(|_| Answer::at(visit.here())),
        );
    }
    if kind == Kind::Remark || form.is_sent() || posts.iter().all(|post| post.seat != seat.0) {
        page.form(form);
    }
    Ok(posts)
}

fn show(page: &mut Page<'_>, posts: &[Post], head: impl Fn(&Post) -> Text) {
    let (visit, (shown, others)) = (page.visit, page.part("posts", posts.iter().collect()));
    page.cards(shown, |page, post| {
        page.text(head(post).noted(visit.words.instant(post.at)));
        if post.text.is_empty() {
            return page.say("deleted");
        }
        match post.kind {
            Kind::File => files::show(page, post),
            _ => page.text(Text::quote(&post.text)),
        }
        if is_own(visit, post) {
            page.form(Form::about(visit, "delete", post.id));
        }
    });
    page.buttons(others);
}

/// Whether the signed-in wallet wrote the post, or belongs to the same person as the wallet that did. A member who
/// takes over a seat doesn't own its earlier posts.
fn is_own(visit: &Visit, post: &Post) -> bool {
    let holder = visit
        .model
        .group(&post.group)
        .and_then(|group| group.state.seats.of(&post.wallet))
        .map(|seat| &seat.holder);
    let of_one_person = holder
        .filter(|holder| matches!(holder, Holder::Keys { signatures: 1, .. }))
        .map(Holder::keys);
    visit
        .signed_in()
        .is_some_and(|own| own == post.wallet || of_one_person.unwrap_or_default().contains(&own))
}

async fn erase(page: &mut Page<'_>) -> Result<(), Refusal> {
    let visit = page.visit;
    if let Some(id) = visit
        .sent("form")
        .strip_prefix("delete")
        .and_then(|id| id.parse().ok())
    {
        if !is_own(visit, &visit.site.talk.get(id).await?) {
            return Err(Refusal::forbidden("not-yours"));
        }
        page.attempt(
            visit
                .site
                .talk
                .erase(id)
                .await
                .map(|()| Answer::at(visit.here())),
        );
    }
    Ok(())
}

/// Lists all of a wallet's posts for export or deletion, even after the member has left.
pub(crate) async fn own(visit: &Visit) -> Reply {
    let mut page = Page::named(visit, "my-words");
    let Some(wallet) = require_sign_in(&mut page) else {
        return page.done();
    };
    erase(&mut page).await?;
    let posts = visit.site.talk.of_wallet(wallet).await?;
    if visit.asked("format") == "json" {
        let answers = visit.site.talk.answers_of(wallet).await?;
        let exported = posts
            .iter()
            .chain(&answers)
            .map(|post| exported(visit, post));
        return Ok(Answer::File(
            "my-words.json".to_owned(),
            format!("{:#}", exported.collect::<serde_json::Value>()).into(),
        ));
    }
    page.buttons([visit.link("download-words", "/my-words?format=json")]);
    show(&mut page, &posts, |post| visit.group_link(&post.group));
    page.done()
}

fn exported(visit: &Visit, post: &Post) -> serde_json::Value {
    let mut exported = serde_json::json!({
        "group": post.group,
        "thread": post.thread,
        "at": crate::ui::rfc3339(post.at),
        "text": post.text,
        "details": serde_json::from_str::<serde_json::Value>(&post.details).ok(),
    });
    if post.kind == Kind::File {
        exported["download"] =
            format!("{}{}", visit.site.settings.origin, files::path_of(post)).into();
    }
    exported
}
