//! Mail, against a real SMTP server.

mod address;
mod edits;
mod greeting;
mod refusals;
mod rounds;
mod subject;
mod tls;
