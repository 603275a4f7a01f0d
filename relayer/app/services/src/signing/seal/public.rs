//! Lists the texts that a message would publish.

use folkmoot_api::msg::{ExecuteMsg, ProposalSpec};
use folkmoot_protocol::reference::Reference;

use super::field::{Field, Visitor};
use super::walk;

/// A text that anybody could read on the chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublicText {
    pub field: Field,
    pub text: String,
    /// Whether a members-only group's site would replace it with a reference. A group without names hides only a
    /// [`Field::MemberName`].
    pub is_sealable: bool,
}

/// Returns the free texts in a message that are neither empty nor references, in the order of its fields.
pub fn public_texts(act: &ExecuteMsg) -> Vec<PublicText> {
    let mut collector = Collector(Vec::new());
    walk::message(&mut collector, "", &mut act.clone());
    collector.0
}

struct Collector(Vec<PublicText>);

impl Collector {
    fn add(&mut self, field: Field, text: &str, is_sealable: bool) {
        if !text.is_empty() && Reference::parse(text).is_none() {
            let text = text.to_owned();
            self.0.push(PublicText {
                field,
                text,
                is_sealable,
            });
        }
    }
}

impl Visitor for Collector {
    fn sealable(&mut self, _: &str, field: Field, text: &mut String) {
        self.add(field, text, true);
    }

    fn public(&mut self, field: Field, text: &str) {
        self.add(field, text, false);
    }

    fn proposal(&mut self, group: &str, spec: &mut ProposalSpec) {
        walk::proposal(self, group, spec);
    }
}
