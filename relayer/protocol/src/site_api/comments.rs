//! The discussion of a proposal. A joint group's proposal has the discussion that its partners share, and each
//! partner's mirror has its own.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::route::Route;

const PATH: &str = "/api/v1/groups/{group}/proposals/{id}/comments";

pub const LIST: Route<(), Comments> = Route::get(PATH, "comments", "List a proposal's comments");
pub const ADD: Route<NewComment, PostedComment> =
    Route::post(PATH, "addComment", "Comment on a proposal");

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Comments {
    /// A sentence that says who can read this discussion.
    pub readers: String,
    /// Oldest first, without deleted comments and attachments.
    pub comments: Vec<Comment>,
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
