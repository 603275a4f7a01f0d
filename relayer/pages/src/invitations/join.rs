//! The page that an invitation's link opens. Opening it changes nothing, because only `assets/join.js` can read the secret.
//!
//! The page names the group and its people only once that script has proved, in a cookie, that it has the secret.

use askama::Template;
use folkmoot_api::invitation::Invitation;
use folkmoot_mail::invitations::heading;
use folkmoot_mail::joined;
use folkmoot_services::books::opening::dues_for_invitee;
use folkmoot_services::founding::officers_for_invitee;
use folkmoot_services::invitations::{self, Opened, READING_TEXT, Usability};
use folkmoot_services::rules::Rulebook;
use folkmoot_services::subscriptions::{devices, mail};
use folkmoot_words::say;
use serde_json::json;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::rules::table::RulesTable;
use crate::signing::{NewPasskey, public_point};
use crate::ui::{Avatar, Page, Rules};

const PROOF_COOKIE: &str = "invitation";

#[derive(Template)]
#[template(path = "screens/join.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    avatar: Option<Avatar>,
    heading: String,
    purpose: String,
    step: Step<'a>,
    terms: Option<Terms>,
}

/// The officers and the rules that a founder has chosen.
struct Terms {
    officers: Vec<String>,
    dues: Option<String>,
    table: RulesTable,
    rules: Rules,
}

async fn terms(req: &RequestContext, opened: &Opened<'_>) -> Result<Option<Terms>, Refusal> {
    let group = opened.group;
    let Some(officers) = officers_for_invitee(req.services(), group).await? else {
        return Ok(None);
    };
    let dues = dues_for_invitee(req.services(), group).await?;
    let absent = opened.batch.spec.count.saturating_sub(opened.batch.claimed);
    let voters = group
        .founding()
        .voters
        .unwrap_or(group.state.about.group.electorate.seats + absent);
    let rulebook = Rulebook::of(group);
    Ok(Some(Terms {
        officers,
        dues,
        table: RulesTable::new(req, &rulebook, voters),
        rules: Rules::in_full(&req.words, &rulebook),
    }))
}

enum Step<'a> {
    /// The invitation can't be used, for this reason.
    Closed(String),
    Open(Box<Offer<'a>>),
}

struct Offer<'a> {
    /// Empty until the visitor has proved that they have the link's secret.
    name: String,
    notes: Vec<String>,
    /// The configuration of `assets/join.js`, as JSON.
    setup: String,
    /// Whether the invitee seems to have a passkey for this site already.
    has_account: bool,
    /// `None` if the visitor is signed in.
    sign_in: Option<NewPasskey<'a>>,
}

/// Returns the link as it was mailed, if a mail filter has encoded its `#`, once or twice.
fn restored_link(segment: &str) -> Option<String> {
    let (token, secret) = segment.split_once('#').or(segment.split_once("%23"))?;
    let plain = |text: &str| {
        let is_plain = |sign: &char| sign.is_ascii_alphanumeric() || matches!(sign, '-' | '_');
        text.chars().take_while(is_plain).collect::<String>()
    };
    Some(format!("/join/{}#{}", plain(token), plain(secret)))
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    if let Some(link) = restored_link(req.segment("token")) {
        return Ok(Answer::redirect(link));
    }
    let opened = invitations::open(req.services(), req.segment("token")).await?;
    let group = opened.group;
    let has_secret = opened.is_read_with_secret(req.cookie(PROOF_COOKIE));
    let mut page = Page::named(req, "join");
    let step = match &opened.usability {
        Usability::UsedByCaller => return Ok(welcome(req, &opened)),
        Usability::UsedByAnother => Step::Closed(format!(
            "{} {}",
            req.t("invitation-used"),
            req.t("invitation-used-by-another")
        )),
        Usability::Closed => Step::Closed(req.t("invitation-closed")),
        Usability::ForAnother if group.is_federation() => {
            Step::Closed(req.t("federation-second-passkey"))
        }
        Usability::ForAnother => Step::Closed(req.t("invitation-for-another")),
        // This is all of a claim that doesn't depend on the wallet, for `folkmoot invitation claim`.
        Usability::Open { invitation, proof } if req.query_param("format") == "json" => {
            return Ok(Answer::json(json!({
                "chain": req.site.settings.chain_id,
                "group": group.address(),
                "batch": opened.batch.batch,
                "invitation": invitation,
                "proof": proof,
            })));
        }
        Usability::Open { invitation, .. } => {
            if req.form_value("form") == "claim" {
                let claimed = claim(req, &opened, req.form_value("signature")).await;
                page.attempt(claimed.map(|()| welcome(req, &opened)));
            }
            // Only the browser may suggest an account. An inviter could otherwise find out who has one.
            let has_account = remembers_member(req, &opened);
            let mut offer = offer(req, &opened, invitation, has_account, has_secret);
            offer.notes.extend(mail_note(req, &opened).await?);
            Step::Open(Box::new(offer))
        }
    };
    let mut screen = Screen {
        req,
        avatar: None,
        heading: req.t("invitation-heading-plain"),
        purpose: String::new(),
        step,
        terms: None,
    };
    if has_secret {
        screen.introduce(&opened).await?;
    }
    page.screen(&screen);
    page.finish()
}

impl Screen<'_> {
    /// Adds the group, the inviter and the terms.
    async fn introduce(&mut self, opened: &Opened<'_>) -> Result<(), Refusal> {
        let (req, group) = (self.req, opened.group);
        let words = &req.words;
        let is_delegate = opened.invitee.is_delegate(group);
        let coop = is_delegate.then(|| words.foreign(&opened.name));
        let (inviter, name) = (words.foreign(&opened.inviter), words.foreign(group.name()));
        self.avatar = Some(req.group_avatar(group).large());
        self.heading = heading(words, &inviter, &name, coop.as_deref());
        self.purpose = words.foreign(&req.profile(group).purpose);
        self.terms = terms(req, opened).await?;
        Ok(())
    }
}

/// Leads to the group, unless losing this device would lock the newcomer out.
fn welcome(req: &RequestContext, opened: &Opened<'_>) -> Answer {
    let address = opened.group.address();
    let page = if crate::signing::has_synced_passkey(req) {
        paths::group(address)
    } else {
        paths::below(address, "backup")
    };
    // An empty fragment replaces the secret in the address bar.
    Answer::redirect(format!("{page}?joined=yes#"))
}

/// Says that joining turns on mail. A member who gets mail already is shown its address, which may not be the invited one.
async fn mail_note(req: &RequestContext, opened: &Opened<'_>) -> Result<Option<String>, Refusal> {
    if !opened.was_mailed() {
        return Ok(None);
    }
    if let Some(wallet) = req.signed_in()
        && let Some(subscription) = mail::of_wallet(&req.site.db, wallet).await?
        && subscription.since.is_some()
    {
        let note = say!(req.words, "join-mail-to", address = subscription.address);
        return Ok(Some(note));
    }
    Ok(Some(req.t("join-mail")))
}

/// Whether this browser was last used by a member of another group, whose session may have ended.
fn remembers_member(req: &RequestContext, opened: &Opened<'_>) -> bool {
    let has_had_seat = req
        .wallet
        .as_ref()
        .is_some_and(|wallet| req.chain.seats_of(wallet.key()).next().is_some());
    has_had_seat && req.seat_in(opened.group).is_none()
}

fn offer<'r>(
    req: &'r RequestContext,
    opened: &Opened<'_>,
    invitation: &Invitation,
    has_account: bool,
    has_secret: bool,
) -> Offer<'r> {
    let wallet = req.signed_in();
    // Otherwise a link from another site could make a signed-in visitor join without a click.
    let is_returning = req
        .headers
        .get("sec-fetch-site")
        .is_some_and(|site| site == "same-origin");
    let setup = json!({
        "key": public_point(&invitation.key),
        "text": wallet.map(|wallet| opened.text(&req.site.settings.chain_id, wallet)),
        "isAutomatic": is_returning && req.posted.is_empty() && !req.query_param("continue").is_empty(),
        "proof": (!has_secret).then(|| json!({
            "text": READING_TEXT,
            "cookie": format!("{}{PROOF_COOKIE}", req.sent_to().cookie_prefix()),
        })),
        "incomplete": req.t("invitation-link-incomplete"),
        "replaced": req.t("invitation-link-replaced"),
    });
    let back = paths::with(req.uri.path(), &[("continue", "yes")]);
    let note = if req.profile(opened.group).privacy.hides_names() {
        "join-name-private"
    } else {
        "join-name-public"
    };
    let joins_as = if opened.invitee.is_delegate(opened.group) {
        "join-as-delegate"
    } else {
        "join-as"
    };
    let name = if has_secret { &opened.name[..] } else { "" };
    let joins_as = has_secret.then(|| say!(req.words, joins_as, name = req.words.foreign(name)));
    Offer {
        name: joins_as.unwrap_or_default(),
        notes: vec![req.t(note)],
        setup: setup.to_string(),
        has_account,
        sign_in: wallet.is_none().then(|| {
            if has_account {
                NewPasskey::for_returning_member(req, &back, name)
            } else {
                NewPasskey::new(req, "join-with-passkey", &back, Some(name))
            }
        }),
    }
}

/// Submits the claim for the signed-in wallet. `signature` is in hexadecimal.
pub(crate) async fn claim(
    req: &RequestContext,
    opened: &Opened<'_>,
    signature: &str,
) -> Result<(), Refusal> {
    req.services().mail_hints.only_caller();
    let wallet = req.wallet.as_ref();
    let wallet = wallet.ok_or_else(|| Refusal::forbidden("signed-out"))?;
    let site = &req.site;
    let group = opened.group.address();
    let claim = opened.claim(&site.settings.chain_id, wallet, signature)?;
    let height = Box::pin(site.intake.claim_invitation(group, claim)).await?;
    site.model_at(height).await;
    joined::notify(site.clone(), req.services(), opened).await;
    if opened.was_mailed() {
        // The member has joined either way, and can subscribe later.
        drop(devices::take_over(req.services()).await);
        drop(mail::subscribe_invitee(req.services(), &opened.invitee.email, group).await);
    }
    Ok(opened.finish().await?)
}
