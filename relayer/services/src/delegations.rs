//! What a delegation covers, and the notice to the delegate.

use folkmoot_api::charter::{OWN_PROCEDURES, UPSTREAM};
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_protocol::reader::is_earlier_contract;
use folkmoot_words::{Words, say};

use crate::books::member_name;
use crate::context::Context;
use crate::notices::Notice;
use crate::paths;
use crate::updates::RECENT;

/// Returns the procedures of a delegation that covers every vote. An earlier contract needs each one by name.
pub fn all_votes(group: &Group) -> Vec<String> {
    let about = &group.state.about;
    let procedures = about.charter.charter.procedures.iter();
    let mut names = match is_earlier_contract(&about.group.contract) {
        true => procedures.map(|procedure| procedure.name.clone()).collect(),
        false => vec![OWN_PROCEDURES.to_owned()],
    };
    names.push(UPSTREAM.to_owned());
    names
}

/// Says which votes a delegation covers.
pub fn scope(words: &Words, procedures: &[String]) -> String {
    let has = |wanted: &str| procedures.iter().any(|name| name == wanted);
    match (procedures.is_empty() || has(OWN_PROCEDURES), has(UPSTREAM)) {
        (true, true) => say!(words, "delegated-all"),
        (true, false) => say!(words, "delegated-own"),
        (false, _) => {
            let names = procedures.iter().map(|name| match name.as_str() {
                UPSTREAM => say!(words, "delegated-joint"),
                name => words.quoted_name(name),
            });
            say!(words, "delegated-some", procedures = words.list(names))
        }
    }
}

/// Tells a member who has recently delegated to them.
pub(crate) fn notices(cx: Context<'_>, group: &Group, own: &SeatView) -> Vec<Notice> {
    let words = cx.words;
    let all = group.state.about.delegations.iter();
    let received = all.filter(|given| given.to == own.seat && given.until > cx.now());
    let notices = received.filter_map(|given| {
        let at = group
            .history
            .delegated_at(given.seat)
            .filter(|at| RECENT.after(*at) > cx.now())?;
        let title = say!(
            words,
            "delegation-received",
            name = member_name(words, group, given.seat),
            day = words.full_date(given.until),
            scope = scope(words, &given.procedures)
        );
        let key = format!("update/{}/delegation/{}/{at}", group.address(), given.seat);
        let path = paths::below(group.address(), "delegations");
        Some(Notice::update(cx, group, key, title, path, at))
    });
    notices.collect()
}
