//! The REST routes for threads and announcements. The route for deleting a comment also deletes an opening post.

use folkmoot_protocol::site_api::Route;
use folkmoot_rules::ProposalId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::paging::{PageQuery, Paged};
use crate::forum::discussion::routes::{Comments, NewComment, PostedComment};

const THREADS: &str = "/api/v1/groups/{group}/threads";
const REPLIES: &str = "/api/v1/groups/{group}/threads/{id}/comments";

pub const LIST: Route<PageQuery, Paged<ThreadSummary>> = Route::get(
    THREADS,
    "threads",
    "List a group's threads and announcements, newest first",
);
pub const START: Route<NewThread, ThreadView> = Route::post(
    THREADS,
    "startThread",
    "Start a thread, or make an announcement",
);
pub const SHOW: Route<(), ThreadView> = Route::get(
    "/api/v1/groups/{group}/threads/{id}",
    "thread",
    "Get a thread's opening post",
);
pub const COMMENTS: Route<PageQuery, Comments> =
    Route::get(REPLIES, "threadComments", "List a thread's comments");
pub const ADD_COMMENT: Route<NewComment, PostedComment> =
    Route::post(REPLIES, "addThreadComment", "Comment in a thread");

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewThread {
    /// A single line.
    pub title: String,
    /// At most 8,000 bytes.
    #[serde(default)]
    pub text: String,
    /// Whether members get the whole text by email. A member can make 3 announcements a day.
    #[serde(default)]
    pub is_announcement: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ThreadSummary {
    pub id: i64,
    /// Empty if the author has deleted the opening post.
    pub title: String,
    pub is_announcement: bool,
    pub author: String,
    /// The name of the author's own group, if they take part through a partner.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author_group: Option<String>,
    /// Unix seconds.
    pub at: u64,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ThreadView {
    #[serde(flatten)]
    pub thread: ThreadSummary,
    pub text: String,
    /// The proposals that members have made from it in the web app.
    pub proposals: Vec<ProposalId>,
}
