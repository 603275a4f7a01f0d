//! Keeps a message's texts on the group's site. A command stops if it can't do that.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, ProposalSpec, Text};
use folkmoot_chain::Client;
use folkmoot_protocol::reference::Reference;
use folkmoot_services::preflight::proposal_in;
use folkmoot_services::preflight::routes::{ActToPrepare, PREPARE, PRIVACY};
use folkmoot_services::register::Privacy;
use folkmoot_services::seal::{Field, public_texts, texts_for};
use reqwest::StatusCode;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::web_app::{SignInArgs, WebApp};
use crate::chain::reader::Reader;
use crate::output::print_stderr;
use crate::relayer_api::RelayerApi;
use crate::{CliError, display};

/// How many members' names are read to tell whether a group is private.
const SEATS_SAMPLED: usize = 5;

/// Where a command can learn whether a group is private.
#[derive(Clone, Copy)]
pub struct Sources<'a> {
    pub site: Option<&'a SignInArgs>,
    pub node: Option<&'a Client>,
}

impl Sources<'_> {
    /// Returns a group's level. Fails if the site can't be asked, or if the chain shows a private group that it doesn't know.
    pub async fn privacy(self, group: &str) -> Result<Privacy, CliError> {
        if let Some(site) = self.site {
            match RelayerApi::at(site.address())?
                .get(&PRIVACY, &[group])
                .await
            {
                Ok(privacy) if privacy.hides_texts => return Ok(Privacy::Members),
                Ok(privacy) if privacy.hides_names => return Ok(Privacy::Names),
                Ok(_) => return Ok(Privacy::Public),
                // The relayer has no web app, or doesn't follow the group.
                Err(CliError::RelayerRefused {
                    status: StatusCode::NOT_FOUND,
                    ..
                }) => {}
                Err(error) => {
                    let what = "nothing was sent, because only the site can keep a private group's texts off the chain";
                    return Err(CliError::other(what, error));
                }
            }
        }
        match self.node {
            Some(node) if looks_private(&Reader::new(node, group)).await => {
                Err(CliError::refused(format!(
                    "nothing was sent, because group {group} keeps its texts on its site: give that site's address with --relayer"
                )))
            }
            _ => Ok(Privacy::Public),
        }
    }

    /// Returns a message for the group `own` with references in place of its private texts. In a dry run, the site
    /// doesn't store the texts.
    pub async fn seal(
        self,
        own: &str,
        act: ExecuteMsg,
        dry_run: bool,
    ) -> Result<ExecuteMsg, CliError> {
        let mut fields_by_group = BTreeMap::<String, Vec<Field>>::new();
        for text in texts_for(own, act.clone()) {
            if let Some(group) = text.group {
                fields_by_group.entry(group).or_default().push(text.field);
            }
        }
        for (group, fields) in fields_by_group {
            let privacy = self.privacy(&group).await?;
            if let Some(site) = self.site
                && fields.iter().any(|field| field.is_hidden_at(privacy))
            {
                return Box::pin(seal_on(site, own, act, dry_run)).await;
            }
        }
        Ok(act)
    }
}

/// A joint group has no private names, so its first title decides.
async fn looks_private(reader: &Reader<'_>) -> bool {
    let is_reference = |text: &str| Reference::parse(text).is_some();
    let seats = reader.first_seats(SEATS_SAMPLED).await.unwrap_or_default();
    if let Some(founder) = seats.iter().find(|seat| !seat.holder.is_group()) {
        return is_reference(&founder.name);
    }
    let first = reader.proposal(ProposalId(1)).await;
    first.is_ok_and(|first| is_reference(&first.title))
}

async fn seal_on(
    site: &SignInArgs,
    group: &str,
    act: ExecuteMsg,
    dry_run: bool,
) -> Result<ExecuteMsg, CliError> {
    let input = ActToPrepare {
        act: act.clone(),
        dry_run,
    };
    let work = async |app: &WebApp| app.call(&PREPARE, &[group], &input).await;
    let prepared = WebApp::with(site, work).await?;
    if prepared.group != group {
        return Err(CliError::refused(format!(
            "nothing was signed, because you belong to group {group} only through another group"
        )));
    }
    let sealed_act = prepared.act;
    let mut expected = json!(act);
    if let Some((plain, sealed)) = text_hash(&act).zip(text_hash(&sealed_act)) {
        follow_text(&mut expected, &plain, &sealed);
    }
    if !is_sealed_copy(&expected, &json!(sealed_act)) {
        return Err(CliError::refused(
            "nothing was signed, because the site changed more than the texts",
        ));
    }
    mention_remaining(&sealed_act);
    Ok(sealed_act)
}

fn text_hash(message: &ExecuteMsg) -> Option<String> {
    match &final_proposal("", message)?.1.text {
        Text::Stored(text) | Text::Carried(text) => Some(hex::encode(Sha256::digest(text))),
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
    let (mut group, mut spec) = proposal_in(own, message)?;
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
                // The contract stores the reference of a text that would only have been carried.
                let stored = || sealed.get("stored").filter(|_| key == "carried");
                let sealed = sealed.get(key).or_else(stored);
                sealed.is_some_and(|sealed| is_sealed_copy(value, sealed))
            };
            plain.len() == sealed.len() && plain.iter().all(is_kept)
        }
        (Value::String(plain), Value::String(sealed)) => {
            plain == sealed || Reference::parse(sealed).is_some()
        }
        _ => plain == sealed,
    }
}

/// Names the texts that no level hides, such as a role's name, as the site's forms do.
fn mention_remaining(sealed: &ExecuteMsg) {
    let texts = public_texts(sealed).into_iter();
    let remaining = texts.filter(|text| text.group.is_none());
    let labels: BTreeSet<_> = remaining.map(|text| text.field.label()).collect();
    if !labels.is_empty() {
        let fields = labels.into_iter().map(|label| format!("the {label}"));
        let fields = display::locale().list(fields);
        print_stderr(&format!("The chain keeps {fields} permanently."));
    }
}
