//! What a default site writes to its disk, and what a power cut leaves of it.
//!
//! These tests load a library into the program with `LD_PRELOAD`, so they run only on Linux.

mod club;
mod costs;
mod power_cuts;
mod recorder;
