//! The payments that are open in a joint group that a proposal would join.

use folkmoot_api::action::Action;
use folkmoot_api::joint_books::VentureStage;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

/// A new partner isn't in the electorate of those payments, although they can spend what it contributes.
pub(super) fn notes(req: &RequestContext, actions: &[Action]) -> Vec<Text> {
    let mut notes = Vec::new();
    for action in actions {
        let Action::Join { group: address, .. } = action else {
            continue;
        };
        let Some(joint) = req.chain.group(address).filter(|joint| !is_forming(joint)) else {
            continue;
        };
        let name = req.words.foreign(joint.name());
        // Whether a private group has open payments is private too.
        match req
            .model
            .group(address)
            .filter(|joint| joint.remote().is_none())
        {
            Some(joint) => notes.extend(listed(req, joint, &name)),
            None => notes.push(say!(req.words, "open-payments-hidden", group = name).into()),
        }
    }
    notes
}

/// A venture takes no proposal until all of its partners have joined.
fn is_forming(joint: &Group) -> bool {
    let books = joint.joint_books();
    books.is_some_and(|books| matches!(books.stage, VentureStage::Forming { .. }))
}

fn listed(req: &RequestContext, joint: &Group, name: &str) -> Vec<Text> {
    let mut notes = Vec::new();
    for proposal in joint.unfinished() {
        let view = &proposal.view;
        if let Some(payment) = req.words.open_payment(view, &proposal.content.actions) {
            notes.push(Text::link(
                payment,
                paths::proposal(joint.address(), view.proposal),
            ));
        }
    }
    if !notes.is_empty() {
        let heading = say!(req.words, "open-payments", group = name);
        notes.insert(0, Text::from(heading).styled("warning"));
    }
    notes
}
