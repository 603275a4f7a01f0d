//! Lists the payments that are open in a joint group that a proposal would join.

use folkmoot_api::action::Action;
use folkmoot_words::say;

use crate::chain::reader::Reader;
use crate::output::indent;
use crate::{CliError, display};

/// A new partner isn't in the electorate of those payments, although they can spend what it contributes.
pub async fn warnings(reader: &Reader<'_>, actions: &[Action]) -> Vec<String> {
    let words = display::locale();
    let mut lines = Vec::new();
    for action in actions {
        let Action::Join { group, .. } = action else {
            continue;
        };
        match read(&reader.of(group)).await {
            Ok(listed) => lines.extend(listed),
            // The joint group is members-only, or a proxy for a group on another site.
            Err(_) => lines.push(say!(
                words,
                "open-payments-hidden",
                group = words.foreign(group)
            )),
        }
    }
    lines
}

async fn read(joint: &Reader<'_>) -> Result<Vec<String>, CliError> {
    let words = display::locale();
    let mut lines = Vec::new();
    for view in joint.proposals(false).await?.iter().rev() {
        let actions = joint.content(view.proposal).await?.actions;
        lines.extend(words.open_payment(view, &actions).as_deref().map(indent));
    }
    if !lines.is_empty() {
        let name = words.quoted(&joint.group().await?.name);
        let heading = say!(words, "open-payments", group = name);
        lines.insert(0, format!("Warning: {heading}"));
    }
    Ok(lines)
}
