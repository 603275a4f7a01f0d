//! Counts a default site's writes to its disk, and checks which of them survive a power cut.
//!
//! These tests load a library into the program with `LD_PRELOAD`, so they run only on Linux.

mod club;
mod costs;
mod power_cuts;
mod recorder;
