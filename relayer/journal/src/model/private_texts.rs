//! The source of a private group's names and texts.

use folkmoot_rules::SeatId;

/// Resolves references for one reader. Each method returns `None` for an ordinary text, which stays as it is.
pub trait PrivateTexts: Send + Sync {
    /// Returns what to show for a title, a description or a reason.
    fn text(&self, on_chain: &str) -> Option<String>;

    /// Returns what to show for a member's name.
    fn name(&self, seat: SeatId, on_chain: &str) -> Option<String>;
}
