//! The pages for polls and elections, and the proposal that a result can become.

mod dates;
mod list;
mod screen;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::polls::Poll;
use folkmoot_words::{Words, say};

use crate::error::Refusal;
use crate::register::Privacy;
use crate::signing::author::require_author;
use crate::ui::{Form, Page};

pub(crate) use dates::ask_for_date;
pub(crate) use list::{index, latest, matching};
pub(crate) use screen::show;

/// Prefills a proposal form with the result of the poll that the query names, if any. Returns false if the visitor must
/// sign in first, because only members can read a poll.
pub(crate) async fn fill_in(
    page: &mut Page<'_>,
    form: &mut Form<'_>,
    group: &Group,
) -> Result<bool, Refusal> {
    let req = page.req;
    if req.query_param("poll").is_empty() {
        return Ok(true);
    }
    if require_author(page, group).await?.is_none() {
        return Ok(false);
    }
    let id = req.query_param("poll").parse();
    let id = id.map_err(|_| Refusal::missing("no-such-path"))?;
    let mut poll = Poll::read(req.services(), group, id).await?;
    if req.profile(group).privacy == Privacy::Names {
        // The proposal's text will be public.
        let number = |seat: SeatId| say!(req.words, "member-number", seat = seat.to_string());
        poll.details.name_candidates(number);
    }
    if poll.details.is_open(req.now()) {
        return Err(Refusal::conflict("poll-open"));
    }
    // Proposals can't contain invisible characters, which include bidirectional isolates.
    let words = &Words {
        isolates: false,
        ..req.words.clone()
    };
    let title = poll.details.title(words, &poll.post);
    let head = say!(
        words,
        "poll-quoted",
        title = words.quoted(&title),
        at = words.full_moment(poll.details.closes_at)
    );
    let rows = poll
        .result()
        .into_iter()
        .map(|(choice, count)| format!("{}: {count}", choice.label));
    let text: Vec<String> = [head]
        .into_iter()
        .chain(rows)
        .chain([poll.verdict(words)])
        .collect();
    form.preset("text", text.join("\n"));
    form.preset("title", title);
    if let Some(seat) = poll.winner(group) {
        form.preset("seat", seat);
        form.preset("role", &poll.post.text);
    }
    Ok(true)
}
