//! Applies the differences between two versions of the special rules to a third. It works on their JSON, so that the
//! contract needs no code for each setting. `null` stands for anything that a version doesn't have.

use folkmoot_wire::Tree;

use super::error::ChangeError;
use super::rules::RuleChange;
use super::value::value;
use crate::special_rules::SpecialRules;

/// Internal: returns the special rules that the changes put in force, if they have any. The caller must validate them.
///
/// # Errors
/// A changed setting now has neither the value that the change was written on, nor its intended one.
#[doc(hidden)]
pub fn merge_special_rules(
    current: &SpecialRules,
    changes: &[RuleChange],
) -> Result<Option<SpecialRules>, ChangeError> {
    let mut merged = None;
    for (number, change) in (1..).zip(changes) {
        if let RuleChange::SpecialRules { from, to } = change {
            let mut rules = tree(merged.as_ref().unwrap_or(current));
            merged = merge(&mut rules, &tree(from), &tree(to)).and_then(|()| rules.decode().ok());
            if merged.is_none() {
                return Err(ChangeError::Conflict { number });
            }
        }
    }
    Ok(merged)
}

#[inline(never)]
fn tree(rules: &SpecialRules) -> Tree {
    Tree::parse(&value(rules)).unwrap_or(Tree::Null)
}

/// Returns `None` for a conflict.
fn merge(current: &mut Tree, from: &Tree, to: &Tree) -> Option<()> {
    if is_unchanged(from, to) || current == to {
        return Some(());
    }
    if is_unchanged(from, current) {
        *current = to.clone();
        return Some(());
    }
    match (current, to) {
        (Tree::List(current), Tree::List(to)) => match from {
            Tree::List(from) => merge_lists(current, from, to),
            _ => merge_lists(current, &[], to),
        },
        (Tree::Object(fields), Tree::Object(_)) => {
            for (name, current) in fields {
                let intended = field(to, name)?;
                match name.as_str() {
                    // A ratio is one setting, and so is an amount with its currency or period.
                    "numerator" | "amount" => return None,
                    // The voters changed the rule with particular deciders in mind.
                    "office" if current != intended => return None,
                    _ => merge(current, field(from, name).unwrap_or(&Tree::Null), intended)?,
                }
            }
            Some(())
        }
        _ => None,
    }
}

fn merge_lists(current: &mut Vec<Tree>, from: &[Tree], to: &[Tree]) -> Option<()> {
    for item in from.iter().chain(to) {
        let find = |list: &[Tree]| list.iter().position(|other| is_version_of(item, other));
        let before = find(from).and_then(|index| from.get(index));
        let after = find(to).and_then(|index| to.get(index));
        let index = find(current).unwrap_or_else(|| {
            current.push(Tree::Null);
            current.len().saturating_sub(1)
        });
        let before = before.unwrap_or(&Tree::Null);
        let after = after.unwrap_or(&Tree::Null);
        // An item that a list repeats can't be matched with its other versions.
        if item != before && item != after {
            return None;
        }
        let merged = current.get_mut(index)?;
        merge(merged, before, after)?;
        if matches!(merged, Tree::Null) {
            current.remove(index);
        }
    }
    Some(())
}

/// Whether two items of a list are the same rule, topic or role. A rule's first field is its name.
#[inline(never)]
fn is_version_of(one: &Tree, other: &Tree) -> bool {
    if let Tree::Object(fields) = one
        && let Some((key, first)) = fields.first()
    {
        let is_named = matches!(first, Tree::Text(_));
        return field(other, key).is_some_and(|found| !is_named || first == found);
    }
    one == other
}

#[inline(never)]
fn field<'a>(object: &'a Tree, name: &str) -> Option<&'a Tree> {
    let Tree::Object(fields) = object else {
        return None;
    };
    fields
        .iter()
        .find(|(key, _)| key == name)
        .map(|(_, found)| found)
}

/// In a new record, 0 is a number that nobody has set.
fn is_unchanged(before: &Tree, after: &Tree) -> bool {
    matches!((before, after), (Tree::Null, Tree::Unsigned(0))) || before == after
}
