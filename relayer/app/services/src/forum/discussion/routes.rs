//! The REST routes for comments on a proposal. A joint group's proposal has the discussion that its partners share, and each
//! partner's mirror has its own.

use folkmoot_protocol::site_api::{Done, Route};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::paging::PageQuery;

const PATH: &str = "/api/v1/groups/{group}/proposals/{id}/comments";

pub const LIST: Route<PageQuery, Comments> =
    Route::get(PATH, "comments", "List a proposal's comments");
pub const ADD: Route<NewComment, PostedComment> =
    Route::post(PATH, "addComment", "Comment on a proposal");
pub const DELETE: Route<Done, Done> = Route::post(
    "/api/v1/groups/{group}/comments/{id}/delete",
    "deleteComment",
    "Delete your own comment",
)
.session_only();

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Comments {
    /// A sentence that says who can read this discussion.
    pub readers: String,
    /// Oldest first, without deleted comments and attachments.
    pub comments: Vec<Comment>,
    /// The `cursor` for the next page. The last page has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Comment {
    pub id: i64,
    pub author: String,
    /// The name of the author's own group, if they take part through a partner.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author_group: Option<String>,
    /// Unix seconds.
    pub at: u64,
    pub text: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<i64>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewComment {
    /// At most 4,000 bytes.
    pub text: String,
    /// The ID of a comment in the same discussion.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<i64>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PostedComment {
    pub id: i64,
    /// A sentence that says who can read the comment.
    pub readers: String,
}
