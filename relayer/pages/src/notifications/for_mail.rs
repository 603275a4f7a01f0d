//! Gives mail the texts that it shares with the pages.

use async_trait::async_trait;
use folkmoot_journal::{Group, Proposal};
use folkmoot_mail::{MeetingNotice, View};
use folkmoot_protocol::intake::Problem;
use folkmoot_runtime::Visit;
use folkmoot_services::database::Database;
use folkmoot_services::meetings::MeetingRecord;
use folkmoot_services::notices::{Notice, Reader};

use super::{inbox, meeting_file, proposal_mail};
use crate::meetings::notice;
use crate::request::RequestContext;

/// Words a visitor's mail as the pages would.
pub fn mail_view(visit: Visit) -> Box<dyn View> {
    Box::new(RequestContext::of_visit(visit))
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
