//! A group's logo. It is stored like an attachment, but anybody can see it.

use folkmoot_detail::detail;
use folkmoot_journal::Group;

use super::access::{LOGO_THREAD, participant};
use super::files::{self, NewFile};
use super::store::Posts;
use super::text::malformed;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::posts::post::Post;

/// The largest logo, in bytes. Every visitor of the group downloads it.
pub const MAX_BYTES: usize = 100_000;

pub struct Image {
    pub media_type: &'static str,
    pub content: Vec<u8>,
}

/// Returns the logos of all groups, oldest first.
pub async fn all(db: &Database) -> Result<Vec<Post>, Error> {
    Posts(db).logos().await
}

pub async fn current(db: &Database, group: &Group) -> Result<Option<Post>, Error> {
    let posts = Posts(db).thread(group, LOGO_THREAD).await?;
    Ok(posts.into_iter().rfind(|post| !post.text.is_empty()))
}

pub async fn image(db: &Database, id: i64) -> Result<Image, Error> {
    let missing = || Error::missing("no-such-path");
    if Posts(db).get(id).await?.thread != LOGO_THREAD {
        return Err(missing());
    }
    let content = Posts(db).content(id).await?;
    Ok(Image {
        media_type: media_type(&content).ok_or_else(missing)?,
        content,
    })
}

/// Stores a logo and erases the earlier one. `seen` is the ID of the logo that the caller means to replace, or `None` if
/// they saw no logo.
pub async fn replace(
    cx: Context<'_>,
    group: &Group,
    file: NewFile<'_>,
    seen: Option<i64>,
) -> Result<(), Error> {
    participant(cx, group, Operation::ChangeLogo)?;
    let bytes = file.content.len();
    if bytes > MAX_BYTES {
        return Err(malformed(detail!(
            "logo-size",
            most = MAX_BYTES,
            bytes,
            size = cx.words.size(bytes as u64),
            limit = cx.words.size(MAX_BYTES as u64)
        )));
    }
    if media_type(file.content).is_none() {
        return Err(malformed(detail!("logo-not-an-image")));
    }
    let earlier = current(cx.db, group).await?;
    // The same file again is a form that was sent twice.
    if earlier
        .as_ref()
        .is_some_and(|logo| files::is_content_of(logo, file.content))
    {
        return Ok(());
    }
    let earlier = earlier.map(|logo| logo.id);
    if seen != earlier {
        return Err(Error::conflict("logo-changed"));
    }
    files::store(cx, group, LOGO_THREAD, file).await?;
    match earlier {
        Some(id) => Posts(cx.db).erase(id).await,
        None => Ok(()),
    }
}

/// Removes the logo with this ID. Does nothing if the group has another logo by now.
pub async fn remove(cx: Context<'_>, group: &Group, id: i64) -> Result<(), Error> {
    participant(cx, group, Operation::ChangeLogo)?;
    match current(cx.db, group).await? {
        Some(logo) if logo.id == id => Posts(cx.db).erase(id).await,
        _ => Ok(()),
    }
}

/// Recognises the formats that every browser shows. SVG isn't accepted, because it can contain scripts.
pub fn media_type(content: &[u8]) -> Option<&'static str> {
    if content.starts_with(b"\x89PNG") {
        Some("image/png")
    } else if content.starts_with(b"\xff\xd8\xff") {
        Some("image/jpeg")
    } else if content.starts_with(b"RIFF") && content.get(8..12) == Some(b"WEBP".as_slice()) {
        Some("image/webp")
    } else {
        None
    }
}
