//! A site with one group, for the tests that use its pages.

use std::ops::{Deref, DerefMut};

use folkmoot_daemon::config::{Config, Secret, Site};
use folkmoot_group::charter::{Allowance, CharterSpec, Filling, Role};
use folkmoot_group::msg::SeatSpec;
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_mail::Mail;
use folkmoot_rules::Seconds;

use crate::builders::{charter, ethereum, member, signer, spend};
use crate::mailbox::Mailbox;
use crate::setup::Setup;
use crate::site::DefaultSite;
use crate::world::World;

pub struct Club {
    pub site: DefaultSite,
    /// Empty if the site's groups were founded through its pages.
    pub group: String,
}

impl Deref for Club {
    type Target = DefaultSite;

    fn deref(&self) -> &DefaultSite {
        &self.site
    }
}

impl DerefMut for Club {
    fn deref_mut(&mut self) -> &mut DefaultSite {
        &mut self.site
    }
}

impl Club {
    /// Creates a club with a proposed payment. Ann has a Cosmos account, Eve and Fay have Ethereum wallets, and a board
    /// seat needs the signatures of both Bea and Ben.
    pub async fn open() -> Self {
        static SETUP: Setup = Setup::new();
        SETUP.copy(|| Self::with_charter(charter(3))).await
    }

    /// Like `open`, for a test that works on the SQLite files.
    pub async fn on_files() -> Self {
        static SETUP: Setup = Setup::new();
        SETUP.copy(|| Self::with(charter(3), None)).await
    }

    /// Uses PostgreSQL when run by `scripts/commons-tests`.
    pub async fn with_charter(charter: CharterSpec) -> Self {
        Self::with(charter, faults::new_postgres_database().await).await
    }

    pub async fn with(charter: CharterSpec, postgres: Option<String>) -> Self {
        let (world, mailbox) = (
            World::with(&[
                "founder",
                "carrier",
                "club's relayer",
                "cell's relayer",
                "house's relayer",
                "trust's relayer",
                "Ann",
            ])
            .await,
            Mailbox::open(),
        );
        let wallets = ["Bea", "Ben"]
            .map(|name| Wallet::Ethereum(ethereum(name).address()))
            .into();
        let board = SeatSpec {
            holder: Holder::Keys {
                wallets,
                signatures: 2,
            },
            ..signer("=1+1")
        };
        let group = world
            .create_group(
                "club",
                charter,
                vec![member("Ann"), signer("Eve"), signer("Fay"), board],
            )
            .await;
        world.contribute(&group, 10_000).await;
        world
            .propose(
                "Ann",
                &group,
                "<b>Tent</b>; \"big\", & dry",
                vec![spend(&world.address("Ann"), 1_250)],
            )
            .await;
        let site = Site {
            denominations: vec!["ustake:2:EUR".parse().unwrap()],
            code_id: Some(1),
            founders: vec![ethereum("Eve").address()],
            mail: Some(Mail::new(&mailbox.url, "club@example.org").unwrap()),
            ..Site::default()
        };
        let config = Config {
            pages: Some(site),
            postgres: postgres.map(Secret),
            ..world.config("relay.db")
        };
        Self::start(world, config, mailbox, group).await
    }

    /// Starts a site for a group named `club` that is already on the chain.
    pub async fn start(world: World, config: Config, mailbox: Mailbox, group: String) -> Self {
        let site = DefaultSite::serving(&group, world, config, mailbox).await;
        site.settles().await;
        Self { site, group }
    }

    /// Like `open`, but with a vacant treasurer's role that may spend 20 EUR a month.
    pub async fn with_a_treasurer() -> Self {
        let mut charter = charter(3);
        charter.roles.push(Role {
            name: "treasurer".to_owned(),
            duties: String::new(),
            commitment: String::new(),
            term: None,
            places: 1,
            filling: Filling::Decision,
            apprentice: false,
            allowance: Some(Allowance {
                amount: cosmwasm_std::coin(2_000, "ustake"),
                period: Seconds::days(30),
            }),
        });
        Self::with_charter(charter).await
    }

    /// Eve and Fay each have one mail due.
    pub async fn with_mail_due() -> Self {
        let club = Self::open().await;
        club.gets_mail("Eve").await;
        club.gets_mail("Fay").await;
        club.mail().await;
        club.world.advance(60).await;
        let group = &club.group;
        club.world.propose("Ann", group, "A boat", vec![]).await;
        club.settles().await;
        club.mailbox.new_commands("");
        club
    }

    /// Stops the relayer, and starts one with the current settings for `groups`, each a name and an address.
    pub async fn restarted_for(mut self, groups: &[(&str, &str)]) -> Self {
        self.site.relay.stop().await.unwrap();
        self.site.relay = self.site.world.relay_from(&self.site.config, groups).await;
        self
    }

    pub async fn restarted(mut self) -> Self {
        let group = self.group.clone();
        self = self.restarted_for(&[("club", &group)]).await;
        self.settles().await;
        self
    }

    pub async fn restarted_with_mail(mut self, url: &str) -> Self {
        let site = self.config.pages.as_mut().unwrap();
        site.mail = Some(Mail::new(url, "club@example.org").unwrap());
        self.restarted().await
    }
}
