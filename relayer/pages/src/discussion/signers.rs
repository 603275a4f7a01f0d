//! Who can be named as the chair or the secretary of a meeting.
//!
//! Partners don't see each other's member lists. A joint meeting therefore offers the visitor's own group, and the
//! members of other partners who have written in the joint group.

use folkmoot_journal::Group;
use folkmoot_services::discussion::Author;
use folkmoot_services::membership::{has_partners, memberships};

use super::meeting_record::MeetingRecord;
use super::names::Names;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Form, Layout};

/// Loads the names of the current signers, and of all whom the visitor could choose.
pub(super) async fn names<'a>(
    req: &'a RequestContext,
    group: &'a Group,
    record: &MeetingRecord,
) -> Result<Names<'a>, Refusal> {
    let mut names = Names::load(req, group).await?;
    if let Some(minutes) = &record.minutes {
        for (_, signer) in &minutes.signers {
            names
                .partners
                .add(req.services(), signer, minutes.written_at)
                .await?;
        }
    }
    let own = req.membership_in(group)?;
    if !own.is_direct() {
        for seat in own.home.state.seats.all() {
            let colleague = Author {
                seat: seat.seat,
                ..Author::of(&own)
            };
            names
                .partners
                .add(req.services(), &colleague, req.now())
                .await?;
        }
    }
    Ok(names)
}

pub(super) fn form_value(member: &Author) -> String {
    match member.is_direct() {
        true => member.seat.to_string(),
        false => format!("{}-{}", member.home, member.seat),
    }
}

pub(super) fn choose(
    form: &mut Form<'_>,
    office: &'static str,
    names: &Names<'_>,
) -> Option<Author> {
    let req = form.req;
    let group = names.group;
    if !has_partners(group) {
        return form
            .seat_in(office, group, |seat| !seat.holder.is_group())
            .map(Author::direct);
    }
    let people = group
        .state
        .seats
        .held()
        .filter(|seat| !seat.holder.is_group());
    let direct = people.map(|seat| Author::direct(seat.seat));
    let others = names
        .partners
        .all()
        .map(|(member, _)| member.clone())
        .filter(|member| can_sign(req, group, member));
    let options = direct
        .chain(others)
        .map(|member| (member.clone(), form_value(&member), names.full(&member)));
    let chosen = form.choice(office, options);
    form.lay_out(Layout::People);
    chosen
}

/// Whether a partner's member still takes part in the joint group with this seat.
fn can_sign(req: &RequestContext, group: &Group, member: &Author) -> bool {
    let seat = req
        .chain
        .group(&member.home)
        .and_then(|home| home.state.seats.get(member.seat));
    let keys = seat
        .filter(|seat| !seat.holder.is_group())
        .map(|seat| seat.holder.keys());
    keys.into_iter().flatten().any(|key| {
        let found = memberships(&req.chain, key, group.address());
        found
            .first()
            .is_some_and(|nearest| Author::of(nearest) == *member)
    })
}
