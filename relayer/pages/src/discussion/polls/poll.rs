//! A stored poll, and the count of its answers.

use std::collections::HashSet;

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::{Kind, PollAnswer, Post, anchors, read_post};
use folkmoot_services::membership::with_partners_at;
use folkmoot_words::{Words, say};
use serde::{Deserialize, Serialize};

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;

/// The thread that holds a group's polls.
pub(super) const POLLS: &str = "polls";

/// A poll's settings, stored as JSON in its post. The post's text is the question.
#[derive(Serialize, Deserialize)]
pub(super) struct Details {
    pub(super) choices: Vec<Choice>,
    /// Block time, in Unix seconds.
    pub(super) closes_at: u64,
    /// In an election, the question is the name of a role.
    pub(super) is_election: bool,
    /// The index of each answer's choice, if it was given on another host or its author has erased it. Who answered isn't known.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) imported_answers: Vec<u32>,
}

#[derive(Serialize, Deserialize, PartialEq)]
pub(super) struct Choice {
    pub(super) label: String,
    /// The candidate's seat, in an election.
    pub(super) seat: Option<SeatId>,
    /// When the candidate was admitted. See [`anchors::seat_since`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) seat_since: Option<i64>,
}

/// A poll with its answers.
pub(super) struct Poll {
    pub(super) post: Post,
    pub(super) details: Details,
    pub(super) answers: Vec<PollAnswer>,
}

impl Details {
    /// Returns `None` if the poll was deleted.
    pub(super) fn of(post: &Post) -> Option<Self> {
        serde_json::from_str(&post.details).ok()
    }

    /// Relabels the candidates of an election.
    pub(super) fn name_candidates(&mut self, name: impl Fn(SeatId) -> String) {
        for choice in &mut self.choices {
            if let Some(seat) = choice.seat {
                choice.label = name(seat);
            }
        }
    }

    /// Shortens the stored label "Ben (2)" to "Ben", unless there is another Ben or member 2 has another name now.
    fn drop_member_numbers(&mut self, req: &RequestContext, group: &Group) {
        for choice in &mut self.choices {
            if let Some(seat) = choice.seat
                && let Some(name) = choice.label.strip_suffix(&format!(" ({seat})"))
                && req.member_name(group, seat) == req.words.foreign(name)
            {
                choice.label = name.to_owned();
            }
        }
    }

    /// Whether the member stayed until the poll closed, or is still there.
    pub(super) fn counts(&self, seat: &SeatView) -> bool {
        seat.left_at.is_none_or(|at| at >= self.closes_at)
    }

    pub(super) fn title(&self, words: &Words, post: &Post) -> String {
        match self.is_election {
            true => say!(words, "election-of", role = words.preset_label(&post.text)),
            false => words.foreign(&post.text),
        }
    }
}

impl Poll {
    /// Returns the details to store if the poll closes now. They have the stored labels, and so no private names.
    pub(super) fn closed_details(&self, now: u64) -> Result<Details, Refusal> {
        let mut stored = Details::of(&self.post).ok_or_else(|| Refusal::missing("no-such-path"))?;
        stored.closes_at = stored.closes_at.min(now);
        Ok(stored)
    }

    /// Returns a choice's label for exports, in which a public candidate keeps their member number.
    pub(super) fn exported_label(&self, choice: &Choice) -> String {
        let mut stored = Details::of(&self.post)
            .into_iter()
            .flat_map(|one| one.choices);
        let candidate = stored
            .find(|one| one.seat.is_some() && one.seat == choice.seat && !one.label.is_empty());
        candidate.map_or_else(|| choice.label.clone(), |one| one.label)
    }

    pub(super) async fn read(
        req: &RequestContext,
        group: &Group,
        id: &str,
    ) -> Result<Self, Refusal> {
        let missing = || Refusal::missing("no-such-path");
        let post = read_post(req.services(), group, id.parse().map_err(|_| missing())?).await?;
        let details = Details::of(&post).filter(|_| post.kind == Kind::Poll);
        let (mut details, mut answers) = (
            details.ok_or_else(missing)?,
            req.site
                .db
                .posts()
                .answers(&req.chain, group, post.id)
                .await?,
        );
        if req.profile(group).privacy.hides_names() {
            details.name_candidates(|seat| req.member_name(group, seat));
        } else {
            details.drop_member_numbers(req, group);
        }
        // A member who leaves before the poll closes no longer counts, and neither do a former partner's members.
        let asked = with_partners_at(&req.chain, group, details.closes_at);
        answers.retain(|PollAnswer { author, .. }| {
            let home = asked
                .iter()
                .find(|home| author.is_direct() || home.address() == author.home);
            home.and_then(|home| home.state.seats.get(author.seat))
                .is_some_and(|seat| details.counts(seat))
        });
        let imported = details.imported_answers.iter();
        answers.extend(imported.map(|choice| PollAnswer {
            choice: *choice,
            ..PollAnswer::default()
        }));
        Ok(Self {
            post,
            details,
            answers,
        })
    }

    pub(super) fn is_open(&self, req: &RequestContext) -> bool {
        req.now() < self.details.closes_at
    }

    /// Counts the members who could answer.
    pub(super) fn electorate(&self, req: &RequestContext, group: &Group) -> usize {
        let groups = with_partners_at(&req.chain, group, self.details.closes_at).into_iter();
        let seats = groups
            .flat_map(|home| home.state.seats.all())
            .filter(|seat| !seat.holder.is_group());
        let asked =
            seats.filter(|seat| seat.since <= self.details.closes_at && self.details.counts(seat));
        let people: HashSet<_> = asked.map(|seat| seat.holder.keys()).collect();
        people.len().max(self.answers.len())
    }

    /// Returns each choice with its count, highest first.
    pub(super) fn result(&self) -> Vec<(&Choice, usize)> {
        let count = |place| {
            self.answers
                .iter()
                .filter(|answer| answer.choice == place)
                .count()
        };
        let mut all: Vec<_> = (0..)
            .zip(&self.details.choices)
            .map(|(place, choice)| (choice, count(place)))
            .collect();
        all.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        all
    }

    /// Returns the choices with the highest count, or none if nobody answered.
    pub(super) fn leaders(&self) -> Vec<&Choice> {
        let all = self.result();
        let most = all.first().map_or(0, |(_, count)| *count);
        let leaders = all
            .into_iter()
            .filter(|(_, count)| *count == most && most > 0);
        leaders.map(|(choice, _)| choice).collect()
    }

    /// Returns the sole winner of an election, unless their seat was lost in a rollback.
    pub(super) fn winner(&self, group: &Group) -> Option<SeatId> {
        match self.leaders()[..] {
            [only] => only.seat.filter(|seat| {
                anchors::is_same_seat(group, *seat, only.seat_since.unwrap_or(anchors::UNANCHORED))
            }),
            _ => None,
        }
    }

    pub(super) fn verdict(&self, words: &Words) -> String {
        let leaders = self.leaders();
        let named = words.list(leaders.iter().map(|one| words.quoted(&one.label)));
        match leaders.len() {
            0 => say!(words, "poll-unanswered"),
            1 => say!(words, "poll-won", choice = named),
            _ => say!(words, "poll-tied", choices = named),
        }
    }
}

pub(super) fn path_of(group: &Group, poll: i64) -> String {
    paths::below(group.address(), &format!("polls/{poll}"))
}
