//! Operations that span all features: notices, archives, personal data and hosting.

pub mod archive;
pub mod hosting;
pub mod letters;
pub mod link_health;
pub mod notices;
pub mod payment_votes;
pub mod personal_data;
pub mod storage;
pub mod submission;
