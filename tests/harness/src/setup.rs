//! Builds a set-up once in each test run, and gives every test its own copy.
//!
//! To share a set-up, declare `static FUNDED: Setup = Setup::new()`, and return `FUNDED.copy(build).await`. A copy has
//! the same chain, databases and sessions. It has a new web address and an empty mailbox.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::Duration;

use folkmoot_daemon::config::{Config, Secret, Site};
use folkmoot_mail::Mail;
use futures::future::LocalBoxFuture;
use sqlx::{AnyConnection, Connection};
use tokio::sync::{OnceCell, oneshot};

use crate::browser::Browser;
use crate::club::Club;
use crate::mailbox::Mailbox;
use crate::port::ReservedPort;
use crate::site::{DefaultSite, settle_linked};
use crate::wait::wait_for;
use crate::world::SavedWorld;

/// In bytes. A debug build needs much stack for long `async` functions.
const STACK_SIZE: usize = 16 * 1024 * 1024;

/// One site of a set-up.
pub struct Part {
    pub club: Club,
    pub port: Option<ReservedPort>,
    /// The addresses that the tests need.
    pub groups: Vec<String>,
    pub browsers: Vec<Browser>,
}

/// The result of a set-up, which can be taken apart and assembled again.
pub trait Parts: 'static {
    fn into_parts(self) -> Vec<Part>;
    fn from_parts(parts: Vec<Part>) -> Self;
}

impl Parts for Club {
    fn into_parts(self) -> Vec<Part> {
        vec![Part {
            club: self,
            port: None,
            groups: Vec::new(),
            browsers: Vec::new(),
        }]
    }

    fn from_parts(parts: Vec<Part>) -> Self {
        let [Part { mut club, .. }] = array(parts);
        // The port is no longer reserved, so a restart needs a new one.
        club.config.listen.set_port(0);
        club
    }
}

/// A site whose operations a test calls directly, and the addresses of its groups.
impl<const N: usize> Parts for (DefaultSite, [String; N]) {
    fn into_parts(self) -> Vec<Part> {
        let ((site, groups), group) = (self, String::new());
        let mut parts = Club { site, group }.into_parts();
        parts[0].groups = groups.into();
        parts
    }

    fn from_parts(mut parts: Vec<Part>) -> Self {
        let groups = array(std::mem::take(&mut parts[0].groups));
        let site = Club::from_parts(parts).site;
        site.follow_new_groups();
        (site, groups)
    }
}

/// Adds three members of the first site.
impl<T: Parts> Parts for (T, [Browser; 3]) {
    fn into_parts(self) -> Vec<Part> {
        let mut parts = self.0.into_parts();
        parts[0].browsers.extend(self.1);
        parts
    }

    fn from_parts(mut parts: Vec<Part>) -> Self {
        let members = parts[0].take_members();
        (T::from_parts(parts), members)
    }
}

/// Adds three members of each of two sites.
impl<T: Parts> Parts for (T, ([Browser; 3], [Browser; 3])) {
    fn into_parts(self) -> Vec<Part> {
        let (sites, (first, second)) = self;
        let mut parts = sites.into_parts();
        parts[0].browsers.extend(first);
        parts[1].browsers.extend(second);
        parts
    }

    fn from_parts(mut parts: Vec<Part>) -> Self {
        let members = (parts[0].take_members(), parts[1].take_members());
        (T::from_parts(parts), members)
    }
}

impl Part {
    fn take_members(&mut self) -> [Browser; 3] {
        array(self.browsers.split_off(self.browsers.len() - 3))
    }
}

/// Converts a list whose length is known.
pub fn array<T, const N: usize>(items: Vec<T>) -> [T; N] {
    items.try_into().ok().unwrap()
}

#[derive(Default)]
pub struct Setup(OnceCell<Vec<SavedPart>>);

impl Setup {
    pub const fn new() -> Self {
        Self(OnceCell::const_new())
    }

    /// Returns the one set-up with this name. Use it if the result depends on arguments, and put them all in the name.
    pub fn named(name: String) -> &'static Self {
        static ALL: Mutex<BTreeMap<String, &Setup>> = Mutex::new(BTreeMap::new());
        let mut all = ALL.lock().unwrap();
        all.entry(name)
            .or_insert_with(|| Box::leak(Box::new(Self::new())))
    }

    /// Returns a copy of the result of `build`.
    pub fn copy<T: Parts, F: Future<Output = T> + 'static>(
        &'static self,
        build: impl FnOnce() -> F + Send + 'static,
    ) -> LocalBoxFuture<'static, T> {
        let build: Builder = Box::new(|| Box::pin(async { build().await.into_parts() }));
        Box::pin(async move {
            let saved = self.0.get_or_init(|| build_and_save(build)).await;
            T::from_parts(start(saved).await)
        })
    }
}

type Builder = Box<dyn FnOnce() -> LocalBoxFuture<'static, Vec<Part>> + Send>;

struct SavedPart {
    world: SavedWorld,
    /// The original's settings. Each copy starts from its PostgreSQL database, if it has one.
    config: Config,
    /// The original's address, which its partners have stored.
    url: String,
    club_group: String,
    groups: Vec<String>,
    browsers: Vec<Browser>,
}

/// Uses a thread of its own, so that a test's stack and tasks are the same whether or not the test comes first.
async fn build_and_save(build: Builder) -> Vec<SavedPart> {
    let (sender, saved) = oneshot::channel();
    let run = move || {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        let runtime = builder.enable_all().build().unwrap();
        let parts = runtime.block_on(async { save(build().await).await });
        drop(sender.send(parts));
    };
    let thread = std::thread::Builder::new().stack_size(STACK_SIZE);
    thread.spawn(run).unwrap();
    saved.await.expect("the set-up failed")
}

async fn save(parts: Vec<Part>) -> Vec<SavedPart> {
    let sites: Vec<_> = parts.iter().map(|part| &part.club.site).collect();
    for site in &sites {
        wait_for_pairings(site, &sites).await;
    }
    let mut saved = Vec::new();
    // The sites that still run may call those that have stopped.
    let mut ports = Vec::new();
    for part in parts {
        let Club { site, group } = part.club;
        let url = site.host().url().to_owned();
        ports.push(part.port);
        site.relay.stop().await.unwrap();
        saved.push(SavedPart {
            world: site.world.save().await,
            config: site.config,
            url,
            club_group: group,
            groups: part.groups,
            browsers: part.browsers,
        });
    }
    saved
}

/// A copy with an unfinished pairing would call the original's address. A pairing's next step is due once time has
/// passed on `all` the sites.
async fn wait_for_pairings(site: &DefaultSite, all: &[&DefaultSite]) {
    let file = site.config.database.with_extension("pages.sqlite");
    let mut db = connect(&site.config, &file).await;
    let have_ended = async || {
        let query = "SELECT count(*) FROM venture_pairings WHERE calls_until > 0";
        let count: i64 = sqlx::query_scalar(query).fetch_one(&mut db).await.unwrap();
        if count > 0 {
            for site in all {
                site.waits(Duration::from_secs(1)).await;
            }
        }
        count == 0
    };
    wait_for("the pairings to end", have_ended).await;
    db.close().await.unwrap();
}

async fn start(saved: &[SavedPart]) -> Vec<Part> {
    let ports: Vec<_> = saved.iter().map(|_| ReservedPort::any()).collect();
    let mut moves = Vec::new();
    for (part, port) in saved.iter().zip(&ports) {
        let new_url = format!("http://localhost:{}", port.address().port());
        moves.push((part.url.as_str(), new_url));
    }
    let mut parts = Vec::new();
    for (part, port) in saved.iter().zip(ports) {
        parts.push(part.start(port, &moves).await);
    }
    match parts.as_slice() {
        [only] => only.club.settles().await,
        linked => {
            drop(
                settle_linked(
                    &linked
                        .iter()
                        .map(|part| &part.club.site)
                        .collect::<Vec<_>>(),
                )
                .await,
            );
        }
    }
    parts
}

impl SavedPart {
    /// `moves` has the old and the new address of each site in the set-up.
    async fn start(&self, port: ReservedPort, moves: &[(&str, String)]) -> Part {
        let world = self.world.start().await;
        let mailbox = Mailbox::open();
        let site = Site {
            mail: Some(Mail::new(&mailbox.url, "club@example.org").unwrap()),
            ..self.config.pages.clone().unwrap()
        };
        let postgres = match &self.config.postgres {
            Some(Secret(original)) => Some(Secret(faults::copy_postgres_database(original).await)),
            None => None,
        };
        let mut config = Config {
            postgres,
            limits: self.config.limits.clone(),
            pages: Some(site),
            listen: port.address(),
            ..world.config("relay.db")
        };
        config.peers.own.clone_from(&self.config.peers.own);
        for (old_url, new_url) in moves {
            if *old_url != self.url {
                move_partner(&config, old_url, new_url).await;
            }
        }
        let group = self.club_group.clone();
        let site = DefaultSite::serving(&group, world, config, mailbox).await;
        let browsers = self.browsers.iter();
        Part {
            browsers: browsers
                .map(|browser| browser.copy_for(&site.relay))
                .collect(),
            groups: self.groups.clone(),
            port: Some(port),
            club: Club { site, group },
        }
    }
}

/// A site that moves announces its new address, but sites that move together couldn't reach each other to do that.
async fn move_partner(config: &Config, old_url: &str, new_url: &str) {
    let mut db = connect(config, &config.database).await;
    let update = sqlx::query("UPDATE links SET partner_url = $2 WHERE partner_url = $1");
    let update = update.bind(old_url).bind(new_url);
    update.execute(&mut db).await.unwrap();
    db.close().await.unwrap();
}

/// Opens the site's PostgreSQL database if it has one, and otherwise `file`.
async fn connect(config: &Config, file: &std::path::Path) -> AnyConnection {
    sqlx::any::install_default_drivers();
    let url = match &config.postgres {
        Some(Secret(url)) => url.clone(),
        None => format!("sqlite://{}", file.display()),
    };
    AnyConnection::connect(&url).await.unwrap()
}
