//! Finds the blocks that a group has cast in its joint groups, and can still withdraw.

use folkmoot_api::action::Action;
use folkmoot_api::msg::Verdict;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::{Choice, Status};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::membership::joint_groups_of;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::base::permissions::Operation;

/// The kind of proposal form that withdraws a block.
pub const FORM: &str = "withdraw-objection";

pub struct Block<'m> {
    pub joint: &'m Group,
    /// The joint group's proposal.
    pub blocked: &'m Proposal,
    /// The group's own vote on it.
    pub mirror: &'m Proposal,
    /// The end of the time for resolving, in Unix seconds.
    pub until: u64,
}

impl Block<'_> {
    pub const fn withdrawal(&self) -> Action {
        Action::WithdrawObjection {
            mirror: self.mirror.view.proposal,
        }
    }
}

/// Leaves out the blocks that the group has withdrawn, or is deciding to.
pub fn standing<'m>(cx: Context<'m>, group: &'m Group) -> Vec<Block<'m>> {
    let can_withdraw = |group: &Group| group.has(Feature::DelegateSuccession);
    let joints =
        joint_groups_of(cx.model, group).filter(|joint| can_withdraw(joint) && can_withdraw(group));
    let blocks = joints.flat_map(|joint| {
        joint.unfinished().filter_map(move |blocked| {
            let Status::Resolving { until } = blocked.view.status else {
                return None;
            };
            let mirror = group.mirror_of(joint.address(), blocked.view.proposal)?;
            let vote = mirror.view.roll_up.as_ref()?;
            let is_block = vote.verdict == Verdict::Counted
                && vote.ballot.choice_on(blocked.view.ballot_options) == Some(Choice::Block)
                && mirror.view.version == blocked.view.version;
            is_block.then_some(Block {
                joint,
                blocked,
                mirror,
                until,
            })
        })
    });
    let is_withdrawing = |block: &Block<'_>| {
        group.proposals().any(|decision| {
            let status = decision.view.status;
            (status == Status::Executed || !status.is_final())
                && decision.mirrors().is_none()
                && decision.content.actions.contains(&block.withdrawal())
        })
    };
    blocks.filter(|block| !is_withdrawing(block)).collect()
}

pub(crate) fn tasks(cx: Context<'_>, group: &Group) -> Vec<Notice> {
    let mut blocks = standing(cx, group);
    blocks.retain(|_| group.remote().is_none() && cx.may(group, Operation::AgreeToPlan));
    let tasks = blocks.into_iter().map(|block| {
        let path = paths::proposal(block.joint.address(), block.blocked.view.proposal);
        let key = format!(
            "todo/block/{}/{}",
            group.address(),
            block.mirror.view.proposal
        );
        let name = cx.words.foreign(block.joint.name());
        let title = say!(cx.words, "block-still-open", group = name);
        let mut task = Notice::task(cx, group, key, title, path);
        task.until = Some(block.until);
        task.details.push(say!(
            cx.words,
            "until",
            at = cx.words.moment(block.until, cx.now())
        ));
        task
    });
    tasks.collect()
}
