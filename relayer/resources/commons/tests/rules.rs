//! Tests of the commons' rules. Commands are written as JSON, so the tests also cover the names on the wire.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

mod rules {
    mod agreements;
    mod bookings;
    mod commitments;
    mod examples;
    mod fixture;
    mod properties;
    mod recurrence;
    mod search;
}
