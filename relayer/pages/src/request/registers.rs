//! Reads and adds to the registers on behalf of a request.

use folkmoot_journal::Group;
use folkmoot_services::register::{Privacy, Profile, Resolver};

use crate::request::RequestContext;

impl RequestContext {
    pub(crate) fn profile(&self, group: &Group) -> Profile {
        self.site.registers.profile(group.address())
    }

    /// Whether the group that the path names keeps titles, descriptions and reasons off the chain.
    pub(crate) fn hides_texts(&self) -> bool {
        self.site.registers.profile(self.segment("group")).privacy == Privacy::Members
    }

    /// Returns the key of a message's variant for a group that only members can see, if it has one and the group is such.
    pub(crate) fn key_for(&self, group: &str, key: &str) -> String {
        let private = format!("{key}-private");
        match self.site.registers.profile(group).privacy {
            Privacy::Members if self.words.knows(&private) => private,
            _ => key.to_owned(),
        }
    }

    /// Resolves references that aren't part of the model yet, such as those in a message to sign.
    pub(crate) fn resolver(&self) -> Resolver {
        self.services().resolver()
    }
}
