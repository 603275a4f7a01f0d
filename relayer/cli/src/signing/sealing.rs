//! Keeps a message's texts on the group's site, or warns that they are about to be published.

use std::collections::BTreeSet;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, GroupMsg, ProposalSpec, Text};
use folkmoot_protocol::reference::Reference;
use folkmoot_services::preflight::base_proposal_in;
use folkmoot_services::preflight::routes::{ActToPrepare, GroupPrivacy, PREPARE, PRIVACY};
use folkmoot_services::seal::{Field, public_texts};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::web_app::{SignInArgs, WebApp};
use crate::chain::reader::Reader;
use crate::output::print_stderr;
use crate::relayer_api::RelayerApi;
use crate::{CliError, display};

/// How many members' names are read to tell whether a group is private.
const SEATS_SAMPLED: usize = 5;

/// Returns the message with references in place of its private texts. In a dry run, the site doesn't store the texts.
pub async fn seal(
    site: &SignInArgs,
    group: &str,
    act: ExecuteMsg,
    dry_run: bool,
) -> Result<ExecuteMsg, CliError> {
    if hideable_fields(&act).is_empty() {
        warn_of_remaining(&act);
        return Ok(act);
    }
    let input = ActToPrepare {
        act: act.clone().into(),
        dry_run,
    };
    let work = async |app: &WebApp| app.call(&PREPARE, &[group], &input).await;
    let prepared = WebApp::with(site, work).await?;
    if prepared.group != group {
        return Err(CliError::refused(format!(
            "you belong to this group through another: run `folkmoot propose YOUR_GROUP --upstream {group}`"
        )));
    }
    let sealed_act = base_message(prepared.act)?;
    let mut expected = json!(act);
    if let Some((plain, sealed)) = text_hash(&act).zip(text_hash(&sealed_act)) {
        follow_text(&mut expected, &plain, &sealed);
    }
    if !is_sealed_copy(&expected, &json!(sealed_act)) {
        return Err(CliError::refused(
            "nothing was signed, because the site changed more than the texts",
        ));
    }
    if sealed_act == act {
        return Err(CliError::refused(
            "nothing was sent, because this group's texts are public: to publish yours, leave out --private",
        ));
    }
    warn_of_remaining(&sealed_act);
    Ok(sealed_act)
}

/// Unwraps a message that a site has prepared. No command asks for a message outside `ExecuteMsg`.
pub fn base_message(prepared: GroupMsg) -> Result<ExecuteMsg, CliError> {
    match prepared {
        GroupMsg::Base(message) => Ok(message),
        _ => Err(CliError::refused(
            "nothing was signed, because the site prepared another kind of message",
        )),
    }
}

fn text_hash(message: &ExecuteMsg) -> Option<String> {
    match &final_proposal("", message)?.1.text {
        Text::Stored(text) => Some(hex::encode(Sha256::digest(text))),
        _ => None,
    }
}

/// A document that is the proposal's own text gets the hash of that text's reference.
fn follow_text(value: &mut Value, plain: &str, sealed: &str) {
    match value {
        Value::String(hash) if hash == plain => sealed.clone_into(hash),
        Value::Array(items) => items
            .iter_mut()
            .for_each(|item| follow_text(item, plain, sealed)),
        Value::Object(fields) => fields
            .values_mut()
            .for_each(|field| follow_text(field, plain, sealed)),
        _ => {}
    }
}

/// Returns a message's proposal and the group that finally decides on it, after any votes on passing it on.
pub fn final_proposal<'a>(
    own: &'a str,
    message: &'a ExecuteMsg,
) -> Option<(&'a str, &'a ProposalSpec)> {
    let (mut group, mut spec) = base_proposal_in(own, message)?;
    while let [
        Action::ProposeUpstream {
            group: above,
            proposal,
        },
    ] = spec.actions.as_slice()
    {
        group = above;
        spec = proposal;
    }
    Some((group, spec))
}

/// Whether only texts have changed, and only into references. A site could otherwise obtain any signature.
pub fn is_sealed_copy(plain: &Value, sealed: &Value) -> bool {
    match (plain, sealed) {
        (Value::Array(plain), Value::Array(sealed)) => {
            plain.len() == sealed.len()
                && plain
                    .iter()
                    .zip(sealed)
                    .all(|(plain, sealed)| is_sealed_copy(plain, sealed))
        }
        (Value::Object(plain), Value::Object(sealed)) => {
            let is_kept = |(key, value): (&String, &Value)| {
                sealed
                    .get(key)
                    .is_some_and(|sealed| is_sealed_copy(value, sealed))
            };
            plain.len() == sealed.len() && plain.iter().all(is_kept)
        }
        (Value::String(plain), Value::String(sealed)) => {
            plain == sealed || Reference::parse(sealed).is_some()
        }
        _ => plain == sealed,
    }
}

/// Whether a message to the group `own` would put a private group's text or names on the chain.
pub async fn would_publish(
    chain: Option<&Reader<'_>>,
    site: Option<&str>,
    own: &str,
    message: &ExecuteMsg,
) -> bool {
    let fields = hideable_fields(message);
    if fields.is_empty() {
        return false;
    }
    if let Some(privacy) = privacy_on_site(site, group_of_texts(own, message)).await {
        let names_a_member = fields
            .iter()
            .any(|field| matches!(field, Field::MemberName(_)));
        return privacy.hides_texts || privacy.hides_names && names_a_member;
    }
    // The chain shows only whether names are private.
    let Some(reader) = chain else {
        return false;
    };
    let seats = reader.first_seats(SEATS_SAMPLED).await.unwrap_or_default();
    seats
        .iter()
        .any(|seat| Reference::parse(&seat.name).is_some())
}

/// Warns on stderr that a text is being published. `remedy` completes "To keep it private, …".
pub fn warn(remedy: &str) {
    print_stderr(&format!(
        "Warning: this group is private, but this command publishes its text permanently. To keep it private, {remedy}."
    ));
}

/// Returns what to do instead of sending a message that a member's own command has built.
pub const fn remedy_for(message: &ExecuteMsg) -> &'static str {
    match message {
        ExecuteMsg::RecordEntry(entry) if entry.reversal => "use `folkmoot books reverse`",
        _ => "add --private",
    }
}

/// Returns the kinds of text in a message that a members-only group's site could keep off the chain.
fn hideable_fields(message: &ExecuteMsg) -> Vec<Field> {
    // The books store an entry's description as a record, and not by sealing it.
    let is_new_entry = matches!(message, ExecuteMsg::RecordEntry(_));
    let texts = public_texts(message).into_iter();
    let hideable = texts.filter(|text| text.is_sealable || is_new_entry);
    hideable.map(|text| text.field).collect()
}

/// Returns the group whose privacy applies to a message's texts.
fn group_of_texts<'a>(own: &'a str, message: &'a ExecuteMsg) -> &'a str {
    match message {
        ExecuteMsg::RaiseConcern { group, .. } => group,
        _ => final_proposal(own, message).map_or(own, |(group, _)| group),
    }
}

/// Warns about the texts that sealing has left, such as a role's name, or a title in a group that hides only names.
fn warn_of_remaining(sealed: &ExecuteMsg) {
    let labels: BTreeSet<_> = public_texts(sealed)
        .iter()
        .map(|text| text.field.label())
        .collect();
    if !labels.is_empty() {
        let fields = labels.into_iter().map(|label| format!("the {label}"));
        let fields = display::locale().list(fields);
        print_stderr(&format!(
            "Warning: even with --private, this command publishes {fields}."
        ));
    }
}

async fn privacy_on_site(site: Option<&str>, group: &str) -> Option<GroupPrivacy> {
    RelayerApi::at(site?)
        .ok()?
        .get(&PRIVACY, &[group])
        .await
        .ok()
}
