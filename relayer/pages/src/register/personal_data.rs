//! The page on which a member, or a former member, exports or erases what this site holds about them.

use askama::Template;
use folkmoot_services::archive::require_mover;
use folkmoot_services::personal_data::{self, OwnMembership};
use folkmoot_words::say;
use serde_json::json;

use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::ui::{Form, Page};

const PATH: &str = "/my-data";
/// A form's ID continues with the group's address, a hyphen and the member's number.
const ERASE: &str = "erase-data";
/// A form's ID continues with the group's address.
const DISCARD: &str = "discard-unsigned";

#[derive(Template)]
#[template(path = "screens/personal_data.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    groups: Vec<Membership<'a>>,
    has_commons: bool,
}

struct Membership<'a> {
    group: String,
    about: String,
    /// Warns that the chain has the member's name.
    is_public: bool,
    is_erased: bool,
    /// Warns that an import would bring the data back.
    awaits_import: bool,
    /// The page with the archive, if the group is suspended and the member may download it.
    archive: Option<String>,
    erase: Form<'a>,
    /// Set if the member has unsigned data.
    discard: Option<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "my-data");
    if require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    let cx = req.services();
    let commons = req.site.commons_profiles();
    let erased = req.form_value("form").strip_prefix(ERASE);
    if let Some((group, _)) = erased.and_then(|rest| rest.rsplit_once('-')) {
        personal_data::erase(cx, group, Some(&req.browser_id()), commons).await?;
        return Ok(Answer::redirect(format!("{PATH}?erased=yes")));
    }
    if let Some(group) = req.form_value("form").strip_prefix(DISCARD) {
        personal_data::discard_unsigned(cx, group).await?;
        return Ok(Answer::redirect(format!("{PATH}?discarded=yes")));
    }
    if req.query_param("format") == "json" {
        let data = personal_data::export(cx, &req.site.settings.origin, commons).await?;
        let file = format!("{:#}", json!(data));
        return Ok(Answer::File("my-data.json".to_owned(), file.into()));
    }
    if !req.query_param("erased").is_empty() {
        page.success(req.t("data-erased"));
    }
    if !req.query_param("discarded").is_empty() {
        page.success(req.t("unsigned-discarded"));
    }
    let memberships = personal_data::memberships(cx).await?;
    page.screen(&Screen {
        req,
        groups: memberships
            .iter()
            .map(|own| Membership::new(req, own))
            .collect(),
        has_commons: commons.is_some(),
    });
    page.finish()
}

impl<'a> Membership<'a> {
    fn new(req: &'a RequestContext, own: &OwnMembership<'_>) -> Self {
        let words = &req.words;
        let day = |at| words.day(at, req.now());
        let id = format!("{}-{}", own.group.address(), own.seat.seat);
        let address = own.group.address();
        let offers_archive = req.site.registers.restrictions.is_suspended(address)
            && require_mover(req.services(), own.group).is_ok();
        Self {
            archive: offers_archive.then(|| paths::below(address, "move")),
            group: words.foreign(own.group.name()),
            about: match own.seat.left_at {
                Some(at) => say!(words, "member-left", day = day(at)),
                None => say!(words, "member-joined", day = day(own.seat.since)),
            },
            is_public: own.has_public_name,
            is_erased: own.is_name_erased,
            awaits_import: own.awaits_import,
            erase: Form::about(req, ERASE, id),
            discard: (own.has_unsigned).then(|| Form::about(req, DISCARD, own.group.address())),
        }
    }
}
