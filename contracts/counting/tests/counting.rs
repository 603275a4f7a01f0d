//! Worked examples and properties of both methods.
#![expect(clippy::unwrap_used, reason = "test helpers fail by panicking")]

mod counting {
    mod approval;
    mod stv;
    mod stv_properties;
    mod stv_ties;
    mod support;
}
