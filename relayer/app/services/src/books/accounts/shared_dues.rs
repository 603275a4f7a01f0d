//! The accounts that cross a link to another site.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::types::MemberAccount;

/// A member group's accounts, by the code of their language. A group that has joined twice has two.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct SharedDues(pub(super) BTreeMap<String, Vec<MemberAccount>>);
