//! The size of the embedded assets.

use folkmoot_pages::internal::gzipped_sizes;

/// A first visit may take 150 kB, of which the page itself may take 30. The booth and the code for voting
/// cards are loaded only when they are used.
#[test]
fn all_assets_together_fit_a_first_visit() {
    let eager = gzipped_sizes().filter(|(name, _)| {
        !["booth.", "card-", "qr."]
            .iter()
            .any(|lazy| name.starts_with(lazy))
    });
    let total: usize = eager.map(|(_, size)| size).sum();
    assert!(total <= 120_000, "{total} bytes");
}
