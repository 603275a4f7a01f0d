//! A group's discussion page, with its sharing rounds and draft proposals.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::comments::conversation;
use super::meetings::announcements;
use super::posts::{add_post, is_own, require_seat};
use super::store::{Kind, Post};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext, Submission};
use crate::ui::{Form, Page, Text};
use crate::views::content;

/// The thread that holds a group's sharing rounds and drafts.
const TOPICS: &str = "topics";

/// The largest draft in bytes, including its saved form.
const MAX_DRAFT: usize = 64_000;

fn path_of(group: &Group, topic: i64) -> String {
    paths::below(group.address(), &format!("talk/{topic}"))
}

/// Lists a group's sharing rounds, drafts and meetings.
pub(crate) async fn index(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "talk");
    page.say("talk-is-private");
    if require_seat(&mut page, group).await?.is_none() {
        return page.finish();
    }
    page.buttons([req.link("page-polls", paths::below(group.address(), "polls"))]);
    let topics = req.site.db.thread(group, TOPICS).await?;
    for (id, kind) in [("drafts", Kind::Draft), ("rounds", Kind::Round)] {
        let shown = topics
            .iter()
            .rev()
            .filter(|one| one.kind == kind && (kind == Kind::Round || !one.text.is_empty()));
        page.table(id, ["title", "member", "when"], shown, |one| {
            [
                Text::link(title(req, one), path_of(group, one.id)),
                req.seat_link(group, SeatId(one.seat)),
                req.instant(one.at),
            ]
        });
    }
    let mut form = Form::new(req, "round");
    let question = form.line("question", MAX_TITLE);
    if let Some(question) = form.submitted(question) {
        page.attempt(
            add_post(req, group, TOPICS, Kind::Round, question, String::new())
                .await
                .map(|id| Answer::redirect(path_of(group, id))),
        );
    }
    page.form(form);
    announcements(&mut page, group).await?;
    page.text(req.link("page-my-words", "/my-words"));
    page.finish()
}

fn title(req: &RequestContext, topic: &Post) -> String {
    if topic.text.is_empty() {
        say!(req.words, "deleted")
    } else {
        req.words.foreign(&topic.text)
    }
}

/// Shares a draft proposal with the group, and redirects to it.
pub(crate) async fn share_draft(req: &RequestContext, group: &Group, spec: ProposalSpec) -> Reply {
    let draft = serde_json::json!([spec, Submission::shared(req)]).to_string();
    if draft.len() > MAX_DRAFT {
        return Err(Refusal::forbidden("refused").because(format!(
            "a draft may take {MAX_DRAFT} bytes; this one takes {}",
            draft.len()
        )));
    }
    Ok(Answer::redirect(path_of(
        group,
        add_post(req, group, TOPICS, Kind::Draft, spec.title, draft).await?,
    )))
}

/// Shows a sharing round or a draft.
pub(crate) async fn topic(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "talk");
    let Some(seat) = require_seat(&mut page, group).await? else {
        return page.finish();
    };
    let topic = req.site.db.get(req.id()?).await?;
    if !topic.belongs_to(group) || topic.thread != TOPICS {
        return Err(Refusal::missing("no-such-path"));
    }
    let mut page = Page::new(req, title(req, &topic));
    page.facts([("member", req.seat_link(group, SeatId(topic.seat)))]);
    if let Ok((spec, submission)) =
        serde_json::from_str::<(ProposalSpec, Submission)>(&topic.details)
    {
        page.warning(say!(req.words, "is-a-draft"));
        content::preview(&mut page, group, &spec);
        if is_own(req, &topic) {
            page.form(submission.edit_button(req, "open-draft"));
            page.form(Form::about(req, "delete", topic.id));
        }
    }
    let kind = if topic.kind == Kind::Round {
        Kind::Share
    } else {
        Kind::Remark
    };
    let posts = conversation(&mut page, group, seat, &topic.id.to_string(), kind).await?;
    if kind == Kind::Share {
        speaking_order(&mut page, group, SeatId(topic.seat), &posts);
    }
    page.finish()
}

/// Shows the speaking order, starting with the member who opened the round. It isn't enforced, so absent members delay
/// nobody.
fn speaking_order(page: &mut Page<'_>, group: &Group, first: SeatId, posts: &[Post]) {
    let req = page.req;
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
            true => req.say("has-spoken"),
            false if Some(seat) == next => req.say("col-next"),
            false => Text::default(),
        };
        [req.seat_link(group, seat), state]
    });
}
