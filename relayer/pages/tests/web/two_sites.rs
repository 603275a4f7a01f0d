//! Two sites in one process, each with its own chain, height, clock, key and web address.

use harness::setup::{Part, Parts, array};
use harness::venture::{Venture, settle_sites};

/// The sites have no groups at first. Create them with `add_club`.
pub(super) struct TwoSites {
    /// The site that hosts the joint group, by convention.
    pub(super) town: Venture,
    /// Its clock is two minutes ahead.
    pub(super) country: Venture,
}

impl Parts for TwoSites {
    fn into_parts(self) -> Vec<Part> {
        Vec::from([self.town, self.country].map(|site| site.into_part(Vec::new())))
    }

    fn from_parts(parts: Vec<Part>) -> Self {
        let [town, country] = array(parts).map(|part| Venture::from_part(part).0);
        Self { town, country }
    }
}

impl TwoSites {
    pub(super) async fn start() -> Self {
        let town = Box::pin(Venture::on_chain("town-1", 0)).await;
        let country = Box::pin(Venture::on_chain("country-1", 120)).await;
        for _ in 0..7 {
            country.club.world.advance(1).await;
        }
        Self { town, country }
    }

    /// Returns when nothing is due on either site, the links have carried what they can, and the pages show it.
    pub(super) async fn settles(&self) {
        settle_sites(&[&self.town, &self.country]).await;
    }

    /// Lets time pass on both chains.
    pub(super) async fn wait(&self, seconds: u64) {
        self.settles().await;
        self.town.club.world.advance(seconds).await;
        self.country.club.world.advance(seconds).await;
        self.settles().await;
    }
}
