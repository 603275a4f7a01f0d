//! A federation with its own officers and books. Each cooperative has one vote, as a member group or through a delegate.

use folkmoot_api::charter::{CharterSpec, Proposers};
use folkmoot_api::msg::Standing;
use folkmoot_rules::{Ratio, Rule, Seconds};

use super::officers::{Offices, add_offices};
use super::setting::with;
use super::{Adjustment, Blueprint, Setting, deciding};

/// The time that each vote leaves for member groups that join later. It is enough for a venture, which asks its own clubs.
const LEAD_TIME: Seconds = Seconds::days(10);

pub static BLUEPRINT: Blueprint = Blueprint {
    name: "federation-with-dues",
    charter,
};

fn charter(setting: &Setting) -> CharterSpec {
    let setting = Setting {
        max_lead_time: setting.max_lead_time.max(Some(LEAD_TIME)),
        ..setting.clone()
    };
    let lasting = Rule::two_thirds();
    let mut charter = with(
        setting.plain(Rule::majority()),
        [setting.membership(lasting), setting.foundations(lasting)],
    );
    // A federation may have two cooperatives, or shrink to two. With a quorum of half, one of them could pay itself while
    // the other is silent.
    let more_than_half = Adjustment {
        quorum: Ratio::new(51, 100).ok(),
        ..Adjustment::default()
    };
    for procedure in &mut charter.procedures {
        // The officers have no vote, and still prepare the federation's business.
        procedure.proposers = Proposers::Standing(Standing::Observer);
        if let Some(round) = deciding(procedure) {
            more_than_half.apply(round);
        }
    }
    add_offices(&mut charter, Offices::default());
    charter
}
