//! Resolves references for a program that reads a group from the chain, and lists the texts behind them.

use folkmoot_api::msg::DocumentView;
use folkmoot_api::reserved::{is_about_federation, is_name, is_payment_limit};
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::Route;
use folkmoot_protocol::site_api::texts::{MAX_REFERENCES, References, Texts};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::permissions::Operation;
use crate::base::register::{Reference, verifiable_texts};

pub const DOWNLOAD: Route<PageQuery, Paged<SaltedText>> = Route::get(
    "/api/v1/groups/{group}/private-texts",
    "downloadTexts",
    "List the signed private names, texts and reasons with their salts, to verify them",
);

/// A private text, with what is needed to check its reference on the chain.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct SaltedText {
    /// The SHA-256 hash of the salt followed by the text, in hexadecimal. The chain has it after `private:`.
    pub sha256: String,
    /// 32 hexadecimal digits, which are hashed as text.
    pub salt: String,
    pub text: String,
}

/// Returns a page of a group's signed names, texts and reasons, in the order of their hashes.
pub async fn download(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<SaltedText>, Error> {
    let page = PageRequest::<String>::new(query)?;
    let after = page.after.as_deref().unwrap_or_default();
    if page.after.is_some() && Reference::from_hex(after).is_none() {
        let detail = format!("cursor must be the `next` of an earlier page, but is {after:?}");
        return Err(Error::invalid("malformed").because(detail));
    }
    let limit = (page.limit as u64 + 1).cast_signed();
    let texts = salted_texts(cx, group, after, limit).await?;
    Ok(page.take(texts, |text| text.sha256.clone()))
}

/// Like [`download`], with all pages at once, for a file.
pub async fn download_all(cx: Context<'_>, group: &Group) -> Result<Vec<SaltedText>, Error> {
    salted_texts(cx, group, "", i64::MAX).await
}

async fn salted_texts(
    cx: Context<'_>,
    group: &Group,
    after: &str,
    limit: i64,
) -> Result<Vec<SaltedText>, Error> {
    cx.require(group, Operation::ReadPrivateTexts)?;
    let rows = verifiable_texts(cx.db, group.address(), after, limit).await?;
    let salted = |(sha256, salt, text)| SaltedText { sha256, salt, text };
    Ok(rows.into_iter().map(salted).collect())
}

/// Returns a group's current documents with their titles, links and agreements resolved. The model has references there.
pub fn documents(cx: Context<'_>, group: &Group) -> Vec<DocumentView> {
    let resolver = cx.resolver();
    let mut documents = group.state.about.documents.clone();
    documents.retain(|document| {
        !is_payment_limit(&document.kind)
            && !is_about_federation(&document.kind)
            && !is_name(&document.kind, &document.title, &document.uri)
    });
    for document in &mut documents {
        let answers = document.answers.iter_mut();
        let answers = answers.flat_map(|answer| [&mut answer.requirement, &mut answer.agreement]);
        for text in answers.chain([&mut document.title, &mut document.uri]) {
            *text = resolver.shown(text);
        }
    }
    documents
}

/// Looks only in the registers that the caller may read. A group's vote on a joint decision refers to the joint group's.
pub fn read(cx: Context<'_>, group: &str, input: References) -> Result<Texts, Error> {
    cx.group(group)?;
    let count = input.references.len();
    if count > MAX_REFERENCES {
        let detail =
            format!("a request can have {MAX_REFERENCES} references, but this has {count}");
        return Err(Error::invalid("refused").because(detail));
    }
    let resolver = cx.resolver();
    let texts = input.references.into_iter().map(|reference| {
        let text = resolver.shown(&reference);
        (reference, text)
    });
    Ok(Texts {
        texts: texts.collect(),
    })
}
