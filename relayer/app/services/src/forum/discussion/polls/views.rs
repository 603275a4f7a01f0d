//! Polls as the REST API returns them.

use folkmoot_journal::Group;

use super::poll::{Details, Poll, list};
use super::routes::{PollChoice, PollResult, PollSummary};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::posts::post::Post;
use crate::forum::discussion::authors::PartnerAuthors;

/// Returns one page of a group's polls, newest first.
pub async fn page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<PollSummary>, Error> {
    let polls = list(cx, group).await?;
    let request = PageRequest::<i64>::new(query)?;
    let rest = polls
        .iter()
        .filter(|poll| request.after.is_none_or(|after| poll.post.id < after));
    let page = request.take(rest, |poll| poll.post.id);
    let posts: Vec<_> = page.items.iter().map(|poll| &poll.post).collect();
    let authors = PartnerAuthors::of(cx, &posts).await?;
    Ok(page.map(|poll| summary(cx, group, &authors, &poll.post, &poll.details)))
}

pub async fn show(cx: Context<'_>, group: &Group, id: i64) -> Result<PollResult, Error> {
    let poll = Poll::read(cx, group, id).await?;
    let authors = PartnerAuthors::of(cx, &[&poll.post]).await?;
    let available = poll.availability(cx, group, usize::MAX).await?;
    let counts = poll.counts().into_iter().enumerate();
    let choices = counts.map(|(index, (choice, answers))| {
        let members = available
            .iter()
            .filter(|member| member.dates.contains(&index));
        PollChoice {
            label: plain(&choice.label),
            seat: choice.seat,
            answers,
            at: choice.at,
            names: members.map(|member| plain(&member.name)).collect(),
        }
    });
    let is_for_date = poll.details.is_for_date();
    Ok(PollResult {
        poll: summary(cx, group, &authors, &poll.post, &poll.details),
        choices: choices.collect(),
        electorate: poll.electorate(cx.chain, group),
        own_answer: poll.own_answer(cx, group).filter(|_| !is_for_date),
        own_dates: poll.own_choices(cx, group).filter(|_| is_for_date),
    })
}

/// Removes the marks that isolate a name for display.
fn plain(shown: &str) -> String {
    shown.replace(['\u{2068}', '\u{2069}'], "")
}

fn summary(
    cx: Context<'_>,
    group: &Group,
    authors: &PartnerAuthors,
    post: &Post,
    details: &Details,
) -> PollSummary {
    let (author, author_group) = authors.as_fields(cx.words, group, &post.author());
    PollSummary {
        id: post.id,
        question: post.text.clone(),
        is_election: details.is_election,
        author,
        author_group,
        opened_at: post.at,
        closes_at: details.closes_at,
        is_open: details.is_open(cx.now()),
    }
}
