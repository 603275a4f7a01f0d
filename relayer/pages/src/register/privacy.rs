//! The page that says who can read what in a group, and offers the register for download.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::archive::require_mover;
use folkmoot_services::membership::has_partners;
use folkmoot_services::permissions::Operation;
use folkmoot_services::personal_data::register;
use serde_json::json;

use super::Privacy;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Page, Text};

const TABLE: &str = "register";

#[derive(Template)]
#[template(path = "screens/privacy.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    privacy: Privacy,
    /// Whether strangers can't read the group's part of the chain.
    is_record_private: bool,
    is_member: bool,
    has_partners: bool,
    keeps_register: bool,
    reads_former_names: bool,
    may_move: bool,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, mut page) = (req.group()?, Page::named(req, "privacy"));
    let is_member = req.membership_in(group).is_ok();
    let keeps_register = req.services().may(group, Operation::DownloadRegister);
    if req.query_param("download") == "texts" {
        return texts(req, group).await;
    }
    if req.query_param("table") == TABLE {
        let entries = register::all(req.services(), group).await?;
        page.export(TABLE, register::COLUMNS, entries, |entry| {
            [
                Text::of(entry.number),
                req.words.foreign(&entry.name).into(),
                entry.email.into(),
                Text::of(entry.standing.as_str()),
                match entry.member_since {
                    Some(day) => req.instant(entry.joined_at).exported("organisation", day),
                    None => req.instant(entry.joined_at),
                },
                entry.left_at.map(|at| req.instant(at)).unwrap_or_default(),
            ]
        });
    } else if keeps_register {
        page.offer_export(TABLE);
    }
    crate::invitations::order::warn(&mut page, group).await?;
    let privacy = req.profile(group).privacy;
    page.screen(&Screen {
        req,
        privacy,
        is_record_private: privacy == Privacy::Members && !req.is_chain_public(),
        is_member,
        has_partners: has_partners(group),
        keeps_register,
        reads_former_names: req.services().may(group, Operation::ReadFormerNames),
        may_move: require_mover(req.services(), group).is_ok(),
    });
    page.finish()
}

/// Returns every name, text and reason with its salt, with which a member can check the references on the chain.
async fn texts(req: &RequestContext, group: &Group) -> Reply {
    let texts = folkmoot_services::texts::download_all(req.services(), group).await?;
    let file = json!({ "group": group.address(), "texts": texts });
    Ok(Answer::File(
        "private-texts.json".to_owned(),
        format!("{file:#}").into(),
    ))
}
