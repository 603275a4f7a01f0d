//! The page of one batch, which shows who has joined. Its inviter sends, resends and revokes invitations here.

use std::collections::BTreeMap;

use askama::Template;
use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::Batch;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;
use folkmoot_protocol::site::{DraftInvitations, InvitationLink, Unclaimed, UnclaimedInvitee};
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::Invitee;
use super::keys::{LINK_LIFETIME, Leaf, Leaves, Seed};
use super::mail::{FAILED, Mailing, SENT, SIGNING_TIMEOUT};
use crate::error::Refusal;
use crate::notifications::public_address;
use crate::query::Query;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Avatar, Bar, Chip, Page, Pager, Text, Tone};
use crate::{paths, signing};

/// The cookie with the seed of the links that this browser last asked to print. The server keeps no copy.
pub(crate) const SEED_COOKIE: &str = "invitation-seed";

#[derive(Template)]
#[template(path = "screens/invitation_batch.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    progress: String,
    bar: Bar,
    about: String,
    may_send: bool,
    can_mail: bool,
    /// The number of people who need a link.
    unsent: usize,
    /// How many of them can get it by mail.
    mailable: usize,
    /// The number of links that this browser can print.
    printable: usize,
    rows: Vec<Row>,
    pager: Pager,
    cancel: Option<Text>,
}

struct Row {
    place: u32,
    avatar: Avatar,
    name: String,
    /// Only the inviter sees addresses.
    email: Option<String>,
    chip: Chip,
    /// For somebody who has joined, the proposal that would undo it.
    remove: Option<Text>,
    may_resend: bool,
    may_revoke: bool,
    /// Opens the form for resending and revoking.
    fold: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Status {
    Joined(SeatId),
    NotSent,
    Sending,
    Sent,
    Printed,
    Failed,
    Expired,
    Revoked,
}

impl Status {
    fn needs_link(self) -> bool {
        matches!(self, Self::NotSent | Self::Failed | Self::Expired)
    }
}

/// A batch, with everything that this site knows about its invitations.
pub(super) struct Invitations<'a> {
    pub(super) group: &'a Group,
    pub(super) batch: &'a Batch,
    pub(super) invitees: Vec<Invitee>,
    pub(super) leaves: Leaves,
    pub(super) claims: BTreeMap<u32, SeatId>,
}

impl<'a> Invitations<'a> {
    pub(super) async fn load(
        req: &RequestContext,
        group: &'a Group,
        batch: &'a Batch,
    ) -> Result<Self, Refusal> {
        let invitees = Invitee::of_batch(&req.site.db, group, batch).await?;
        Ok(Self {
            group,
            batch,
            leaves: Leaves::current(&req.site.db, group, batch, &invitees).await?,
            invitees,
            claims: group.claims(batch.batch),
        })
    }

    /// Loads the batch that the path names, for a signed-in member.
    pub(super) async fn of_path(req: &'a RequestContext) -> Result<Self, Refusal> {
        let (group, number) = (req.group()?, req.id::<u32>()?);
        req.member_of(group)?;
        let batch = group.batches().iter().find(|batch| batch.batch == number);
        Self::load(
            req,
            group,
            batch.ok_or_else(|| Refusal::missing("no-such-path"))?,
        )
        .await
    }

    fn status(&self, invitee: &Invitee, now: u64) -> Status {
        if let Some(seat) = self.claims.get(&invitee.place) {
            return Status::Joined(*seat);
        }
        match self.leaves.0.get(&invitee.place) {
            Some(Leaf::Revoked) => Status::Revoked,
            _ if !self.group.is_open(self.batch, now) => Status::Expired,
            None
            | Some(Leaf::Issued {
                awaits_printing: true,
                ..
            }) => Status::NotSent,
            Some(Leaf::Issued { expires, .. }) if *expires <= now => Status::Expired,
            Some(Leaf::Issued {
                is_printed: true, ..
            }) => Status::Printed,
            Some(Leaf::Issued { key, expires, .. }) => {
                let is_recent = now + LINK_LIFETIME.0 < expires + SIGNING_TIMEOUT.as_secs();
                match (
                    invitee.delivered_key == key.to_hex(),
                    invitee.delivery.as_str(),
                ) {
                    (true, SENT) => Status::Sent,
                    (true, FAILED) => Status::Failed,
                    _ if is_recent => Status::Sending,
                    _ => Status::NotSent,
                }
            }
        }
    }

    /// Returns the people who have no link that works, except those whose invitation was revoked.
    fn unsent(&self, now: u64) -> Vec<&Invitee> {
        let needs_link = |one: &&Invitee| self.status(one, now).needs_link();
        self.invitees.iter().filter(needs_link).collect()
    }

    /// Returns how many links this browser can print, and who needs a new link. An unopened sheet comes first, because
    /// new links would replace it.
    fn next_to_send(&self, req: &RequestContext) -> (usize, Vec<&Invitee>) {
        let (sheet, now) = (printable(req, self), req.now());
        let is_unopened = sheet
            .iter()
            .any(|(one, _)| self.status(one, now) == Status::NotSent);
        (
            sheet.len(),
            if is_unopened {
                Vec::new()
            } else {
                self.unsent(now)
            },
        )
    }

    /// Prepares the order that mails, prints or revokes the posted invitation, or all that are unsent.
    async fn issue(&self, req: &RequestContext) -> Reply {
        let (how, now, seed) = (req.form_value("button"), req.now(), Seed::random());
        let one = self.posted_invitee(req)?;
        let mut chosen = one
            .as_ref()
            .map_or_else(|| self.unsent(now), |one| vec![one]);
        chosen.retain(|one| how != "mail" || !one.email.is_empty());
        let is_possible = match how {
            "mail" => req.site.settings.mail.is_some(),
            "print" => true,
            _ => how == "revoke" && one.is_some(),
        };
        let Some(wallet) = req
            .wallet
            .as_ref()
            .filter(|_| is_possible && !chosen.is_empty())
        else {
            return Ok(Answer::redirect(req.uri.path()));
        };
        let mut leaves = self.leaves.clone();
        let (expires, is_printed) = (LINK_LIFETIME.after(now), how == "print");
        for Invitee { place, .. } in &chosen {
            let leaf = match how {
                "revoke" => Leaf::Revoked,
                _ => Leaf::Issued {
                    key: seed.public_key(*place),
                    expires,
                    is_printed,
                    awaits_printing: is_printed && !req.wants_json(),
                },
            };
            leaves.0.insert(*place, leaf);
        }
        let root = leaves.root(&self.invitees);
        leaves
            .store(&req.site.db, self.group, self.batch, &root, req.clock())
            .await?;
        let expires = expires.min(self.batch.until);
        let mut answer = if req.wants_json() {
            let printed = if is_printed { chosen.as_slice() } else { &[] };
            self.draft_as_json(req, &root, printed, &seed, expires)
        } else {
            let act = ExecuteMsg::IssueInvitations {
                batch: self.batch.batch,
                revision: self.batch.revision,
                root: root.clone(),
            };
            let count = chosen.len();
            let whom = match &one {
                Some(one) => ("name", req.words.foreign(&req.resolver().shown(&one.name))),
                None => ("invitees", say!(req.words, "count-people", count = count)),
            };
            let name = format!("act-{how}-invitations");
            signing::order(req, self.group, wallet, act, name, vec![whom]).await?
        };
        match (how, &mut answer) {
            ("mail", _) => {
                let mailing = Mailing::new(req, self.group, self.batch, &chosen, seed, expires);
                mailing.send_once_issued(&req.site, self.group, root);
            }
            ("print", Answer::Redirect(_, cookies)) => {
                cookies.push((SEED_COOKIE, hex::encode(seed.0)))
            }
            _ => {}
        }
        Ok(answer)
    }

    /// Returns the root that `folkmoot invitation send` signs, and the links that it then prints.
    fn draft_as_json(
        &self,
        req: &RequestContext,
        root: &HexBinary,
        printed: &[&Invitee],
        seed: &Seed,
        expires: u64,
    ) -> Answer {
        let resolver = req.resolver();
        let links = Vec::from_iter(printed.iter().map(|one| InvitationLink {
            name: resolver.shown(&one.name),
            email: one.email.clone(),
            link: seed.link(&req.site.settings.origin, one),
            expires,
        }));
        let draft = DraftInvitations {
            revision: self.batch.revision,
            root: root.clone(),
            links,
        };
        Answer::json(draft)
    }

    /// Responds to `folkmoot invitation send`, which first asks who hasn't joined.
    async fn respond_with_json(&self, req: &RequestContext, may_send: bool) -> Reply {
        if !may_send || self.invitees.is_empty() {
            return Err(Refusal::forbidden("cannot-send-invitations"));
        }
        if req.form_value("form") == "issue" {
            return self.issue(req).await;
        }
        let (resolver, all) = (req.resolver(), self.invitees.iter());
        let unclaimed = all.filter(|one| !self.claims.contains_key(&one.place));
        let invitees = Vec::from_iter(unclaimed.map(|one| UnclaimedInvitee {
            place: one.place,
            name: resolver.shown(&one.name),
            email: one.email.clone(),
            needs_link: self.status(one, req.now()).needs_link(),
        }));
        let can_mail = req.site.settings.mail.is_some();
        Ok(Answer::json(Unclaimed { can_mail, invitees }))
    }

    /// Returns the invitee whom the form names, with any correction of their address. It is stored after the inviter has signed.
    fn posted_invitee(&self, req: &RequestContext) -> Result<Option<Invitee>, Refusal> {
        let Ok(place) = req.form_value("place").parse::<u32>() else {
            return Ok(None);
        };
        let found = self
            .invitees
            .iter()
            .find(|one| one.place == place && !self.claims.contains_key(&place));
        let mut invitee = found
            .ok_or_else(|| Refusal::conflict("already-joined"))?
            .clone();
        if req.form_value("button") == "mail" {
            let email = public_address(req.form_value("email").trim());
            invitee.email = email
                .ok_or_else(|| Refusal::conflict("mail-rejected"))?
                .to_string();
        }
        Ok(Some(invitee))
    }

    fn row(&self, req: &RequestContext, invitee: &Invitee, name: &str, may_send: bool) -> Row {
        let status = self.status(invitee, req.now());
        let (key, tone) = match status {
            Status::Joined(_) => ("joined", Tone::Good),
            Status::NotSent => ("not-sent", Tone::Warn),
            Status::Sending => ("sending", Tone::Info),
            Status::Sent => ("sent", Tone::Info),
            Status::Printed => ("printed", Tone::Info),
            Status::Failed => ("failed", Tone::Bad),
            Status::Expired => ("expired", Tone::Neutral),
            Status::Revoked => ("revoked", Tone::Neutral),
        };
        let seat = self
            .claims
            .get(&invitee.place)
            .and_then(|seat| self.group.state.seats.get(*seat));
        let remove = seat.filter(|seat| seat.left_at.is_none()).map(|seat| {
            let fields = [
                ("seat", &*seat.seat.to_string()),
                ("title", &req.t("undo-invitation")),
            ];
            req.link(
                "undo-invitation",
                req.propose_link(self.group, "remove", &fields).href,
            )
        });
        Row {
            place: invitee.place,
            avatar: Avatar::person(name),
            name: req.words.foreign(name),
            email: may_send.then(|| invitee.email.clone()),
            chip: Chip::new(req.words.term("invitation", key), tone),
            remove,
            may_resend: may_send && seat.is_none(),
            fold: req.t(if status == Status::NotSent {
                "send-or-revoke"
            } else {
                "resend-or-revoke"
            }),
            may_revoke: status != Status::Revoked,
        }
    }
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (all, words, now) = (Invitations::of_path(req).await?, &req.words, req.now());
    let (mut page, group, batch) = (Page::named(req, "invitations"), all.group, all.batch);
    let is_open = group.is_open(batch, now);
    let may_send = is_open && req.member_of(group)?.seat == batch.spec.inviter;
    if req.wants_json() {
        return all.respond_with_json(req, may_send).await;
    }
    if may_send && req.form_value("form") == "issue" {
        page.attempt(all.issue(req).await);
    }
    if !req.query_param("founded").is_empty() {
        page.success(say!(
            words,
            "is-founded",
            group = words.quoted(group.name())
        ));
    }
    super::founded::add_next_steps(&mut page, group);
    if may_send && (all.invitees.iter()).any(|one| all.status(one, now) == Status::Sending) {
        page.success(req.t("invitations-on-their-way"));
    }
    let (resolver, sought) = (req.resolver(), Query::new(req.query_param("search")));
    let named = all
        .invitees
        .iter()
        .map(|one| (one, resolver.shown(&one.name)));
    let (shown, pager) = page.paginate(
        "invitees",
        named.filter(|(_, name)| sought.matches(&[name])).collect(),
    );
    let (inviter, day) = (
        req.member_name(group, batch.spec.inviter),
        words.day(batch.until, now),
    );
    let cancel = [
        ("batch", &*batch.batch.to_string()),
        ("title", &req.t("propose-cancel-invitations")),
    ];
    let (printable, unsent) = all.next_to_send(req);
    let can_mail = req.site.settings.mail.is_some();
    page.screen(&Screen {
        req,
        progress: progress(req, batch),
        bar: Bar::new(&[("yes", batch.claimed.into())], batch.spec.count.into()),
        about: match is_open {
            true => say!(words, "batch-open", inviter = inviter, day = day),
            false => req.t("batch-ended"),
        },
        may_send,
        can_mail,
        unsent: unsent.len(),
        mailable: unsent
            .iter()
            .filter(|one| can_mail && !one.email.is_empty())
            .count(),
        printable,
        rows: shown
            .iter()
            .map(|(one, name)| all.row(req, one, name, may_send))
            .collect(),
        pager,
        cancel: is_open.then(|| req.propose_link(group, "cancel-invitations", &cancel)),
    });
    page.finish()
}

/// Counts the people in an open batch whose invitation was neither mailed nor printed.
pub(crate) async fn count_undelivered(
    req: &RequestContext,
    group: &Group,
    batch: &Batch,
) -> Result<usize, Refusal> {
    if batch.revision == 0 {
        return Ok(batch.spec.count as usize);
    }
    let all = Invitations::load(req, group, batch).await?;
    let statuses = all.invitees.iter().map(|one| all.status(one, req.now()));
    Ok(statuses
        .filter(|status| matches!(status, Status::NotSent | Status::Failed))
        .count())
}

pub(super) fn seed(req: &RequestContext) -> Option<Seed> {
    hex::FromHex::from_hex(req.cookie(SEED_COOKIE))
        .ok()
        .map(Seed)
}

/// Returns the unused invitations whose links come from this browser's seed, with their expiry.
pub(super) fn printable<'a>(
    req: &RequestContext,
    all: &'a Invitations<'_>,
) -> Vec<(&'a Invitee, u64)> {
    let Some(seed) = seed(req) else {
        return Vec::new();
    };
    let unclaimed = all
        .invitees
        .iter()
        .filter(|one| !all.claims.contains_key(&one.place));
    let found = unclaimed.filter_map(|one| match all.leaves.0.get(&one.place)? {
        Leaf::Issued {
            key,
            expires,
            is_printed: true,
            ..
        } if *key == seed.public_key(one.place) => Some((one, all.batch.until.min(*expires))),
        _ => None,
    });
    found.collect()
}

pub(super) fn progress(req: &RequestContext, batch: &Batch) -> String {
    say!(
        req.words,
        "batch-progress",
        joined = batch.claimed,
        count = batch.spec.count
    )
}

pub(crate) fn path(group: &Group, batch: &Batch) -> String {
    paths::below(group.address(), &format!("invitations/{}", batch.batch))
}

impl Screen<'_> {
    fn counted(&self, key: &str, count: &usize) -> String {
        say!(self.req.words, key, count = *count)
    }
}
