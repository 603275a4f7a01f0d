//! Opens what a release's `folkmoot serve` left behind. `site.sh` describes the groups and their proposals.

mod files;
mod groups;
pub mod hosted;
mod interpreter;
pub mod recorded_answers;
mod texts;
mod verification;
