//! The tasks of a member who brings people into a group.

use folkmoot_api::document::DocumentKind;
use folkmoot_api::msg::SeatView;
use folkmoot_api::special_rules::Topic;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::base::permissions::{Office, Operation, Role};
use crate::base::register::members::MemberList;
use crate::governance::invitations::{count_undelivered, requests};
use crate::signing::deciding::offices;

/// Returns the batches that the member has yet to send, and the requests that they can act on. The latest inviter also
/// gets the purpose that the group couldn't vote on while it waited for its founding members.
pub(super) async fn notices(
    cx: Context<'_>,
    group: &Group,
    seat: &SeatView,
) -> Result<Vec<Notice>, Error> {
    let people = |count: usize| say!(cx.words, "count-people", count = count);
    let own = group
        .batches()
        .iter()
        .filter(|batch| batch.spec.inviter == seat.seat);
    // A role's first turn can wait for invitations to expire.
    for batch in group.batches() {
        cx.note_deadline(batch.until);
    }
    let mut all = Vec::new();
    for batch in own.filter(|batch| group.is_open(batch, cx.now())) {
        let count = count_undelivered(cx, group, batch).await?;
        if count > 0 {
            let path = paths::below(group.address(), &format!("invitations/{}", batch.batch));
            all.push(Notice::need(
                cx,
                group,
                "send-invitations",
                "",
                people(count),
                path,
            ));
        }
    }
    let inviter = group.batches().last().map(|batch| batch.spec.inviter);
    if let Some(path) = purpose_form(cx, group).filter(|_| inviter == Some(seat.seat)) {
        let label = cx.words.foreign(&cx.profile(group).purpose);
        all.push(Notice::need(cx, group, "purpose", "", label, path));
    }
    all.extend(link_requests(cx, group, seat));
    let has_requests = !cx.profile(group).request_token.is_empty()
        || MemberList::of(cx, group).asking().next().is_some();
    if has_requests
        && cx.may(group, Operation::ManageJoinRequests)
        && answers_requests(cx, group, seat)
    {
        cx.mail_hints.note_duties();
        let waiting = requests::waiting(cx, group).await?;
        let about = people(waiting.len());
        let path = paths::below(group.address(), "invitations");
        all.extend(
            (waiting.first())
                .map(|first| Notice::need(cx, group, "join-requests", &first.id, about, path)),
        );
    }
    Ok(all)
}

/// The list's keeper and the officers who admit members do. If none of them can act, every voter does.
fn answers_requests(cx: Context<'_>, group: &Group, seat: &SeatView) -> bool {
    let now = cx.now();
    let mut asked = Office::Secretary.holders(group, now);
    for (rule, office) in offices::all(group) {
        if office.can_act && rule.has(&Topic::Admit) {
            asked.extend(group.holders_of(&office.office, now));
        }
    }
    asked.retain(|number| {
        let holder = group.state.seats.get(*number);
        holder.is_some_and(|holder| Role::of_seat(cx, group, holder, None) == Role::Member)
    });
    asked.is_empty() || asked.contains(&seat.seat)
}

/// Asks an inviter for a new link, for each member who wants to sign in and still has a place.
fn link_requests(cx: Context<'_>, group: &Group, seat: &SeatView) -> Vec<Notice> {
    let list = MemberList::of(cx, group);
    let tasks = list.asking().filter_map(|(entry, at)| {
        let (batch, _) = entry.open_place(group, cx.now())?;
        let path = paths::below(group.address(), &format!("invitations/{}", batch.batch));
        let id = format!("{}/{at}", entry.number);
        // A batch without links is a task already.
        let is_asked = batch.spec.inviter == seat.seat && batch.revision > 0;
        is_asked.then(|| {
            Notice::need(
                cx,
                group,
                "send-link",
                &id,
                cx.words.foreign(entry.name),
                path,
            )
        })
    });
    tasks.collect()
}

/// Returns the form that proposes the purpose which the founder typed, until somebody has proposed one.
pub fn purpose_form(cx: Context<'_>, group: &Group) -> Option<String> {
    let profile = cx.profile(group);
    let purpose = Some(profile.purpose.as_str()).filter(|it| !it.is_empty())?;
    let mut documents = group.state.about.documents.iter();
    let is_adopted = documents.any(|document| document.kind == DocumentKind::Purpose);
    if is_adopted || group.has_proposed_purpose() || waits_for_founders(cx, group) {
        return None;
    }
    let title = say!(cx.words, "purpose-title");
    let fields = [
        ("title", title.as_str()),
        ("document-kind", "purpose"),
        ("document", purpose),
        ("text", purpose),
    ];
    Some(paths::propose(group.address(), "document", &fields))
}

/// Whether a new group can't make proposals yet.
pub(super) fn waits_for_founders(cx: Context<'_>, group: &Group) -> bool {
    let first = group.batches().first();
    let until = first.and_then(|batch| batch.waits_until(cx.now()));
    cx.note_deadline(until);
    until.is_some() || group.awaits_voters()
}
