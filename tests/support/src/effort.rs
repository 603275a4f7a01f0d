//! Chooses how many cases a search runs. `cargo test` runs a few, and `.ci/full thorough` runs them all.

/// Whether `FOLKMOOT_THOROUGH` is set to 1.
pub fn is_thorough() -> bool {
    std::env::var_os("FOLKMOOT_THOROUGH").is_some_and(|value| value == "1")
}

/// Returns `quick`, unless this run [is thorough](is_thorough). Each is a number of cases, or a list of them.
pub fn cases<T>(quick: T, thorough: T) -> T {
    if is_thorough() { thorough } else { quick }
}
