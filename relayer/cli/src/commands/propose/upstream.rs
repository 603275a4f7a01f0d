//! Finds the way from a member's group to a joint group that may be several levels above it.

use std::collections::{BTreeSet, VecDeque};

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ProposalSpec, Text};

use crate::CliError;
use crate::chain::reader::Reader;

/// Returns the nearest joint group on the way to `target`, and the proposal to open there. Each group in between votes on
/// passing it on. Without a way, returns both unchanged, so that the contract explains what is missing.
pub async fn first_step(
    own: &Reader<'_>,
    mut target: String,
    mut proposal: ProposalSpec,
) -> Result<(String, ProposalSpec), CliError> {
    for between in groups_between(own, &target).await?.into_iter().rev() {
        proposal = request_to_propose(target, proposal);
        target = between;
    }
    Ok((target, proposal))
}

pub fn request_to_propose(group: String, proposal: ProposalSpec) -> ProposalSpec {
    ProposalSpec {
        title: proposal.title.clone(),
        text: Text::None,
        actions: vec![Action::ProposeUpstream {
            group,
            proposal: Box::new(proposal),
        }],
        parties: Vec::new(),
    }
}

async fn groups_between(own: &Reader<'_>, target: &str) -> Result<Vec<String>, CliError> {
    let mut seen = BTreeSet::new();
    let mut waiting = VecDeque::from([Vec::<String>::new()]);
    while let Some(path) = waiting.pop_front() {
        let last = path.last().map_or(own.address(), String::as_str);
        let links = own.of(last).uplinks().await?;
        for link in links {
            if link.group == target {
                return Ok(path);
            }
            if seen.insert(link.group.clone()) {
                waiting.push_back([path.clone(), vec![link.group]].concat());
            }
        }
    }
    Ok(Vec::new())
}

/// Says how a member reaches the `joint` group, if that is why her proposal was refused.
pub fn with_advice(why: CliError, joint: Option<&str>) -> CliError {
    match (why, joint) {
        (why, Some(joint)) if why.is_not_a_member() => CliError::refused(format!(
            "{why}. To propose on behalf of a member group, run `folkmoot propose YOUR_GROUP --upstream {joint}`, \
             even if your own group is several levels below"
        )),
        (why, _) if why.has_code("permission.not_representative") => CliError::refused(format!(
            "{why}. Add --by-decision to have your group vote on opening it, or propose a representative with --appoint"
        )),
        (why, _) => why,
    }
}
