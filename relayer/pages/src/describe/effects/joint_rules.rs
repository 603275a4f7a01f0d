//! The rules of a joint group that a proposal would join.

use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

/// Links to the rules of a joint group, which those who have been offered a seat may read.
pub(super) fn link(req: &RequestContext, invited: &str, joint: &str) -> Option<Text> {
    let joint = req.chain.group(joint)?;
    joint.state.seats.of(invited)?;
    req.model
        .group(invited)
        .filter(|group| req.belongs_to(group))?;
    let label = say!(
        req.words,
        "invitation-rules",
        group = req.words.foreign(joint.name())
    );
    Some(Text::link(label, paths::below(joint.address(), "charter")))
}
