//! Signed orders, which cover everything a seat can do by transaction except voting.

mod body;
mod form;
mod submit;
mod validator;

pub use body::{Orders, parse_orders};
pub(super) use form::fill;
pub(super) use submit::submit_one;
