//! The member whom notices are for.

use folkmoot_journal::{Group, Proposal};

use crate::base::context::Context;

/// The ways of reading members' texts that need the web app.
pub trait Texts: Sync {
    /// Returns a proposal's unescaped title. A title that shared resources have generated is translated.
    fn title(&self, group: &Group, proposal: &Proposal) -> String;
}

#[derive(Clone, Copy)]
pub struct Reader<'a> {
    pub cx: Context<'a>,
    /// The reader's key. Unless the caller of `cx` has signed in with it, it selects only public data.
    pub wallet: &'a str,
    pub texts: &'a dyn Texts,
    /// Receives a comment and a name, and returns whether the comment mentions the name.
    pub mentions: fn(&str, &str) -> bool,
}

impl Reader<'_> {
    pub(crate) fn is_signed_in(self) -> bool {
        self.cx.caller.wallet().is_some()
    }

    pub(crate) fn title(self, group: &Group, proposal: &Proposal) -> String {
        self.cx.words.foreign(&self.texts.title(group, proposal))
    }

    pub(crate) fn quoted_title(self, group: &Group, proposal: &Proposal) -> String {
        self.cx.words.quoted(&self.texts.title(group, proposal))
    }
}
