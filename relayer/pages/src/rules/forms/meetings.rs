//! The form for who calls meetings, and whether voting closes with them.

use folkmoot_api::meetings::{MIN_NOTICE_OF_MOVE, MIN_VOTING, MeetingRules};
use folkmoot_api::special_rules::Calling;
use folkmoot_rules::Seconds;
use folkmoot_services::meetings::MAX_MINUTES;
use folkmoot_services::rules::Edit;

use super::draft::Draft;
use super::fields::{count, days, option, optional_share};
use super::members::MAX_MEMBERS;
use crate::ui::Form;

/// The longest notice that rules for meetings can require.
const MAX_NOTICE_DAYS: u64 = 90;

pub(crate) fn read(form: &mut Form<'_>, draft: &Draft<'_>) -> Option<Vec<Edit>> {
    let words = &form.req.words;
    let mut calling = draft.rules.special.calling.clone().unwrap_or_default();
    let roles = draft.rules.charter.roles.iter().map(|role| {
        let name = &role.name;
        (
            name.clone(),
            name.clone(),
            words.preset_label(name),
            calling.callers.contains(name),
        )
    });
    calling.callers = form.checkboxes("rule-callers", roles);
    let notice = days(
        form,
        "rule-notice",
        Seconds(calling.notice),
        0..=MAX_NOTICE_DAYS,
    );
    calling.demand_share = optional_share(form, "rule-demand-share", calling.demand_share);
    calling.demand_members = form.optional(|form| {
        count(
            form,
            "rule-demand-members",
            calling.demand_members,
            1..=MAX_MEMBERS,
        )
    });
    if !calling.callers.is_empty() && calling.needed_to_demand(draft.members).is_none() {
        form.add_error("rule-demand-share", form.req.t("problem-rules-no-demand"));
    }
    let mut edits = Vec::new();
    if draft.has_only_people() {
        let old = draft.rules.meetings;
        let closes = option(
            form,
            "rule-closing",
            old.is_some(),
            &[(true, "meeting"), (false, "later")],
        );
        let conditions = closing_conditions(form, old);
        edits.push(Edit::MeetingRules(closes?.then_some(conditions?)));
    }
    calling.notice = notice?.0;
    edits.push(Edit::Calling(
        Some(calling).filter(|calling| *calling != Calling::default()),
    ));
    Some(edits)
}

/// Reads the notice and the time that a motion needs, for its vote to close with the meeting.
fn closing_conditions(form: &mut Form<'_>, old: Option<MeetingRules>) -> Option<MeetingRules> {
    let old = old.unwrap_or(MeetingRules::new(Seconds::days(14), Seconds(60 * 60)));
    let shortest = MIN_NOTICE_OF_MOVE / Seconds::days(1).0;
    let notice = days(
        form,
        "meeting-notice",
        old.notice,
        shortest..=MAX_NOTICE_DAYS,
    );
    form.preset("meeting-voting", old.voting.0.div_ceil(60));
    let minutes = form.number("meeting-voting", MIN_VOTING / 60..=MAX_MINUTES.into());
    Some(MeetingRules::new(notice?, Seconds(minutes? * 60)))
}
