//! The form for adopting a document.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::document::{Answer, DocumentKind, DocumentSpec};
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE, MAX_URI};
use folkmoot_journal::Group;
use folkmoot_words::say;
use sha2::{Digest, Sha256};

use crate::ui::{Control, Form};

pub(super) fn read(form: &mut Form<'_>, group: &Group) -> Option<Action> {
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
    form.mark_public("public-document-name");
    let (uri, sha256) = uri_and_hash(form, group).unzip();
    let answer = |line: &str| {
        let (requirement, agreement) = line
            .split_once('=')
            .filter(|_| kind == Some(DocumentKind::CellState))
            .ok_or_else(|| say!(words, "hint-answers"))?;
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
    // A founder has already typed the purpose, and only has to confirm it.
    if form.req.query_param("document-kind") == "purpose"
        && !form.req.query_param("text").is_empty()
    {
        form.hide(&["document-kind", "uri", "hash", "answers"]);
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
        form.add_error("answers", words.reason_for_members(&error.to_string()).0);
    }
    Some(Action::AdoptDocument(Box::new(document)))
}

/// Reads a document's URI and hash. If both are empty, the document is the proposal's own text.
fn uri_and_hash(form: &mut Form<'_>, group: &Group) -> Option<(String, HexBinary)> {
    let (req, text) = (form.req, form.text("text"));
    match (
        form.optional(|form| form.line("uri", MAX_URI)),
        form.optional(Form::hash),
    ) {
        (Some(uri), Some(hash)) => Some((uri, hash)),
        (None, None) if !text.is_empty() => {
            let here = crate::paths::documents(&req.site.settings.origin, group.address());
            Some((here, Sha256::digest(text).to_vec().into()))
        }
        (uri, _) => {
            form.add_error(
                if uri.is_some() { "hash" } else { "uri" },
                say!(req.words, "about-document"),
            );
            None
        }
    }
}
