//! The REST routes for private data. A handler calls the same service as the corresponding page, and returns JSON.

mod api_tokens;
mod bank_account;
mod books;
mod comments;
mod federation;
mod first_steps;
mod founding;
mod groups;
mod invitations;
mod meetings;
mod member_accounts;
mod members;
mod openapi;
mod operation;
mod polls;
mod prepare;
mod register;
mod repeats;
mod routes;
mod rules;
mod sign_in;
mod storage;
mod texts;
mod threads;
mod to_check;
mod ventures;

pub use openapi::site_api_paths;
pub use routes::site_api_routes;
