//! The operations on a site's private data, which the web app, the REST API and the command line share.
//!
//! An operation takes a [`Context`], which names the caller, and typed input. It checks the caller's permission, and
//! returns data or an [`Error`] with a code. An operation that changes the chain returns the message for the caller to sign.
//!
//! Each layer imports only those before it: `base`, `links`, `signing`, `books`, `forum`, `governance`, `sites`,
//! `migrations` and `overview`. Other crates name a feature without its layer, through the re-exports below.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

mod base;
pub mod books;
mod forum;
mod governance;
pub mod internal;
mod links;
pub mod migrations;
mod overview;
mod signing;
mod sites;

pub use base::context::{Caller, Context};
pub use base::error::Error;
pub use base::people::delegates;
pub use base::{
    addresses, api_tokens, backups, caches, chain_access, committees, database, devices,
    file_store, group_names, health, last_refresh, mail, member_names, membership, off_chain,
    paging, paths, permissions, proposal_content, query, register, restore_code, restores,
    restrictions, secret, sessions, shared_costs, short_code, site_names,
};
pub use books::account_lines::dues_cache;
pub use books::history::cache as ledger_cache;
pub use forum::{deletion, discussion, meetings, subscriptions};
pub use governance::{
    blocks, borrowers, delegations, federation, founding, groups, invitations, members, oversight,
    rules, updates, ventures,
};
pub use overview::{
    archive, hosting, letters, link_health, notices, payment_votes, personal_data, storage,
    submission,
};
pub use signing::{deciding, handover, preflight, seal, terms, texts, turns};
pub use sites::{link_vectors, remote, trust};
