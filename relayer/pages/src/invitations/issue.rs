//! Prepares the order that mails, prints or revokes links, for the batch's page and for programs.

use folkmoot_journal::Group;
use folkmoot_mail::invitations::send_once_issued;
use folkmoot_mail::public_address;
use folkmoot_rules::SeatId;
use folkmoot_services::founding::officers_for_invitee;
use folkmoot_services::invitations::routes::{LinkAction, LinkRequest};
use folkmoot_services::invitations::{self, BatchView, Draft, Invitee, Medium, Seed};
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::{EntryChange, ListChange};
use folkmoot_services::{Error, members};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext, SEED_COOKIE};
use crate::signing;

pub(super) fn seed(req: &RequestContext) -> Option<Seed> {
    Seed::from_hex(req.cookie(SEED_COOKIE))
}

/// The people whose links are to change.
pub(crate) struct Selection {
    pub(crate) action: LinkAction,
    pub(crate) people: Vec<Invitee>,
    /// A new address for the only person, who isn't a member.
    corrected_email: Option<String>,
}

impl Selection {
    pub(crate) async fn new(
        req: &RequestContext,
        view: &BatchView<'_>,
        request: &LinkRequest,
    ) -> Result<Self, Refusal> {
        let mut people = invitations::choose(view, request.action, request.place).await?;
        let mut corrected_email = None;
        if request.action == LinkAction::Mail {
            if !req.site.outbox.is_enabled() {
                return Err(Refusal::conflict("site-sends-no-mail"));
            }
            if !request.dry_run {
                // Links that a fault holds up need no replacing, only another attempt.
                req.site.outbox.retry_now();
            }
            if let (Some(_), [invitee]) = (request.place, people.as_slice()) {
                let typed = request.email.as_ref().unwrap_or(&invitee.email);
                let email = public_address(typed.trim());
                let email = email.ok_or_else(|| Refusal::conflict("mail-rejected"))?;
                corrected_email = Some(email.to_string()).filter(|email| *email != invitee.email);
            }
        }
        if let Some(member) = request
            .place
            .and_then(|place| view.entry_with_notices(place))
            && let Some(email) = corrected_email.take()
            && !request.dry_run
        {
            Box::pin(change_address(req, view.group, member, email)).await?;
            people = invitations::choose(view, request.action, request.place).await?;
        }
        Ok(Self {
            action: request.action,
            people,
            corrected_email,
        })
    }

    pub(super) async fn posted(
        req: &RequestContext,
        view: &BatchView<'_>,
    ) -> Result<Self, Refusal> {
        view.require_inviter()?;
        let mut actions = LinkAction::ALL.into_iter();
        let action = actions.find(|action| action.as_str() == req.form_value("button"));
        let request = LinkRequest {
            action: action.ok_or_else(|| Error::invalid("refused"))?,
            place: req.form_value("place").parse().ok(),
            email: req.posted.get("email").cloned(),
            dry_run: false,
        };
        Self::new(req, view, &request).await
    }

    /// Stores the new keys. Links that are to be mailed are sent once the chain has their root.
    pub(crate) async fn draft(
        self,
        req: &RequestContext,
        view: &BatchView<'_>,
        printing: Medium,
    ) -> Result<Draft, Refusal> {
        let medium = match self.action {
            LinkAction::Mail => Some(Medium::Mail),
            LinkAction::Print => Some(printing),
            LinkAction::Revoke => None,
        };
        let draft = invitations::issue(view, self.people, medium).await?;
        if medium == Some(Medium::Mail) {
            let officers = officers_for_invitee(req.services(), view.group).await?;
            send_once_issued(
                req.site.clone(),
                req.services(),
                view,
                &draft,
                self.corrected_email,
                &officers.unwrap_or_default(),
            );
        }
        Ok(draft)
    }
}

/// Asks for an ordinary change to the list. It fails unless the group is small enough for that to apply at once.
async fn change_address(
    req: &RequestContext,
    group: &Group,
    member: SeatId,
    email: String,
) -> Result<(), Refusal> {
    let cx = req.services();
    if !cx.may(group, Operation::DownloadRegister) {
        return Err(Refusal::forbidden("address-is-listed"));
    }
    let change = EntryChange::Edit {
        name: None,
        email: Some(email),
        standing: None,
    };
    let changed = members::request(cx, group, vec![ListChange { member, change }]).await?;
    if changed.is_waiting {
        return Err(Refusal::conflict("address-waits"));
    }
    Ok(())
}

/// Handles the form on a batch's page, and redirects to the page for signing.
pub(super) async fn from_form(req: &RequestContext, view: &BatchView<'_>) -> Reply {
    let selection = Selection::posted(req, view).await?;
    let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
    let action = selection.action;
    let whom = match selection.people.as_slice() {
        [] => return Ok(Answer::redirect(req.uri.path())),
        [invitee] if !req.form_value("place").is_empty() => {
            let name = req.resolver().shown(&invitee.name);
            ("name", req.words.foreign(&name))
        }
        people => {
            let count = say!(req.words, "count-people", count = people.len());
            ("invitees", count)
        }
    };
    let Draft { message, seed, .. } = selection.draft(req, view, Medium::Sheet).await?;
    let how = action.as_str();
    let name = format!("act-{how}-invitations");
    let mut answer = signing::order(req, view.group, wallet, message, name, vec![whom]).await?;
    if let (LinkAction::Print, Answer::Redirect(_, cookies)) = (action, &mut answer) {
        cookies.push((SEED_COOKIE, seed.to_hex()));
    }
    Ok(answer)
}
