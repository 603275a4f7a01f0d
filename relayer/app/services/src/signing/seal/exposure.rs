//! Refuses a message that would put a private group's text on the chain.
//!
//! The level of the group that stores a text decides, whichever group receives the message.

use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_journal::{Group, Model};

use super::public::{PublicText, public_texts};
use crate::base::error::Error;
use crate::base::register::Registers;

/// Fails for the first text that its group keeps off the chain. The error doesn't quote the text.
pub fn require_sealed(
    registers: &Registers,
    chain: &Model,
    texts: &[PublicText],
) -> Result<(), Error> {
    for text in texts {
        let Some(address) = &text.group else {
            continue;
        };
        let address = local_address(chain, address);
        let is_exposed = text
            .field
            .is_hidden_at(registers.privacy_of(chain, address))
            && !chain
                .group(address)
                .is_some_and(|group| is_on_chain(group, text));
        if is_exposed {
            let detail = format!(
                "group {address} keeps the {} off the chain, but this message has it in plain text: \
                 sign in to its site, and sign the message that the site prepares",
                text.field.label()
            );
            return Err(would_publish(detail));
        }
    }
    Ok(())
}

/// Returns the error that every check for private texts uses.
pub fn would_publish(detail: String) -> Error {
    Error::invalid("private-text").because(detail)
}

/// A proposal for a group on another site names other groups by their addresses there.
fn local_address<'a>(chain: &'a Model, address: &'a str) -> &'a str {
    if chain.group(address).is_some() {
        return address;
    }
    let mut remotes = chain.groups.values().filter_map(|group| group.remote());
    let here = remotes.find_map(|remote| remote.addresses.get(address));
    here.map_or(address, String::as_str)
}

/// Confirming an entry or amending a motion repeats its texts, which may be older than the group's level.
fn is_on_chain(group: &Group, text: &PublicText) -> bool {
    if text.is_sealable {
        return false;
    }
    let mut entries = group.history.entries().iter();
    if entries.any(|recorded| recorded.entry.reference == text.text) {
        return true;
    }
    group.proposals().any(|proposal| {
        let proposal = ProposalSpec {
            title: String::new(),
            text: Text::None,
            actions: proposal.content.actions.clone(),
            parties: Vec::new(),
        };
        let earlier = public_texts(&ExecuteMsg::Propose { proposal });
        earlier.iter().any(|earlier| earlier.text == text.text)
    })
}
