//! A federation with its own officers and books. Each cooperative has one vote, as a member group or through a delegate.

use folkmoot_api::charter::{CharterSpec, Proposers};
use folkmoot_api::msg::Standing;
use folkmoot_rules::{Rule, Seconds};

use super::officers::{Offices, add_offices};
use super::setting::with;
use super::{Blueprint, Setting};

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
    // The officers have no vote, and still prepare the federation's business.
    for procedure in &mut charter.procedures {
        procedure.proposers = Proposers::Standing(Standing::Observer);
    }
    add_offices(&mut charter, Offices::default());
    charter
}
