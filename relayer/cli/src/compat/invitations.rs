//! Posts the web app's invitation forms, for a site of release 6a8c008, which has no REST routes for them.

use cosmwasm_std::HexBinary;
use folkmoot_protocol::site::{DraftInvitations, JoinQueue, StoredList, Unclaimed};
use folkmoot_services::invitations::routes::{LinkAction, PeopleToInvite, PersonToInvite};
use folkmoot_words::csv;
use rand::seq::SliceRandom;

use super::browser::read_json;
use crate::CliError;
use crate::commands::invitation::sending::{check_mail, only_match};
use crate::signing::web_app::WebApp;

fn page(group: &str) -> String {
    format!("/groups/{group}/invitations?format=json")
}

/// Such a site gives each row its position as its place, so the rows are shuffled here.
pub(crate) async fn upload(
    app: &WebApp,
    group: &str,
    list: &PeopleToInvite,
) -> Result<StoredList, CliError> {
    let row = |person: &PersonToInvite| {
        [
            person.name.clone(),
            person.email.clone().unwrap_or_default(),
            person.standing.as_str().to_owned(),
        ]
    };
    let mut rows: Vec<_> = list.people.iter().map(row).collect();
    rows.shuffle(&mut rand::thread_rng());
    let list = csv(["name", "email", "standing"], rows);
    let fields = [
        ("form", "invite"),
        ("members", list.trim_start_matches('\u{feff}')),
    ];
    read_json(app.post(&page(group), &fields, None).await?).await
}

/// Returns the number of people chosen, and the root to sign. There is no root in a dry run, or if nobody needs a link.
pub(crate) async fn issue(
    app: &WebApp,
    [group, batch]: [&str; 2],
    action: LinkAction,
    person: Option<&str>,
    dry_run: bool,
) -> Result<(usize, Option<DraftInvitations>), CliError> {
    let page = format!("/groups/{group}/invitations/{batch}?format=json");
    let Unclaimed {
        can_mail,
        mut invitees,
    } = read_json(app.get(&page).await?).await?;
    check_mail(action, can_mail)?;
    let (count, place, email) = if let Some(person) = person {
        let invitee = only_match(invitees, person)?;
        (1, invitee.place.to_string(), invitee.email)
    } else {
        let prints = action == LinkAction::Print;
        invitees.retain(|invitee| invitee.needs_link && (prints || !invitee.email.is_empty()));
        (invitees.len(), String::new(), String::new())
    };
    if count == 0 || dry_run {
        return Ok((count, None));
    }
    let fields = [
        ("form", "issue"),
        ("button", action.as_str()),
        ("place", place.as_str()),
        ("email", email.as_str()),
    ];
    let draft = read_json(app.post(&page, &fields, None).await?).await?;
    Ok((count, Some(draft)))
}

pub(crate) async fn claim(
    app: &WebApp,
    token: &str,
    signature: &HexBinary,
) -> Result<(), CliError> {
    let signature = signature.to_hex();
    let fields = [("form", "claim"), ("signature", signature.as_str())];
    let path = format!("/join/{token}");
    app.submit(&path, &fields, None).await.map(drop)
}

pub(crate) async fn queue(app: &WebApp, group: &str) -> Result<JoinQueue, CliError> {
    read_json(app.get(&page(group)).await?).await
}

/// `state` is `on` or `off`.
pub(crate) async fn switch_link(app: &WebApp, group: &str, state: &str) -> Result<(), CliError> {
    let fields = [("form", "request-link"), ("button", state)];
    app.submit(&page(group), &fields, None).await.map(drop)
}

fn requests_form<'a>(button: &'a str, ids: &'a [String]) -> Vec<(&'a str, &'a str)> {
    let mut fields = vec![("form", "requests"), ("button", button)];
    fields.extend(ids.iter().map(|id| (id.as_str(), "on")));
    fields
}

pub(crate) async fn approve(
    app: &WebApp,
    group: &str,
    ids: &[String],
) -> Result<StoredList, CliError> {
    let fields = requests_form("approve", ids);
    read_json(app.post(&page(group), &fields, None).await?).await
}

pub(crate) async fn decline(app: &WebApp, group: &str, ids: &[String]) -> Result<(), CliError> {
    let fields = requests_form("decline", ids);
    app.submit(&page(group), &fields, None).await.map(drop)
}
