//! An empty library. This package exists for the cross-crate tests in `tests/` and the benchmarks in `benches/`.
