//! Builds a site once in each test run, and gives every test its own copy.

use harness::world::SavedWorld;
use tokio::sync::OnceCell;

use super::DefaultSite;

/// A site with `N` groups. Keep it in a `static`.
pub struct Setup<const N: usize>(OnceCell<(SavedWorld, [String; N])>);

impl<const N: usize> Setup<N> {
    pub const fn new() -> Self {
        Self(OnceCell::const_new())
    }

    /// `build` returns a site and the addresses of all its groups.
    pub async fn copy(
        &self,
        build: impl AsyncFnOnce() -> (DefaultSite, [String; N]),
    ) -> (DefaultSite, [String; N]) {
        let build_and_save = || async {
            let (site, groups) = Box::pin(build()).await;
            site.relay.stop().await.unwrap();
            (site.world.save().await, groups)
        };
        let (saved, groups) = Box::pin(self.0.get_or_init(build_and_save)).await;
        let site = Box::pin(DefaultSite::in_world(saved.start().await)).await;
        for group in groups {
            // The site finds its groups itself, but nothing waits for that.
            site.relay.engine().host(group).await.unwrap();
        }
        site.settle().await;
        (site, groups.clone())
    }
}
