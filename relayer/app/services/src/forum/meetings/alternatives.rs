//! Compares a motion's amendments with the wording of its notice.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ContentView, Origin};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_words::{Words, say};

use super::motions::{amendments_to, can_rescind};
use super::routes::{MotionAlternative, MotionDetails};
use crate::base::error::Error;

/// Returns the title and the content that a motion was proposed with. The content is missing if the motion was amended
/// before this site followed the group.
pub fn original_wording<'g>(
    group: &'g Group,
    motion: &'g Proposal,
) -> (&'g str, Option<&'g ContentView>) {
    let Some(first) = motion.versions.first() else {
        return (&motion.view.title, Some(&motion.content));
    };
    let timeline = group.timeline(motion.view.proposal);
    let content = timeline.and_then(|timeline| timeline.contents.get(&first.content_hash.to_hex()));
    (&first.title, content)
}

/// Whether an amendment has passed, but the relayer hasn't given the motion its wording yet.
pub fn awaits_wording(group: &Group, motion: &Proposal) -> bool {
    let has_passed = |amendment: &Proposal| amendment.view.status == Status::Passed;
    motion.view.status == Status::Open
        && motion.view.version == 1
        && motion.view.tally.seats.present() == 0
        && amendments_to(group, motion).into_iter().any(has_passed)
}

/// Adds the new amount to the title of an amended motion or an amendment, because the title may still name the old one.
/// Returns `None` if no amount changed.
pub fn title_with_amount(words: &Words, group: &Group, proposal: &Proposal) -> Option<String> {
    let (key, motion, actions) = match proposal.amends() {
        Some((motion, wording)) => (
            "amendment-amount",
            group.proposal(motion)?,
            &wording.actions,
        ),
        None if proposal.motion().is_some() && proposal.view.version > 1 => {
            ("motion-amended-amount", proposal, &proposal.content.actions)
        }
        None => return None,
    };
    let amounts = amounts_in(actions);
    let (_, original) = original_wording(group, motion);
    if amounts == original.map_or_else(Vec::new, |content| amounts_in(&content.actions)) {
        return None;
    }
    let title = proposal.view.title.as_str();
    if amounts.is_empty() {
        return Some(say!(words, "motion-without-payment", title = title));
    }
    let amounts: Vec<_> = amounts.into_iter().map(|coin| words.money(coin)).collect();
    Some(say!(
        words,
        key,
        title = title,
        amount = amounts.join(" + ")
    ))
}

fn amounts_in(actions: &[Action]) -> Vec<&Coin> {
    actions.iter().flat_map(Action::coins).collect()
}

pub fn describe_motion(group: &Group, proposal: &Proposal) -> Result<MotionDetails, Error> {
    let motion = proposal
        .motion()
        .ok_or_else(|| Error::missing("no-such-path"))?;
    let (title, content) = original_wording(group, proposal);
    let alternative = |amendment: &Proposal| {
        let view = &amendment.view;
        let Origin::Own { seat } = view.origin else {
            return None;
        };
        Some(MotionAlternative {
            proposal: view.proposal,
            author: seat,
            wording: amendment.amends()?.1.clone(),
            status: view.status,
            tally: view.tally,
            is_adopted: motion.adopted == Some(view.proposal),
        })
    };
    let amendments = amendments_to(group, proposal).into_iter();
    Ok(MotionDetails {
        original_title: title.to_owned(),
        original_content: content.cloned(),
        voters: proposal.electorate.iter().collect(),
        amendments: amendments.filter_map(alternative).collect(),
        can_be_rescinded: can_rescind(group, proposal),
    })
}
