//! The page for choosing a language and a time zone.

use folkmoot_words::{Language, TimeZone, Words, say};

use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Control, Form, FormScreen, Page};

pub(crate) fn show(req: &RequestContext) -> Reply {
    req.services().mail_hints.only_caller();
    let words = &req.words;
    let mut form = Form::new(req, "preferences");
    form.preset("language", words.language.code());
    form.preset("zone", words.zone.iana_name().unwrap_or("UTC"));
    let named = |language: Language| {
        (
            language,
            language.code().to_owned(),
            say!(
                Words {
                    language,
                    ..Words::default()
                },
                "language"
            ),
        )
    };
    let language = form.choice("language", Language::ALL.map(named));
    let zone = form.field("zone", Control::Line(Vec::new()), |name| {
        TimeZone::get(name)
            .ok()
            .and_then(|zone| zone.iana_name().map(str::to_owned))
            .ok_or_else(|| say!(words, "fault-zone"))
    });
    if let Some((language, zone)) = form.submitted(language.zip(zone)) {
        return Ok(Answer::Redirect(
            req.query_param("back").to_owned(),
            vec![("language", language.code().to_owned()), ("zone", zone)],
        ));
    }
    let mut page = Page::named(req, "preferences");
    FormScreen::new(form).show_on(&mut page);
    page.finish()
}
