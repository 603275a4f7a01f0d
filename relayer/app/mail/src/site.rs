//! The traits through which mail reads a site's state and texts. The runtime implements [`Site`], and the pages [`View`].

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_protocol::intake::Problem;
use folkmoot_services::database::Database;
use folkmoot_services::invitations::InvitationCache;
use folkmoot_services::notices::{Notice, Reader};
use folkmoot_words::Words;
use tokio::sync::watch;

use crate::outbox::Outbox;

#[async_trait]
pub trait Site: Send + Sync {
    fn outbox(&self) -> &Arc<Outbox>;
    fn db(&self) -> &Database;
    /// Has every group of this site, without private texts.
    fn chain(&self) -> &watch::Receiver<Arc<Model>>;
    fn invitations(&self) -> &InvitationCache;
    fn is_suspended(&self, group: &str) -> bool;
    fn host_wallet(&self) -> Option<String>;
    /// Returns the keys of the notices about the site's health.
    fn host_warnings(&self) -> Vec<String>;
    /// Returns a number that changes whenever something happens to shared resources.
    fn commons_position(&self) -> Option<u64>;
    fn shares_resources(&self, wallet: &str) -> bool;
    fn visitors_view(self: Arc<Self>, words: &Words) -> Box<dyn View>;
    /// The registers are checked through `db`, and share its cache.
    async fn members_view(
        self: Arc<Self>,
        wallet: &str,
        words: &Words,
        db: &Database,
    ) -> Result<Box<dyn View>, Problem>;
}

/// The site as one person may read it now. Mail gets every text from its recipient's view, in the pages' wording.
#[async_trait]
pub trait View: Send + Sync {
    fn reader(&self) -> Reader<'_>;
    /// Returns the notices of the home page. The groups' data is read through `db`, and shares its cache.
    async fn notices(&self, db: &Database) -> Result<Vec<Notice>, Problem>;
    /// Returns a proposal's proposer, the start of its text and its effects, in lines of plain text.
    fn effects(&self, group: &Group, proposal: &Proposal) -> Vec<String>;
    async fn meeting(&self, group: &Group, id: i64) -> Result<MeetingNotice, Problem>;
}

pub struct MeetingNotice {
    pub heading: String,
    /// The place and the agenda.
    pub text: String,
    /// The event in iCalendar format.
    pub calendar: String,
}
