//! Sends a site's mail, and gives `folkmoot-mail` the site's state.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_database::Database;
use folkmoot_hub::Hub;
use folkmoot_journal::Model;
use folkmoot_mail::{Failure, Letter, Outbox, View, trial};
use folkmoot_protocol::intake::Problem;
use folkmoot_services::invitations::InvitationCache;
use folkmoot_services::mail::Cause;
use folkmoot_services::notices::host;
use folkmoot_words::Words;
use tokio::sync::watch;

use crate::site::Site;

impl Site {
    /// Sends all mail that is due. Mail that fails is tried again by a later call, after a wait that doubles each time.
    pub async fn send_mail(self: &Arc<Self>) {
        // The host isn't asked to download a copy that is about to be mailed.
        self.check_offsite().await;
        self.mailer.send_due(self.clone()).await;
    }

    /// A process that doesn't lead calls this instead of [`Self::send_mail`].
    pub async fn leave_mail_to_leader(&self) {
        self.mailer.leave_to_leader(self).await;
    }

    /// The outbox remembers the outcome for the health check. An error is a sentence for the host.
    pub async fn send_test_mail(&self, words: &Words, to: &str) -> Result<(), String> {
        let letter = Letter::test(words, self.url(), to);
        let sent = self.outbox.send_test(&letter).await;
        sent.map_err(|(failure, reply)| match failure {
            Failure::Paused(pause) if pause.cause == Cause::Pace => pause.cause.sentence(words),
            Failure::Paused(pause) => trial::with_detail(words, Some(pause.cause), &reply),
            _ => trial::with_detail(words, None, &reply),
        })
    }
}

#[async_trait]
impl folkmoot_mail::Site for Site {
    fn outbox(&self) -> &Arc<Outbox> {
        &self.outbox
    }

    fn db(&self) -> &Database {
        &self.db
    }

    fn chain(&self) -> &watch::Receiver<Arc<Model>> {
        &self.model
    }

    fn invitations(&self) -> &InvitationCache {
        self.caches.get()
    }

    fn is_suspended(&self, group: &str) -> bool {
        self.registers.restrictions.is_suspended(group)
    }

    fn host_wallet(&self) -> Option<String> {
        self.registers.restrictions.host()
    }

    fn host_warnings(&self) -> Vec<String> {
        let problems = host::problems(&self.checks, self.outbox.now());
        problems.into_iter().map(|(key, _)| key).collect()
    }

    fn commons_position(&self) -> Option<u64> {
        self.commons().map(Hub::position)
    }

    fn shares_resources(&self, wallet: &str) -> bool {
        self.commons()
            .is_some_and(|hub| hub.caller_or_former(wallet, None).is_ok())
    }

    fn visitors_view(self: Arc<Self>, words: &Words) -> Box<dyn View> {
        (self.mail_view)(self.public_visit(words))
    }

    async fn members_view(
        self: Arc<Self>,
        wallet: &str,
        words: &Words,
        db: &Database,
    ) -> Result<Box<dyn View>, Problem> {
        let visit = self.visit_through(wallet, words, db).await?;
        Ok((self.mail_view)(visit))
    }
}
