//! What a member should know or do. The home page, mail, feeds and the REST API all show these notices.

mod books;
mod notice;
pub mod sources;

pub use notice::{Kind, Notice, Picture};
