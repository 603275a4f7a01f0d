//! The names on a list of invited people. A long list has a page of its own.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_services::invitations::{name_on_list, names_on_list};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, Table, Text};

/// A list with more people than this isn't included in other pages.
pub(crate) const MAX_INLINE: u32 = 50;

#[derive(Template)]
#[template(path = "screens/invitation_names.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    table: Table,
}

/// Returns a short list's names, or a link to a long list. Returns `None` if the visitor may not read the names.
pub(crate) fn summary(req: &RequestContext, group: &str, spec: &BatchSpec) -> Option<Text> {
    let cx = req.services();
    let words = &req.words;
    if spec.count <= MAX_INLINE {
        let names = names_on_list(cx, group, &spec.list)?;
        let names = names.iter().map(|name| words.foreign(name));
        return Some(words.list(names).into());
    }
    let path = paths::below(group, &format!("invitees/{}", spec.list.to_hex()));
    let label = say!(words, "invitees-see-all", count = spec.count);
    let is_readable = cx.readable.contains_key(group);
    is_readable.then(|| Text::link(label, path))
}

/// Describes an action that reserves an office, if the visitor may read the invited person's name.
pub(super) fn appointment(req: &RequestContext, group: &str, action: &Action) -> Option<String> {
    let Action::AppointInvited { role, list, index } = action else {
        return None;
    };
    let words = &req.words;
    let name = words.foreign(&name_on_list(req.services(), group, list, *index)?);
    let role = words.foreign(&words.preset_text(role));
    Some(say!(words, "do-appoint-invitee", name = name, role = role))
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let list = hex::decode(req.segment("list")).unwrap_or_default();
    let names = names_on_list(req.services(), group.address(), &list);
    let names = names.ok_or_else(|| Refusal::missing("batch-unknown"))?;
    let mut page = Page::named(req, "invitations");
    let table = page.table("invitees", ["name"], names, |name| {
        [Text::from(req.words.foreign(&name))]
    });
    page.screen(&Screen { req, table });
    page.finish()
}
