//! A stored poll, and the count of its answers.

use std::collections::HashSet;

use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Model, Seats};
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};
use serde::{Deserialize, Serialize};

use super::received;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::membership::with_partners_at;
use crate::base::permissions::Operation;
use crate::base::posts::anchors;
use crate::base::posts::post::{Author, Kind, Post};
pub(super) use crate::forum::discussion::access::POLLS;
use crate::forum::discussion::access::{participant, read_post, read_thread};
use crate::forum::discussion::store::{PollAnswer, Posts};

/// A poll's settings, stored as JSON in its post. The post's text is the question.
#[derive(Serialize, Deserialize)]
pub struct Details {
    pub choices: Vec<Choice>,
    /// Block time, in Unix seconds.
    pub closes_at: u64,
    /// In an election, the question is the name of a role.
    pub is_election: bool,
    /// Each answer's stored choice, if it was given on another host or its author has erased it. Who answered isn't known.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) imported_answers: Vec<u32>,
    /// The name that came with a poll from another site.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) author: Option<String>,
}

#[derive(Serialize, Deserialize, PartialEq, Eq)]
pub struct Choice {
    pub label: String,
    /// The candidate's seat, in an election.
    pub seat: Option<SeatId>,
    /// When the candidate was admitted. See [`anchors::seat_since`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) seat_since: Option<i64>,
    /// The suggested time in a poll for a date, in Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<u64>,
}

/// A poll as it is stored, without its answers and without private candidates' names.
pub struct Listed {
    pub post: Post,
    pub details: Details,
}

/// A poll with its answers. Only a poll for a date reveals who gave an answer.
pub struct Poll {
    pub post: Post,
    pub details: Details,
    pub(super) answers: Vec<PollAnswer>,
}

/// Returns a group's polls, newest first.
pub async fn list(cx: Context<'_>, group: &Group) -> Result<Vec<Listed>, Error> {
    let posts = read_thread(cx, group, POLLS).await?;
    Ok(posts.into_iter().rev().filter_map(Listed::of).collect())
}

/// Returns a poll's answers, without those of members and partners that left before it closed.
pub(crate) async fn counted_answers(
    cx: Context<'_>,
    group: &Group,
    poll: i64,
    closes_at: u64,
) -> Result<Vec<PollAnswer>, Error> {
    let mut answers = local_answers(cx.db, cx.chain, group, poll, closes_at).await?;
    let received = received::load(cx.db, group, poll).await?;
    if !received.is_empty() {
        let asked = with_partners_at(cx.chain, group, closes_at);
        let remote = asked.iter().filter(|home| home.remote().is_some());
        let homes: HashSet<&str> = remote.map(|home| home.address()).collect();
        let is_asked = |answer: &PollAnswer| homes.contains(answer.author.home.as_str());
        answers.extend(received.into_iter().filter(is_asked));
    }
    Ok(answers)
}

/// Like [`counted_answers`], for this site's members only.
pub(crate) async fn local_answers(
    db: &Database,
    chain: &Model,
    group: &Group,
    poll: i64,
    closes_at: u64,
) -> sqlx::Result<Vec<PollAnswer>> {
    let mut answers = Posts(db).answers(chain, group, poll).await?;
    let asked = with_partners_at(chain, group, closes_at);
    answers.retain(|PollAnswer { author, .. }| {
        let mut homes = asked.iter();
        let home = homes.find(|home| author.is_direct() || home.address() == author.home);
        let seat = home.and_then(|home| home.state.seats.get(author.seat));
        seat.is_some_and(|seat| seat.left_at.is_none_or(|at| at >= closes_at))
    });
    Ok(answers)
}

/// Returns how many voting members a group on another site reports, or 0 for a group on this one.
fn reported_people(group: &Group) -> usize {
    if group.remote().is_none() {
        return 0;
    }
    let partners = group.state.seats.held_by_groups().count();
    (group.state.about.group.core_seats as usize).saturating_sub(partners)
}

impl Listed {
    /// Returns `None` if the post isn't a poll, or was deleted.
    pub(super) fn of(post: Post) -> Option<Self> {
        let details = Details::of(&post).filter(|_| post.kind == Kind::Poll)?;
        Some(Self { post, details })
    }

    pub(super) async fn read(cx: Context<'_>, group: &Group, id: i64) -> Result<Self, Error> {
        let post = read_post(cx, group, id).await?;
        Self::of(post).ok_or_else(|| Error::missing("no-such-path"))
    }
}

impl Details {
    fn of(post: &Post) -> Option<Self> {
        Self::parse(&post.details)
    }

    /// Returns `None` if the poll was deleted.
    pub(crate) fn parse(stored: &str) -> Option<Self> {
        serde_json::from_slice(stored.as_bytes()).ok()
    }

    /// Returns the details to store, with more choices that name no member.
    pub(crate) fn with_anonymous(mut self, choices: impl IntoIterator<Item = u32>) -> String {
        self.imported_answers.extend(choices);
        self.imported_answers.sort_unstable();
        serde_json::json!(self).to_string()
    }

    /// Returns what every site has of a poll. An election stays on its site, because it names candidates.
    pub(crate) fn for_other_sites(mut self) -> Option<Self> {
        self.imported_answers.clear();
        self.author = None;
        let names_members = self.choices.iter().any(|choice| choice.seat.is_some());
        (!self.is_election && !names_members).then_some(self)
    }

    /// Whether this is a poll for a date, in which each member chooses any number of the choices.
    pub fn is_for_date(&self) -> bool {
        self.choices
            .first()
            .is_some_and(|choice| choice.at.is_some())
    }

    /// Returns the indexes of the choices in a stored answer.
    pub(crate) fn chosen(&self, stored: u32) -> Vec<usize> {
        let is_chosen = |index: u32| {
            if self.is_for_date() {
                stored.checked_shr(index).is_some_and(|bits| bits & 1 == 1)
            } else {
                stored == index
            }
        };
        let indexes = (0..self.choices.len()).zip(0..);
        indexes
            .filter_map(|(index, bit)| is_chosen(bit).then_some(index))
            .collect()
    }

    pub const fn is_open(&self, now: u64) -> bool {
        now < self.closes_at
    }

    pub(crate) fn close(&mut self, now: u64) {
        self.closes_at = self.closes_at.min(now);
    }

    /// Relabels the candidates of an election.
    pub fn name_candidates(&mut self, name: impl Fn(SeatId) -> String) {
        for choice in &mut self.choices {
            if let Some(seat) = choice.seat {
                choice.label = name(seat);
            }
        }
    }

    /// Shortens the stored label "Ben (2)" to "Ben", unless there is another Ben or member 2 has another name now.
    fn drop_member_numbers(&mut self, words: &Words, group: &Group) {
        for choice in &mut self.choices {
            if let Some(seat) = choice.seat
                && let Some(name) = choice.label.strip_suffix(&format!(" ({seat})"))
                && member_name(words, group, seat) == words.foreign(name)
            {
                choice.label = name.to_owned();
            }
        }
    }

    /// Whether the member stayed until the poll closed, or is still there.
    fn counts(&self, seat: &SeatView) -> bool {
        seat.left_at.is_none_or(|at| at >= self.closes_at)
    }

    /// Counts one group's members who could answer, without going through those who have stayed throughout.
    fn count_asked(&self, seats: &Seats) -> usize {
        let present = seats.held_count() + seats.ended_since(self.closes_at).count();
        let groups = seats.of_groups().filter(|seat| self.counts(seat)).count();
        let newest_first = seats.iter().rev().filter(|seat| !seat.holder.is_group());
        let joined_later = newest_first.take_while(|seat| seat.since > self.closes_at);
        present.saturating_sub(groups + joined_later.count())
    }

    pub fn title(&self, words: &Words, post: &Post) -> String {
        if self.is_election {
            say!(words, "election-of", role = words.preset_label(&post.text))
        } else {
            words.foreign(&post.text)
        }
    }
}

impl Poll {
    pub async fn read(cx: Context<'_>, group: &Group, id: i64) -> Result<Self, Error> {
        let Listed { post, mut details } = Listed::read(cx, group, id).await?;
        if cx.profile(group).privacy.hides_names() {
            details.name_candidates(|seat| member_name(cx.words, group, seat));
        } else {
            details.drop_member_numbers(cx.words, group);
        }
        for choice in &mut details.choices {
            if let Some(at) = choice.at {
                choice.label = cx.words.moment(at, cx.now());
            }
        }
        let mut answers = counted_answers(cx, group, id, details.closes_at).await?;
        answers.extend(details.imported_answers.iter().map(|choice| PollAnswer {
            choice: *choice,
            ..PollAnswer::default()
        }));
        Ok(Self {
            post,
            details,
            answers,
        })
    }

    /// Returns a choice's label for exports, in which a public candidate keeps their member number.
    pub fn exported_label(&self, choice: &Choice) -> String {
        if let Some(at) = choice.at {
            return Words::default().instant(at);
        }
        let stored = Details::of(&self.post).map(|details| details.choices);
        let candidate = stored.into_iter().flatten().find(|stored| {
            stored.seat.is_some() && stored.seat == choice.seat && !stored.label.is_empty()
        });
        candidate.map_or_else(|| choice.label.clone(), |stored| stored.label)
    }

    /// Returns the index of the caller's choice. The answer of their seat's previous holder isn't theirs to see.
    pub fn own_answer(&self, cx: Context<'_>, group: &Group) -> Option<usize> {
        self.own_choices(cx, group)?.first().copied()
    }

    /// Like [`Self::own_answer`], for a poll that takes several choices. Empty if the caller can make none of the dates.
    pub fn own_choices(&self, cx: Context<'_>, group: &Group) -> Option<Vec<usize>> {
        let member = participant(cx, group, Operation::ReadDiscussion).ok()?;
        let author = Author::of(&member);
        let keys = member.seat.holder.keys();
        let mut answers = self.answers.iter();
        let own = answers
            .find(|answer| answer.author == author && keys.contains(&answer.wallet.as_str()))?;
        Some(self.details.chosen(own.choice))
    }

    pub fn turnout(&self) -> usize {
        self.answers.len()
    }

    /// Counts the members who could answer. A member of several partners counts once.
    pub fn electorate(&self, chain: &Model, group: &Group) -> usize {
        let closes_at = self.details.closes_at;
        let was_asked = |seat: &&SeatView| {
            !seat.holder.is_group() && seat.since <= closes_at && self.details.counts(seat)
        };
        let mut groups = with_partners_at(chain, group, closes_at);
        let remote: usize = groups.iter().map(|home| reported_people(home)).sum();
        // The largest group is only counted. The others' members are looked up in it.
        groups.sort_by_key(|home| home.state.seats.held_count());
        let largest = &groups.pop().unwrap_or(group).state.seats;
        let is_in_largest = |keys: &[&str]| {
            let seat = keys.first().and_then(|key| largest.last_of(key));
            seat.filter(was_asked)
                .is_some_and(|seat| seat.holder.keys() == keys)
        };
        let others: HashSet<Vec<&str>> = groups
            .iter()
            .flat_map(|home| home.state.seats.iter())
            .filter(was_asked)
            .map(|seat| seat.holder.keys())
            .filter(|keys| !is_in_largest(keys))
            .collect();
        let people = self.details.count_asked(largest) + others.len() + remote;
        people.max(self.turnout())
    }

    /// Returns each choice with its count, in the order in which the choices were given.
    pub fn counts(&self) -> Vec<(&Choice, usize)> {
        let mut counts: Vec<_> = self
            .details
            .choices
            .iter()
            .map(|choice| (choice, 0))
            .collect();
        for answer in &self.answers {
            for index in self.details.chosen(answer.choice) {
                counts[index].1 += 1;
            }
        }
        counts
    }

    /// Like [`Self::counts`], highest first.
    pub fn result(&self) -> Vec<(&Choice, usize)> {
        let mut counts = self.counts();
        counts.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        counts
    }

    /// Returns the choices with the highest count, or none if nobody answered.
    fn leaders(&self) -> Vec<&Choice> {
        let mut counts = self.result();
        let most = counts.first().map_or(0, |(_, count)| *count);
        counts.retain(|(_, count)| *count == most && most > 0);
        counts.into_iter().map(|(choice, _)| choice).collect()
    }

    /// Returns the sole winner of an election, unless their seat was lost in a rollback.
    pub fn winner(&self, group: &Group) -> Option<SeatId> {
        let [only] = self.leaders()[..] else {
            return None;
        };
        let since = only.seat_since.unwrap_or(anchors::UNANCHORED);
        only.seat
            .filter(|seat| anchors::is_same_seat(group, *seat, since))
    }

    pub fn verdict(&self, words: &Words) -> String {
        let leaders = self.leaders();
        let named = words.list(leaders.iter().map(|choice| words.quoted(&choice.label)));
        match leaders.len() {
            0 if self.turnout() > 0 => say!(words, "poll-no-date"),
            0 => say!(words, "poll-unanswered"),
            1 => say!(words, "poll-won", choice = named),
            _ => say!(words, "poll-tied", choices = named),
        }
    }
}
