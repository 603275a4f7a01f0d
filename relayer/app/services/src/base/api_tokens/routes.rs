//! The REST routes for tokens, with their bodies.

use folkmoot_protocol::site_api::{Done, Route};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub const CREATE: Route<NewApiToken, CreatedApiToken> = Route::post(
    "/api/v1/groups/{group}/tokens",
    "createToken",
    "Create a token for a script",
)
.session_only();

pub const LIST: Route<(), ApiTokens> =
    Route::get("/api/v1/tokens", "listTokens", "List your key's tokens").session_only();

pub const REVOKE: Route<Done, Done> = Route::post(
    "/api/v1/tokens/{id}/revoke",
    "revokeToken",
    "Revoke a token",
)
.session_only();

/// What a token may do in its group. Neither kind can sign, erase data or grant access.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum TokenAccess {
    #[default]
    Read,
    Write,
}

impl TokenAccess {
    pub const ALL: [Self; 2] = [Self::Read, Self::Write];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
        }
    }
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewApiToken {
    /// What the token is for, in one line of at most 100 bytes. Only you see it.
    pub name: String,
    /// The default is `read`.
    pub access: Option<TokenAccess>,
    /// The days until it expires. The default is 90.
    #[schemars(range(min = 1, max = 366))]
    pub days: Option<u32>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ApiToken {
    /// Identifies the token for revoking it. It isn't secret.
    pub id: String,
    pub name: String,
    /// The address of the only group that the token covers.
    pub group: String,
    pub group_name: String,
    pub access: TokenAccess,
    /// In Unix seconds.
    pub created_at: u64,
    /// In Unix seconds.
    pub expires_at: u64,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct CreatedApiToken {
    /// Send it as `Authorization: Bearer SECRET`. The site can't show it again.
    pub secret: String,
    #[serde(flatten)]
    pub token: ApiToken,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ApiTokens {
    /// Newest first, without those that have ended. There are at most 20.
    pub tokens: Vec<ApiToken>,
}
