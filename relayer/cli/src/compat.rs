//! Released names of items that have been renamed, and the client for sites whose release has no REST routes for
//! private data.

pub mod books;
pub mod browser;
pub mod invitations;
mod pages;
pub mod register;

use crate::error::CliError;
use crate::output::{Output, Report};

impl Output {
    pub fn tell<R: Report>(&mut self, report: &R) -> Result<(), CliError> {
        self.print(report)
    }
}
