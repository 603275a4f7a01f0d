//! Adds the attachments that check partners' votes to those that carry a link's content.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_journal::Model;
use folkmoot_protocol::links::{AttachmentPage, Attachments, Backlog, LinkStatus};
use folkmoot_services::trust::{Env, exchange, findings};
use folkmoot_services::ventures::ANSWER_KEY;

use super::Hooks;
use crate::site::Site;

/// Separates the content's cursor from the checks' cursor.
const SEPARATOR: char = '|';

impl Site {
    fn checks_env<'a>(&'a self, chain: &'a Model) -> Env<'a> {
        Env {
            db: &self.db,
            client: &self.client,
            chain,
            registers: &self.registers,
        }
    }

    /// Updates the host's check of partners' votes. A site without links has none.
    pub(crate) async fn review_partner_votes(&self) {
        if self.links().statuses().is_empty() {
            return;
        }
        let chain = Arc::clone(&self.model.borrow());
        if let Ok(check) = findings::health(&self.db, &chain).await {
            self.checks.set(check);
        }
    }
}

fn split(cursor: Option<&str>) -> (Option<&str>, &str) {
    let cursor = cursor.unwrap_or_default();
    let (content, checks) = cursor.split_once(SEPARATOR).unwrap_or((cursor, ""));
    (Some(content).filter(|content| !content.is_empty()), checks)
}

fn join(content: Option<&str>, checks: &str) -> String {
    format!("{}{SEPARATOR}{checks}", content.unwrap_or_default())
}

impl Hooks {
    /// The model has the copies of remote groups, as the pages show them.
    fn site(&self) -> Result<(Arc<Site>, Arc<Model>), String> {
        let site = self.site.upgrade().ok_or("the web app has stopped")?;
        let chain = site.exchange.chain();
        Ok((site, chain))
    }
}

#[async_trait]
impl Attachments for Hooks {
    async fn outgoing(
        &self,
        link: &LinkStatus,
        after: Option<&str>,
    ) -> Result<Option<AttachmentPage>, String> {
        let (content, checks) = split(after);
        let after = after.map(str::to_owned);
        if let Some(page) = self.content.outgoing(link, content).await? {
            return Ok(Some(AttachmentPage {
                after,
                cursor: join(Some(&page.cursor), checks),
                items: page.items,
            }));
        }
        let (site, chain) = self.site()?;
        let next = exchange::outgoing(site.checks_env(&chain), link, checks).await;
        let next = next.map_err(|error| error.to_string())?;
        Ok(next.map(|(items, checks)| AttachmentPage {
            after,
            cursor: join(content, &checks),
            items,
        }))
    }

    /// Every message needs the cursor, so this is also where a vote without a record is noticed.
    async fn cursor(&self, link: &LinkStatus) -> Result<Option<String>, String> {
        let (site, chain) = self.site()?;
        let env = site.checks_env(&chain);
        let noted = exchange::note_votes(env, link).await;
        noted.map_err(|error| error.to_string())?;
        let reread = exchange::reread(env, link).await;
        reread.map_err(|error| error.to_string())?;
        let content = self.content.cursor(link).await?;
        let checks = exchange::cursor(env, link).await;
        let checks = checks.map_err(|error| error.to_string())?;
        Ok((content.is_some() || !checks.is_empty()).then(|| join(content.as_deref(), &checks)))
    }

    async fn backlog(&self, link: &LinkStatus) -> Result<Backlog, String> {
        let mut backlog = self.content.backlog(link).await?;
        let (site, chain) = self.site()?;
        let added = exchange::add_backlog(site.checks_env(&chain), link, &mut backlog).await;
        added.map_err(|error| error.to_string())?;
        Ok(backlog)
    }

    async fn accept(&self, link: &LinkStatus, page: AttachmentPage) -> Result<(), String> {
        let (content_before, checks_before) = split(page.after.as_deref());
        let (content, checks) = split(Some(&page.cursor));
        if checks != checks_before {
            let (site, chain) = self.site()?;
            let env = site.checks_env(&chain);
            let accepted = exchange::accept(env, link, &page.items, checks).await;
            accepted.map_err(|error| error.to_string())?;
            site.review_partner_votes().await;
        }
        let Some(cursor) = content.filter(|_| content != content_before) else {
            return Ok(());
        };
        let has_answers = page.items.iter().any(|item| {
            item.body["key"]
                .as_str()
                .is_some_and(|key| key.starts_with(ANSWER_KEY))
        });
        let content = AttachmentPage {
            after: content_before.map(str::to_owned),
            cursor: cursor.to_owned(),
            items: page.items,
        };
        self.content.accept(link, content).await?;
        if has_answers && let Some(site) = self.site.upgrade() {
            site.pairing_news.notify_one();
        }
        Ok(())
    }
}
