//! Reading the names and texts that references on the chain stand for.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::route::Route;

/// The most references in one request.
pub const MAX_REFERENCES: usize = 200;

pub const READ: Route<References, Texts> = Route::post(
    "/api/v1/groups/{group}/texts",
    "readTexts",
    "Get the private names and texts behind references",
);

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct References {
    /// At most 200, each as the chain has it: `private:` and 64 hexadecimal digits.
    pub references: BTreeSet<String>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct Texts {
    /// By reference. A text that you may not read, or that was erased, has a placeholder.
    pub texts: BTreeMap<String, String>,
}
