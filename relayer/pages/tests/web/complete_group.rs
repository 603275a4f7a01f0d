//! Founds a club from a pasted list, which can name other officers and give dates and amounts.

use folkmoot_input::members::{Member, MemberList};
use harness::club::NewClub;
use harness::venture::{Venture, at};

use super::new_group::fields_of;
use super::{Browser, between};

/// Names a browser after an address: `ada@example.org` belongs to Ada.
fn browser_name(row: &Member) -> &'static str {
    let (initial, rest) = between(row.email.as_deref().unwrap(), "", "@").split_at(1);
    format!("{}{rest}", initial.to_uppercase()).leak()
}

fn rows(list: &str) -> Vec<Member> {
    MemberList::parse(list).take_invitees()
}

fn listed_club(answers: &[(&str, &str)], list: &str) -> NewClub {
    NewClub::new("Riverside", &[&rows(list)[0].name])
        .with(&[("members", list)])
        .with(answers)
}

/// Creates a members-only association with books in dollars. `answers` add to the wizard's fields, or replace them.
/// The list's first row is the founder, and every address must end in `@example.org`.
pub(super) async fn create_complete(
    site: &Venture,
    answers: &[(&str, &str)],
    list: &str,
) -> (String, Browser) {
    let mut founder = site.signed_in(browser_name(&rows(list)[0])).await;
    let club = listed_club(answers, list);
    (site.club.create(&club, &mut founder).await, founder)
}

/// Like [`create_complete`], and everybody joins. The browsers and the seats are in the list's order.
pub(super) async fn gather_complete(
    site: &Venture,
    answers: &[(&str, &str)],
    list: &str,
) -> (String, Vec<Browser>) {
    let people: Vec<_> = rows(list).iter().map(browser_name).collect();
    Box::pin(site.gather(&listed_club(answers, list), &people)).await
}

/// Like [`gather_complete`], and the officers take office.
pub(super) async fn found_complete(
    site: &Venture,
    answers: &[(&str, &str)],
    list: &str,
) -> (String, Vec<Browser>) {
    let (group, mut members) = Box::pin(gather_complete(site, answers, list)).await;
    Box::pin(site.confirm_officers(&group, &mut members)).await;
    (group, members)
}

/// Has the treasurer enter the founder's drafts, with `changes`. A second member has yet to confirm them.
pub(super) async fn enter_drafts(
    site: &Venture,
    group: &str,
    treasurer: &mut Browser,
    changes: &[(&str, &str)],
) {
    treasurer.open(&at(group, "opening")).await.shows(200, "");
    let shown = fields_of(&treasurer.html, "enter-opening", changes);
    let fields: Vec<_> = shown
        .iter()
        .map(|(name, value)| (name.as_str(), value.as_str()))
        .collect();
    treasurer
        .send("enter-opening", &fields)
        .await
        .shows(200, "");
    if treasurer.path.starts_with("/sign/") {
        site.club.while_polling(treasurer.sign()).await;
    }
}
