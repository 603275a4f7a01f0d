//! A consensus community: any member can block a proposal, but a blocked membership decision falls back to a vote.

use folkmoot_api::charter::{CharterSpec, Procedure, Stage};
use folkmoot_rules::{Fallback, Rule};

use super::setting::with;
use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "consensus-community",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let consensus = Rule::consensus();
    let mut membership = setting.membership(consensus);
    add_fallback_vote(&mut membership, setting);
    with(
        setting.plain(consensus),
        [membership, setting.foundations(consensus)],
    )
}

/// Adds a fallback vote by three quarters. Without it, a member could block their own removal.
fn add_fallback_vote(procedure: &mut Procedure, setting: &Setting) {
    for stage in &mut procedure.stages {
        if let Stage::Decide(round) = stage
            && let Some(resolving) = &mut round.resolving
        {
            resolving.fallback = Fallback::Rule {
                rule: Rule::three_quarters(),
                period: setting.week(),
            };
        }
    }
}
