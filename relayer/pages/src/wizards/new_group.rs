//! Creates a group of people, with its private register and the invitations of its founding members.

use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_founding::FOUNDING_WAIT;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::planned::Planned;
use crate::error::Refusal;
use crate::invitations::{NewList, Person};
use crate::paths;
use crate::register::Profile;
use crate::request::{Answer, Reply, RequestContext};

/// The answers to the wizard.
pub(super) struct NewGroup {
    pub(super) group: InstantiateMsg,
    pub(super) invitees: Vec<Person>,
    pub(super) has_bylaws: bool,
    /// Without the group's address, which depends on the rest.
    pub(super) profile: Profile,
}

/// A group whose private names have been replaced with references.
pub(super) struct Sealed {
    pub(super) planned: Planned,
    has_bylaws: bool,
    /// The list of invitees, and the founder's seat.
    list: Option<(NewList, SeatId)>,
}

impl NewGroup {
    pub(super) fn bylaws_in_words(&self, words: &folkmoot_words::Words) -> Option<String> {
        let bylaws = folkmoot_presets::default_bylaws(&self.group.charter, "");
        let mut lines = words.bylaws(&bylaws);
        if bylaws.secret_elections {
            lines.push(say!(words, "wizard-secret-elections"));
        }
        self.has_bylaws.then(|| lines.join(" "))
    }

    /// The salts come from this browser's CSRF token, so that sending the form twice creates one group.
    pub(super) async fn seal(self, req: &RequestContext, wallet: &str) -> Result<Sealed, Refusal> {
        let (privacy, secret) = (
            self.profile.privacy,
            format!("{} {}", req.csrf, self.group.name),
        );
        let own = (1..)
            .zip(&self.group.seats)
            .find_map(|(number, seat)| seat.brings(wallet).then_some(SeatId(number)));
        let inviter = own.filter(|_| !self.invitees.is_empty());
        let list = inviter.map(|inviter| (NewList::new(self.invitees, privacy, &secret), inviter));
        let mut planned = Planned::new(req, wallet, self.group, self.profile).await?;
        if let Some((list, inviter)) = &list {
            planned
                .founding
                .salt
                .push_str(&list.spec(*inviter).list.to_hex());
        }
        Ok(Sealed {
            has_bylaws: self.has_bylaws,
            planned,
            list,
        })
    }
}

impl Sealed {
    /// A chain may forbid deploying the ballot box. The group then starts without bylaws, which its rules page says.
    async fn bylaws(&self, req: &RequestContext) -> Result<Option<Bylaws>, Refusal> {
        if !self.has_bylaws {
            return Ok(None);
        }
        match req.site.intake.ballot_box().await {
            Ok(address) => Ok(Some(folkmoot_presets::default_bylaws(
                &self.planned.founding.group.charter,
                &address,
            ))),
            Err(refusal) if refusal.status.is_server_error() => Err(refusal),
            Err(refusal) => {
                tracing::warn!(
                    reason = refusal.detail,
                    "a new group has no bylaws: the ballot box couldn't be deployed"
                );
                Ok(None)
            }
        }
    }

    /// Stores the register first, so that the group is never shown as public.
    pub(super) async fn create(&self, req: &RequestContext) -> Reply {
        let (site, address, now) = (&req.site, &self.planned.address()?, req.now());
        let mut transaction = site.db.begin_write().await?;
        self.planned
            .store_register(transaction.connection(), now)
            .await?;
        if let Some((list, _)) = &self.list {
            list.store(transaction.connection(), address, now).await?;
        }
        transaction.commit().await?;
        site.registers.refresh(&site.db).await?;
        let invitations = (self.list.as_ref())
            .map(|(list, inviter)| (list.spec(*inviter), FOUNDING_WAIT.after(now)));
        let next = match invitations {
            Some(_) => "invitations/1?founded=yes",
            None => "invitations?founded=yes",
        };
        let (intake, founding) = (&site.intake, &self.planned.founding);
        match (self.bylaws(req).await?, invitations) {
            (Some(bylaws), invitations) => {
                intake
                    .found_with_bylaws(founding, &bylaws, invitations)
                    .await?
            }
            (None, Some((spec, wait_until))) => {
                intake
                    .found_with_invitations(founding, spec, wait_until)
                    .await?
            }
            (None, None) => intake.found(founding).await?,
        }
        site.model_with(address).await;
        Ok(Answer::redirect(paths::below(address, next)))
    }
}
