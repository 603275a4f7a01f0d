//! Gas metering. The result is a deterministic estimate of what wasmd would charge.
//!
//! Native contracts execute no wasm instructions, so only their calls to the chain can be counted. The estimate adds up
//! a base cost per transaction, its bytes, its messages, each call into a contract, each storage access and the events.
//! As on wasmd, a call is cheap if the same code was already loaded in this transaction.
//!
//! Prices are the SDK's where it has them. The base and message costs are calibrated so that a bank send, an empty
//! contract call and a single write cost what they do on wasmd 0.61: 71,452, 116,623 and 8,512 gas.

use std::cell::{Cell, RefCell};
use std::collections::HashSet;
use std::panic::resume_unwind;

/// The most gas that a transaction may request or a simulation may use. It bounds how long a looping contract can block
/// the chain.
pub(crate) const MAX_TX: u64 = 1_000_000_000;
/// Ante handler with one signature: parameters, account, signature check.
pub(crate) const TX_BASE: u64 = 24_600;
/// Each byte of the transaction.
pub(crate) const TX_BYTE: u64 = 10;
/// Each signature after the first.
pub(crate) const EXTRA_SIGNATURE: u64 = 1_000;
/// Moving the fee from the payer to the collector.
pub const FEE: u64 = 18_167;
/// Reading and writing a fee grant of about 250 bytes: two reads, two writes and an event.
pub(crate) const FEE_GRANT: u64 = 15_000;
/// One transfer of coins.
pub const TRANSFER: u64 = 25_300;
/// Any contract message, excluding the cost of loading the contract.
pub(crate) const CONTRACT_MESSAGE: u64 = 9_500;
/// Registering a contract, excluding its `instantiate` entry point.
pub(crate) const INSTANTIATE: u64 = 36_900;
/// Loading a contract's code for the first time in a transaction.
pub(crate) const ENTER: u64 = 60_000;
/// Loading the same code again.
pub(crate) const ENTER_AGAIN: u64 = 2_000;
/// Changing the admin of a contract.
pub(crate) const ADMIN: u64 = 8_000;
/// Storing code, excluding the cost per byte.
pub(crate) const STORE_CODE: u64 = 30_000;
/// Compiling one byte of uncompressed code.
pub(crate) const CODE_BYTE: u64 = 3;

const READ: u64 = 1_000;
const READ_BYTE: u64 = 3;
const WRITE: u64 = 2_000;
const WRITE_BYTE: u64 = 30;
const DELETE: u64 = 1_000;
const NEXT: u64 = 30;
/// wasmd prefixes each of a contract's keys with this many bytes, and charges for them.
const KEY_PREFIX: u64 = 33;

const EVENT: u64 = 20;
const ATTRIBUTE: u64 = 10;
const FREE_ATTRIBUTE_BYTES: u64 = 100;

/// The panic payload when the gas limit is exceeded. The SDK also panics here, because storage access can't return an
/// error.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutOfGas {
    /// The operation that ran out of gas.
    pub location: &'static str,
}

/// Counts the gas of one transaction or query.
#[derive(Debug, Default)]
pub struct Meter {
    used: Cell<u64>,
    limit: Cell<u64>,
    entered: RefCell<HashSet<[u8; 32]>>,
}

fn size(bytes: &[u8]) -> u64 {
    u64::try_from(bytes.len()).unwrap_or(u64::MAX)
}

impl Meter {
    /// A meter for storage access outside a transaction.
    pub fn unlimited() -> Self {
        let meter = Self::default();
        meter.start(u64::MAX);
        meter
    }

    /// Resets the meter, with a new limit.
    pub fn start(&self, limit: u64) {
        self.used.set(0);
        self.limit.set(limit);
        self.entered.borrow_mut().clear();
    }

    pub fn used(&self) -> u64 {
        self.used.get()
    }

    pub fn limit(&self) -> u64 {
        self.limit.get()
    }

    /// Replaces the limit, and returns the old one.
    pub(crate) fn set_limit(&self, limit: u64) -> u64 {
        self.limit.replace(limit)
    }

    /// Overwrites the gas used, after a submessage has hit its own limit.
    pub(crate) fn set_used(&self, used: u64) {
        self.used.set(used);
    }

    /// Consumes gas. Unwinds with [`OutOfGas`] if that exceeds the limit.
    pub fn pay(&self, amount: u64, location: &'static str) {
        let used = self.used.get().saturating_add(amount);
        self.used.set(used);
        if used > self.limit.get() {
            resume_unwind(Box::new(OutOfGas { location }));
        }
    }

    /// Charges for loading the code with this checksum.
    pub fn enter(&self, checksum: [u8; 32], location: &'static str) {
        let first = self.entered.borrow_mut().insert(checksum);
        self.pay(if first { ENTER } else { ENTER_AGAIN }, location);
    }

    pub fn read(&self, key: &[u8], value: Option<&[u8]>) {
        let bytes = size(key) + KEY_PREFIX + value.map_or(0, size);
        self.pay(READ + READ_BYTE * bytes, "ReadFlat");
    }

    pub fn write(&self, key: &[u8], value: &[u8]) {
        let bytes = size(key) + KEY_PREFIX + size(value);
        self.pay(WRITE + WRITE_BYTE * bytes, "WriteFlat");
    }

    pub fn delete(&self) {
        self.pay(DELETE, "Delete");
    }

    /// Charges for one step of an iteration.
    pub fn next(&self, key: &[u8], value: &[u8]) {
        let bytes = size(key) + KEY_PREFIX + size(value);
        self.pay(NEXT + READ_BYTE * bytes, "IterNextFlat");
    }

    /// Charges for the attributes and events in a contract's response.
    pub fn events<C>(&self, response: &cosmwasm_std::Response<C>) {
        let own = &response.attributes;
        let attributes = response.events.iter().flat_map(|event| &event.attributes);
        let (mut count, mut bytes) = (0_u64, 0_u64);
        for attribute in own.iter().chain(attributes) {
            count += 1;
            bytes += size(attribute.key.as_bytes()) + size(attribute.value.as_bytes());
        }
        let events = u64::try_from(response.events.len()).unwrap_or(u64::MAX);
        let paid = bytes.saturating_sub(FREE_ATTRIBUTE_BYTES);
        self.pay(
            EVENT * events + ATTRIBUTE * count + paid,
            "Custom contract event attributes",
        );
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::panic::{AssertUnwindSafe, catch_unwind};

    #[test]
    fn exceeding_the_gas_limit_unwinds_with_the_location() {
        let meter = Meter::default();
        meter.start(100);
        meter.pay(100, "first");
        let thrown = catch_unwind(AssertUnwindSafe(|| meter.pay(1, "second"))).unwrap_err();
        let out = thrown.downcast_ref::<OutOfGas>().unwrap();
        assert_eq!(out.location, "second");
        assert_eq!(meter.used(), 101);
    }

    #[test]
    fn the_second_entry_into_the_same_code_is_cheap() {
        let meter = Meter::default();
        meter.start(u64::MAX);
        meter.enter([1; 32], "x");
        meter.enter([1; 32], "x");
        meter.enter([2; 32], "x");
        assert_eq!(meter.used(), 2 * ENTER + ENTER_AGAIN);
    }
}
