//! Storage for motions and for the rules for meetings.

use cosmwasm_std::Storage;
use folkmoot_api::meetings::{MIN_NOTICE_OF_MOVE, MIN_VOTING, MeetingRules, MeetingsView, Motion};

use crate::error::ContractError;
use crate::events::MeetingEvent;
use crate::msg::ProposalId;
use crate::state::bylaws::settings::{MAX_SECONDS, check_range};
use crate::state::response::Response;
use crate::state::table::{Single, Table};

const MEETINGS: Single<MeetingsView> = Single::new("=");
const MOTIONS: Table<u64, Motion> = Table::new("@");

pub(crate) fn load_meeting_settings(storage: &dyn Storage) -> MeetingsView {
    MEETINGS.may_load(storage).unwrap_or_default()
}

pub(crate) fn load_motion(storage: &dyn Storage, id: ProposalId) -> Option<Motion> {
    MOTIONS.may_load(storage, id.0)
}

pub(crate) fn save_motion(storage: &mut dyn Storage, id: ProposalId, motion: &Motion) {
    MOTIONS.save(storage, id.0, motion);
}

/// Records that the group has a motion, so that readers of other groups needn't ask about each proposal.
pub(crate) fn mark_group_has_motions(storage: &mut dyn Storage, response: Response) -> Response {
    let mut view = load_meeting_settings(storage);
    if view.has_motions {
        return response;
    }
    view.has_motions = true;
    MEETINGS.save(storage, &view);
    let what = "first_motion";
    response.add_event(MeetingEvent::MeetingsChanged { what })
}

pub(crate) fn check_meeting_rules(rules: &MeetingRules) -> Result<(), ContractError> {
    let (notice, voting) = (rules.notice.0, rules.voting.0);
    check_range(
        "the seconds of notice",
        notice,
        MIN_NOTICE_OF_MOVE,
        MAX_SECONDS,
    )?;
    check_range("the seconds of voting", voting, MIN_VOTING, MAX_SECONDS)
}

/// Action: replaces the rules for meetings. Motions that are already proposed keep their times.
pub(crate) fn set_meeting_rules(
    storage: &mut dyn Storage,
    response: Response,
    rules: Option<MeetingRules>,
) -> Response {
    let mut view = load_meeting_settings(storage);
    view.rules = rules;
    MEETINGS.save(storage, &view);
    response.add_event(MeetingEvent::MeetingsChanged { what: "rules" })
}
