//! Gives `folkmoot-mail` the site's state, and the texts that mail shares with the pages.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_api::wallet::Wallet;
use folkmoot_hub::Hub;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_mail::{MeetingNotice, Outbox, View};
use folkmoot_protocol::intake::Problem;
use folkmoot_services::database::Database;
use folkmoot_services::invitations::InvitationCache;
use folkmoot_services::meetings::MeetingRecord;
use folkmoot_services::notices::{Notice, Reader, host};
use folkmoot_words::Words;
use tokio::sync::watch;

use super::{inbox, meeting_file, proposal_mail};
use crate::meetings::notice;
use crate::recovery::short_code;
use crate::request::RequestContext;
use crate::site::{Pages, Site};

impl Pages {
    /// Sends all mail that is due. Mail that fails is tried again by a later call, after a wait that doubles each time.
    pub async fn send_mail(&self) {
        // The host isn't asked to download a copy that is about to be mailed.
        self.0.check_offsite().await;
        self.0.mailer.send_due(self.0.clone()).await;
    }

    /// Returns how often [`Self::send_mail`] has worked out a subscriber's notices.
    pub fn mail_visits(&self) -> u64 {
        self.0.mailer.visits()
    }

    /// Returns how often [`Self::send_mail`] has checked a group for mail to people who haven't signed in.
    pub fn mail_list_visits(&self) -> u64 {
        self.0.mailer.list_visits()
    }

    /// A process that doesn't lead calls this instead of [`Self::send_mail`].
    pub async fn leave_mail_to_leader(&self) {
        self.0.mailer.leave_to_leader(&*self.0).await;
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

    fn short_code(&self, wallet: &Wallet) -> String {
        short_code(wallet)
    }

    fn visitors_view(self: Arc<Self>, words: &Words) -> Box<dyn View> {
        Box::new(RequestContext::about_wallet(&self, "", words))
    }

    async fn members_view(
        self: Arc<Self>,
        wallet: &str,
        words: &Words,
        db: &Database,
    ) -> Result<Box<dyn View>, Problem> {
        let req = RequestContext::on_behalf_of_through(&self, wallet, words, db).await?;
        Ok(Box::new(req))
    }
}

#[async_trait]
impl View for RequestContext {
    fn reader(&self) -> Reader<'_> {
        Self::reader(self)
    }

    async fn notices(&self, db: &Database) -> Result<Vec<Notice>, Problem> {
        Ok(inbox::all_from(self, Some(db)).await?)
    }

    fn effects(&self, group: &Group, proposal: &Proposal) -> Vec<String> {
        proposal_mail::lines(self, group, proposal)
    }

    async fn meeting(&self, group: &Group, id: i64) -> Result<MeetingNotice, Problem> {
        let (meeting, _) = MeetingRecord::read(self.services(), group, id).await?;
        Ok(MeetingNotice {
            heading: notice::heading(self, &meeting),
            text: notice::text(self, group, id).await?,
            calendar: meeting_file(self, group, &meeting),
        })
    }
}
