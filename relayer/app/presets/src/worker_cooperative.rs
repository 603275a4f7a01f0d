//! A worker cooperative: one vote per person, and a supermajority for expensive or lasting decisions.

use folkmoot_api::charter::CharterSpec;
use folkmoot_rules::Rule;

use super::setting::{round, with};
use super::{Blueprint, Setting};

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "worker-cooperative",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let budget = setting.budget(round(Rule::supermajority(), setting.week()));
    with(
        setting.plain(Rule::majority()),
        [
            budget,
            setting.membership(Rule::supermajority()),
            setting.foundations(Rule::supermajority()),
        ],
    )
}
