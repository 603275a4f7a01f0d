//! Whom a member can ask about a group's mail or letter, and where her reply goes.

use folkmoot_journal::Group;
use folkmoot_words::say;
use serde_json::json;

use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::permissions::{Office, Operation};
use crate::base::register::members::serving;
use crate::books::Setting;

#[derive(Clone, Copy)]
pub enum Subject {
    Dues,
    Other,
}

pub async fn reply_address(db: &Database, group: &str) -> Result<Option<String>, Error> {
    Ok(Setting::ReplyAddress.load(db, group).await?)
}

/// The caller has checked that mail can be sent to the address. `None` removes it.
pub async fn set_reply_address(
    cx: Context<'_>,
    group: &Group,
    address: Option<&str>,
) -> Result<(), Error> {
    cx.require(group, Operation::DownloadRegister)?;
    cx.require_active(group.address())?;
    let setting = Setting::ReplyAddress;
    match address {
        Some(address) => setting.save(cx.db, group.address(), json!(address)).await?,
        None => setting.delete(cx.db.writer(), group.address()).await?,
    }
    Ok(())
}

/// Returns the sentences that name the officer to ask, and the group's `reply_address`. It may be empty.
pub fn whom_to_ask(
    cx: Context<'_>,
    group: &Group,
    subject: Subject,
    reply_address: Option<&str>,
) -> String {
    let words = cx.words;
    let role = match subject {
        Subject::Dues => "treasurer",
        Subject::Other => "secretary",
    };
    let mut sentences = Vec::new();
    if let Some(&holder) = serving(cx, group, role).first() {
        let name = member_name(words, group, holder);
        sentences.push(say!(words, format!("letter-contact-{role}"), name = name));
    } else if let Some(&officer) = Office::Any.serving(cx, group).first() {
        let name = member_name(words, group, officer);
        sentences.push(say!(words, "letter-contact-officer", name = name));
    }
    if let Some(address) = reply_address {
        let address = words.foreign(address);
        sentences.push(say!(words, "letter-write-to", address = address));
    }
    sentences.join(" ")
}
