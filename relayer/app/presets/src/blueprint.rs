//! The type that each preset file defines.

use folkmoot_api::charter::CharterSpec;

use crate::Setting;

/// A charter template for one kind of group.
#[derive(Debug)]
pub struct Blueprint {
    /// The name that users type, such as `worker-cooperative`.
    pub name: &'static str,
    pub(crate) charter: fn(&Setting) -> CharterSpec,
}
