//! Completes a member's notices with those that only the web app knows, and shows a notice as a row of a list.

use folkmoot_api::wallet::Wallet;
use folkmoot_journal::{Group, InboxItem, Proposal};
use folkmoot_services::database::Database;
use folkmoot_services::notices::{self, Badge, Notice, Picture, Reader, Texts};
use folkmoot_words::Words;

use crate::commons::title::title_of;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Avatar, Chip, Link, ProposalCard, Prose, Text, Tone};
use crate::{commons, paths, recovery};

/// Returns the visitor's notices, nearest deadline first.
pub(crate) async fn all(req: &RequestContext) -> Result<Vec<Notice>, Refusal> {
    all_from(req, None).await
}

/// Like [`all`], and reads the groups' data through `shared`, whose cache serves several readers.
pub(super) async fn all_from(
    req: &RequestContext,
    shared: Option<&Database>,
) -> Result<Vec<Notice>, Refusal> {
    let own = req.site.db.with_read_cache();
    let mut reader = req.reader();
    reader.cx.db = shared.unwrap_or(&own);
    let mut all = Box::pin(notices::all(reader)).await?;
    for (group, seat) in req.seats() {
        if req.signed_in().is_some()
            && recovery::reminder::is_due(req, shared, group, seat.seat).await?
        {
            let cx = req.services();
            let about = req.t("backup-was-cleared");
            let path = paths::below(group.address(), "backup");
            all.push(Notice::need(cx, group, "new-backup", "", about, path));
        }
    }
    all.extend(notices::host::warnings(req.services(), &req.site.checks, paths::HOST).await?);
    all.extend(commons::todo(req).await);
    all.sort_by_key(|notice| notice.until.unwrap_or(u64::MAX));
    Ok(all)
}

/// Returns the subject of a step on the chain, linked to the page where the member can deal with it.
pub(crate) fn subject(words: &Words, need: &InboxItem<'_>) -> Text {
    let (label, path) = notices::subject(words, need);
    Text::link(label, path)
}

impl Texts for RequestContext {
    fn title(&self, group: &Group, proposal: &Proposal) -> String {
        let hub = self.site.commons();
        title_of(hub, &self.model, &self.words, group, proposal)
    }
}

impl RequestContext {
    pub(crate) fn reader(&self) -> Reader<'_> {
        Reader {
            cx: self.services(),
            wallet: self.wallet.as_ref().map_or("", Wallet::key),
            texts: self,
            mentions: Prose::mentions,
        }
    }

    pub(crate) fn notice_card(&self, notice: Notice) -> ProposalCard {
        let avatar = notice.picture.and_then(|picture| match picture {
            Picture::Logo(address) => Some(self.group_avatar(self.any_group(&address)?)),
            Picture::Person(name) => Some(Avatar::person(&name)),
            Picture::Group(name) => Some(Avatar::group(&name)),
        });
        let chip = notice.badge.map(|badge| match badge {
            Badge::Confirmed(label) => Chip::new(label, Tone::Good),
            Badge::Pending(label) => Chip::new(label, Tone::Warn),
        });
        ProposalCard {
            avatar,
            title: Link {
                label: notice.title,
                href: notice.path,
            },
            details: notice.details,
            bar: None,
            chip,
            action: notice.action,
        }
    }
}
