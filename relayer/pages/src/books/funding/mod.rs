//! The pages for members' own money. [`section`] is part of the money screen, and [`steps`] has the forms behind its links.

mod own;
mod section;
pub(crate) mod steps;

pub(crate) use own::{show, warn_before_leaving};
pub(crate) use section::Funding;
