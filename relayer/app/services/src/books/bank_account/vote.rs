//! The proposal on a change that a member has objected to. It names the account by a code, because it may be public.

use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_words::{Language, Words};

use super::state::Account;
use crate::base::secret::id_of;
use crate::books::common::decisions::titled;
use crate::signing::deciding::account_vote::wording;

const CODE_LENGTH: usize = 8;

pub(super) fn code(account: &Account) -> String {
    id_of(&account.id)[..CODE_LENGTH].to_uppercase()
}

pub(super) fn motion(words: &Words, account: &Account) -> ProposalSpec {
    let (start, text) = wording(words.language);
    let title = format!("{start} {}", code(account));
    ProposalSpec {
        text: Text::Stored(text.to_owned()),
        ..titled((title, Vec::new()))
    }
}

pub(super) const fn has_passed(proposal: &Proposal) -> bool {
    matches!(proposal.view.status, Status::Passed | Status::Executed)
}

/// Returns the proposal about an account that has passed, or else one that still can.
pub(super) fn find<'g>(group: &'g Group, account: &Account) -> Option<&'g Proposal> {
    let titles = Language::ALL.map(|language| {
        let words = Words {
            language,
            ..Words::default()
        };
        motion(&words, account).title
    });
    // An action, a list of parties or a board's rule could select a procedure in which fewer members vote.
    let is_motion = |proposal: &&Proposal| {
        titles.contains(&proposal.view.title)
            && proposal.mirrors().is_none()
            && proposal.amends().is_none()
            && proposal.content.actions.is_empty()
            && proposal.view.parties.is_empty()
            && group.office_decision(proposal.view.proposal).is_none()
    };
    let passed = group
        .proposals()
        .filter(is_motion)
        .find(|proposal| has_passed(proposal));
    passed.or_else(|| group.unfinished().find(is_motion))
}
