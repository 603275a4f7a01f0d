//! An equal partnership: two groups work together, and neither can outvote the other.

use folkmoot_api::charter::CharterSpec;
use folkmoot_rules::Rule;

use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "equal-partnership",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let mut charter = setting.plain(Rule::majority_of_all());
    // The partners must also agree on their vote in any joint group above them.
    charter.upstream.round.rule = Rule::majority_of_all();
    charter
}
