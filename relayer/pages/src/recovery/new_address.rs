//! Gives a member a passkey for a new host name while the old one still works.
//!
//! The member creates the passkey at the new name, approves it at the old name with their old passkey, and confirms it
//! at the new name. The steps at the new name need no sign-in, so they also work before a group moves to another site.
//!
//! Anybody can write a link to these pages. So the member must type the passkey's code to approve it, and only the
//! browser that created the passkey shows that code.

use askama::Template;
use axum::http::header;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::Wallet;
use folkmoot_services::group_names::host_of;
use folkmoot_words::say;
use serde_json::json;
use url::Url;

use super::moving;
use super::short_code::{normalised, short_code};
use crate::error::Refusal;
use crate::paths::{self, NEW_ADDRESS};
use crate::request::{Answer, NEW_PASSKEY_COOKIE, Reply, RequestContext};
use crate::signing;
use crate::site::seat_summary::SeatSummary;
use crate::ui::{Buttons, Control, Form, FormScreen, Link, Notice, Page};

#[derive(Template)]
#[template(path = "screens/new_address.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    intro: Intro,
    /// Whether the old address is this site's own, so that its page links back here.
    is_own_move: bool,
    groups: Vec<(String, Step<'a>)>,
    /// Set once a step at this address is complete.
    next: Option<Link>,
}

/// The introduction above the list of groups.
enum Intro {
    /// The passkey's code, and the link to the old address.
    Code(String, Link),
    /// A link has named a passkey that this browser didn't create.
    OtherBrowser,
    /// The warning at the old address.
    Approval,
}

impl Intro {
    fn at_new_address(req: &RequestContext, new: &Wallet, old: &Url) -> Self {
        if req.cookie(NEW_PASSKEY_COOKIE) != new.key() && req.signed_in() != Some(new.key()) {
            return Self::OtherBrowser;
        }
        let host = old.host_str().unwrap_or_default();
        let path = paths::with(NEW_ADDRESS, &[("approve", new.key())]);
        let link = Link {
            label: say!(req.words, "new-address-open-old", host = host),
            href: old.origin().ascii_serialization() + &path,
        };
        Self::Code(short_code(new), link)
    }

    const fn is_at_new_address(&self) -> bool {
        !matches!(self, Self::Approval)
    }
}

/// The next step in one group.
enum Step<'a> {
    Sign(Box<Form<'a>>),
    /// Nothing on this page. It has the key of a message that says why.
    Done(&'static str),
}

impl Step<'_> {
    const fn ready(is_own_move: bool) -> Self {
        Self::Done(if is_own_move {
            "new-address-moved"
        } else {
            "new-address-ready"
        })
    }
}

/// One group is enough to go on, because another may be suspended or need a second signer.
fn has_finished_step(groups: &[(String, Step<'_>)]) -> bool {
    groups.iter().any(|(_, step)| matches!(step, Step::Done(_)))
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "new-address");
    let key = |name| req.read_wallet(req.query_param(name)).ok();
    if let Some(new) = key("approve") {
        approve(&mut page, &new).await?;
    } else if let Some((new, old)) = key("passkey").zip(site_url(req.query_param("old-address"))) {
        confirm(&mut page, &new, &old).await;
    } else {
        warn_if_ended(&mut page);
        create(&mut page);
    }
    page.finish()
}

/// Reads a site's address. A bare host name means HTTPS.
fn site_url(typed: &str) -> Option<Url> {
    let scheme = if typed.contains("://") {
        ""
    } else {
        "https://"
    };
    let url = Url::parse(&format!("{scheme}{typed}")).ok()?;
    matches!(url.scheme(), "http" | "https").then_some(url)
}

/// A member may follow the link in their mail after the host has ended the former address.
fn warn_if_ended(page: &mut Page<'_>) {
    let req = page.req;
    let addresses = req.site.registers.addresses.as_ref();
    let ended = addresses.filter(|addresses| !addresses.is_moving());
    if let Some(old) = ended.and_then(|addresses| addresses.ended.last()) {
        let text = say!(req.words, "moved-too-late", host = host_of(old));
        let link = req.link("moved-recover", "/recover");
        page.notice(Notice::Warning(text, Buttons::new([link])));
    }
}

fn create(page: &mut Page<'_>) {
    let req = page.req;
    let mut form = Form::new(req, "new-address").prefilled();
    form.never_prefill("wallet");
    let former = req.site.former_addresses().first();
    form.preset("old-address", former.unwrap_or(&req.site.settings.origin));
    let here = (req.headers.get(header::HOST)).and_then(|host| site_url(host.to_str().ok()?));
    let old = form.field("old-address", Control::Line(Vec::new()), |typed| {
        let old = site_url(typed).ok_or_else(|| req.t("fault-old-address"))?;
        if here.is_some_and(|here| here.host() == old.host()) {
            Err(req.t("fault-same-address"))
        } else {
            Ok(old.origin().ascii_serialization())
        }
    });
    // A device refuses to create a second passkey beside the one that is signed in.
    let has_passkey = matches!(req.wallet, Some(Wallet::Passkey(_))) && !req.has_card_session();
    let existing = req.signed_in().filter(|_| has_passkey);
    if let Some(key) = existing {
        form.preset("wallet", key);
    }
    let new = form.wallet();
    form.hide(&["wallet"]);
    if new.is_none() {
        form.replace_error("wallet", req.t("fault-no-new-passkey"));
    }
    if let Some((old, new)) = form.submitted(old.zip(new)) {
        let query = [("passkey", new.key()), ("old-address", &old)];
        let next = paths::with(NEW_ADDRESS, &query);
        let cookies = vec![(NEW_PASSKEY_COOKIE, new.key().to_owned())];
        page.attempt(Ok(Answer::Redirect(next, cookies)));
    }
    let setup = json!({ "wallets": [], "say": { "created": req.t("new-address-created") } });
    let hint = match existing {
        Some(_) => "new-address-existing",
        None => "new-address-card",
    };
    let mut screen = FormScreen::new(form).intro([req.t("new-address-lead"), req.t(hint)]);
    screen.wallets = Some(signing::wallet_buttons(req, "create", "new-address", setup));
    screen.show_on(page);
}

/// Adds the field for a passkey's code. Returns the code if the member has typed it.
fn read_code(form: &mut Form<'_>, new: &Wallet) -> Option<String> {
    let req = form.req;
    let code = short_code(new);
    let read = form.field("short-code", Control::Line(Vec::new()), |typed| {
        if normalised(typed) == normalised(&code) {
            Ok(code)
        } else {
            Err(req.t("fault-new-passkey-code"))
        }
    });
    form.describe_as("new-passkey-code");
    read
}

/// The step at the old address, which offers the new passkey each of the member's seats.
async fn approve(page: &mut Page<'_>, new: &Wallet) -> Result<(), Refusal> {
    let req = page.req;
    let Some(wallet) = signing::require_sign_in(page)
        .await
        .and(req.wallet.as_ref())
    else {
        return Ok(());
    };
    let former = req.sent_to().former_address();
    if former.is_none() && !moving::is_chosen(req).await? {
        page.refusal(&Refusal::forbidden("not-moving"));
        return Ok(());
    }
    let mut groups = Vec::new();
    for (group, seat) in req.seats() {
        let mut form = Form::about(req, "approve-passkey", group.address());
        let code = read_code(&mut form, new);
        page.check(&form);
        if let Some(code) = form.submitted(code) {
            let act = ExecuteMsg::AddWallet {
                wallet: new.clone(),
            };
            let name = "submit-approve-passkey".to_owned();
            let summary = vec![("short-code", code)];
            page.attempt(signing::order(req, group, wallet, act, name, summary).await);
        }
        let step = if seat.holder.keys().contains(&new.key()) {
            Step::ready(former.is_some())
        } else if !seat.offered.contains(new) {
            Step::Sign(form.into())
        } else if former.is_some() {
            Step::Done("new-address-offered")
        } else {
            Step::Done("new-address-approved")
        };
        groups.push((req.words.foreign(group.name()), step));
    }
    if groups.is_empty() {
        signing::ask_for_wallet(page);
        return Ok(());
    }
    let next = former.filter(|_| has_finished_step(&groups)).map(|former| {
        let origin = &req.site.settings.origin;
        let query = [("passkey", new.key()), ("old-address", former)];
        Link {
            label: say!(req.words, "new-address-return", host = host_of(origin)),
            href: format!("{origin}{}", paths::with(NEW_ADDRESS, &query)),
        }
    });
    page.screen(&Screen {
        req,
        intro: Intro::Approval,
        is_own_move: former.is_some(),
        next,
        groups,
    });
    Ok(())
}

/// The step at the new address. It shows only what the chain shows anybody.
async fn confirm(page: &mut Page<'_>, new: &Wallet, old: &Url) {
    let (req, mut groups) = (page.req, Vec::new());
    let origin = old.origin().ascii_serialization();
    let is_own_move = req.site.former_addresses().contains(&origin);
    for group in req.chain.groups.values() {
        let seats = &group.state.seats;
        let name = match req.model.group(group.address()) {
            Some(_) => req.words.foreign(group.name()),
            None => req.t("new-address-private-group"),
        };
        if seats.of(new.key()).is_some() {
            groups.push((name, Step::ready(is_own_move)));
            continue;
        }
        // Another member could offer the same key, so each offer names its seat.
        let summary = SeatSummary::of(&req.site, group);
        let offering = summary
            .with_offers
            .iter()
            .filter_map(|seat| seats.get(*seat));
        for seat in offering.filter(|seat| seat.offered.contains(new)) {
            let seat = seat.seat;
            let form = Form::about(
                req,
                "confirm-passkey",
                format!("{}-{seat}", group.address()),
            );
            if form.is_sent() {
                let (act, label) = (
                    ExecuteMsg::ConfirmWallet { seat },
                    "submit-confirm-passkey".to_owned(),
                );
                page.attempt(signing::order(req, group, new, act, label, Vec::new()).await);
            }
            let member = say!(req.words, "member-number", seat = seat.to_string());
            groups.push((format!("{name} · {member}"), Step::Sign(form.into())));
        }
    }
    if is_own_move && has_finished_step(&groups) {
        page.return_to = Some("/".to_owned());
    }
    page.screen(&Screen {
        req,
        intro: Intro::at_new_address(req, new, old),
        is_own_move,
        next: (is_own_move && has_finished_step(&groups)).then(|| {
            if req.signed_in() == Some(new.key()) {
                req.nav_link("page-home", "/")
            } else {
                req.nav_link("page-sign-in", "/wallet?moved=yes&back=%2F")
            }
        }),
        groups,
    });
}
