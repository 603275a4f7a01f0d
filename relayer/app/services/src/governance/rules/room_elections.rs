//! Switches the option "We elect in the room".

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::Procedure;
use folkmoot_api::special_rules::Topic;
use folkmoot_presets::room_elections;

use super::matter::Matter;
use super::rulebook::Rulebook;

impl Rulebook {
    /// Without the option, appointments take the vote that followed an objection.
    pub fn set_room_elections(&mut self, is_on: bool) {
        if is_on == self.elects_in_room() {
            return;
        }
        let special = self
            .special
            .members_rule(&Topic::Elect)
            .map(|rule| &rule.round);
        let usual = self
            .procedure_for(ActionKind::Seats)
            .and_then(Procedure::round);
        let round = if is_on {
            special.or(usual).map(room_elections::round)
        } else {
            special
                .and_then(room_elections::fallback)
                .or_else(|| usual.cloned())
        };
        if let Some(round) = round {
            self.set_vote(&Matter::Topic(Topic::Elect), &round);
        }
        if is_on && let Some(bylaws) = &mut self.bylaws {
            bylaws.secret_elections = false;
        }
    }
}
