//! Random numbers that a seed determines.

use cosmwasm_std::HexBinary;
use folkmoot_proxy::statement::hash;

pub struct Dice(HexBinary);

impl Dice {
    /// Returns dice for each history, and prints its seed. `FOLKMOOT_PROXY_SEEDS=500` replaces `count`.
    #[expect(clippy::print_stdout, reason = "a failed history shows its seed")]
    pub fn for_histories(count: u32) -> impl Iterator<Item = Self> {
        let chosen = std::env::var("FOLKMOOT_PROXY_SEEDS");
        let count = chosen.map_or(count, |count| count.parse().unwrap());
        (0..count).map(|seed| {
            println!("seed {seed}");
            Self(hash(&format!("seed {seed}")))
        })
    }

    pub fn below(&mut self, bound: usize) -> usize {
        self.0 = hash(&self.0.to_hex());
        usize::from(u16::from_be_bytes([self.0[0], self.0[1]])) % bound
    }
}
