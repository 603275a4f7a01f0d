//! A meeting's results, as the REST API returns them and as members are sent them.

use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;

use super::confirming::follow_ups;
use super::counting::{decide, warnings};
use super::follow_up::FollowUp;
use super::routes::RoomRecord;
use super::wording::describe_with_title;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::forum::meetings::coops::coop_attendance;
use crate::forum::meetings::meeting::Meeting;
use crate::forum::meetings::record::MeetingRecord;
use crate::forum::meetings::roll::Roll;

pub async fn show(cx: Context<'_>, group: &Group, id: i64) -> Result<RoomRecord, Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    cx.membership_in(group)?;
    let mut shown = RoomRecord {
        roll: Roll::of(cx, group, &meeting, &record),
        attendance: Box::pin(coop_attendance(cx, group, &meeting, &record)).await?,
        questions: Vec::new(),
        warnings: Vec::new(),
    };
    if record.is_final(group) {
        shown.questions = follow_ups(cx, group, &meeting).await?;
        return Ok(shown);
    }
    for item in record
        .agenda(group, &meeting)
        .into_iter()
        .filter_map(|entry| entry.room)
    {
        let decision = decide(cx, group, &meeting, &shown.roll, &item);
        for warning in warnings(cx.words, group, &meeting, &shown.roll, &decision) {
            shown.warnings.push(format!(
                "{}: {warning}",
                cx.words.foreign(&item.question.title)
            ));
        }
        shown.questions.push(FollowUp::new(decision));
    }
    Ok(shown)
}

pub struct Results {
    /// The key under which they are recorded as mailed.
    pub key: String,
    /// Unix seconds.
    pub signed_at: u64,
    /// One line for each vote in the room.
    pub in_room: Vec<String>,
    /// The motions and run-offs whose votes on the site have ended.
    pub on_site: Vec<ProposalId>,
}

/// Returns the results of a members' meeting whose minutes are signed. It checks no permission.
pub async fn results(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
) -> Result<Option<Results>, Error> {
    let record = MeetingRecord::load(cx, group, meeting.id).await?;
    Ok(results_in(cx, group, meeting, &record))
}

fn results_in(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Option<Results> {
    let decisions = record
        .signed_decisions(group)
        .filter(|_| meeting.office().is_none())?;
    let mut in_room = Vec::new();
    for decision in decisions {
        in_room.push(describe_with_title(cx, group, decision));
    }
    let mut motions = meeting.motions_and_runoffs(group);
    motions.retain(|motion| motion.receipt.is_some());
    Some(Results {
        key: format!("results/{}", meeting.id),
        signed_at: record.signed_at,
        in_room,
        on_site: motions.iter().map(|motion| motion.view.proposal).collect(),
    })
}
