//! Creates a group of people, with its private register and the invitations of its founding members.

use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_founding::{FOUNDING_WAIT, Founding};
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::invitations::{NewList, Person};
use crate::paths;
use crate::register::{PrivateText, Profile, TextKind, add_texts};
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
    pub(super) founding: Founding,
    profile: Profile,
    names: Vec<PrivateText>,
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
    pub(super) async fn seal(
        mut self,
        req: &RequestContext,
        wallet: &str,
    ) -> Result<Sealed, Refusal> {
        let (privacy, secret) = (
            self.profile.privacy,
            format!("{} {}", req.csrf, self.group.name),
        );
        let (mut names, mut own) = (Vec::new(), None);
        for (number, seat) in (1..).zip(&mut self.group.seats) {
            own = own.or(seat.brings(wallet).then_some(SeatId(number)));
            if privacy.hides_names() {
                let name = PrivateText::new(TextKind::Name, std::mem::take(&mut seat.name));
                let name = name
                    .salted_by(&format!("{secret} seat {number}"))
                    .of_seat(number);
                seat.name = name.reference().to_string();
                names.push(name);
            }
        }
        let inviter = own.filter(|_| !self.invitees.is_empty());
        let list = inviter.map(|inviter| (NewList::new(self.invitees, privacy, &secret), inviter));
        let mut founding = super::founding(req, wallet, self.group).await?;
        if let Some((list, inviter)) = &list {
            founding.salt.push_str(&list.spec(*inviter).list.to_hex());
        }
        let group = super::address(&founding)?;
        let profile = Profile {
            group,
            ..self.profile
        };
        Ok(Sealed {
            has_bylaws: self.has_bylaws,
            founding,
            profile,
            names,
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
                &self.founding.group.charter,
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
        let (site, address, now) = (&req.site, &self.profile.group, req.now());
        let mut transaction = site.db.begin_write().await?;
        self.profile.create(transaction.connection()).await?;
        add_texts(transaction.connection(), address, &self.names, now).await?;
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
        let (intake, founding) = (&site.intake, &self.founding);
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
