//! Recognises a proposal by its content where no number links to it. Titles repeat, because forms write them.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{ContentView, ProposalSpec, Text, TextView};
use folkmoot_journal::{Group, Proposal, hash_of};
use folkmoot_rules::Status;
use sha2::{Digest, Sha256};

/// How many of a group's newest proposals are searched for a repetition.
const MAX_SEARCHED: usize = 100;

/// Returns the content hash with which a proposal would open.
pub fn of_spec(spec: &ProposalSpec) -> Option<HexBinary> {
    let text = match spec.text.clone() {
        Text::None => TextView::None {},
        Text::Stored(text) => TextView::Stored { text },
        Text::Carried(text) => TextView::Carried {
            sha256: Sha256::digest(text).to_vec().into(),
        },
        Text::Linked { uri, sha256 } => TextView::Linked { uri, sha256 },
    };
    let content = ContentView {
        text,
        actions: spec.actions.clone(),
    };
    hash_of(1, &spec.title, &content).map(HexBinary::from)
}

/// Like [`of_spec`], for a proposal as its reader sees it. In a private group, the chain has another hash.
pub(crate) fn as_shown(proposal: &Proposal) -> Option<HexBinary> {
    hash_of(1, &proposal.view.title, &proposal.content).map(HexBinary::from)
}

/// Whether a proposal was opened from `spec`, even if it has been amended. Both must be as they are on the chain.
pub fn opened_from(proposal: &Proposal, spec: &ProposalSpec) -> bool {
    let first = proposal
        .versions
        .first()
        .map_or(&proposal.view.content_hash, |version| &version.content_hash);
    of_spec(spec).is_some_and(|hash| hash == *first || Some(hash) == as_shown(proposal))
}

/// Whether a proposal has the title and the hash that a member prepared. Of an amended version, only the title is kept.
pub fn was_prepared(proposal: &Proposal, title: &str, hash: Option<&HexBinary>) -> bool {
    match proposal
        .versions
        .first()
        .filter(|_| proposal.view.version > 1)
    {
        Some(first) => first.title == title,
        None => {
            proposal.view.title == title && (hash.is_none() || as_shown(proposal).as_ref() == hash)
        }
    }
}

/// Returns the latest proposal that has repeated an older one.
pub fn repetition<'a>(group: &'a Group, old: &Proposal) -> Option<&'a Proposal> {
    let newest = group.proposals().rev().take(MAX_SEARCHED);
    let mut later = newest.take_while(|new| new.view.proposal > old.view.proposal);
    later.find(|new| {
        new.view.status != Status::Withdrawn
            && new.view.title == old.view.title
            && as_shown(new) == as_shown(old)
    })
}
