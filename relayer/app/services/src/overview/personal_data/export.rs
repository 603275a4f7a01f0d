//! Lists the caller's memberships, and gathers their data.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;

use super::commons::Commons;
use super::subject::Subject;
use super::types::{MembershipData, OwnData, OwnPost, rfc3339};
use super::{books, contact, notifications, posts, texts, tokens};
use crate::base::api_tokens;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::posts::post::Post;
use crate::base::register::members::MemberList;
use crate::base::register::{Reference, is_erased, unsigned};
use crate::books::accounts;
use crate::books::opening;
use crate::overview::archive::awaits_import;

/// The caller's latest seat in a group, which may have ended.
pub struct OwnMembership<'a> {
    /// As the chain has it, because a former member may not read the group.
    pub group: &'a Group,
    pub seat: &'a SeatView,
    pub has_public_name: bool,
    pub is_name_erased: bool,
    /// Whether an import would bring erased data back.
    pub awaits_import: bool,
    /// Whether the member has prepared texts or files that they can discard.
    pub has_unsigned: bool,
}

pub async fn memberships(cx: Context<'_>) -> Result<Vec<OwnMembership<'_>>, Error> {
    let seats: Vec<_> = cx.chain.seats_of(cx.wallet()?).collect();
    let mut memberships = Vec::new();
    for (group, seat) in seats {
        let mut has_unsigned = false;
        for subject in Subject::all_in(group, cx.wallet()?) {
            let seat = subject.seat.seat;
            has_unsigned |=
                unsigned::can_discard(cx.db, group.address(), seat, subject.since()).await?;
        }
        memberships.push(OwnMembership {
            group,
            seat,
            has_public_name: Reference::parse(&seat.name).is_none(),
            is_name_erased: is_erased(cx.db, group.address(), &seat.name).await?,
            awaits_import: awaits_import(cx, group),
            has_unsigned,
        });
    }
    Ok(memberships)
}

/// Returns the caller's data in all groups, including those that they have left. `origin` is the site's public address.
pub async fn export(
    cx: Context<'_>,
    origin: &str,
    commons: Option<&dyn Commons>,
) -> Result<OwnData, Error> {
    let wallet = cx.wallet()?;
    let mut subjects = Vec::new();
    for (group, _) in cx.chain.seats_of(wallet) {
        subjects.extend(Subject::all_in(group, wallet));
    }
    let mut groups = Vec::new();
    for subject in subjects {
        let mut data = membership(cx, subject, origin).await?;
        if let Some(commons) = commons {
            data.commons = commons
                .profile(subject.address(), subject.seat.seat)
                .await?;
            data.bookings = commons
                .bookings(subject.address(), subject.seat.seat, subject.since())
                .await?;
        }
        // The key may be on a stolen phone. A signing request can hold bank details too.
        if is_frozen(cx, subject.group, wallet) {
            data.bank_details.clear();
            data.signing_requests.clear();
        }
        groups.push(data);
    }
    Ok(OwnData {
        key: wallet.to_owned(),
        groups,
        sessions: tokens::sessions(cx, wallet).await?,
        tokens: api_tokens::list(cx).await?,
    })
}

fn is_frozen(cx: Context<'_>, group: &Group, wallet: &str) -> bool {
    let seat = group.state.seats.of(wallet);
    seat.is_some_and(|seat| group.is_frozen(seat.seat, cx.now()))
}

async fn membership(
    cx: Context<'_>,
    subject: Subject<'_>,
    origin: &str,
) -> Result<MembershipData, Error> {
    let db = cx.db;
    let list = MemberList::load(cx.db, cx.registers, cx.chain, subject.group).await?;
    let (invited_as, email) = match subject.invitation(db, &list).await? {
        Some(invitation) => (invitation.name, Some(invitation.email)),
        None => (String::new(), None),
    };
    let mut names = Vec::new();
    let mut reasons = Vec::new();
    for text in texts::find(cx, subject, &invited_as).await? {
        if !text.is_name() {
            reasons.push(text.body);
        } else if !text.is_unsigned() {
            names.push(text.body);
        }
    }
    let join_requests = contact::join_requests(db, subject, email.as_deref().unwrap_or_default());
    let join_requests = join_requests.await?;
    let stakes = subject.group.state.treasury.stakes.get(&subject.seat.seat);
    let entry = subject.entry(&list);
    Ok(MembershipData {
        group: subject.group.name().to_owned(),
        address: subject.address().to_owned(),
        member_number: subject.seat.seat.0,
        name_on_chain: subject.seat.name.clone(),
        joined: rfc3339(subject.seat.since),
        member_since: entry
            .and_then(|entry| entry.member_since)
            .map(str::to_owned),
        left: subject.seat.left_at.map(rfc3339),
        names,
        email,
        reasons,
        bank_details: books::bank_details(db, subject).await?,
        proposals: texts::proposals(db, subject).await?,
        posts: exported(&posts::posts(db, subject).await?, origin),
        poll_answers: exported(&posts::answers(db, subject).await?, origin),
        books: books::mentions(cx, subject).await?,
        money: books::money(cx, subject).await?,
        stakes: stakes.map(|stakes| stakes.to_vec()).unwrap_or_default(),
        account: accounts::export_lines(cx, subject.group, subject.seat.seat).await?,
        account_drafts: opening::of_member(cx, subject.group, subject.seat.seat).await?,
        list_changes: entry
            .map(|entry| list.changes_to(&entry))
            .unwrap_or_default(),
        join_requests,
        founder_links: contact::founder_links(db, subject).await?,
        subscriptions: notifications::subscriptions(db, subject, cx.wallet()?).await?,
        has_private_links: notifications::has_private_links(db, subject).await?,
        signing_requests: tokens::signed_forms(db, subject).await?,
        unsigned: unsigned::of_member(db, subject.address(), subject.seat.seat, subject.since())
            .await?,
        commons: None,
        bookings: Vec::new(),
    })
}

fn exported(posts: &[Post], origin: &str) -> Vec<OwnPost> {
    posts
        .iter()
        .map(|post| OwnPost::new(post, origin))
        .collect()
}
