//! The forms that add an election or new dues to a meeting in the room. Other questions come from the forms for proposals.

use folkmoot_api::limits::MAX_PLACES;
use folkmoot_api::msg::Text;
use folkmoot_journal::Group;
use folkmoot_services::books::Frequency;
use folkmoot_services::meetings::room::{self, Matter, Question};
use folkmoot_services::meetings::{Meeting, MeetingRecord};
use folkmoot_words::say;

use crate::ui::{Control, Form, Page};

/// Returns each form after the label of its fold.
pub(super) async fn handle<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Vec<(String, Form<'a>)> {
    let req = page.req;
    let cx = req.services();
    let mut offered = Vec::new();
    if !group.state.about.roles.is_empty() {
        let mut form = Form::new(req, "room-election");
        let question = election(&mut form, group);
        offered.push(("room-add-election", form, question));
    }
    if let Some(denom) = req.books_denom(group) {
        let mut form = Form::new(req, "room-dues");
        let question = dues(&mut form, &denom);
        offered.push(("room-add-dues", form, question));
    }
    let mut forms = Vec::new();
    for (label, form, question) in offered {
        if page
            .permitted(&form, room::require_open(cx, group, meeting, record))
            .is_none()
        {
            continue;
        }
        if let Some(question) = form.submitted(question) {
            let added = room::add_question(cx, group, meeting.id, question).await;
            page.redirect_after(added.map(|()| req.uri.path()));
        }
        page.check(&form);
        forms.push((req.t(label), form));
    }
    forms
}

/// A title is stored, so it must not have the marks that set a message's arguments apart.
fn titled(title: &str, matter: Matter) -> Question {
    Question {
        title: title.replace(['\u{2068}', '\u{2069}'], ""),
        text: Text::None,
        matter,
    }
}

fn election(form: &mut Form<'_>, group: &Group) -> Option<Question> {
    let words = &form.req.words;
    let roles = group.state.about.roles.iter().map(|view| &view.role);
    let role = form.choice(
        "role",
        roles.map(|role| (role, role.name.clone(), words.preset_label(&role.name))),
    );
    let most = role.map_or(MAX_PLACES, |role| role.places);
    let places = form.optional(|form| form.number("room-places", 1..=most.into()));
    let role = role?.name.clone();
    let places = places.map_or(Ok(most), u32::try_from).ok()?;
    let title = say!(
        words,
        "room-election-title",
        role = words.preset_text(&role)
    );
    Some(titled(&title, Matter::Election { role, places }))
}

fn dues(form: &mut Form<'_>, denom: &str) -> Option<Question> {
    let words = &form.req.words;
    let amount = form.field("dues-amount", Control::Number, |typed| {
        words.parse_coin(typed, denom)
    });
    form.in_unit(words.denomination(denom));
    let every = form.term("dues-every", &Frequency::ALL, Frequency::as_str);
    let first_day = form.first_day_of_dues();
    let matter = Matter::Dues {
        amount: amount?,
        every: every?,
        first_day: first_day?,
    };
    Some(titled(&say!(words, "room-dues-title"), matter))
}
