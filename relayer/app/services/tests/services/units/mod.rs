//! Tests of single functions and types.

mod archive_scanner;
mod claims_cache;
mod forwarded_terms;
mod last_refresh;
mod member_names;
mod paging;
mod query;
mod register_cache;
mod register_layers;
mod rule_edits;
mod short_code;
mod summary_day;
mod tokens;
