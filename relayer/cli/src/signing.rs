//! Ballots and orders (signed actions): drafting them, signing them, and submitting them through a relayer.

pub mod draft;
pub mod file;
pub mod recovery_code;
pub mod relayed;
pub mod relayer_draft;
pub mod sealing;
pub mod site_client;
pub mod site_login;
pub mod site_texts;
pub mod site_token;
pub mod submit;
pub mod text_signer;
pub mod web_app;
