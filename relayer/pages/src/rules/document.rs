//! The form for adopting a document.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::document::{Answer, DocumentKind, DocumentSpec};
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE, MAX_URI};
use folkmoot_detail::Detail;
use folkmoot_journal::Group;
use folkmoot_services::discussion::documents;
use folkmoot_services::discussion::files::{MAX_FILE, NewFile};
use folkmoot_words::say;
use sha2::{Digest, Sha256};

use crate::error::Refusal;
use crate::paths;
use crate::request::{FILE, RequestContext};
use crate::ui::{Control, Form};

/// The query parameter with the hash of a document that was uploaded earlier.
const UPLOAD: &str = "upload";

/// Names the document that the query refers to, if any, and fails if the group doesn't have it.
pub(crate) async fn fill_in(form: &mut Form<'_>, group: &Group) -> Result<(), Refusal> {
    let req = form.req;
    if !req.query_param(UPLOAD).is_empty() {
        let file = documents::find(req.services(), group, req.query_param(UPLOAD)).await?;
        let stem = file.text.rsplit_once('.').map(|(stem, _)| stem);
        let name = stem.unwrap_or(&file.text);
        form.preset("title", name);
        form.preset("document", name);
    }
    Ok(())
}

/// Adds the form's file, if it has one, to the group's documents.
pub(crate) async fn keep_upload(req: &RequestContext, group: &Group) -> Result<(), Refusal> {
    if !req.form_value(FILE).is_empty() {
        let file = NewFile {
            name: req.form_value(FILE),
            content: &req.file,
        };
        documents::share(req.services(), group, file).await?;
    }
    Ok(())
}

/// Whether a founder has already typed the purpose, and only has to confirm it.
pub(crate) fn confirms_purpose(req: &RequestContext) -> bool {
    req.query_param("document-kind") == "purpose" && !req.query_param("text").is_empty()
}

pub(crate) fn read(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let words = &form.req.words;
    let known = [
        DocumentKind::Purpose,
        DocumentKind::Requirements,
        DocumentKind::CellState,
    ];
    let kind = form.optional(|form| {
        form.choice(
            "document-kind",
            known.map(|kind| (kind.clone(), kind.key(), words.document(&kind))),
        )
    });
    let title = form.line(
        "document",
        if kind.is_some() { MAX_TITLE } else { MAX_NAME },
    );
    if !confirms_purpose(form.req) {
        form.mark_public("public-document-name");
    }
    let (uri, sha256) = uri_and_hash(form, group).unzip();
    let answer = |line: &str| {
        let (requirement, agreement) = line
            .split_once('=')
            .filter(|_| kind == Some(DocumentKind::CellState))
            .ok_or_else(|| say!(words, "fault-answers"))?;
        Ok(Answer {
            requirement: requirement.trim().to_owned(),
            agreement: agreement.trim().to_owned(),
        })
    };
    let answers = form.optional(|form| {
        form.field("answers", Control::Area, |text| {
            text.lines().map(answer).collect()
        })
    });
    if !form.req.uses_coins(group) {
        form.hide_unless_filled(&["uri", "hash"]);
    }
    if kind != Some(DocumentKind::CellState) && group.state.about.houses.is_empty() {
        form.hide_unless_filled(&["answers"]);
    }
    if confirms_purpose(form.req) {
        form.hide(&["document-kind", FILE, "uri", "hash", "answers"]);
    }
    let kind = kind.unwrap_or(DocumentKind::Other(title.clone()?));
    let document = DocumentSpec {
        kind,
        title: title?,
        uri: uri?,
        sha256: sha256?,
        answers: answers.unwrap_or_default(),
    };
    // The contract can't check the length of a text that it sees only as a reference.
    if let Err(error) = document.check() {
        form.add_error(
            "answers",
            words.reason_for_members(Detail::of_contract(&error)).0,
        );
    }
    Some(Action::AdoptDocument(Box::new(document)))
}

/// Returns the hash of the form's file, or of the earlier upload that the query names.
fn uploaded(form: &mut Form<'_>) -> Option<HexBinary> {
    let req = form.req;
    if !req.query_param(UPLOAD).is_empty() {
        return HexBinary::from_hex(req.query_param(UPLOAD)).ok();
    }
    let name = form.optional(|form| form.file(MAX_TITLE));
    form.describe_as("document-file");
    form.limit_file_size(MAX_FILE);
    // `keep_upload` refuses a photo whose location can't be removed.
    let stored = name.map(|_| documents::as_stored(&req.file).unwrap_or_default());
    stored.map(|content| Sha256::digest(content).to_vec().into())
}

/// Reads a document's URI and hash. Without those or a file, the document is the proposal's own text.
fn uri_and_hash(form: &mut Form<'_>, group: &Group) -> Option<(String, HexBinary)> {
    let (req, text) = (form.req, form.text("text"));
    let upload = uploaded(form);
    let link = match req.query_param(UPLOAD) {
        "" => (
            form.optional(|form| form.line("uri", MAX_URI)),
            form.optional(Form::hash),
        ),
        _ => (None, None),
    };
    if let Some(hash) = upload {
        if link.0.is_some() {
            form.add_error("uri", req.t("fault-file-and-link"));
        }
        let path = paths::document(group.address(), &hash.to_hex());
        return Some((format!("{}{path}", req.site.settings.origin), hash));
    }
    match link {
        (Some(uri), Some(hash)) => Some((uri, hash)),
        (None, None) if !text.is_empty() => {
            let here = paths::documents(&req.site.settings.origin, group.address());
            Some((here, Sha256::digest(text).to_vec().into()))
        }
        (uri, hash) => {
            let (field, fault) = match (uri, hash) {
                (Some(_), _) => ("hash", "fault-hash"),
                (_, Some(_)) => ("uri", "fault-empty"),
                _ => (FILE, "about-document"),
            };
            form.add_error(field, req.t(fault));
            None
        }
    }
}
