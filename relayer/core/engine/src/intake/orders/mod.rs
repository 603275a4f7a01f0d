//! Signed orders, which cover everything a seat can do by transaction except voting.

mod body;
mod costs;
mod form;
mod gate;
mod submit;
mod validator;

pub(super) use self::gate::Gate;
pub use body::{Orders, parse_orders};
pub(super) use form::fill;
pub(super) use submit::submit_one;
