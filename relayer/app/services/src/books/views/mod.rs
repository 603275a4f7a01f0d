//! The members' views of the books: their status, tasks, news, and the effects of a proposal or an entry.

pub(super) mod announcements;
pub(super) mod duplicates;
pub(crate) mod plain_income;
pub(super) mod previews;
pub(super) mod status;
pub(super) mod task_details;
pub(super) mod tasks;
pub(super) mod updates;
