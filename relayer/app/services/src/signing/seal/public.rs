//! Lists the texts that a message would publish.

use folkmoot_api::msg::{ExecuteMsg, InstantiateMsg, ProposalSpec};
use folkmoot_protocol::reference::Reference;

use super::field::{Field, Visitor};
use super::walk;

/// A text that the chain would keep as it is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublicText {
    pub field: Field,
    pub text: String,
    /// Whether a members-only group's site would replace it with a reference. A group without names hides only a
    /// [`Field::MemberName`].
    pub is_sealable: bool,
    /// The group whose level decides whether the chain may have it. `None` if no level hides it.
    pub group: Option<String>,
}

/// Returns the free texts in a message that are neither empty nor references, in the order of its fields.
pub fn public_texts(act: &ExecuteMsg) -> Vec<PublicText> {
    texts_for("", act.clone())
}

/// Like [`public_texts`], for a message to the group `own`.
pub fn texts_for(own: &str, mut act: ExecuteMsg) -> Vec<PublicText> {
    let mut collector = Collector(Vec::new());
    walk::message(&mut collector, own, &mut act);
    collector.0
}

/// Returns the members' names in the message that creates the group `own`.
pub fn texts_of_founding(own: &str, mut group: InstantiateMsg) -> Vec<PublicText> {
    let mut collector = Collector(Vec::new());
    for seat in &mut group.seats {
        walk::seat(&mut collector, own, seat);
    }
    collector.0
}

struct Collector(Vec<PublicText>);

impl Collector {
    fn add(&mut self, group: Option<&str>, field: Field, text: &str, is_sealable: bool) {
        if !text.is_empty() && Reference::parse(text).is_none() {
            self.0.push(PublicText {
                field,
                text: text.to_owned(),
                is_sealable,
                // Bech32 also allows capital letters.
                group: group.map(str::to_ascii_lowercase),
            });
        }
    }
}

impl Visitor for Collector {
    fn sealable(&mut self, group: &str, field: Field, text: &mut String) {
        self.add(Some(group), field, text, true);
    }

    fn fixed(&mut self, group: &str, field: Field, text: &str) {
        self.add(Some(group), field, text, false);
    }

    fn public(&mut self, field: Field, text: &str) {
        self.add(None, field, text, false);
    }

    fn proposal(&mut self, group: &str, spec: &mut ProposalSpec) {
        walk::proposal(self, group, spec);
    }
}
