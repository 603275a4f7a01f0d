//! The sign-in screen.

use askama::Template;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_words::say;
use serde_json::{Value, json};

use super::advice::wallet_apps;
use super::buttons::wallet_buttons;
use super::card;
use super::challenge::{self, CANDIDATES, Signer};
use super::session::{back, name_wallet, sign_out, start_session};
use crate::paths;
use crate::request::{Reply, RequestContext, Submission, Values};
use crate::ui::{Avatar, Buttons, Form, Icon, Page, WalletButtons, announce_move};

/// The starts of the paths at which somebody without a group can do something.
const FOR_NEWCOMERS: [&str; 6] = [
    "/setup/",
    "/start/",
    "/host/link/",
    "/join/",
    "/playground",
    paths::RECOVER,
];

#[derive(Template)]
#[template(path = "screens/sign_in.html")]
struct SignInScreen<'v> {
    req: &'v RequestContext,
    heading: String,
    /// The group whose invitation the visitor has followed.
    invited_by: Option<Avatar>,
    /// Says who is signed in already.
    current: Option<String>,
    /// Asks for a second signature from a passkey that the site doesn't know.
    needs_confirmation: bool,
    /// Whether the next page has a use for an account without groups.
    welcomes_newcomers: bool,
    buttons: WalletButtons,
    /// The form in which the script posts a signature.
    connect: Form<'v>,
    apps: Buttons,
    address: Form<'v>,
}

/// Signs a visitor in from another screen, by default with a new passkey, or else with a new voting card.
#[derive(Template)]
#[template(path = "components/new_passkey.html")]
pub(crate) struct NewPasskey<'v> {
    req: &'v RequestContext,
    buttons: WalletButtons,
    connect: Form<'v>,
}

impl askama::filters::HtmlSafe for NewPasskey<'_> {}

impl<'v> NewPasskey<'v> {
    /// `label` is the key of the main button's text, and `back` is where the visitor arrives afterwards.
    /// The passkey is named after `owner`.
    pub(crate) fn new(
        req: &'v RequestContext,
        label: &str,
        back: &str,
        owner: Option<&str>,
    ) -> Self {
        let say =
            json!({ "passkey-create": req.t(label), "passkey-use": req.t("use-existing-passkey") });
        let setup = json!({ "wallets": [], "isNewcomer": true, "say": say });
        Self::with_setup(req, setup, back, owner)
    }

    /// Like [`Self::new`], but the main button joins with a passkey that the visitor already has.
    pub(crate) fn for_returning_member(req: &'v RequestContext, back: &str, owner: &str) -> Self {
        let say = json!({ "passkey-use": req.t("join-with-own-passkey"), "passkey-create": req.t("join-separately") });
        Self::with_setup(req, json!({ "wallets": [], "say": say }), back, Some(owner))
    }

    /// Proves a key to the current page, which must answer the forms `challenge` and `connect` itself.
    pub(crate) fn for_new_device(
        req: &'v RequestContext,
        existing_passkey: Option<Vec<u8>>,
        candidates: &[Wallet],
    ) -> Self {
        // An attempt that was given up has left a passkey without groups. A further one would only confuse her.
        let has_spare = matches!(req.wallet, Some(Wallet::Passkey(_)))
            && req.signed_in().is_some()
            && req.seats().is_empty();
        let setup = json!({
            "wallets": [],
            "isNewcomer": candidates.is_empty() && !has_spare,
            "existingPasskey": existing_passkey,
            "say": {
                "passkey-use": req.t("use-existing-passkey"),
                "same-device": req.t("new-device-has-passkey"),
            },
        });
        Self {
            req,
            buttons: wallet_buttons(req, "connect", "connect", setup),
            connect: connect_form(req, req.uri.path(), candidates),
        }
    }

    fn with_setup(
        req: &'v RequestContext,
        mut setup: Value,
        back: &str,
        owner: Option<&str>,
    ) -> Self {
        if let Some(owner) = owner {
            setup["owner"] = owner.into();
        }
        setup["card"] = card::for_newcomer(req, owner.unwrap_or_default());
        Self {
            req,
            buttons: wallet_buttons(req, "connect", "connect", setup),
            connect: connect_form(req, &paths::wallet(back), &[]),
        }
    }
}

pub(crate) async fn choose_wallet(req: &RequestContext) -> Reply {
    req.services().mail_hints.only_caller();
    let mut page = Page::named(req, "sign-in");
    let mut candidates = Vec::new();
    match req.form_value("form") {
        "challenge" => return challenge::issue(req).await,
        "forget" => return sign_out(req).await,
        "connect" => match challenge::verify(req).await {
            Ok(Signer::Known(wallet)) => match card::check_known(req, &wallet) {
                Ok(()) => return Ok(back(req, start_session(req, &wallet).await?)),
                Err(refusal) => page.refusal(&refusal),
            },
            Ok(Signer::OneOf(keys)) => candidates = keys,
            Err(refusal) => page.refusal(&refusal),
        },
        _ => {}
    }
    let mut address = Form::new(req, "wallet");
    let wallet = address.wallet();
    if let Some(wallet) = address.submitted(wallet) {
        return name_wallet(req, &wallet).await;
    }
    page.check(&address);
    announce_move(&mut page);

    let (words, back, invited_by) = (&req.words, req.query_param("back"), invitation(req));
    let is_newcomer =
        candidates.is_empty() && (invited_by.is_some() || back.starts_with("/setup/"));
    let setup = json!({ "wallets": [], "isNewcomer": is_newcomer, "card": card::for_sign_in(req) });
    let screen = SignInScreen {
        req,
        heading: invited_by.map_or_else(
            || req.t("page-sign-in"),
            |group| say!(words, "sign-in-invited", group = words.quoted(group.name())),
        ),
        invited_by: invited_by.map(|group| req.group_avatar(group).large()),
        current: req.signed_in().map(|_| match req.seats().first() {
            Some((_, seat)) => say!(words, "signed-in-as", name = words.foreign(&seat.name)),
            None => req.t("signed-in"),
        }),
        needs_confirmation: !candidates.is_empty(),
        welcomes_newcomers: invited_by.is_some()
            || FOR_NEWCOMERS.iter().any(|path| back.starts_with(path)),
        buttons: wallet_buttons(req, "connect", "connect", setup),
        connect: connect_form(req, req.local_url(), &candidates),
        apps: wallet_apps(req, &[], &paths::wallet(back)),
        address,
    };
    page.screen(&screen);
    page.finish()
}

fn invitation(req: &RequestContext) -> Option<&Group> {
    let mut groups = req.model.groups.values().map(AsRef::as_ref);
    groups.find(|group: &&Group| {
        req.query_param("back") == paths::below(group.address(), "invitations")
    })
}

fn connect_form<'v>(req: &'v RequestContext, action: &str, candidates: &[Wallet]) -> Form<'v> {
    let candidates: Vec<_> = candidates.iter().map(Wallet::key).collect();
    let submission = Submission {
        action: action.to_owned(),
        values: Values::from([
            ("form".to_owned(), "connect".to_owned()),
            (CANDIDATES.to_owned(), candidates.join(" ")),
        ]),
    };
    submission.hidden_form(req, "connect")
}
