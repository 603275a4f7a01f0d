//! Converts panics, including running out of gas, to errors.

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

use super::error::{AbciError, Kind};
use super::gas::{Meter, OutOfGas};

/// Runs `action`, and reports a panic or running out of gas as the SDK does.
pub(crate) fn catch_panic<T>(
    meter: &Meter,
    action: impl FnOnce() -> Result<T, AbciError>,
) -> Result<T, AbciError> {
    match catch_unwind(AssertUnwindSafe(action)) {
        Ok(result) => result,
        Err(payload) => Err(to_error(meter, payload.as_ref())),
    }
}

fn to_error(meter: &Meter, payload: &(dyn Any + Send)) -> AbciError {
    match payload.downcast_ref::<OutOfGas>() {
        Some(OutOfGas { location }) => {
            let (limit, used) = (meter.limit(), meter.used());
            let detail =
                format!("out of gas in location: {location}; gasWanted: {limit}, gasUsed: {used}");
            AbciError::new(Kind::OutOfGas, detail)
        }
        None => {
            let detail = format!("recovered: {}", super::wasm::panic_text(payload));
            AbciError::new(Kind::Panic, detail)
        }
    }
}
