//! Resolves references for a program that reads a group from the chain.

use folkmoot_protocol::site_api::texts::{MAX_REFERENCES, References, Texts};

use crate::context::Context;
use crate::error::Error;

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
