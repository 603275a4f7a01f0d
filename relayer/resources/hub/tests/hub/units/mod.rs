//! Tests of single functions and types.

mod broker_address;
mod dedicated_threads;
mod heavy_requests;
mod id_filter;
mod loopback;
mod open_errors;
