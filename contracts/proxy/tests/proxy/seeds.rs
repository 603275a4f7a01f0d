//! Chooses the seeds of the random histories.

use test_support::dice::Dice;

/// Returns dice for each history, and prints its seed. `FOLKMOOT_PROXY_SEEDS=500` replaces `count`.
#[expect(clippy::print_stdout, reason = "a failed history shows its seed")]
pub fn dice_for_histories(count: u64) -> impl Iterator<Item = Dice> {
    let chosen = std::env::var("FOLKMOOT_PROXY_SEEDS");
    let count = chosen.map_or(count, |count| count.parse().unwrap());
    (0..count).map(|seed| {
        println!("seed {seed}");
        Dice::new(seed)
    })
}
