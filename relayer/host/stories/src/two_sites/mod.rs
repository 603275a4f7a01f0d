//! The `two-sites` story: the barbecue, with each club on its own chain and at its own web address.
//!
//! The story starts both sites itself, so it isn't among the stories that any [`Host`] can play.

mod club;
mod deciding;
mod pairing;

use folkmoot_runtime::demo::DemoRequests;
use secrecy::ExposeSecret;

use self::club::{Club, OUTDOORS, SWIMMERS, Script};
use crate::error::{Context, HostError, StoryResult, broken};
use crate::food_coop::site::Site;
use crate::host::rpc::Rpc;
use crate::host::{Account, Host};
use crate::narration::step::Reporter;
use crate::playground;
use crate::story::Story;

/// The `two-sites` story. It ignores the host that it is given.
pub static STORY: Story = Story {
    name: "two-sites",
    accounts: 0,
    coins: 0,
    play: |_, reporter| Box::pin(play_on_new_sites(reporter)),
    chapter,
    highlights: &["paired", "rolled_up", "paid"],
};

fn chapter(step: &str) -> &'static str {
    match step {
        "group_founded" => "Two clubs, each on its own site",
        "invited" | "paired" => "One link connects the sites",
        "decided_to_join" | "joint_group_founded" | "paid_in" => "Each club votes once to join",
        "proposed" | "fanned_out" | "decided" | "rolled_up" => "Members vote at home",
        _ => "The committee pays the caterer",
    }
}

async fn play_on_new_sites(reporter: &dyn Reporter) -> StoryResult<()> {
    let sites = TwoSites::start().await.context("starting two sites")?;
    sites.play(reporter).await
}

/// One club's chain, relayer and web app.
pub struct DemoSite {
    /// The chain and its relayer.
    pub host: Rpc,
    site: Site,
    requests: DemoRequests,
    script: &'static Script,
}

/// The sites of both clubs. Dropping them stops them.
pub struct TwoSites {
    /// The site that also has the joint venture.
    pub outdoors: DemoSite,
    /// The invited club's site.
    pub swimmers: DemoSite,
}

impl TwoSites {
    /// Starts both sites, without any groups.
    ///
    /// # Errors
    /// Fails if a chain or a server can't start.
    pub async fn start() -> Result<Self, HostError> {
        let outdoors = Rpc::embedded_as("outdoors-1").await?;
        let swimmers = Rpc::embedded_as("swimmers-1").await?;
        swimmers.publish_by_address().await;
        Ok(Self {
            outdoors: DemoSite::open(outdoors, &OUTDOORS).await?,
            swimmers: DemoSite::open(swimmers, &SWIMMERS).await?,
        })
    }

    /// Plays the story, and reports each step.
    ///
    /// # Errors
    /// Fails at the first unexpected value.
    pub async fn play(&self, reporter: &dyn Reporter) -> StoryResult<()> {
        let outdoors = self.outdoors.club(reporter).await?;
        let swimmers = self.swimmers.club(reporter).await?;
        let venture = pairing::form_venture(&outdoors, &swimmers).await?;
        deciding::pay_in(&venture).await?;
        deciding::hold_barbecue(&venture).await
    }

    /// Lets visitors of either site sign in as a member of its club, until the sites shut down.
    pub async fn serve(self) {
        tokio::join!(self.outdoors.serve(), self.swimmers.serve());
    }
}

impl DemoSite {
    async fn open(host: Rpc, script: &'static Script) -> Result<Self, HostError> {
        let (site, requests) = host.open_pages().await?;
        Ok(Self {
            requests: requests.ok_or_else(|| broken("the site is not a demo"))?,
            site: Site(site),
            host,
            script,
        })
    }

    /// Returns the address of the web app.
    pub fn url(&self) -> &str {
        self.site.0.url()
    }

    /// Returns the name of the site's club.
    pub const fn club_name(&self) -> &'static str {
        self.script.name
    }

    async fn club<'h>(&'h self, reporter: &'h dyn Reporter) -> StoryResult<Club<'h>> {
        Club::found(&self.host, &self.site, self.script, reporter).await
    }

    async fn serve(self) {
        let Self {
            host,
            requests:
                DemoRequests {
                    commands,
                    mut visits,
                    ..
                },
            script,
            ..
        } = self;
        let guest = script.members.last().copied().unwrap_or_default();
        let welcome = async {
            while let Some(visit) = visits.recv().await {
                let key = Account::secret(guest, &host.setting().edition);
                let key = key.map(|key| key.expose_secret().to_owned());
                // The visitor may have stopped waiting for the response.
                drop(visit.send(key.map_err(|error| error.to_string())));
            }
        };
        tokio::join!(playground::serve(&host, commands), welcome);
    }
}
