//! The REST routes for polls, with their bodies.

use folkmoot_protocol::site_api::{Done, Route};
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::paging::{PageQuery, Paged};

const POLLS: &str = "/api/v1/groups/{group}/polls";

pub const LIST: Route<PageQuery, Paged<PollSummary>> =
    Route::get(POLLS, "polls", "List a group's polls, newest first");

pub const ASK: Route<NewPoll, PollResult> = Route::post(POLLS, "askPoll", "Open a poll");

pub const ASK_FOR_DATE: Route<NewDatePoll, PollResult> = Route::post(
    "/api/v1/groups/{group}/date-polls",
    "askForDate",
    "Open a poll for a date",
);

pub const SHOW: Route<(), PollResult> = Route::get(
    "/api/v1/groups/{group}/polls/{id}",
    "poll",
    "Get a poll with its totals",
);

pub const ANSWER: Route<NewPollAnswer, PollResult> = Route::post(
    "/api/v1/groups/{group}/polls/{id}/answer",
    "answerPoll",
    "Answer a poll, or change your answer",
)
.session_only();

pub const ANSWER_DATES: Route<NewDateAnswer, PollResult> = Route::post(
    "/api/v1/groups/{group}/polls/{id}/dates",
    "answerDatePoll",
    "Say which dates you can make",
)
.session_only();

pub const CLOSE: Route<Done, PollResult> = Route::post(
    "/api/v1/groups/{group}/polls/{id}/close",
    "closePoll",
    "Close your own poll early",
);

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPoll {
    /// A single line.
    pub question: String,
    /// 2 to 20 different lines.
    pub choices: Vec<String>,
    /// How long the poll stays open.
    #[schemars(range(min = 1, max = 366))]
    pub days: u32,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPollAnswer {
    /// The index in the poll's `choices`, from 0.
    pub choice: usize,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDatePoll {
    /// A single line.
    pub question: String,
    /// 2 to 20 different times within the next year, in Unix seconds. The poll lists them in order.
    pub dates: Vec<u64>,
    /// How long the poll stays open.
    #[schemars(range(min = 1, max = 366))]
    pub days: u32,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDateAnswer {
    /// Indexes in the poll's `choices`, from 0. Empty if you can make none. Other members see them with your name.
    pub choices: Vec<usize>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PollSummary {
    pub id: i64,
    /// In an election, the name of the role.
    pub question: String,
    pub is_election: bool,
    pub author: String,
    /// The name of the author's own group, if they take part through a partner.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author_group: Option<String>,
    /// Unix seconds.
    pub opened_at: u64,
    /// Block time, in Unix seconds.
    pub closes_at: u64,
    pub is_open: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PollResult {
    #[serde(flatten)]
    pub poll: PollSummary,
    pub choices: Vec<PollChoice>,
    /// The number of members who can answer.
    pub electorate: usize,
    /// The index of the caller's choice, if they have answered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_answer: Option<usize>,
    /// In a poll for a date, this takes the place of `own_answer`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_dates: Option<Vec<usize>>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PollChoice {
    pub label: String,
    /// The candidate's seat, in an election.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seat: Option<SeatId>,
    /// The number of members who chose it.
    pub answers: usize,
    /// The time, in a poll for a date, in Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<u64>,
    /// Who can make it, in a poll for a date.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<String>,
}
