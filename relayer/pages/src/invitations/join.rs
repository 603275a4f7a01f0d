//! The page that an invitation's link opens. Opening it changes nothing, because only `assets/join.js` can read the secret.

use askama::Template;
use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::{Invitation, InvitationClaim, Tree, claim_text};
use folkmoot_api::wallet::Wallet;
use folkmoot_words::say;
use p256::ecdsa::signature::Verifier;
use p256::ecdsa::{Signature, VerifyingKey};
use serde_json::json;

use super::Invitee;
use super::batch::Invitations;
use super::mail::{SENT, confirm_claim};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::{NewPasskey, public_point};
use crate::ui::{Avatar, Page};

#[derive(Template)]
#[template(path = "screens/join.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    avatar: Avatar,
    heading: String,
    purpose: String,
    step: Step<'a>,
}

enum Step<'a> {
    /// The invitation can't be used, for this reason.
    Closed(String),
    Open(Box<Offer<'a>>),
}

struct Offer<'a> {
    name: String,
    notes: Vec<String>,
    /// The configuration of `assets/join.js`, as JSON.
    setup: String,
    /// `None` if the visitor is signed in.
    sign_in: Option<NewPasskey<'a>>,
}

/// An invitation that can be claimed.
struct Open<'a> {
    all: &'a Invitations<'a>,
    invitee: &'a Invitee,
    invitation: Invitation,
    proof: Vec<HexBinary>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (site, words, unknown) = (&req.site, &req.words, || {
        Refusal::missing("invitation-unknown")
    });
    let invitee = Invitee::of_token(&site.db, req.segment("token"))
        .await?
        .ok_or_else(unknown)?;
    let group = req.chain.group(&invitee.group).ok_or_else(unknown)?;
    let all = Invitations::load(req, group, invitee.batch(group).ok_or_else(unknown)?).await?;
    site.registers.refresh(&site.db).await?;
    let register = site.registers.load(&site.db, group.address()).await?;
    let inviter = group.state.seats.get(all.batch.spec.inviter);
    let inviter = words.foreign(inviter.map_or("", |seat| register.name(&seat.name)));
    let own = req
        .signed_in()
        .and_then(|wallet| group.state.seats.of(wallet));
    let mut page = Page::named(req, "join");
    let step = match (
        all.claims.get(&invitee.place),
        Open::find(&all, &invitee, req.now()),
    ) {
        (Some(seat), _) if own.is_some_and(|own| own.seat == *seat) => {
            return Ok(welcome(&invitee));
        }
        (Some(_), _) => Step::Closed(format!(
            "{} {}",
            req.t("invitation-used"),
            say!(words, "invitation-used-by-another", inviter = inviter)
        )),
        (None, None) => Step::Closed(say!(words, "invitation-closed", inviter = inviter)),
        (None, Some(_)) if own.is_some() => Step::Closed(req.t("invitation-for-another")),
        (None, Some(open)) if req.query_param("format") == "json" => return Ok(open.as_json(req)),
        (None, Some(open)) => {
            if req.form_value("form") == "claim" {
                page.attempt(open.claim(req, &inviter).await);
            }
            Step::Open(Box::new(open.offer(req, register.name(&invitee.name))))
        }
    };
    page.screen(&Screen {
        req,
        avatar: req.group_avatar(group).large(),
        heading: say!(
            words,
            "invitation-heading",
            inviter = inviter,
            group = words.foreign(group.name())
        ),
        purpose: words.foreign(&req.profile(group).purpose),
        step,
    });
    page.finish()
}

fn welcome(invitee: &Invitee) -> Answer {
    // An empty fragment replaces the secret in the address bar.
    Answer::redirect(paths::below(&invitee.group, "backup?joined=yes#"))
}

impl<'a> Open<'a> {
    fn find(all: &'a Invitations<'a>, invitee: &'a Invitee, now: u64) -> Option<Self> {
        let invitations = all.leaves.invitations(&all.invitees);
        let position = invitations
            .iter()
            .position(|one| one.index == invitee.place)?;
        let invitation = invitations.get(position)?.clone();
        (now < invitation.expires && all.group.is_open(all.batch, now)).then(|| Self {
            all,
            invitee,
            invitation,
            proof: Tree::new(&invitations).proof(position),
        })
    }

    fn text(&self, req: &RequestContext, wallet: &str) -> String {
        let (chain, group) = (&req.site.settings.chain_id, self.all.group.address());
        claim_text(
            chain,
            group,
            self.all.batch.batch,
            self.invitation.index,
            wallet,
        )
    }

    fn was_mailed(&self) -> bool {
        self.invitee.delivery == SENT && self.invitee.delivered_key == self.invitation.key.to_hex()
    }

    /// Returns all of a claim that doesn't depend on the wallet, for `folkmoot invitation claim`.
    fn as_json(&self, req: &RequestContext) -> Answer {
        let claim = json!({
            "chain": req.site.settings.chain_id,
            "group": self.all.group.address(),
            "batch": self.all.batch.batch,
            "invitation": self.invitation,
            "proof": self.proof,
        });
        Answer::json(claim)
    }

    fn offer<'r>(&self, req: &'r RequestContext, name: &str) -> Offer<'r> {
        let (wallet, privacy) = (req.signed_in(), req.profile(self.all.group).privacy);
        // Otherwise a link from another site could make a signed-in visitor join without a click.
        let is_returning = req
            .headers
            .get("sec-fetch-site")
            .is_some_and(|site| site == "same-origin");
        let setup = json!({
            "key": public_point(&self.invitation.key),
            "text": wallet.map(|wallet| self.text(req, wallet)),
            "isAutomatic": is_returning && req.posted.is_empty() && !req.query_param("continue").is_empty(),
            "incomplete": req.t("invitation-link-incomplete"),
            "replaced": req.t("invitation-link-replaced"),
        });
        let back = paths::with(req.uri.path(), &[("continue", "yes")]);
        let notes = [
            Some(if privacy.hides_names() {
                "join-name-private"
            } else {
                "join-name-public"
            }),
            self.was_mailed().then_some("join-mail"),
        ];
        Offer {
            name: say!(req.words, "join-as", name = req.words.foreign(name)),
            notes: notes.into_iter().flatten().map(|key| req.t(key)).collect(),
            setup: setup.to_string(),
            sign_in: wallet
                .is_none()
                .then(|| NewPasskey::new(req, "join-with-passkey", &back)),
        }
    }

    /// Checks the posted signature, and submits the claim for the signed-in wallet.
    async fn claim(&self, req: &RequestContext, inviter: &str) -> Reply {
        let wallet = req.wallet.as_ref().filter(|_| req.signed_in().is_some());
        let wallet = wallet.ok_or_else(|| Refusal::forbidden("signed-out"))?;
        let claim = InvitationClaim {
            batch: self.all.batch.batch,
            invitation: self.invitation.clone(),
            proof: self.proof.clone(),
            wallet: wallet.clone(),
            signature: self
                .signature(req, wallet)
                .ok_or_else(|| Refusal::forbidden("invitation-signature"))?,
        };
        let (site, group) = (&req.site, self.all.group);
        let height = site.intake.claim_invitation(group.address(), claim).await?;
        site.model_at(height).await;
        confirm_claim(req, self.invitee, group.name(), inviter);
        let mut transaction = site.db.begin_write().await?;
        self.invitee
            .delete_request(transaction.connection())
            .await?;
        transaction.commit().await?;
        if self.was_mailed() {
            // The member has joined either way, and can subscribe later.
            drop(
                site.subscribe_invitee(
                    wallet.key(),
                    &self.invitee.email,
                    group.address(),
                    &req.words,
                )
                .await,
            );
        }
        Ok(welcome(self.invitee))
    }

    fn signature(&self, req: &RequestContext, wallet: &Wallet) -> Option<HexBinary> {
        let bytes = HexBinary::from_hex(req.form_value("signature")).ok()?;
        let key = VerifyingKey::from_sec1_bytes(&self.invitation.key).ok()?;
        let text = self.text(req, wallet.key());
        key.verify(text.as_bytes(), &Signature::from_slice(&bytes).ok()?)
            .ok()
            .map(|()| bytes)
    }
}
