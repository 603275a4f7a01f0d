//! Released names of items that have been renamed.

use crate::error::CliError;
use crate::output::{Output, Report};

impl Output {
    #[doc(hidden)]
    pub fn tell<R: Report>(&mut self, report: &R) -> Result<(), CliError> {
        self.print(report)
    }
}
