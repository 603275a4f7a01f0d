//! Content hashes of proposals that were opened under release 26a1be1.

use folkmoot_api::action::Action;
use folkmoot_rules::{Content, content_hash};
use folkmoot_wire::{Tree, to_json};

/// The fields and variants of a charter that have been renamed, each with its name in release 26a1be1.
const OLD_NAMES: [(&str, &str); 7] = [
    ("max_lead_time", "longest_lead"),
    ("max_objections", "blocks_allowed"),
    ("max_stand_asides", "stand_asides_allowed"),
    ("min_ballots", "at_least"),
    ("min_height_delta", "least_blocks"),
    ("min_seats", "least_seats"),
    ("min_yes", "least_yes"),
];

/// Computes a content hash as release 26a1be1 did. Returns `None` for content that no contract accepts.
///
/// The hash covers the field names of the actions. A converted proposal keeps its hash, because members signed it. If the
/// proposal contains a charter, that hash may match only this function's result.
#[must_use]
pub fn old_content_hash(content: &Content<'_, Action>) -> Option<[u8; 32]> {
    let mut actions = Vec::new();
    for action in content.actions {
        let mut action = Tree::parse(&to_json(action)).ok()?;
        restore_names(&mut action);
        actions.push(action);
    }
    content_hash(&Content {
        version: content.version,
        title: content.title,
        text: content.text,
        actions: &actions,
    })
    .ok()
}

fn restore_names(tree: &mut Tree) {
    match tree {
        Tree::List(items) => items.iter_mut().for_each(restore_names),
        Tree::Object(fields) => {
            for (name, value) in fields {
                if let Some((_, old)) = OLD_NAMES.iter().find(|(new, _)| new == name) {
                    (*old).clone_into(name);
                }
                restore_names(value);
            }
        }
        _ => {}
    }
}
