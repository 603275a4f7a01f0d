//! The page that says who can read what in a group, and offers the register for download.

use askama::Template;
use folkmoot_api::invitation::MEMBERSHIP_ROLE;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::membership::{has_partners, memberships};
use serde_json::json;

use super::Privacy;
use crate::invitations;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Page, Text};

/// The preset role that keeps the register.
const SECRETARY_ROLE: &str = "secretary";

#[derive(Template)]
#[template(path = "screens/privacy.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    privacy: Privacy,
    is_member: bool,
    has_partners: bool,
    keeps_register: bool,
    may_move: bool,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, mut page) = (req.group()?, Page::named(req, "privacy"));
    let is_member = req.membership_in(group).is_ok();
    let keeps_register = keeps_register(req, group);
    if is_member && req.query_param("download") == "texts" {
        return texts(req, group).await;
    }
    if keeps_register {
        let emails = invitations::emails(&req.site.db, group).await?;
        let columns = ["number", "name", "email", "standing", "joined", "left"];
        page.export("register", columns, group.state.seats.all(), |seat| {
            [
                Text::of(seat.seat),
                req.words.foreign(&seat.name).into(),
                emails.get(&seat.seat).cloned().unwrap_or_default().into(),
                Text::of(seat.standing.as_str()),
                req.instant(seat.since),
                seat.left_at.map(|at| req.instant(at)).unwrap_or_default(),
            ]
        });
    }
    page.screen(&Screen {
        req,
        privacy: req.profile(group).privacy,
        is_member,
        has_partners: has_partners(group),
        keeps_register,
        may_move: visitor_may_move(req, group),
    });
    page.finish()
}

/// Whether the visitor may download the register.
pub(crate) fn keeps_register(req: &RequestContext, group: &Group) -> bool {
    let own = req.seat_in(group).filter(|_| req.signed_in().is_some());
    own.is_some_and(|own| keepers(group, req.now()).contains(&own.seat))
}

/// Returns who may see all email addresses: the secretaries and membership officers, or the latest inviter while the group
/// has neither.
fn keepers(group: &Group, now: u64) -> Vec<SeatId> {
    let mut keepers = [SECRETARY_ROLE, MEMBERSHIP_ROLE]
        .map(|role| group.holders_of(role, now))
        .concat();
    if keepers.is_empty() {
        keepers.extend(group.batches().last().map(|batch| batch.spec.inviter));
    }
    keepers
}

/// A joint group without people of its own is moved by those who may move one of its partners.
pub(crate) fn visitor_may_move(req: &RequestContext, group: &Group) -> bool {
    let has_people = group.state.seats.held().any(|seat| !seat.holder.is_group());
    let found = memberships(
        &req.model,
        req.signed_in().unwrap_or_default(),
        group.address(),
    );
    found.iter().any(|member| {
        (member.is_direct() || !has_people) && may_move(member.home, member.seat, req.now())
    })
}

/// Whether a member may export and import the group's archive: a keeper of the register, or any core member while it
/// has none.
pub(crate) fn may_move(group: &Group, own: &SeatView, now: u64) -> bool {
    let keepers = keepers(group, now);
    let is_entitled = keepers.contains(&own.seat) || keepers.is_empty() && own.standing.is_core();
    is_entitled && !group.is_frozen(own.seat, now)
}

/// Returns every name, text and reason with its salt, with which a member can check the references on the chain.
async fn texts(req: &RequestContext, group: &Group) -> Reply {
    let rows = sqlx::query_as(
        "SELECT hash, salt, body FROM private_texts WHERE grp = $1 AND kind IN ('name', 'reason', 'text') ORDER BY at, hash",
    );
    let rows: Vec<(String, String, String)> = rows
        .bind(group.address())
        .fetch_all(req.site.db.readers())
        .await?;
    let texts = rows
        .into_iter()
        .map(|(hash, salt, text)| json!({ "sha256": hash, "salt": salt, "text": text }));
    let file = json!({ "group": group.address(), "texts": Vec::from_iter(texts) });
    Ok(Answer::File(
        "private-texts.json".to_owned(),
        format!("{file:#}").into(),
    ))
}
