//! Offers one proposal that removes the seats of everybody whose membership has ended.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds};
use folkmoot_services::members;
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Form, Text};

/// The form that the page of changes to the list handles.
pub(crate) const REMOVAL_FORM: &str = "remove-ended";
/// How long after a member's return a removal mentions it. No vote lasts longer.
const RETURN_MENTIONED: Seconds = Seconds::days(180);

#[derive(Template)]
#[template(path = "components/removal_offer.html")]
pub(crate) struct RemovalOffer<'a> {
    req: &'a RequestContext,
    /// With a sentence that names the people.
    form: Option<(String, Form<'a>)>,
    /// Each links to the page on which the officer's recall starts.
    officers: Vec<Text>,
}

impl askama::filters::HtmlSafe for RemovalOffer<'_> {}

impl<'a> RemovalOffer<'a> {
    /// Returns `None` if there is nobody to remove, or if the visitor can't propose it.
    pub(crate) fn of(req: &'a RequestContext, group: &Group) -> Option<Self> {
        let removal = members::pending_removal(req.services(), group).ok()?;
        if removal.names.is_empty() && removal.officers.is_empty() {
            return None;
        }
        req.offer(group, "remove", &[])?;
        let form = (!removal.names.is_empty()).then(|| {
            let mut form = Form::new(req, REMOVAL_FORM);
            form.post_to(paths::below(group.address(), "member-list"));
            let names = req.words.list(removal.names);
            (say!(req.words, "ended-removal-names", names = names), form)
        });
        let officers = removal.officers.into_iter().map(|seat| {
            let name = req.member_name(group, seat);
            let label = say!(req.words, "ended-removal-officer", name = name);
            Text::link(label, paths::seat(group.address(), seat))
        });
        Some(Self {
            req,
            form,
            officers: officers.collect(),
        })
    }
}

/// Tells the voters on a removal that the membership has ended, or that it had ended and has resumed.
pub(super) fn note(req: &RequestContext, group: &str, seat: SeatId) -> Option<String> {
    let list = members::require_reader(req.services(), req.model.group(group)?).ok()?;
    let entry = list.get(seat)?;
    if entry.awaits_removal() {
        let day = req.words.full_date(entry.left_at?);
        return Some(say!(req.words, "ended-removal-since", day = day));
    }
    let (_, at) = list.returns().find(|(returned, _)| *returned == seat)?;
    let day = req.words.full_date(at);
    (req.now() < RETURN_MENTIONED.after(at))
        .then(|| say!(req.words, "ended-removal-resumed", day = day))
}
